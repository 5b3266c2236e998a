package io.kha.cli;

import io.kha.Definition;
import io.kha.KhaException;
import io.kha.Secret;
import io.kha.internal.pki.CertificateAuthority;
import io.kha.internal.pki.Issuer;
import io.kha.internal.pki.KeyMaker;
import io.kha.internal.pki.Leaf;
import io.kha.internal.pki.LeafRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** Reads the YAML of the manual, and supplies what it names. */
final class YamlExamples {
    /** A fragment gets the lines whose keys it lacks. */
    private static final String BASE = """
            name: prod
            kubernetes: 1.36.2
            masters: [{name: "master-[1:3]", address: "10.0.0.[11:13]"}]
            workers: [{name: "worker-[1:2]", address: "10.0.0.[21:22]"}]
            endpoint: nodeProxy
            network: {flannel: 10.244.0.0/16}
            """;

    /** Fits as a password and as a key for encryption. */
    private static final String SECRET = "A".repeat(43) + "=";

    private static final ObjectMapper YAML = YAMLMapper.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();

    private final Path temporary;
    private final JsonNode keys;
    private final CertificateAuthority authority;
    private final Leaf client;
    private final SchemaExamples schema = new SchemaExamples();
    private String base = "";

    YamlExamples(Path temporary) throws IOException {
        this.temporary = temporary;
        keys = new ObjectMapper().readTree(Definition.schema()).get("properties");
        var random = new SecureRandom();
        var issuer = new Issuer(random, KeyMaker.rsa(random));
        authority = issuer.authority("example", Duration.ofDays(3650), Instant.now());
        client = issuer.leaf(authority, LeafRequest.client("example"), Instant.now());
    }

    static List<JsonNode> documents(String text) throws IOException {
        try (var parser = YAML.createParser(text)) {
            return YAML.readValues(parser, JsonNode.class).readAll();
        }
    }

    /** Output such as "prod: no changes" is valid YAML too, so this asks for a known key or for nesting. */
    boolean looksLikeYaml(Example example) {
        var first = Pattern.compile("[-{ ]*([\\w.-]+):( |$)").matcher(example.beginning());
        try {
            return first.lookingAt()
                    && (keys.has(first.group(1))
                            || first.group(1).matches("apiVersion|kind")
                            || YAML.readTree(example.text()).valueStream().anyMatch(JsonNode::isContainer));
        } catch (JacksonException _) {
            return false;
        }
    }

    /** Throws unless the text is Kubernetes objects, a definition or a fragment of one. */
    void read(String text) throws IOException {
        var documents = documents(text);
        if (documents.isEmpty() || !documents.getFirst().isObject()) {
            throw new KhaException("begin at the definition's top level, or mark the block as ```yaml other");
        }
        var given = documents.getFirst();
        if (given.has("apiVersion") || given.has("kind")) {
            if (!documents.stream().allMatch(it -> it.has("apiVersion") && it.has("kind"))) {
                throw new KhaException("each object needs apiVersion and kind");
            }
            return;
        }
        if (text.startsWith("# base.yaml\n")) {
            base = text;
        }
        boolean whole = given.has("extends") || (given.has("name") && given.has("kubernetes") && given.has("masters"));
        var rest = BASE.lines().filter(line -> !whole && !given.has(line.split(":")[0]));
        var definition = text + String.join("\n", rest.toList());
        readDefinition(definition);
        schema.checkBlock(YAML.readTree(definition));
    }

    void readSpan(String text) throws IOException {
        schema.checkSpan(text);
    }

    private void readDefinition(String written) throws IOException {
        // A test can set no variable, and must not depend on the home folder.
        var text = written.replaceAll("\\{env: (\\w+)}", "{file: $1}").replace("~/", "home/");
        // The reader would download a manifest's URL.
        for (var key : List.of("manifest", "manifests", "controller", "job")) {
            for (var value : YAML.readTree(text).findValuesAsString(key)) {
                text = value.matches("(?i)https?://\\S+")
                        ? text.replace(value, value.replace("://", "/") + ".yaml")
                        : text;
            }
        }
        text = text.replaceAll("([{ ](?:file|key|helm|bundle|knownHosts): \"?)(?:/|\\.\\./)+", "$1");
        var names = new TreeSet<>(possiblePaths(YAML.readTree(text)).toList());
        var folder = Files.createTempDirectory(temporary, "example");
        var given = YAML.readTree(text);
        var folders = List.of(
                given.at("/etcd/programs").asString(),
                given.at("/programs/folder").asString());
        for (var name : names.descendingSet()) {
            var file = folder.resolve(name.replace("{arch}", "amd64"));
            Files.createDirectories(file.getParent());
            if (folders.contains(name)) {
                Files.createDirectories(file.resolve("cni"));
                for (var program : List.of("etcd", "etcdctl", "kubeadm", "kubelet", "kubectl", "cni/bridge")) {
                    Files.writeString(file.resolve(program), "#!/bin/sh\n");
                }
            } else if (Files.notExists(file)) {
                Files.writeString(file, content(name.toLowerCase(Locale.ROOT)));
            }
        }
        Definition.read(Files.writeString(folder.resolve("example.yaml"), text), _ -> Secret.of(SECRET));
    }

    /** Every value that could be a path within the folder. A file too many does no harm. */
    private static Stream<String> possiblePaths(JsonNode node) {
        if (node.isContainer()) {
            return node.valueStream().flatMap(YamlExamples::possiblePaths);
        }
        return Stream.of(node.asString()).filter(it -> it.matches("[\\w.][\\w{}./-]*") && !it.contains(".."));
    }

    private String content(String name) throws IOException {
        boolean ca = name.matches("(.*[-_/])?ca[._].*");
        if (name.equals("base.yaml")) {
            return base;
        } else if (name.equals("outputs.json")) {
            return Files.readString(Path.of("../kha-examples/environments", name));
        } else if (name.matches(".*\\.(crt|pem)")) {
            return ca ? authority.certificate() : client.certificate();
        } else if (name.endsWith("key") && (ca || name.contains("client"))) {
            return (ca ? authority.key() : client.key()).revealText();
        } else if (name.endsWith(".asc")) {
            return "-----BEGIN PGP PUBLIC KEY BLOCK-----\n\nmQEN\n-----END PGP PUBLIC KEY BLOCK-----\n";
        } else if (name.matches(".*audit.*\\.yaml")) {
            return "apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{level: Metadata}]\n";
        }
        return name.matches(".*\\.ya?ml") ? job(Integer.toHexString(name.hashCode())) : SECRET;
    }

    private static String job(String suffix) {
        return """
                apiVersion: batch/v1
                kind: Job
                metadata: {name: example-%s}
                spec: {template: {spec: {containers: [{name: example, image: "example:1"}]}}}
                """.formatted(suffix);
    }
}
