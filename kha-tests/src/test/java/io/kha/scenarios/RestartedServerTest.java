package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeout;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kha.Secret;
import io.kha.fixtures.TakesTurns;
import io.kha.k8s.Examples;
import io.kha.k8s.KubernetesApi;
import io.kha.k8s.LoopbackHost;
import io.kha.k8s.OpensTunnels;
import io.kha.k8s.TlsServer;
import io.kha.k8s.internal.client.Deadlines;
import io.kha.k8s.internal.client.Direct;
import io.kha.k8s.internal.client.Request;
import io.kha.k8s.internal.objects.ObjectOps;
import io.kha.transport.Batch;
import io.kha.transport.Connection;
import io.kha.transport.Content;
import io.kha.transport.TransportException;
import io.kha.transport.Watch;
import io.kubernetes.client.util.Config;
import java.io.StringReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;

/** A server that ends a connection between two requests, as one that is restarted does, and one whose certificate has ended. */
@Timeout(30)
@OpensTunnels
@Tag("slow")
class RestartedServerTest {
    private static Connection connect(TlsServer server, LoopbackHost host) throws InterruptedException {
        host.route("192.168.60.80:8443", server.port());
        return new KubernetesApi().connect(Examples.ha(), server.kubeconfig(), List.of(host));
    }

    private static void byOwnClient(Secret kubeconfig, int port, ThrowingConsumer<Direct> work) throws Throwable {
        var client = Config.fromConfig(new StringReader(kubeconfig.revealText()));
        client.setHttpClient(client.getHttpClient()
                .newBuilder()
                .socketFactory(new Loopback(port))
                .build());
        try (var reach = new Direct(client, Deadlines.DEFAULT)) {
            work.accept(reach);
        }
        client.getHttpClient().dispatcher().executorService().shutdown();
        client.getHttpClient().connectionPool().evictAll();
    }

    @Test
    void aWriteTakesAnotherConnection() throws Exception {
        var host = new LoopbackHost();
        try (var server = new TlsServer()) {
            server.leaves = true;
            try (var api = connect(server, host)) {
                var last = List.copyOf(host.opened).get(host.opened.size() - 1);
                while (last.getInputStream().available() == 0) {
                    Thread.sleep(10);
                }
                var op = ObjectOps.create("create", "/api/v1/nodes", "/api/v1/nodes/x", Content.of("{}"));
                var reply = api.execute(new Batch(List.of(op), List.of(), 1), Watch.NONE);
                assertTrue(reply.results().getFirst().ok(), reply::toString);
                assertEquals(1, server.posts.get());
            }
        }
    }

    @Test
    void aReadByACallersClientTakesAnotherConnection() throws Throwable {
        try (var server = new TlsServer()) {
            server.leaves = true;
            byOwnClient(server.kubeconfig(), server.port(), reach -> {
                for (int i = 0; i < 3; i++) {
                    assertEquals(200, reach.ask(Request.get("/version")).status());
                }
            });
        }
    }

    @Test
    @Timeout(120)
    @TakesTurns
    void aRealApiserverWithoutEtcdIsGivenUpWithinHalfAMinute(@TempDir Path folder) throws Throwable {
        var programs = LabPrograms.find();
        assumeTrue(programs.isPresent(), "no kube-apiserver of 1.34 or later and etcd in the lab's cache");
        try (var server = new ApiServer(programs.get(), folder)) {
            server.endEtcd();
            awaitFailedProbe(server);
            var hosts = List.<Connection>of(new LoopbackHost().route("192.168.60.80:8443", server.port));
            var e = assertTimeout(
                    Duration.ofSeconds(30),
                    () -> assertThrows(
                            TransportException.class,
                            () -> new KubernetesApi().connect(Examples.ha(), server.kubeconfig(), hosts)));
            assertTrue(String.valueOf(e.getMessage()).contains("gets no answers from etcd"), e.getMessage());
            server.endApiserver();
        }
    }

    /** The apiserver limits its probes of etcd, and repeats its last result until one has failed. */
    private static void awaitFailedProbe(ApiServer server) throws Throwable {
        byOwnClient(server.kubeconfig(), server.port, reach -> {
            while (!reach.ask(Request.get("/healthz")).body().contains("[-]etcd ")) {
                Thread.sleep(100);
            }
        });
    }

    @Test
    void aCertificateThatHasEndedIsToldAsThat() throws Exception {
        try (var server = new TlsServer(Duration.ofMillis(1))) {
            var e = assertThrows(TransportException.class, () -> connect(server, new LoopbackHost()));
            assertTrue(String.valueOf(e.getMessage()).contains("certificate has expired (NotAfter: "), e.getMessage());
        }
    }
}
