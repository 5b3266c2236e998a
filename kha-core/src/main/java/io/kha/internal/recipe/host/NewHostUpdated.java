package io.kha.internal.recipe.host;

import io.kha.Cluster;
import io.kha.internal.recipe.base.Distribution;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.OsRelease;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.base.YumRepository;
import io.kha.internal.recipe.runtime.RuntimeReady;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.releases.Release;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Engine;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Updates all packages of a host once, before the host becomes part of the cluster. */
public final class NewHostUpdated extends NamedStep {
    private static final Read.Run RUN = new Read.Run("update");
    /** Without this file, Amazon Linux 2023 stays with its installed release, which gets no updates. */
    private static final Read.File CHOSEN_RELEASE = Read.file("/etc/dnf/vars/releasever");
    /** Exists only during an update. */
    private static final String PIN = "/etc/apt/preferences.d/kha-containerd";

    private static final String NOT_VERSION_2 =
            "# Written by kha for one update.\nPackage: containerd containerd.io\nPin: version 2.*\nPin-Priority: -1\n";

    public NewHostUpdated() {
        super(StepId.HOST_UPDATED, "the host's packages are up to date");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads = new ArrayList<Read<?>>();
        scope.cluster().maintenance().hostUpdate().ifPresent(_ -> reads.addAll(Pending.UPDATES));
        if (scope.cluster().system().updated() || !reads.isEmpty()) {
            reads.addAll(OsRelease.READS);
            reads.addAll(List.of(CHOSEN_RELEASE, Read.text(PIN), Read.text(YumRepository.DOCKER_FROZEN.path())));
            reads.addAll(List.of(RUN, Roles.KUBELET, Read.file(Notes.REBUILT), Read.file(Notes.ETCD_FORMED)));
        }
        return reads;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var wanted = fleet.cluster().system().updated() && !seen.get(RUN).succeeded()
                || Pending.hostUpdate(seen, fleet.cluster()).isPresent();
        if (!wanted
                || seen.file(Notes.REBUILT).exists() // a restore updates no host that the cluster had
                || seen.get(Roles.KUBELET).exists()
                || seen.file(Notes.ETCD_FORMED).exists()) {
            return Decision.satisfied();
        }
        var ops = Lists.concat(update(seen, fleet.cluster()), Pending.hostUpdateDone(seen, fleet.cluster()));
        return Decision.change("the definition asks for an update before anything else", ops);
    }

    /** Updates all packages, but not to a container runtime that the cluster's kubelets cannot use. */
    public static List<Op> update(Seen seen, Cluster cluster) {
        var distribution = Distribution.of(seen);
        var node = Where.isNode(cluster, seen.host());
        var docker = cluster.runtime().engine() == Engine.DOCKER;
        var stayWith1 = node && !docker && !Release.of(cluster).worksWithContainerd2();
        var ops = new ArrayList<Op>(node && docker ? RuntimeReady.keepOldClients(seen) : List.of());
        if (!distribution.isRedHat()) {
            var unpin = new Op.Remove(PIN);
            ops.addAll(
                    stayWith1
                            ? NeededOps.text(seen, PIN, NOT_VERSION_2)
                            : seen.get(Read.text(PIN)).exists() ? List.of(unpin) : List.of());
            ops.add(script(List.of("apt")));
            return stayWith1 ? Lists.with(ops, unpin) : ops;
        }
        var frozen = YumRepository.DOCKER_FROZEN;
        if (seen.text(frozen.path()).equals(frozen.text())) {
            ops.addAll(NeededOps.text(
                    seen, frozen.path(), distribution.dockerRepository().text()));
        }
        var yum = new ArrayList<>(List.of("yum"));
        if (distribution.ids().getFirst().equals("amzn")
                && !seen.get(CHOSEN_RELEASE).exists()) {
            yum.add("--releasever=latest");
        }
        if (stayWith1) {
            yum.add("--exclude=containerd-2.*,containerd.io-2.*");
        }
        return Lists.with(ops, script(yum));
    }

    private static Op script(List<String> arguments) {
        return HostScript.of(RUN.id()).with(arguments).detached(Duration.ofHours(1), Map.of());
    }
}
