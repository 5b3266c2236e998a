package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Access;
import io.kha.KhaException;
import io.kha.Secret;
import io.kha.k8s.ClusterClient;
import io.kha.k8s.Examples;
import io.kha.k8s.Leftovers;
import io.kha.k8s.LoopbackHost;
import io.kha.k8s.OpensTunnels;
import io.kha.k8s.TlsServer;
import io.kha.transport.Transport;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A client of the official library through the masters. */
@Timeout(60)
@OpensTunnels
@Tag("slow")
class ClusterClientTest {
    private final LoopbackHost host = new LoopbackHost();
    private final Transport ssh = _ -> host;

    private static int get(ClusterClient client, String path) throws IOException {
        var api = client.api();
        var request =
                new okhttp3.Request.Builder().url(api.getBasePath() + path).build();
        try (var answer = api.getHttpClient().newCall(request).execute()) {
            return answer.code();
        }
    }

    @Test
    void itGoesByAnyWayThatLeadsToTheApi() throws Exception {
        try (var server = new TlsServer()) {
            try (var client = ClusterClient.through(ssh, Examples.ha(), new Access(server.kubeconfig()))) {
                var e = assertThrows(IOException.class, () -> get(client, "/version"));
                assertTrue(
                        String.valueOf(e.getMessage())
                                .startsWith("the Kubernetes API cannot be reached through any master: "),
                        "" + e);

                host.route(ApiServer.VIP + ":8443", server.port());
                assertEquals(200, get(client, "/version"));
                assertEquals(200, get(client, "/version"));
                assertEquals(1, host.opened.size(), "a connection is kept");

                host.cut(ApiServer.VIP + ":8443");
                host.route("192.168.60.72:6443", server.port());
                host.opened.element().close();
                assertEquals(200, get(client, "/version"));
                assertEquals(2, host.opened.size());
            }
            Leftovers.none();
        }
    }

    @Test
    void anErrorOfTheTransportReachesTheCaller() throws Exception {
        Transport broken = _ -> {
            throw new NoClassDefFoundError("a class");
        };
        try (var server = new TlsServer();
                var client = ClusterClient.through(broken, Examples.ha(), new Access(server.kubeconfig()))) {
            client.api().setConnectTimeout(0);
            assertThrows(NoClassDefFoundError.class, () -> get(client, "/version"));
        }
    }

    @Test
    void closingEndsWhatIsUnderWay() throws Exception {
        try (var server = new TlsServer()) {
            server.answer = false;
            host.route(ApiServer.VIP + ":8443", server.port());
            var client = ClusterClient.through(ssh, Examples.ha(), new Access(server.kubeconfig()));
            client.api().setReadTimeout(0);
            var request = CompletableFuture.supplyAsync(
                    () -> assertThrows(IOException.class, () -> get(client, "/api/v1/nodes?watch=true")),
                    Thread.ofPlatform()::start);
            assertTrue(server.asked.await(20, TimeUnit.SECONDS));
            client.close();
            request.get(5, TimeUnit.SECONDS);
            Leftovers.none();
        }
    }

    @Test
    void aKubeconfigThatIsNoneIsNotShown() {
        var e = assertThrows(
                KhaException.class, () -> ClusterClient.direct(new Access(Secret.of("token: [swordfish"))));
        assertFalse(String.valueOf(e.getMessage()).contains("swordfish"), "" + e);
    }
}
