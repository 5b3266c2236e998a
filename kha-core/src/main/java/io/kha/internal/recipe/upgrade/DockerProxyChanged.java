package io.kha.internal.recipe.upgrade;

import io.kha.Cluster;
import io.kha.internal.nodes.Runtimes;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.runtime.RuntimeAccess;
import io.kha.internal.recipe.state.Repairs;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.releases.Release;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Engine;
import io.kha.transport.Op;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Gives the Docker of a drained node another proxy. Unlike containerd, Docker stops its containers when it restarts. */
public final class DockerProxyChanged extends DrainingStep {
    public DockerProxyChanged() {
        super(StepId.RUNTIME_DOCKER_PROXY, "Docker runs with the definition's proxy", "docker-proxy");
    }

    /** Whether this step restarts a host's runtime, and not {@link RuntimeAccessSet}. */
    static boolean drains(Seen seen, Cluster cluster) {
        return cluster.runtime().engine() == Engine.DOCKER
                && Release.of(cluster).isMaintained()
                && Roles.isNode(seen);
    }

    @Override
    Optional<String> reason(Seen seen, Fleet fleet) {
        var access = RuntimeAccess.of(fleet.cluster());
        return drains(seen, fleet.cluster()) && !access.ops(seen).isEmpty()
                ? Optional.of(access.reason())
                : Optional.empty();
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        return reason(seen, fleet).flatMap(_ -> quorumObstacle(seen, fleet)).orElseGet(() -> super.decide(seen, fleet));
    }

    @Override
    List<Op> work(Seen seen, Fleet fleet) {
        return reason(seen, fleet).isEmpty()
                ? List.of()
                : keepingQuorum(seen, fleet, RuntimeAccess.of(fleet.cluster()).ops(seen));
    }

    /** The member of etcd that a restart of the host's runtime may stop: containerd spares it only with KillMode=process. */
    static Optional<EtcdMember> member(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        return (Runtimes.runsEtcd(cluster) || cluster.etcd().isStacked())
                        && cluster.etcdMembers().contains(seen.host())
                        && seen.file(Notes.ETCD_FORMED).exists()
                ? Optional.of(new EtcdMember(cluster, seen.host(), fleet.inventory()))
                : Optional.empty();
    }

    static Optional<Decision> quorumObstacle(Seen seen, Fleet fleet) {
        var members = fleet.cluster().etcdMembers();
        return member(seen, fleet)
                .flatMap(member -> fleet.answering(members).size() < members.size()
                        ? Optional.of(Reported.postponed(
                                fleet,
                                "a restart of the container runtime can stop an etcd member, and some members"
                                        + Repairs.silence(members, fleet),
                                Repairs.wayBackAmong(members, fleet)))
                        : member.membership(seen).afterRemovals(fleet).or(() -> member.strangers(seen, fleet)));
    }

    /** A restart of the runtime, with the waits for etcd around it. */
    static List<Op> keepingQuorum(Seen seen, Fleet fleet, List<Op> restart) {
        var ops = new ArrayList<>(restart);
        member(seen, fleet).ifPresent(member -> {
            ops.addAll(0, member.awaitOthers(seen, fleet));
            ops.add(member.awaitHealthy());
        });
        return ops;
    }
}
