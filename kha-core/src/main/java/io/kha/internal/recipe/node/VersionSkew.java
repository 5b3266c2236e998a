package io.kha.internal.recipe.node;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Version;
import io.kha.internal.nodes.KubeletSkew;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.host.NodeRequirements;
import io.kha.internal.recipe.runtime.RuntimeCheck;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.releases.Artifacts;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Reviewer.Draft;
import io.kha.internal.step.Trait;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Engine;
import io.kha.transport.Read;
import java.util.List;
import java.util.Optional;

/** The rules for going from one version of Kubernetes to another. */
public final class VersionSkew {
    public static final Read.Sysctl HOST_NAME = new Read.Sysctl("kernel.hostname");

    private VersionSkew() {}

    /** Refuses to run {@code kubeadm upgrade node} on a worker whose node that kubeadm would not find. */
    public static Optional<Decision> otherHostName(Seen seen, Cluster cluster) {
        return Release.of(cluster).takesHostNameForNode()
                        && !Roles.isMaster(seen)
                        && !seen.get(HOST_NAME).equalsIgnoreCase(seen.host().name())
                ? Optional.of(Decision.refused(
                        "kubernetes",
                        "kubeadm " + cluster.kubernetes()
                                + " cannot upgrade or change a worker whose host name differs from its node's name",
                        "upgrade to 1.34.2 or a later version"))
                : Optional.empty();
    }

    /** Warns of a plan that goes back by a patch release, because an outdated definition does that too. */
    public static List<Diagnostic> warnings(Draft plan) {
        if (!Trait.SETS_VERSION.isAmong(plan.steps())) {
            return List.of();
        }
        var to = plan.fleet().cluster().kubernetes();
        return Known.orEmpty(() -> running(plan.fleet())).filter(has -> has.compareTo(to) > 0).stream()
                .map(has -> Remedies.of(
                                "if you do not want that, ",
                                Remedy.SET_VERSION.of(has).as("define " + has))
                        .line(". ", "Your copy of the definition may be outdated")
                        .error(
                                ErrorCode.UNKNOWN,
                                plan.fleet().cluster().wording(),
                                "",
                                "this plan is a downgrade",
                                "the cluster runs " + has + ", and the definition has " + to))
                .map(it -> it.as(Diagnostic.Severity.WARNING, "kubernetes"))
                .toList();
    }

    /** The newest version of the masters' control planes. */
    public static Optional<Version> running(Fleet fleet) {
        var cluster = fleet.cluster();
        return Apiservers.existing(fleet).stream()
                .map(master -> Pending.runningVersion(fleet.seen(master), cluster)
                        .orElse(cluster.kubernetes().toString()))
                .flatMap(version -> KubeletSkew.version(version).stream())
                .max(Version::compareTo);
    }

    /** Whether a master would skip a minor version. The kubelet of an adopted one may be behind its control plane. */
    private static boolean skipsMinor(Seen seen, Cluster cluster) {
        return cluster.masters().contains(seen.host())
                && Known.orElse(() -> Pending.imageVersions(seen).toList(), List.<String>of()).stream()
                        .flatMap(version -> KubeletSkew.version(version).stream())
                        .map(Version::minor)
                        .min(Integer::compare)
                        .filter(minor -> minor >= cluster.kubernetes().minor() - 1)
                        .isEmpty();
    }

    /** Refuses to bring a node from the version that it has to the definition's; empty if that is a valid upgrade. */
    public static Optional<Decision> refusal(Seen seen, Fleet fleet, String has) {
        var cluster = fleet.cluster();
        var to = cluster.kubernetes();
        var name = seen.host().name();
        if (!has.matches("1\\.\\d{1,4}\\.\\d{1,4}(-[\\w.-]+)?") || has.equals(to.toString())) {
            return Optional.of(
                    Decision.refused(
                            name,
                            "the host is already a node, and its kubelet differs from the one kha would install",
                            "provide the binaries that the nodes have; for an upgrade, set the version of the new binaries in the definition"));
        }
        var from = Version.parse(has);
        var what = "the node has Kubernetes " + from + ", not " + to;
        if (from.minor() > to.minor()) {
            return Optional.of(Reported.refused(
                    fleet,
                    name,
                    what + ", and kha cannot downgrade it",
                    !cluster.masters().contains(seen.host())
                                    && running(fleet)
                                            .filter(it -> it.minor() < from.minor())
                                            .isPresent()
                            ? Remedies.of(
                                    "the masters were rolled back without this worker, so let it join again after ",
                                    Remedy.RESET_HOSTS.on(name))
                            : Remedies.of("define " + from + " or a later version, as in ", Remedy.SET_VERSION.of(from))
                                    .and(
                                            "; the only way to downgrade to an earlier minor version is to restore a backup or snapshot from that time: ",
                                            Remedy.RESTORE.mention())
                                    .and(". ", Remedy.SNAPSHOTS.mention(), " lists the snapshots")));
        }
        if (!new Release(from).isMaintained()) {
            return Optional.of(Decision.refused(name, what, "define " + from + ". kha upgrades clusters from 1.15 on"));
        }
        if (from.minor() < to.minor() - 1 && (from.minor() < KubeletSkew.oldest(to) || skipsMinor(seen, cluster))) {
            return Optional.of(Reported.refused(
                    fleet,
                    name,
                    what,
                    WorkersBehind.remedy(seen.host(), from, fleet)
                            .orElse(Remedies.set("kubernetes")
                                    .as("upgrade to 1." + (from.minor() + 1)
                                            + " first, because Kubernetes cannot skip a minor version")
                                    .orAfter(
                                            ". ",
                                            Remedies.of("To go through the versions between, ", Remedy.STAGES)
                                                    .when(Artifacts.followVersion(cluster, from))))));
        }
        if (cluster.holdsVersion(seen.host())) {
            return Optional.empty();
        }
        return NodeRequirements.ofVersion(seen, fleet)
                .or(() -> cluster.runtime().engine() == Engine.DOCKER
                        ? Optional.empty()
                        : RuntimeCheck.version(seen, cluster).map(it -> it.refusal(seen, fleet)));
    }
}
