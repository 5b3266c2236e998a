package io.kha.internal.recipe;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.render.Templates;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What differs in the restore of a stacked etcd, where only kubeadm makes members. */
final class StackedRestore {
    private StackedRestore() {}

    static List<Read<?>> reads() {
        return Stream.concat(ControlPlane.INIT.reads().stream(), Stream.of(StackedEtcd.MANIFEST))
                .toList();
    }

    /** The masters that get the backup's data: those with etcd's static pod, else the first. The others join afterwards. */
    static List<Host> members(Fleet fleet) {
        var members = fleet.answering(fleet.cluster().masters()).stream()
                .filter(master -> fleet.seen(master).get(StackedEtcd.MANIFEST).exists())
                .toList();
        return members.isEmpty() ? ControlPlane.firstMaster(fleet).stream().toList() : members;
    }

    /** Refuses a master that is half made: a restore could neither stop and start its member nor have it join. */
    static Optional<Decision> refusal(Seen master) {
        var joined = ControlPlane.INIT.marked(master);
        return joined == master.get(StackedEtcd.MANIFEST).exists()
                ? Optional.empty()
                : Optional.of(Decision.refused(
                        master.host().name(),
                        joined
                                ? "the master lacks " + StackedEtcd.MANIFEST.path()
                                : "the master has etcd's static pod, but kubeadm has not finished there",
                        (joined
                                        ? "put the file back; after an upgrade a copy is in /etc/kubernetes/tmp. Or install"
                                        : "install")
                                + " the host anew; or apply resetCluster, and restore onto the bare hosts"));
    }

    /** How a master runs a program of etcd's image while its member may not run; the program's name follows. */
    static List<String> tools(Cluster cluster) {
        return List.of(
                "sh",
                "-c",
                Templates.text("etcd-image"),
                "etcd-image",
                cluster.runtime().toString(),
                cluster.etcd().dataDir(),
                "v" + cluster.kubernetes(),
                cluster.images().repository().orElse(""));
    }
}
