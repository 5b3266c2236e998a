package io.kha.internal.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Gate;
import io.kha.Host;
import io.kha.Hostile;
import io.kha.InvalidClusterException;
import io.kha.internal.model.GateJob;
import io.kha.internal.shell.StubbedShell;
import io.kha.internal.shell.Words;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.Shown;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Hostile text and secrets in gates. */
class GateTextsTest {
    private static final String JOB =
            "{apiVersion: batch/v1, kind: Job, metadata: {%s}, spec: {template: {spec: {containers: [{image: check, env: [{name: PASSWORD, value: Zq81hTw40x}]}]}}}}";

    @TempDir
    Path folder;

    private static Cluster with(Gate... gates) {
        return Cluster.of(
                "prod",
                c -> c.kubernetes("1.35.6")
                        .masters(Host.of("m1", "10.0.0.1"))
                        .network(Cni.bridge("10.244.0.0/16"))
                        .maintenance(m -> m.beforeDrain(gates)));
    }

    private static boolean isAccepted(Gate gate) {
        try {
            with(gate);
        } catch (InvalidClusterException e) {
            assertTrue(e.toString().contains("maintenance.beforeDrain[0]"), e::toString);
            return false;
        }
        assertTrue(gate.toString().codePoints().noneMatch(Shown::isControl), gate::toString);
        return true;
    }

    private List<Gate> accepted(Function<String, Gate> gate) {
        return Hostile.texts(folder.resolve("canary").toString()).stream()
                .map(gate)
                .filter(GateTextsTest::isAccepted)
                .toList();
    }

    @Tag("slow")
    @Test
    void aCommandReachesItsOwnShellAsItIs_orIsRefused() throws Exception {
        var gates = accepted(Gate::command);
        assertTrue(gates.size() > 1000);
        var shell = new StubbedShell(folder, "timeout"); // so none of the commands runs
        shell.lend("bash");
        var script = gates.stream()
                .map(gate -> Words.quote(GateTries.argv(gate, Map.of("KHA_POOL", gate.text()))))
                .collect(Collectors.joining("\n"));
        assertEquals(
                gates.stream()
                        .map(gate -> List.of("timeout", "-k", "2", "600", "bash", "-c", "--", gate.text()))
                        .toList(),
                shell.ran(script, "/bin/sh"));
        assertFalse(Files.exists(folder.resolve("canary")));
    }

    @Tag("slow")
    @Test
    void namesArePlain_orRefused() {
        assertEquals(List.of(), accepted(Gate::job));
        accepted(Gate::withoutCode).forEach(gate -> assertTrue(gate.text().matches("[a-z0-9-]+"), gate::text));
        for (var field : List.of("name: ", "name: a, namespace: ")) {
            for (var gate : accepted(text -> Gate.job(JOB.formatted(field + JsonTrees.JSON.valueToTree(text))))) {
                assertTrue(GateJob.of(gate.text()).title().matches("[a-z0-9-]+/[a-z0-9-]+"), gate::text);
            }
        }
    }

    @Test
    void outputLacksTheSecretsOfGates() {
        var cluster = with(Gate.job(JOB.formatted("name: a")), Gate.command("check --token Lm27vRb93k"));
        assertEquals("denied ****** and ******", Redactor.of(cluster).clean("denied Zq81hTw40x and Lm27vRb93k"));
    }
}
