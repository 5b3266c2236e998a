package io.kha.internal.userfiles;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cni;
import io.kha.internal.model.PodSubnetPlaced;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** Manifests of networks, with the cluster's pod network in them. */
class GivenManifestTest {

    private static PodSubnetPlaced placed(String manifest) {
        return PodSubnetPlaced.in(manifest, Cni.none("10.32.0.0/14").nodePrefix(25));
    }

    @Test
    void thePodNetworkIsPutWhereManifestsHaveTheirs() {
        assertEquals("""
                  env:
                    # no effect. This should fall within `--cluster-cidr`.
                    - name: CALICO_IPV4POOL_CIDR
                      value: "10.32.0.0/14"
                    # Disable file logging
                """, placed("""
                  env:
                    # no effect. This should fall within `--cluster-cidr`.
                    # - name: CALICO_IPV4POOL_CIDR
                    #   value: "192.168.0.0/16"
                    # Disable file logging
                """).text());
        assertEquals(
                "- name: CALICO_IPV4POOL_CIDR\n  value: \"10.32.0.0/14\"\n",
                placed("- name: CALICO_IPV4POOL_CIDR\n  value: 192.168.0.0/16\n")
                        .text());
        assertEquals(
                "cluster-pool-ipv4-cidr: \"10.32.0.0/14\"\ncluster-pool-ipv4-mask-size: \"25\"",
                placed("cluster-pool-ipv4-cidr: \"10.0.0.0/8\"\ncluster-pool-ipv4-mask-size: \"24\"")
                        .text());
        assertEquals(
                "{\"Network\": \"10.32.0.0/14\", \"x\": 1}",
                placed("{\"Network\": \"10.244.0.0/16\", \"x\": 1}").text());
        assertEquals("net=10.32.0.0/14", placed("net={podSubnet}").text());
        assertTrue(placed("net={podSubnet}").found());
        assertFalse(placed("kind: DaemonSet").found());
    }

    @Test
    void isDownloadedOnce_andTroubleIsSaid() throws IOException {
        try (var server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            new Thread(() -> answer(server, "200 OK", "kind: DaemonSet\n", "404 Not Found", "")).start();
            var site = "http://127.0.0.1:" + server.getLocalPort();
            var manifest = GivenManifest.download(URI.create(site + "/calico.yaml"));
            assertEquals(new GivenManifest(site + "/calico.yaml", "kind: DaemonSet\n", ""), manifest);
            assertEquals(
                    site + "/old.yaml answered 404",
                    GivenManifest.download(URI.create(site + "/old.yaml")).trouble());
        }
        assertEquals(
                "not an http or https URL: ftp://x/y",
                GivenManifest.download(URI.create("ftp://x/y")).trouble());
        assertEquals("the manifest is empty", GivenManifest.of("# nothing\n").trouble());
        assertEquals(
                "the manifest is not YAML: line 2: mapping values are not allowed here",
                GivenManifest.of("a: b\nc: d: e\n").trouble());
    }

    /** Answers requests one after the other, with these states and texts. */
    private static void answer(ServerSocket server, String... answers) {
        for (int i = 0; i < answers.length; i += 2) {
            try (var socket = server.accept()) {
                var request =
                        new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
                while (!request.readLine().isEmpty()) {}
                var answer = "HTTP/1.1 " + answers[i] + "\r\nContent-Length: " + answers[i + 1].length()
                        + "\r\nConnection: close\r\n\r\n" + answers[i + 1];
                socket.getOutputStream().write(answer.getBytes(StandardCharsets.UTF_8));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
