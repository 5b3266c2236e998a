package io.kha.internal.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Gate;
import io.kha.Host;
import io.kha.Loss;
import io.kha.Plan;
import io.kha.PlannedStep;
import io.kha.Programs;
import io.kha.fixtures.Plans;
import io.kha.internal.logs.Awaiting;
import io.kha.internal.objects.DryRun;
import io.kha.internal.step.Drain;
import io.kha.internal.step.GateCall;
import io.kha.transport.Batch;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Operations, reads and steps have components for their facts. Only saved plans encode these in text. */
class SavedFormsTest {
    private static final Duration SECOND = Duration.ofSeconds(1);

    @Test
    void aGateIsSavedInTheWordsOfEarlierReleases() {
        var wait = new Op.AwaitGate(Gate.command("true"), true, 1, Optional.of(Host.of("w1", "10.0.0.11")));
        var saved = PlannedOps.of(wait);
        assertEquals("await", saved.kind());
        assertEquals(
                "'kha-gate' 'maintenance.afterReturn' '1' '"
                        + Content.of("true").sha256() + "' 'w1'",
                saved.with().get("condition"));
    }

    @Test
    void aSavedGateIsBoundToItsSecretWithoutAPlainDigest() {
        var text = "check --password hunter2";
        assertFalse(savedGate(text).contains(Content.of(text).sha256().substring(0, 10)));
        assertFalse(savedGate(text).contains("hunter2"));
        assertNotEquals(savedGate(text), savedGate(text + "2"));
    }

    private static String savedGate(String command) {
        return PlannedOps.of(new Op.AwaitGate(Gate.command(command), true, 0, Optional.empty()))
                .toString();
    }

    @Test
    void aCommandIsNeitherGateNorNoteWhateverItsWords() {
        var gate = List.of("kha-gate", "maintenance.afterReturn", "0", "digest");
        assertFalse(GateCall.is(new Op.Await("it holds", gate, SECOND, SECOND)));
        var wait = new Op.Await("it holds", List.of("env", "KHA_AWAITS=etcd", "true"), SECOND, SECOND);
        assertEquals(Awaiting.NOTHING, Awaiting.of(wait));
        assertEquals(List.of(wait), sent(wait));
    }

    @Test
    void aTransportGetsNoNotes() {
        var command = Op.Exec.of(SECOND, "true");
        var wait = Awaiting.ETCD.until("it holds", List.of("true"), SECOND, SECOND);
        assertEquals(
                List.of(command, new Op.Await("it holds", List.of("true"), SECOND, SECOND)),
                sent(new Drain().on(command), wait));
    }

    private static List<Op> sent(Op... ops) {
        return WithoutNotes.of(new Batch(List.of(ops), List.of(), 1)).ops();
    }

    @Test
    void excusedNodesAreSavedAmongTheNames() {
        var wait = new Op.AwaitCondition("it holds", "/", List.of("web"), 0, "Ready", SECOND, SECOND, List.of("w1"));
        assertEquals("'web' 'outForRepair=w1'", PlannedOps.of(wait).with().get("names"));
    }

    @Test
    void aDryRunHidesItsPatch_andCannotBeARealRequest() {
        var read = new DryRun("/a?b", "application/merge-patch+json", "hunter2").read();
        assertFalse((read + read.path()).contains("hunter2"));
        assertNotEquals(read, new DryRun("/a?b", "application/merge-patch+json", "other").read());
        assertThrows(IllegalArgumentException.class, () -> new Read.Api("/a?b", read.dryRun()));
    }

    @Test
    void lossesAreSavedAmongTheOperations_andReadApart() {
        var cluster = Cluster.of(
                "prod",
                c -> c.kubernetes("1.36.2")
                        .masters(Host.of("m1", "10.0.0.1"))
                        .network(Cni.none("10.244.0.0/16"))
                        .programs(Programs.present()));
        var ops = List.of(PlannedOps.of(new Op.Remove("/a")));
        var loss = Loss.of(Loss.FILE, "m1", "/a", "a/b", "it is deleted").withAddon("shop");
        var step = new PlannedStep("a/b", "it is gone", "m1", "", ops, false, List.of(), "", List.of(loss));
        var json = Plans.of(cluster, List.of(step), List.of(), 0, List.of()).toJson();
        assertTrue(json.contains("\"kind\" : \"destroy\""), json);
        assertFalse(json.contains("losses"), json);
        var read = Plan.read(cluster, json);
        assertEquals(List.of(step), read.steps());
        assertEquals("shop", read.destroys().getFirst().addon());
    }
}
