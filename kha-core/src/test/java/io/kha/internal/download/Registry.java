package io.kha.internal.download;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.fail;

import io.kha.RegistryLogin;
import io.kha.Secret;
import io.kha.fixtures.Needs;
import io.kha.transport.Digests;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.bouncycastle.crypto.generators.OpenBSDBCrypt;

/** Debian's docker-registry on loopback, with TLS and a login. Images are put into its storage (registry/storage/paths.go). */
final class Registry implements AutoCloseable {
    static final RegistryLogin LOGIN = new RegistryLogin("me", Secret.of("p@ss word"));

    private final Path storage;
    private final Process process;
    final int port;

    /** The digests of an index, and of its images by architecture. */
    record Index(String digest, Map<String, String> images) {}

    Registry(Path folder) throws Exception {
        Needs.program("docker-registry");
        storage = folder.resolve("docker/registry/v2");
        var hash = OpenBSDBCrypt.generate(LOGIN.password().reveal(), new byte[16], 4);
        var config = """
                version: 0.1
                storage: {filesystem: {rootdirectory: "%s"}}
                auth: {htpasswd: {realm: test, path: "%s"}}
                http: {addr: "127.0.0.1:0", tls: {certificate: "%s", key: "%s"}}
                """.formatted(
                        folder,
                        Files.writeString(folder.resolve("users"), LOGIN.user() + ":" + hash),
                        Files.writeString(folder.resolve("crt"), Site.LEAF.certificate()),
                        Files.write(folder.resolve("key"), Site.LEAF.key().reveal()));
        var file = Files.writeString(folder.resolve("config.yml"), config);
        process = start(folder.resolve("log"), "docker-registry", "serve", file.toString());
        port = Integer.parseInt(await(process, folder.resolve("log"), "listening on 127.0.0.1:(\\d+),"));
    }

    static Process start(Path log, String... words) throws IOException {
        return new ProcessBuilder(words)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
    }

    static String await(Process process, Path log, String line) throws Exception {
        while (!process.waitFor(20, TimeUnit.MILLISECONDS)) {
            var match = Pattern.compile(line).matcher(Files.readString(log));
            if (match.find()) {
                return match.group(1);
            }
        }
        return fail(Files.readString(log));
    }

    String name() {
        return "127.0.0.1:" + port;
    }

    /** An index as buildx pushes it, with an attestation; in Docker's form or in OCI's. */
    Index index(String repository, String tag, boolean docker, String... architectures) throws IOException {
        var images = new TreeMap<String, String>();
        var entries = new ArrayList<String>();
        for (var each :
                Stream.concat(Stream.of(architectures), Stream.of("unknown")).toList()) {
            var image = image(repository, tag + "-" + each, docker, each);
            images.put(each, image);
            var platform = ",\"platform\":{\"os\":\"%s\",\"architecture\":\"%s\"}}"
                    .formatted(each.equals("unknown") ? each : "linux", each);
            entries.add(descriptor(manifestType(docker), image).replace("}", platform));
        }
        var type = docker ? "docker.distribution.manifest.list.v2+json" : "oci.image.index.v1+json";
        var index = "{\"schemaVersion\":2,\n \"mediaType\":\"application/vnd.%s\",\"manifests\":%s}\n"
                .formatted(type, entries);
        return new Index(manifest(repository, tag, index), images);
    }

    String image(String repository, String tag, boolean docker, String architecture) throws IOException {
        var plain = new ByteArrayOutputStream();
        try (var tar = new TarArchiveOutputStream(plain)) {
            tar.putArchiveEntry(new TarArchiveEntry(repository.replace('/', '-') + "-" + tag));
            tar.closeArchiveEntry();
        }
        var packed = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(packed)) {
            plain.writeTo(out);
        }
        var layer = descriptor(
                docker ? "docker.image.rootfs.diff.tar.gzip" : "oci.image.layer.v1.tar+gzip",
                blob(repository, "_layers", packed.toByteArray()));
        var content = "\"sha256:" + Digests.sha256(plain.toByteArray()) + "\"";
        var config =
                "{\"os\":\"linux\",\"architecture\":\"%s\",\"config\":{},\"rootfs\":{\"type\":\"layers\",\"diff_ids\":%s}}"
                        .formatted(architecture, List.of(content, content));
        var manifest = "{\"schemaVersion\":2,\n \"mediaType\":\"application/vnd.%s\",\"config\":%s,\"layers\":%s}\n"
                .formatted(
                        manifestType(docker),
                        descriptor(
                                docker ? "docker.container.image.v1+json" : "oci.image.config.v1+json",
                                blob(repository, "_layers", config.getBytes(UTF_8))),
                        List.of(layer, layer)); // images do repeat layers
        return manifest(repository, tag, manifest);
    }

    private static String manifestType(boolean docker) {
        return docker ? "docker.distribution.manifest.v2+json" : "oci.image.manifest.v1+json";
    }

    private String descriptor(String type, String digest) throws IOException {
        return "{\"mediaType\":\"application/vnd.%s\",\"digest\":\"%s\",\"size\":%d}"
                .formatted(type, digest, Files.size(data(digest)));
    }

    private String manifest(String repository, String tag, String text) throws IOException {
        var digest = blob(repository, "_manifests/revisions", text.getBytes(UTF_8));
        link(repository + "/_manifests/tags/" + tag + "/current", digest);
        return digest;
    }

    private String blob(String repository, String kind, byte[] bytes) throws IOException {
        var digest = "sha256:" + Digests.sha256(bytes);
        Files.createDirectories(data(digest).getParent());
        Files.write(data(digest), bytes);
        link(repository + "/" + kind + "/" + digest.replace(':', '/'), digest);
        return digest;
    }

    Path data(String digest) {
        var hex = Layout.hex(digest);
        return storage.resolve("blobs/sha256/" + hex.substring(0, 2) + "/" + hex + "/data");
    }

    private void link(String place, String digest) throws IOException {
        Files.writeString(
                Files.createDirectories(storage.resolve("repositories/" + place))
                        .resolve("link"),
                digest);
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
