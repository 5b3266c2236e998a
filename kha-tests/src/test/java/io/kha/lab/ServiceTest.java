package io.kha.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The example service over HTTP, on simulated hosts. */
@Tag("slow")
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ServiceTest {
    private static final String SIMULATED = "--spring.profiles.active=simulated";
    private static final String NO_LOSSES = "[]";

    @TempDir
    static Path data;

    private static String definition;
    private static ServiceProcess service;

    @BeforeAll
    static void start() throws Exception {
        assumeTrue(Files.exists(ServiceProcess.JAR), "the service is not built: run bin/service --build");
        definition = Files.readString(Path.of("../kha-examples/service/cluster.yaml"));
        service = new ServiceProcess(data, SIMULATED, "--kha.latency-ms=500");
    }

    @AfterAll
    static void stop() {
        if (service != null) {
            service.close();
        }
    }

    @Test
    void listensOnLoopback_andNeedsTheToken() throws Exception {
        for (var token : List.of("", "wrong")) {
            assertEquals(401, service.send(token, "POST", "/plans", definition).statusCode());
        }
        assumeTrue(Command.run(List.of("sh", "-c", "command -v ss")).ok(), "ss is not installed");
        var socket =
                Command.run(List.of("ss", "-Hltn", "sport = :" + service.port)).orFail("ss");
        assertTrue(socket.contains("127.0.0.1"), socket);
    }

    @Test
    void doesNotStartWithoutAToken(@TempDir Path other) {
        var e = assertThrows(
                IllegalStateException.class, () -> new ServiceProcess(other, SIMULATED, "--kha.token=").close());
        assertTrue(e.getMessage().contains("set KHA_TOKEN"), e::getMessage);
    }

    @Test
    void aDefinitionIsConfined() throws Exception {
        var file = Files.writeString(data.resolve("private"), "of-the-service");
        for (var text : List.of(
                definition.replace("192.168.60.75", "192.168.61.75"),
                definition + "extends: " + file,
                definition + "system: {files: {/etc/motd: {secret: {env: KHA_TOKEN}}}}")) {
            var error = refused(403, "not-allowed", "/plans", text).toString();
            assertFalse(error.contains("of-the-service") || error.contains(ServiceProcess.TOKEN), error);
        }
    }

    @Test
    void errorsAreTyped() throws Exception {
        var typo = refused(422, "invalid-definition", "/plans", definition.replace("workers", "wokers"));
        assertEquals(4, typo.at("/diagnostics/0/line").asInt(0), typo::toString);
        refused(422, "invalid-definition", "/plans", "");
        refused(422, "invalid-definition", "/plans", definition + "\n".repeat(1 << 20));
        var down = refused(503, "host-unreachable", "/plans", definition.replace(".60.", ".60.1"));
        assertTrue(down.required("retryable").asBoolean(false));
        refused(404, "not-found", "/plans/" + UUID.randomUUID() + "/run", NO_LOSSES);
        service.expect(404, "GET", "/plans/" + UUID.randomUUID() + "/events", "");
    }

    @Test
    void aPlanIsCancelled_survivesARestart_andIsAppliedOnlyAsApproved() throws Exception {
        var plan = service.plan(definition);
        var outdated = service.plan(definition.replace("1.37.4", "1.37.3"));
        assertTrue(service.get(plan).required("diff").asString("").contains("kubeadm/init"));

        service.approve(plan);
        awaitAStep(plan);
        refused(409, "locked", outdated + "/run", NO_LOSSES);
        assertEquals(5, service.get(plan + "/status").required("hosts").size());
        service.expect(200, "DELETE", plan + "/run", "");
        service.await(plan, "cancelled");

        service.approve(plan);
        awaitAStep(plan);
        service.terminateDuring(plan);
        service = new ServiceProcess(data, SIMULATED, "--kha.latency-ms=0");
        assertTrue(service.await(plan, "applied").required("changes").asInt(0) > 0);
        assertTrue(service.get(outdated + "/run").required("outcome").isEmpty());

        service.approve(outdated);
        assertEquals(
                "stale-plan", service.await(outdated, "failed").required("code").asString(""));

        var shrink = service.plan(definition.replace(", 192.168.60.75", "") + "leaving: [192.168.60.75]\n");
        refused(422, "unsafe-change", shrink + "/run", NO_LOSSES);
        refused(422, "unsafe-change", shrink + "/run", "[\"something else\"]");
        service.approve(shrink);
        service.await(shrink, "applied");
    }

    @Test
    void aNewWorkerIsADiffAndAPlan(@TempDir Path other) throws Exception {
        try (var own = new ServiceProcess(other, SIMULATED, "--kha.latency-ms=0")) {
            var text = definition.replace(".75]", ".75] # rack 1");
            var built = own.plan(text);
            own.approve(built);
            own.await(built, "applied");

            var proposal = own.expect(200, "POST", built + "/workers?address=192.168.60.76", "");
            var wanted = text.replace(".75]", ".75, 192.168.60.76]");
            assertEquals(wanted, proposal.required("definition").asString(""));
            assertEquals(
                    List.of(
                            "-workers: [192.168.60.74, 192.168.60.75] # rack 1",
                            "+workers: [192.168.60.74, 192.168.60.75, 192.168.60.76] # rack 1"),
                    proposal.required("diff")
                            .asString("")
                            .lines()
                            .filter(it -> it.matches("[-+]\\w.*"))
                            .toList());
            assertEquals(wanted, patched(other, text, proposal));
            var edit = proposal.at("/plan/highlights/0");
            assertEquals("add [\"ip-192-168-60-76\"]", edit.path("action").asString("") + " " + edit.path("hosts"));

            var grown = "/plans/" + proposal.at("/plan/id").asString("");
            own.approve(grown);
            own.await(grown, "applied");
            assertTrue(own.get(grown + "/status").at("/hosts/5/ready").asBoolean(false));

            var windows = wanted.replace("\n", "\r\n").strip();
            var named = own.expect(200, "POST", own.plan(windows) + "/workers?address=192.168.60.77&name=w4", "");
            assertEquals("w4", named.at("/plan/highlights/0/hosts/0").asString(""));
            assertEquals(named.required("definition").asString(""), patched(other, windows, named));

            for (var address : List.of("192.168.61.76", "w.example.org")) {
                var error = own.expect(403, "POST", grown + "/workers?address=" + address, "");
                assertEquals("not-allowed", error.path("code").asString(""));
            }
            for (var query : List.of("address=192.168.60.76", "address=", "address=192.168.60.77&name=a%0Ab:")) {
                var error = own.expect(422, "POST", grown + "/workers?" + query, "");
                assertEquals("invalid-definition", error.path("code").asString(""));
            }
            own.expect(400, "POST", grown + "/workers", "");
            own.expect(404, "POST", "/plans/" + UUID.randomUUID() + "/workers?address=192.168.60.77", "");
        }
    }

    private static String patched(Path folder, String text, JsonNode proposal) throws Exception {
        var file = Files.writeString(folder.resolve("cluster.yaml"), text);
        Files.writeString(folder.resolve("patch"), proposal.required("diff").asString(""));
        Command.run(List.of("git", "-C", folder.toString(), "apply", "patch")).orFail("git apply");
        return Files.readString(file);
    }

    /** Leaves the stream early, which must not disturb the run. */
    private static void awaitAStep(String plan) throws Exception {
        try (var events = service.events(plan)) {
            assertTrue(events.anyMatch(
                    event -> event.at("/event/type").asString("").equals("proven")));
        }
    }

    private static JsonNode refused(int status, String code, String path, String body) throws Exception {
        var error = service.expect(status, "POST", path, body);
        assertEquals(code, error.path("code").asString(""), error::toString);
        return error;
    }
}
