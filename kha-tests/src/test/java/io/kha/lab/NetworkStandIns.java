package io.kha.lab;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import io.kha.examples.Lab;
import io.kha.transport.Digests;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A mirror with the real charts of Cilium and Calico, and an image in which {@code networks/stand-in.sh} has the names of their programs. */
final class NetworkStandIns implements AutoCloseable {
    private static final String PACK = """
            set -e
            images=$1 programs=$2 script=$3 out=$4 names=$5
            mkdir -p "$out.d/root" && cd "$out.d" && tar -xOf "$images/kube-proxy.tar" layer.tar | tar -x -C root
            cp "$programs/kubectl" root/usr/bin/ && install "$script" root/stand-in && mkdir root/www && echo ok >root/www/healthz
            for name in usr/bin/{bash,cilium-dbg,cilium-agent,cilium-envoy-starter,cilium-operator-generic,calico-node,operator} \\
              {init-container,install-plugin,cni-uninstall}.sh; do ln -s /stand-in "root/$name"; done
            tar -C root -cf layer.tar .
            printf '{"architecture":"amd64","os":"linux","config":{"Entrypoint":["operator"],"Env":["PATH=/usr/local/bin:/usr/sbin:/usr/bin"]},
              "rootfs":{"type":"layers","diff_ids":["sha256:%s"]}}' "$(sha256sum <layer.tar | cut -c 1-64)" >config.json
            printf '[{"Config":"config.json","RepoTags":["%s"],"Layers":["layer.tar"]}]' "$names" >manifest.json
            tar -cf "$out" manifest.json config.json layer.tar && rm -r "$out.d"
            """;

    private final HttpServer server;

    /** Serves each file of a folder under any path, and for {@code SHA256SUMS} their digests. */
    NetworkStandIns(Path charts) throws IOException {
        var sums = new StringBuilder();
        try (var files = Files.list(charts)) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                sums.append(Digests.sha256(Files.readAllBytes(file)) + "  " + file.getFileName() + "\n");
            }
        }
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            var name = exchange.getRequestURI().getPath().replaceFirst(".*/", "");
            var body = name.equals("SHA256SUMS")
                    ? sums.toString().getBytes(UTF_8)
                    : Files.readAllBytes(charts.resolve(name));
            exchange.sendResponseHeaders(200, body.length);
            try (var out = exchange.getResponseBody()) {
                out.write(body);
            }
        });
        server.start();
    }

    String mirror() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    static Path image(Lab lab, Path file, String... names) {
        var script = Path.of("src/test/resources/networks/stand-in.sh")
                .toAbsolutePath()
                .toString();
        Command.run(
                        List.of(
                                "bash",
                                "-c",
                                PACK,
                                "pack",
                                lab.get("LAB_IMAGES"),
                                lab.get("LAB_PROGRAMS"),
                                script,
                                file.toString(),
                                String.join("\",\"", names)),
                        "")
                .orFail("packing the image");
        return file;
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
