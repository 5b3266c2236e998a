package io.kha.internal.definition;

import static io.kha.internal.util.JsonTrees.JSON;

import io.kha.Cluster;
import io.kha.ConfigFile;
import io.kha.Host;
import io.kha.Kubeadm;
import io.kha.internal.model.ChartValues;
import io.kha.internal.model.Charts;
import io.kha.internal.model.ClusterParts;
import io.kha.internal.model.Draft;
import io.kha.internal.step.AllAddons;
import io.kha.internal.step.Inventory;
import io.kha.internal.util.Fingerprints;
import io.kha.internal.util.LineEndings;
import io.kha.internal.util.Lists;
import io.kha.internal.util.SecretRule;
import io.kha.internal.util.TextDigest;
import io.kha.internal.util.YamlTrees;
import io.kha.transport.Content;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * A definition as a cluster's history has it. Equal definitions have equal forms, whatever their layout, logins and download proxy, and wherever their folder is.
 *
 * @param yaml the settings that differ from their defaults. Paths and references are as the document had them, and {@link SecretReferences#WITHHELD}
 *     stands for each plain value that looks secret, and for values of charts that may be in a Secret
 * @param contents digests of what the definition takes from files that are not secret: {@code addons.NAME} for a chart or manifests,
 *     {@code addons.NAME.values}, {@code system.files.PATH}, {@code kubeadm.files.PROGRAM.NAME}, {@code network.manifest}, {@code
 *     cloudProvider.controller}, {@code maintenance.job.PATH} for a gate, and other settings by their names.
 *     They are for comparing, and are shown nowhere
 * @param needs what the text names or lacks, in words, by its setting
 */
public record NormalForm(String yaml, Map<String, String> contents, Map<String, String> needs) {

    /** After {@code addons.NAME.values}, the key of the digest of the hidden inline values alone. */
    static final String HIDDEN = " (hidden)";

    private static final String JOB = "maintenance.job.";
    /** The form of a cluster whose charts are in this inventory, without their hidden values. */
    public static NormalForm of(Cluster cluster, Inventory inventory) {
        return withValues(cluster, inventory).keeping(_ -> false);
    }

    /** The same with all inline values that do not look secret. Store only what {@link #keeping} leaves of it. */
    public static NormalForm withValues(Cluster cluster, Inventory inventory) {
        var sources = ClusterSources.of(cluster);
        var writer = new Writer(sources, contents(cluster, inventory, sources, false), new TreeMap<>(), true);
        return new NormalForm(writer.yaml(named(cluster)), writer.contents, writer.needs).withoutProxy();
    }

    /** Without {@code downloads.proxy}. It works on the text, because the histories of earlier releases have that key. */
    public NormalForm withoutProxy() {
        return new NormalForm(textWithoutProxy(yaml), keysWithoutProxy(contents), keysWithoutProxy(needs));
    }

    private static Map<String, String> keysWithoutProxy(Map<String, String> settings) {
        var rest = new TreeMap<>(settings);
        rest.keySet().removeIf(key -> key.startsWith("downloads.proxy"));
        return rest;
    }

    /** Relies on the layout of {@link DocumentWriter}. An empty section has a meaning only beside programs. */
    private static String textWithoutProxy(String yaml) {
        var empty = yaml.contains("\nprograms:") ? "downloads: {}\n" : "";
        return yaml.replaceFirst("(?md)^(downloads:\n(?:(?!  proxy:) .*\n)*+)  proxy:.*\n(?:    .*\n)*+", "$1")
                .replaceFirst("(?md)^downloads:(?: \\{})?\n(?! )", empty);
    }

    /** Withholds the hidden values of charts, but for these texts. */
    public NormalForm keeping(Predicate<String> plain) {
        var lacking = new TreeMap<>(needs);
        return new NormalForm(ValuesCodec.withheldIn(yaml, plain, lacking), contents, lacking);
    }

    /** Any definition as YAML, without the hidden values of charts. */
    public static String withoutValues(String yaml) {
        return ValuesCodec.withheldIn(yaml, _ -> false, new TreeMap<>());
    }

    /** Whether both are of one definition. Earlier releases recorded no {@link #HIDDEN} digests. */
    public boolean matches(NormalForm other) {
        return yaml.equals(other.yaml)
                && needs.equals(other.needs)
                && Stream.concat(contents.keySet().stream(), other.contents.keySet().stream())
                        .allMatch(key ->
                                key.endsWith(HIDDEN) || Objects.equals(contents.get(key), other.contents.get(key)));
    }

    /**
     * A digest of the settings, with the texts of manifests, values and files. It is the same for a program's cluster and a document's, in
     * any folder. It leaves out logins, the download proxy, secrets, hidden values of charts, and what only a plan reads: local charts, programs and images.
     * Configurations, patches, the audit policy and repositories may be private, so it takes their fingerprint to compute it.
     */
    public static String digest(Cluster cluster) {
        var plain = digest(cluster, NormalForm::textWithoutProxy);
        var documents = PrivateDocuments.texts(cluster);
        return documents.isEmpty()
                ? plain
                : TextDigest.of(plain + Fingerprints.of(TextDigest.of(String.join("\0", documents)), cluster.name()));
    }

    /** Whether a saved digest is this cluster's. Those of earlier releases have no fingerprint, and the oldest include the download proxy. */
    public static boolean isDigestOf(String saved, Cluster cluster) {
        return saved.equals(digest(cluster))
                || saved.equals(digest(cluster, NormalForm::textWithoutProxy))
                || saved.equals(digest(cluster, text -> text));
    }

    private static String digest(Cluster cluster, UnaryOperator<String> filter) {
        var writer = new Writer(Sources.NONE, new TreeMap<>(), new TreeMap<>(), false);
        var contents = new ArrayList<String>();
        contents(cluster, Inventory.EMPTY, Sources.NONE, true)
                .forEach((key, digest) -> contents.add(key.startsWith(JOB) ? digest : key + digest));
        return Content.of(withoutValues(filter.apply(writer.yaml(named(cluster)))) + new TreeSet<>(contents))
                .sha256();
    }

    /** Or a saved plan would let its readers try passwords. */
    private static String withoutSecrets(String text) {
        var documents = YamlTrees.ifReadable(text);
        return documents.stream().anyMatch(JsonNode::isObject)
                ? documents.stream().map(SecretRule::maskedTree).toList().toString()
                : SecretRule.masked(text);
    }

    /** Without logins, and with the DNS names that the addresses came from. */
    private static Draft named(Cluster cluster) {
        return ClusterParts.draft(cluster)
                .withoutLogins()
                .withHosts(host -> cluster.dnsName(host)
                        .map(name -> new Host(host.name(), name, host.port()))
                        .orElse(host));
    }

    /** Only the text, of a definition as it was read. */
    public static String yaml(Draft draft, Sources sources) {
        return new Writer(sources, new TreeMap<>(), new TreeMap<>(), true).yaml(draft);
    }

    private static Map<String, String> contents(Cluster cluster, Inventory inventory, Sources sources, boolean masked) {
        UnaryOperator<String> ofText = text -> digest(Content.of(masked ? withoutSecrets(text) : text));
        var all = new TreeMap<String, String>();
        for (var chart : Charts.of(cluster)) {
            Optional.ofNullable(inventory.charts().get(chart.name()))
                    .filter(_ -> chart.path().isPresent())
                    .ifPresent(archive -> all.put("addons." + chart.name(), digest(archive.file())));
            if (!chart.values().isEmpty() || !chart.valuesSources().isEmpty()) {
                Object values = masked
                        ? ChartValues.masked(JSON.valueToTree(chart.values()), SecretReferences.WITHHELD, _ -> false)
                        : chart.values();
                all.put("addons." + chart.name() + ".values", ofText.apply(ChartValues.json(values)));
            }
            if (!masked && ChartValues.hidesInline(chart)) {
                all.put(
                        "addons." + chart.name() + ".values" + HIDDEN,
                        ofText.apply(ChartValues.json(new TreeMap<>(ChartValues.hidden(chart)))));
            }
        }
        for (var manifests : AllAddons.manifests(cluster)) {
            all.put("addons." + manifests.name(), ofText.apply(manifests.text()));
        }
        cluster.network().manifest().ifPresent(text -> all.put("network.manifest", ofText.apply(text)));
        cluster.cloudProvider()
                .flatMap(cloud -> cloud.controller())
                .ifPresent(text -> all.put("cloudProvider.controller", ofText.apply(text)));
        for (var gate : Lists.concat(
                cluster.maintenance().beforeDrain(), cluster.maintenance().afterReturn())) {
            if (!gate.source().isEmpty()) {
                var path = sources.paths().getOrDefault(gate.source(), gate.source());
                all.put(JOB + path, ofText.apply(gate.text()));
            }
        }
        // The history is as private as the hosts' copies, but a saved plan must not let its readers guess their text.
        Predicate<ConfigFile> counts =
                file -> file.content() instanceof Content.Text || (file.isPrivateCopy() && !masked);
        addFiles("system.files.", cluster.system().files(), counts, ofText, all);
        Map.of(
                        "apiserver", Kubeadm.Component.APISERVER,
                        "controllerManager", Kubeadm.Component.CONTROLLER_MANAGER,
                        "scheduler", Kubeadm.Component.SCHEDULER)
                .forEach((key, program) ->
                        addFiles("kubeadm.files." + key + ".", cluster.kubeadm().files(program), counts, ofText, all));
        return all;
    }

    private static void addFiles(
            String prefix,
            Map<String, ConfigFile> files,
            Predicate<ConfigFile> counts,
            UnaryOperator<String> ofText,
            Map<String, String> to) {
        files.forEach((name, file) -> {
            if (counts.test(file)) {
                to.put(prefix + name, ofText.apply(new String(file.content().inline(), StandardCharsets.UTF_8)));
            }
        });
    }

    private static String digest(Content content) {
        return content.sha256().substring(0, 16);
    }

    /** Takes out of a written document what came from elsewhere, and what looks secret. One that is only for a digest has sorted keys and no paths. */
    private record Writer(Sources sources, Map<String, String> contents, Map<String, String> needs, boolean readable)
            implements SecretReferences {
        String yaml(Draft draft) {
            return DocumentWriter.yaml(mapping(DefinitionText.document(draft, this), ""));
        }

        @Override
        public Map<String, String> of(String where, Object secret) {
            // After a program's change, only the content tells which reference still holds.
            return reference(where).or(() -> origin(where, secret)).orElseGet(() -> {
                var file = where.replace('/', '_');
                needs.put(where, "a secret that was set from Java; put it into the file " + file);
                return Map.of("file", file);
            });
        }

        private Optional<Map<String, String>> origin(String where, Object content) {
            return sources.of(where, content).entrySet().stream()
                    .findFirst()
                    .map(it -> needed(where, it.getKey(), sources.paths().getOrDefault(it.getValue(), it.getValue())));
        }

        @Override
        public String path(String where, String absolute) {
            var path = sources.paths().getOrDefault(absolute, absolute);
            if (where.matches("(system|kubeadm)\\.files\\..*\\.file")) {
                needs.put(where.substring(0, where.lastIndexOf('.')), "the file " + path);
            } else {
                needs.put(where, "the file or directory " + path);
            }
            return readable ? path : "";
        }

        @Override
        public boolean withholds() {
            return true;
        }

        private Optional<Map<String, String>> reference(String where) {
            return Stream.of("file", "env", "secret")
                    .flatMap(kind -> Stream.ofNullable(sources.names().get(Value.beneath(where, kind)))
                            .map(name -> needed(where, kind, name)))
                    .findFirst();
        }

        private Map<String, String> needed(String where, String kind, String name) {
            needs.put(where, (kind.equals("env") ? "the variable " : "the " + kind + " ") + name);
            return Map.of(kind, name);
        }

        Map<String, Object> mapping(Map<?, ?> given, String where) {
            Map<String, Object> fields = readable ? new LinkedHashMap<>() : new TreeMap<>();
            given.forEach((name, value) -> {
                var key = name.toString();
                fields.put(key, node(key, value, Value.beneath(where, key)));
            });
            return fields;
        }

        private Object node(String key, Object value, String where) {
            if (value instanceof Map<?, ?> map) {
                return needs.containsKey(where) ? map : mapping(map, where);
            }
            if (value instanceof Collection<?> list) {
                var items = new ArrayList<Object>();
                list.forEach(item -> items.add(node(key, item, where + "[" + items.size() + "]")));
                return items;
            }
            var text = value.toString();
            var reference = reference(where)
                    .or(() -> PrivateDocuments.has(sources, where) ? origin(where, text) : Optional.empty());
            if (reference.isPresent()) {
                contents.put(where, digest(Content.of(LineEndings.toLf(text))));
                return reference.get();
            }
            boolean whole = SecretRule.looksSecret(key, "x") && SecretRule.looksSecret(key, text);
            var masked = whole ? SecretReferences.WITHHELD : SecretRule.masked(text);
            if (masked.equals(text) && !text.contains(SecretReferences.WITHHELD)) {
                return where.startsWith("pki.") && value instanceof String ? LineEndings.toLf(text) : value;
            }
            needs.put(where, "a value that looks secret, in place of " + SecretReferences.WITHHELD);
            return masked.replace(SecretRule.MASK, SecretReferences.WITHHELD);
        }
    }
}
