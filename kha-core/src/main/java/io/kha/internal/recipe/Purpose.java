package io.kha.internal.recipe;

import io.kha.Addon;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Highlight;
import io.kha.PlannedStep;
import io.kha.Rotation;
import io.kha.internal.model.NetworkChart;
import io.kha.internal.step.StepId;
import io.kha.internal.step.Trait;
import io.kha.internal.util.Lists;
import java.util.ArrayList;
import java.util.List;

/** What a plan is for, unless it brings a running cluster to its definition. */
final class Purpose {
    static final List<Highlight> RENEWAL = said("renew", "renews certificates, and applies no edit of the definition");

    private Purpose() {}

    static List<Highlight> of(Cluster cluster, List<PlannedStep> steps, PlanHosts hosts, boolean applies) {
        var stage = StepId.stage(steps);
        if (stage.isPresent()) {
            return said("rotate", "rotates keys, stage " + work(stage.get()));
        }
        if (Trait.DESTROYS_CLUSTER.isAmong(steps)) {
            return said("reset", "resets the whole cluster");
        }
        if (StepId.RESET_HOST.isAmong(steps) || StepId.RESET_NODES.isAmong(steps)) {
            return said(
                    "reset",
                    "takes hosts out of the cluster; the next apply joins those again that the definition names");
        }
        if (StepId.RESTORE_UNDONE.isAmong(steps)) {
            return said("restore", "undoes a restore: etcd gets back the data that it had before");
        }
        if (StepId.RESTORE_GIVEN_UP.isAmong(steps)) {
            return said("restore", "gives up a restore: etcd keeps its data");
        }
        if (StepId.RESTORE_SWAPPED.isAmong(steps)) {
            return said("restore", "restores the cluster from a backup");
        }
        if (Trait.ENDS_RESTORE.isAmong(steps)) {
            return said("restore", "finishes a restore that was begun");
        }
        if (StepId.ADOPT_NODE.isAmong(steps)) {
            return said("adopt", "adopts a running cluster, which kha maintains from now on");
        }
        return !applies || cluster.hosts().stream().anyMatch(hosts::runs) ? List.of() : build(cluster);
    }

    private static String work(Rotation stage) {
        return switch (stage) {
            case TRUST_BOTH -> "1 of 3: makes new keys, which are trusted beside the old";
            case ISSUE_NEW -> "2 of 3: replaces certificates and tokens with those of the new keys";
            case DISTRUST_OLD -> "3 of 3: ends the trust in the old keys";
        };
    }

    private static List<Highlight> build(Cluster cluster) {
        var etcd = cluster.etcd().existing().isPresent()
                ? "an existing etcd"
                : (cluster.etcd().isStacked() ? "a stacked" : "an external") + " etcd of "
                        + counted(cluster.etcdMembers().size(), "member");
        var lines = new ArrayList<>(List.of(
                "builds a new cluster of Kubernetes " + cluster.kubernetes() + ", with " + cluster.runtime(),
                counted(cluster.masters().size(), "master") + ", "
                        + counted(cluster.workers().size(), "worker") + ", " + etcd,
                "the API at " + cluster.endpoint().hostPort() + "; the pods' network "
                        + cluster.network().podSubnet() + " ("
                        + network(cluster.network()) + ")"));
        var addons = cluster.addons().all().stream().map(Addon::name).toList();
        if (!addons.isEmpty()) {
            lines.add("add-ons: " + Lists.few(addons));
        }
        return lines.stream().flatMap(line -> said("build", line).stream()).toList();
    }

    private static String counted(int count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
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
