package io.kha.scenarios;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kha.transport.Digests;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A registry on loopback with an empty image for amd64 and arm64 under every name, unless that has the word "missing". */
final class AnyImages implements AutoCloseable {
    private static final String TYPE = "application/vnd.oci.image.";

    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final Map<String, String> blobs = new ConcurrentHashMap<>();
    private final String index = "{\"schemaVersion\":2,\"mediaType\":\"" + TYPE + "index.v1+json\",\"manifests\":["
            + image("amd64") + "," + image("arm64") + "]}";

    AnyImages() throws IOException {
        new Thread(this::serve).start();
    }

    String name() {
        return "127.0.0.1:" + server.getLocalPort();
    }

    /** That of every image's index. */
    String digest() {
        return "sha256:" + Digests.sha256(index.getBytes(UTF_8));
    }

    private String image(String architecture) {
        var platform = "{\"os\":\"linux\",\"architecture\":\"" + architecture + "\"}";
        var manifest = "{\"schemaVersion\":2,\"mediaType\":\"" + TYPE + "manifest.v1+json\",\"config\":{"
                + descriptor("config", platform) + "},\"layers\":[]}";
        return "{" + descriptor("manifest", manifest) + ",\"platform\":" + platform + "}";
    }

    private String descriptor(String type, String content) {
        var digest = "sha256:" + Digests.sha256(content.getBytes(UTF_8));
        blobs.put(digest, content);
        return "\"mediaType\":\"" + TYPE + type + ".v1+json\",\"digest\":\"" + digest + "\",\"size\":"
                + content.length();
    }

    private void serve() {
        while (!server.isClosed()) {
            try (var socket = server.accept()) {
                answer(socket);
            } catch (IOException _) {
                // the client or the test has ended, and the one who asked sees that
            }
        }
    }

    /** skopeo first tries TLS, on which the JDK's server would wait for a line's end. */
    private void answer(Socket socket) throws IOException {
        var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
        if (in.read() != 'G') {
            return;
        }
        var path = in.lines()
                .takeWhile(line -> !line.isEmpty())
                .toList()
                .getFirst()
                .split(" ", -1)[1];
        var body = path.contains("missing")
                ? "{\"errors\":[{\"code\":\"MANIFEST_UNKNOWN\",\"message\":\"manifest unknown\"}]}"
                : blobs.getOrDefault(path.substring(path.lastIndexOf('/') + 1), index);
        socket.getOutputStream()
                .write(("HTTP/1.1 " + (path.contains("missing") ? 404 : 200)
                                + " -\r\nConnection: close\r\nContent-Length: "
                                + body.length() + "\r\nContent-Type: "
                                + (body.contains("errors")
                                        ? "application/json"
                                        : TYPE + (body.equals(index) ? "index" : "manifest") + ".v1+json")
                                + "\r\n\r\n" + body)
                        .getBytes(UTF_8));
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
