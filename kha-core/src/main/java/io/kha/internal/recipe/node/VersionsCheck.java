package io.kha.internal.recipe.node;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Version;
import io.kha.internal.nodes.KubeletSkew;
import io.kha.internal.recipe.base.NamedCheck;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.recipe.state.RunningSettings;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.UnitProgram;
import io.kha.internal.step.ClassifyingCheck;
import io.kha.internal.step.Finding;
import io.kha.internal.step.Fleet;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Compares the version of each control plane with the definition's. Kubelets do not tell, because they are upgraded later. */
public final class VersionsCheck extends NamedCheck implements ClassifyingCheck {
    public VersionsCheck() {
        // The remedy for a lost quorum needs the other running settings too.
        super("control-plane/version", Cluster::masters, RunningSettings.reads());
    }

    /** The version of each master's control plane. */
    public static Map<Host, Version> running(Fleet fleet) {
        var versions = new LinkedHashMap<Host, Version>();
        Apiservers.existing(fleet)
                .forEach(master -> versions.put(
                        master,
                        Pending.runningVersion(fleet.seen(master), fleet.cluster())
                                .flatMap(KubeletSkew::version)
                                .orElse(fleet.cluster().kubernetes())));
        return versions;
    }

    public static Read<?> kubeletRead(Cluster cluster) {
        return cluster.binaries().isPresent() ? Read.text(UnitProgram.KUBELET.unitPath()) : KubernetesPresent.KUBELET;
    }

    public static Optional<Version> kubelet(Seen seen, Cluster cluster) {
        if (!Roles.isNode(seen)) {
            return Optional.empty();
        }
        return cluster.binaries().isPresent()
                ? orDefined(Pending.unitVersion(UnitProgram.KUBELET, seen, cluster), cluster)
                : KubeletSkew.version(KubernetesPresent.version(seen.get(KubernetesPresent.KUBELET)));
    }

    public static Optional<Version> orDefined(Optional<String> other, Cluster cluster) {
        return KubeletSkew.version(other.orElse(cluster.kubernetes().toString()));
    }

    /** How an apply is made. None goes back to an earlier minor version. */
    public static Remedies remedy(Fleet fleet) {
        var version = running(fleet).values().stream()
                .max(Comparator.naturalOrder())
                .filter(newest -> newest.minor() > fleet.cluster().kubernetes().minor());
        var apply = Remedy.APPLY.run();
        return version.map(newest -> Remedies.of("set ", Remedy.SET_VERSION.of(newest), ", and ", apply)
                        .and(" (if this definition is an old copy, the cluster's history has the current one)"))
                .orElse(apply);
    }

    @Override
    public List<Finding> classified(Fleet fleet) {
        var wanted = fleet.cluster().kubernetes();
        boolean old = running(fleet).values().stream().anyMatch(it -> it.minor() > wanted.minor());
        return running(fleet).entrySet().stream()
                .filter(has -> !has.getValue().equals(wanted))
                .map(has -> error(
                        fleet,
                        has.getKey().name(),
                        "the control plane has Kubernetes " + has.getValue() + ", but the definition has " + wanted,
                        remedy(fleet)))
                .map(it -> new Finding(it, old ? Finding.Kind.OLD_DEFINITION : Finding.Kind.DIFFERS))
                .toList();
    }
}
