package io.kha.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Backup;
import io.kha.Cluster;
import io.kha.Definition;
import io.kha.Plan;
import io.kha.Progress;
import io.kha.Rotation;
import io.kha.Version;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An earlier release builds a cluster, and stops amid an upgrade, a restore and a rotation. The same call of this kha ends each. */
@Tag("proof")
@Tag("kept")
class HalfDoneByReleaseTest extends OnTheLab {
    private static final String MASTER = "master-1";
    private static final String COPY = "/var/lib/kha/before-kubeadm";
    private static final String KUBECTL = "kubectl --kubeconfig /etc/kubernetes/admin.conf ";
    private static final String CA = "cat /etc/kubernetes/pki/ca.crt";

    private String written(Cluster defined) throws Exception {
        return Files.writeString(file("cluster.yaml"), Definition.toYaml(defined))
                .toString();
    }

    private void leftHalfDone(String job, Cluster defined) throws Exception {
        ReleasedClusterTest.released(
                "Interrupted", written(defined), job, file("backup").toString());
    }

    /** Kills a script as soon as kubeadm has changed a file of which the script has a copy. */
    private void kill(String name, String afterChangeOf) {
        script.ssh(
                MASTER,
                "systemd-run sh -c 'until [ %s -nt %s%1$s ] && [ -d %2$s ]; do sleep 0.05; done; systemctl kill -s KILL kha-%s'"
                        .formatted(afterChangeOf, COPY, name));
    }

    private boolean hasCopy() {
        return script.ssh(MASTER, "ls /var/lib/kha").contains("before-kubeadm");
    }

    private void ends(Plan plan) {
        System.out.print(plan.summary());
        kha.apply(Plan.read(plan.cluster(), plan.toJson()), Progress.console()).orThrow();
        assertFalse(hasCopy());
    }

    @Test
    void eachIsEndedByTheSameCall() throws Exception {
        ReleasedClusterTest.released("Apply", written(cluster));
        var first = kha.plan(cluster);
        assertTrue(first.steps().stream().allMatch(step -> step.id().startsWith("dns/")), first::diff);

        var upgraded = labAt(Version.parse(lab.get("KHA_LAB_UPGRADES"))).inLayout();
        kill("upgrade", "/etc/kubernetes/manifests/kube-controller-manager.yaml");
        leftHalfDone("apply", upgraded);
        assertTrue(hasCopy());
        ends(kha.plan(upgraded));

        var backup = Backup.at(file("backup"));
        script.ssh(MASTER, KUBECTL + "create configmap before");
        kha.backup(upgraded, backup);
        script.ssh(MASTER, KUBECTL + "create configmap after");
        leftHalfDone("restore", upgraded);
        ends(kha.restore(upgraded, backup));
        assertEquals(
                "configmap/before",
                script.ssh(MASTER, KUBECTL + "get configmap before after --ignore-not-found -o name")
                        .strip());

        var formerCa = script.ssh(MASTER, CA);
        kill("rotate-control-plane", "/etc/kubernetes/pki/apiserver.crt");
        leftHalfDone("rotate", upgraded);
        assertTrue(hasCopy());
        ends(kha.rotate(upgraded, Rotation.ISSUE_NEW));
        ends(kha.rotate(upgraded, Rotation.DISTRUST_OLD));
        assertFalse(script.ssh(MASTER, CA).contains(formerCa));
        become(upgraded);
    }
}
