package io.kha.k8s.internal.application;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.internal.objects.Doc;
import io.kha.internal.objects.PodTrouble;
import io.kha.k8s.OpensTunnels;
import io.kha.k8s.PlainServer;
import io.kha.k8s.internal.json.Yamls;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What is said of pods that do not become ready. */
@OpensTunnels
class PodTroubleTest {

    private static String said(String status, String event, String log) throws IOException {
        var pod = "{metadata: {name: web-1, namespace: shop}, spec: {nodeName: w1}, status: " + status + "}";
        var events = Doc.of(List.of(
                Doc.of(java.util.Map.of("type", "Warning", "message", event)).node()));
        try (var server = new PlainServer(exchange -> {
            try (exchange) {
                var path = exchange.getRequestURI().getPath();
                var body = path.endsWith("/log") ? log : path.endsWith("/events") ? "{\"items\":" + events + "}" : "{}";
                var bytes = body.getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(200, bytes.length == 0 ? -1 : bytes.length);
                exchange.getResponseBody().write(bytes);
            }
        })) {
            return PodTrouble.ofEach(new Api(server.client)::text, List.of(Yamls.read(pod)))
                    .getFirst();
        }
    }

    private static String container(String state) {
        return "{containerStatuses: [{name: web, image: 'web:2', ready: false, " + state + "}]}";
    }

    @Test
    void anImageThatCannotBePulled() throws IOException {
        assertEquals(
                """
                pod web-1 on w1: the image web:2 cannot be pulled
                    Failed to pull image "web:2": not found
                  what to do: check the image's name and tag, and that the node reaches the registry; a private registry\
                 needs imagePullSecrets""",
                said(
                        container("state: {waiting: {reason: ImagePullBackOff, message: Back-off}}"),
                        "Failed to pull image \"web:2\": not found",
                        ""));
    }

    @Test
    void aCrashHasTheLastLines() throws IOException {
        assertEquals(
                """
                pod web-1 on w1: the container web failed with exit status 3
                    starting
                    no such database: shop
                  what to do: fix the error in the container's last log lines""",
                said(
                        container("restartCount: 4, state: {waiting: {reason: CrashLoopBackOff}},"
                                + " lastState: {terminated: {exitCode: 3, reason: Error}}"),
                        "Back-off restarting failed container",
                        "starting\nno such database: shop\n"));
        assertEquals("""
                pod web-1 on w1: the container web ran out of memory
                  what to do: raise resources.limits.memory""", said(container("state: {terminated: {exitCode: 137, reason: OOMKilled}}"), "", ""));
    }

    @Test
    void aProbeThatFails() throws IOException {
        assertEquals(
                """
                pod web-1 on w1: the container web runs, but is not ready
                    Readiness probe failed: HTTP probe failed with statuscode: 404
                    GET /ready 404
                  what to do: correct the readinessProbe, or what the application answers there""",
                said(
                        container("state: {running: {startedAt: now}}"),
                        "Readiness probe failed: HTTP probe failed with statuscode: 404",
                        "GET /ready 404"));
    }

    @Test
    void aPodWithoutANode() throws IOException {
        var full = "0/4 nodes are available: 1 Insufficient cpu, 3 node(s) had untolerated taint.";
        assertEquals(
                "pod web-1 on w1: the pod cannot be scheduled\n    " + full
                        + "\n  what to do: ask for less in resources.requests, run fewer pods, or add a worker",
                said(
                        "{conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable, message: '" + full
                                + "'}]}",
                        "",
                        ""));
    }
}
