package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Diagnostic;
import io.kha.Outcome;
import io.kha.fixtures.TakesTurns;
import io.kha.testing.Fault;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Nodes lose files while an operation is half done. */
class FilesLostMidwayTest {
    private final CrossingSite site = CrossingSite.running(Layout.INIT);

    @Test
    @TakesTurns
    void theOnlyUpgradedMasterGetsItsManifestsBack() {
        stopBefore(CrossingOperation.UPGRADE, "m1", "remove /var/lib/kha/unfinished-control-plane");
        site.fleet.host("m1").delete(HandEdit.manifest("etcd"));
        site.fleet.host("m1").delete(HandEdit.manifest("kube-apiserver"));
        site.run(CrossingCommand.APPLY);
        CrossingTruth.requireAsDefined(site);
    }

    @Test
    void aRotationWaitsForLostFiles_andUpdatesACaFromALaggingMaster() {
        var rotate = stopBefore(CrossingOperation.TRUST_BOTH, "m2", "write /var/lib/kha/unfinished-rotation");
        var ca = "/etc/kubernetes/pki/etcd/ca.crt";
        var toml = "/etc/containerd/config.toml";
        var unit = "/etc/systemd/system/kubelet.service";
        var bundle = site.fleet.host("m1").text(ca);
        assertTrue(bundle.length() > site.fleet.host("m2").text(ca).length());
        site.fleet.host("m1").delete(ca);
        site.fleet.host("w1").delete(toml);
        site.fleet.host("w2").delete(unit);
        try (var kha = Built.kha(site.fleet)) {
            var errors = rotate.plan().apply(kha, site).errors();
            assertEquals(
                    List.of("m1 lacks " + ca, "w1 lacks " + toml, "w2 lacks " + unit),
                    errors.stream().map(Diagnostic::what).toList());
        }
        site.run(CrossingCommand.APPLY);
        site.run(rotate);
        assertEquals(bundle, site.fleet.host("m1").text(ca));
    }

    @Test
    void anUndoRepairsTheStoppedMasters() {
        var undo = stopBefore(CrossingOperation.UNDO_RESTORE, "m3", "restore-undo");
        site.fleet.host("m1").delete("/etc/kubernetes/kubelet.conf");
        site.fleet.host("m2").delete("/etc/kubernetes/pki/ca.crt");
        site.fleet.host("m3").delete(HandEdit.manifest("etcd"));
        site.run(undo);
        CrossingTruth.requireAsDefined(site);
        assertTrue(site.hasNewestData());
    }

    @Test
    void aMasterWithoutNodeAndKubeconfigGetsItsRole() {
        site.fleet.ask("DELETE", "/api/v1/nodes/m2", "", "");
        site.fleet.host("m2").delete("/etc/kubernetes/kubelet.conf");
        site.run(CrossingCommand.APPLY);
        var node = site.fleet.ask("GET", "/api/v1/nodes/m2", "", "").body();
        assertTrue(node.contains("node-role.kubernetes.io/control-plane"), node);
    }

    private CrossingCommand stopBefore(CrossingOperation operation, String host, String op) {
        operation.prepare(site);
        site.fleet.failAlways(
                at -> at.host().equals(host)
                        && at.op() != null
                        && at.op().describe().contains(op),
                Fault.exit(1, "interrupted"));
        try (var kha = Built.kha(site.fleet)) {
            var plan = operation.command().plan().apply(kha, site);
            assertInstanceOf(Outcome.Failed.class, kha.apply(confirmed(plan)));
        }
        site.fleet.clearFailures();
        return operation.command();
    }
}
