package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Backup;
import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Health;
import io.kha.Host;
import io.kha.Kha;
import io.kha.testing.SimulatedFleet;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The diagnostics that a program gets during an incident. */
class IncidentReportsTest {
    private static final List<Host> HOSTS = IntStream.rangeClosed(1, 6)
            .mapToObj(i -> Host.of("h" + i, "10.0.0." + i))
            .toList();
    private static final Cluster CLUSTER = Cluster.of(
            "prod",
            c -> InitLayout.set(c.kubernetes("1.35.6")
                    .pki(Yearly::certificates)
                    .masters(HOSTS.subList(0, 3))
                    .workers(HOSTS.get(3))));
    private static final List<Host> LOST = HOSTS.subList(1, 3);

    private final SimulatedFleet fleet = Built.fleet(CLUSTER, HOSTS);
    private final Kha kha = Built.kha(fleet);

    @AfterEach
    void close() {
        kha.close();
    }

    @Test
    void lostMastersThatBootAfterARestoreAreFound(@TempDir Path folder) {
        var alone = CLUSTER.with(c -> c.masters(HOSTS.getFirst()).leaving(LOST));
        assertTrue(
                kha.verify(alone).findings().stream().noneMatch(it -> it.check().equals("etcd/former-members")));
        loseQuorum();
        var backup = Backup.at(folder.resolve("backup"));
        kha.backup(CLUSTER, backup, "h1");
        kha.apply(kha.planRestore(alone, backup)).orThrow();
        assertEquals(List.of(), kha.verify(alone).findings());

        fleet.boot(fleet.host("h2"));
        var one = kha.verify(alone);
        assertEquals(Health.State.DIFFERS, one.health().orElseThrow().state(), one::toString);
        assertEquals("h2", first(one.diagnostics(), ErrorCode.ETCD_PROBLEM).where());

        fleet.boot(fleet.host("h3"));
        var both = kha.verify(alone);
        assertFalse(both.healthy(), both::toString);
        var split = first(both.diagnostics(), ErrorCode.ETCD_PROBLEM);
        assertTrue(split.headline().contains("a second etcd cluster"), both::toString);
        assertEquals(List.of("[manual keep-off [h2]]", "[call apply]"), actions(split));
        kha.apply(kha.plan(alone)).orThrow();
        assertEquals(List.of(), kha.verify(alone).findings());
    }

    @Test
    void aLostQuorumHasAShortHeadlineAndItsSafeguardsAsActions() {
        loseQuorum();
        var lost = first(kha.verify(CLUSTER).diagnostics(), ErrorCode.ETCD_QUORUM);
        assertEquals("the API is down because etcd has no quorum", lost.headline());
        assertEquals(lost.what(), lost.headline() + ": " + String.join("; ", lost.details()));
        assertEquals(
                List.of(
                        "[manual make-reachable [h2, h3]]",
                        "[manual keep-off [h2, h3], call backup-survivor [h1],"
                                + " edit move-hosts [h2, h3] {path=leaving}, call restore]"),
                actions(lost));
    }

    @Test
    void aMasterIsToBeReplacedOnlyWhileThereIsAQuorum() {
        var edited = CLUSTER.with(c -> c.kubeadm(k -> k.kubelet(Map.of("maxPods", 70))));
        fleet.crash(fleet.host("h2"));
        var waiting = first(kha.plan(edited).diagnostics(), ErrorCode.POSTPONED);
        assertTrue(waiting.remedy().contains("add a master"), waiting::toString);
        fleet.crash(fleet.host("h3"));
        waiting = first(kha.plan(edited).diagnostics(), ErrorCode.POSTPONED);
        assertFalse(waiting.remedy().contains("add a master"), waiting::toString);
        assertEquals(List.of("[manual make-reachable [h2], manual make-reachable [h3]]"), actions(waiting));
    }

    @Test
    void aHeadlineLeavesOutTheConsequences() {
        fleet.crash(fleet.host("h4"));
        var silent = first(kha.verify(CLUSTER).diagnostics(), ErrorCode.HOST_UNREACHABLE);
        assertEquals("no route to 10.0.0.4", silent.headline());
        assertTrue(silent.details().toString().contains("nodes/healthy"), silent::toString);
    }

    @Test
    void aLostFileIsReportedOnce() {
        fleet.host("h4").delete(HandEdit.CONFIG);
        var all = kha.verify(CLUSTER).diagnostics();
        assertEquals(1, all.size(), all::toString);
        assertEquals(HandEdit.CONFIG + " is missing or damaged", all.getFirst().headline());
        assertEquals(List.of("[call apply]"), actions(all.getFirst()));
        assertTrue(all.getFirst().details().toString().contains("kubelet fails to start"), all::toString);
    }

    @Test
    void aBrokenFileIsOneProblemWithItsConsequences() {
        var toml = "/etc/containerd/config.toml";
        fleet.host("h4").write("/sys/fs/cgroup/kubepods.slice/cgroup.procs", "");
        fleet.host("h4").write(toml, "version = 3\nSystemdCgroup = false\n");
        var all = kha.verify(CLUSTER).diagnostics();
        assertTrue(all.get(0).headline().startsWith(toml), all::toString);
        assertEquals(1, all.size(), all::toString);
        assertTrue(all.getFirst().details().toString().contains("(h4: kubelet"), all::toString);
    }

    @Test
    void manualWorkNamesItsHost() {
        new HandEdit("h4", HandEdit.CONFIG, "", "", "\\z", "maxPods: 70\n").make(fleet);
        var edit = first(kha.verify(CLUSTER).diagnostics(), ErrorCode.DRIFT);
        assertEquals("[manual manual [h4]]", actions(edit).get(1));
    }

    @Test
    void aHostsCertificatesShareOneRenewal() {
        fleet.advance(Duration.ofDays(345));
        var due = kha.verify(CLUSTER).diagnostics().stream()
                .filter(it -> actions(it).equals(List.of("[call renew]")))
                .toList();
        assertEquals(
                List.of("h1", "h2", "h3"), due.stream().map(Diagnostic::where).toList());
        assertEquals(9, due.getFirst().details().size());
    }

    private void loseQuorum() {
        LOST.forEach(host -> fleet.crash(fleet.host(host.name())));
    }

    private static Diagnostic first(List<Diagnostic> all, ErrorCode code) {
        return all.stream().filter(it -> it.code().equals(code)).findFirst().orElseThrow(() -> new AssertionError(all));
    }

    private static List<String> actions(Diagnostic it) {
        return it.remedies().stream().map(fix -> fix.actions().toString()).toList();
    }
}
