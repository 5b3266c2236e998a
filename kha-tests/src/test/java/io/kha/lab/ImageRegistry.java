package io.kha.lab;

import com.sun.net.httpserver.Authenticator;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A mirror of registries with the images of the lab's archives. An image is found by the end of its name, {@code nginx:1}. */
final class ImageRegistry implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String MANIFEST = "application/vnd.docker.distribution.manifest.v2+json";

    private final HttpServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Path folder;
    private final Map<String, byte[]> manifests = new ConcurrentHashMap<>();
    private final Set<String> pulled = new ConcurrentSkipListSet<>();

    /** Serves the images of a folder of archives at an address; what it unpacks is in another folder. */
    ImageRegistry(Path archives, Path folder, String address, int port) throws IOException {
        this(archives, folder, HttpServer.create(new InetSocketAddress(address, port), 0), null);
    }

    /** The same on a server that was not started yet, for those whom an authenticator lets in, or for all without one. */
    ImageRegistry(Path archives, Path folder, HttpServer server, Authenticator guard) throws IOException {
        this.folder = Files.createDirectories(folder);
        try (var files = Files.list(archives)) {
            for (var file : files.toList()) {
                unpack(file);
            }
        }
        this.server = server;
        server.createContext("/v2/", this::answer).setAuthenticator(guard);
        server.setExecutor(threads);
        server.start();
    }

    /** Who has pulled what, as {@code 192.168.60.71 nginx:1}. */
    Set<String> pulled() {
        return new TreeSet<>(pulled);
    }

    private void unpack(Path archive) throws IOException {
        var digests = new ConcurrentHashMap<String, String>();
        JsonNode index = null;
        try (var tar = new TarArchiveInputStream(Files.newInputStream(archive))) {
            for (var entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                if (entry.getName().equals("manifest.json")) {
                    index = JSON.readTree(tar.readAllBytes());
                } else if (entry.isFile()) {
                    digests.put(entry.getName(), keep(tar));
                }
            }
        }
        for (var image : index == null ? List.<JsonNode>of() : index) {
            var manifest = JSON.createObjectNode().put("schemaVersion", 2).put("mediaType", MANIFEST);
            manifest.set(
                    "config", blob("application/vnd.docker.container.image.v1+json", digests, image.path("Config")));
            var layers = manifest.putArray("layers");
            for (var layer : image.path("Layers")) {
                layers.add(blob("application/vnd.docker.image.rootfs.diff.tar", digests, layer));
            }
            var bytes = JSON.writeValueAsBytes(manifest);
            manifests.put(digest(bytes), bytes);
            image.path("RepoTags")
                    .forEach(name -> manifests.put(name.asString("").replaceFirst(".*/", ""), bytes));
        }
    }

    private JsonNode blob(String type, Map<String, String> digests, JsonNode name) throws IOException {
        var digest = digests.get(name.asString(""));
        return JSON.createObjectNode()
                .put("mediaType", type)
                .put("size", Files.size(folder.resolve(digest)))
                .put("digest", digest);
    }

    private String keep(TarArchiveInputStream tar) throws IOException {
        var sha256 = sha256();
        var file = Files.createTempFile(folder, "", "");
        try (var out = Files.newOutputStream(file)) {
            new DigestInputStream(tar, sha256).transferTo(out);
        }
        var digest = "sha256:" + HexFormat.of().formatHex(sha256.digest());
        Files.move(file, folder.resolve(digest), java.nio.file.StandardCopyOption.REPLACE_EXISTING);
        return digest;
    }

    private static String digest(byte[] bytes) {
        return "sha256:" + HexFormat.of().formatHex(sha256().digest(bytes));
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            var parts =
                    new ArrayList<>(List.of(exchange.getRequestURI().getPath().split("/")));
            var last = parts.getLast();
            if (parts.size() < 5) {
                exchange.sendResponseHeaders(200, -1);
            } else if (parts.get(parts.size() - 2).equals("manifests")) {
                var name = last.startsWith("sha256:") ? last : parts.get(parts.size() - 3) + ":" + last;
                manifest(exchange, name);
            } else {
                var file = folder.resolve(last);
                send(exchange, Files.exists(file) ? Files.size(file) : -1, "application/octet-stream", () -> {
                    Files.copy(file, exchange.getResponseBody());
                });
            }
        }
    }

    private void manifest(HttpExchange exchange, String name) throws IOException {
        var manifest = manifests.get(name);
        if (manifest != null) {
            pulled.add(exchange.getRemoteAddress().getAddress().getHostAddress() + " " + name);
            exchange.getResponseHeaders().set("Docker-Content-Digest", digest(manifest));
        }
        send(
                exchange,
                manifest == null ? -1 : manifest.length,
                MANIFEST,
                () -> exchange.getResponseBody().write(manifest == null ? new byte[0] : manifest));
    }

    private interface Body {
        void write() throws IOException;
    }

    private static void send(HttpExchange exchange, long size, String type, Body body) throws IOException {
        if (size < 0) {
            var missing = "{\"errors\":[{\"code\":\"NAME_UNKNOWN\"}]}".getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(404, missing.length);
            exchange.getResponseBody().write(missing);
            return;
        }
        exchange.getResponseHeaders().set("Content-Type", type);
        if (exchange.getRequestMethod().equals("HEAD")) {
            exchange.getResponseHeaders().set("Content-Length", String.valueOf(size));
            exchange.sendResponseHeaders(200, -1);
            return;
        }
        exchange.sendResponseHeaders(200, size);
        body.write();
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
        try (var files = Files.list(folder)) {
            for (var file : files.toList()) {
                Files.delete(file);
            }
            Files.delete(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
