package io.kha.internal.recipe;

import io.kha.Addon;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Highlight;
import io.kha.NodeProxy;
import io.kha.Rotation;
import io.kha.internal.model.NetworkChart;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.kubeadm.NodeAdopted;
import io.kha.internal.recipe.restore.Restore;
import io.kha.internal.step.Reviewer.Draft;
import io.kha.internal.step.StepId;
import io.kha.internal.step.Trait;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import java.util.ArrayList;
import java.util.List;

/** What a plan is for, unless it brings a running cluster to its definition. */
final class Purpose {
    static final List<Highlight> RENEWAL =
            said("renew", "renews certificates, and leaves changes in the definition for a later apply");

    static final List<Highlight> ADOPTION = said("adopt", "adopts a running cluster, which kha maintains from now on");

    private Purpose() {}

    static List<Highlight> of(Draft plan, PlanHosts hosts, boolean applies) {
        var cluster = plan.fleet().cluster();
        var steps = plan.steps();
        var stage = StepId.stage(steps);
        if (stage.isPresent()) {
            return Lists.concat(
                    said("rotate", "rotates keys, stage " + work(stage.get())),
                    said("rotate", "a rotation cannot be undone, except by restoring an earlier backup"));
        }
        if (Trait.DESTROYS_CLUSTER.isAmong(steps)) {
            return said("reset", "resets the whole cluster");
        }
        if (StepId.RESET_HOST.isAmong(steps) || StepId.RESET_NODES.isAmong(steps)) {
            return said("reset", "removes hosts from the cluster; the next apply rejoins any that are still defined");
        }
        if (StepId.RESTORE_UNDONE.isAmong(steps)) {
            return said("restore", "undoes a restore: etcd returns to its data from before the restore");
        }
        if (StepId.RESTORE_GIVEN_UP.isAmong(steps)) {
            return said("restore", "abandons an unfinished restore: etcd keeps its data");
        }
        if (StepId.RESTORE_SWAPPED.isAmong(steps)) {
            return Lists.concat(said("restore", "restores the cluster from a backup"), dropped(plan));
        }
        if (Trait.ENDS_RESTORE.isAmong(steps)) {
            return said("restore", "finishes an interrupted restore");
        }
        if (steps.stream().anyMatch(step -> NodeAdopted.writes(plan, step, Notes.CLUSTER))) {
            return ADOPTION;
        }
        // A worker that is left out does not keep bare masters from founding a cluster.
        var witnesses = Lists.concat(Where.mastersAndEtcd(cluster), plan.fleet().answering(cluster.workers()));
        return !applies || witnesses.stream().anyMatch(hosts::runs) ? List.of() : build(cluster);
    }

    private static List<Highlight> dropped(Draft plan) {
        var names = Restore.by(plan.recipe())
                .map(restore -> restore.droppedNodes(plan.fleet().cluster()))
                .orElse(List.of());
        return names.isEmpty()
                ? List.of()
                : said(
                        "restore",
                        "drops the nodes that are no longer defined; keep them powered off: "
                                + String.join(", ", names));
    }

    private static String work(Rotation stage) {
        return switch (stage) {
            case TRUST_BOTH -> "1 of 3: creates new keys, and trusts both the old and the new ones";
            case ISSUE_NEW -> "2 of 3: reissues certificates and tokens with the new keys";
            case DISTRUST_OLD -> "3 of 3: stops trusting the old keys";
        };
    }

    private static List<Highlight> build(Cluster cluster) {
        var etcd = cluster.etcd().existing().isPresent()
                ? "an existing etcd"
                : (cluster.etcd().isStacked() ? "a stacked" : "an external") + " etcd of "
                        + Shown.counted(cluster.etcdMembers().size(), "member");
        var lines = new ArrayList<>(List.of(
                "builds a new cluster of Kubernetes " + cluster.kubernetes() + ", with " + cluster.runtime(),
                Shown.counted(cluster.masters().size(), "master") + ", "
                        + Shown.counted(cluster.workers().size(), "worker") + ", " + etcd,
                "API endpoint " + cluster.endpoint().hostPort()
                        + (cluster.endpoint() instanceof NodeProxy ? " (node proxy)" : "") + ", pod network "
                        + (cluster.network().podSubnet() + " (").stripLeading()
                        + network(cluster.network()) + ")"
                        + (cluster.serviceProxy().isKubeProxy() ? "" : ", without kube-proxy")));
        var addons = cluster.addons().all().stream().map(Addon::name).toList();
        if (!addons.isEmpty()) {
            lines.add("add-ons: " + Lists.few(addons));
        }
        return lines.stream().flatMap(line -> said("build", line).stream()).toList();
    }

    private static List<Highlight> said(String subject, String text) {
        return List.of(Highlight.of(Highlight.PURPOSE, subject, "", "", List.of(), text));
    }

    private static String network(Cni network) {
        return network.name().equals("install")
                ? Lists.few(network.addons().stream().map(Addon::name).toList())
                : network.name()
                        + network.chart()
                                .flatMap(NetworkChart::version)
                                .map(version -> " " + version)
                                .orElse("");
    }
}
