package io.kha.internal.recipe.restore;

import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.etcdmember.EtcdMembership;
import io.kha.internal.recipe.etcdmember.Etcdctl;
import io.kha.internal.recipe.identity.ClusterIdentity;
import io.kha.internal.recipe.identity.Ownership;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.step.ErrorCodes;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.Optional;
import java.util.stream.Collectors;

/** Refuses a restore onto hosts of another cluster than the backup's, and one that would leave former masters running as a second cluster. */
final class RestoreAllowed extends FixedReadsStep implements MaintenanceStep {
    private static final String SWITCH_OFF =
            "add them to the definition, or switch them off. Otherwise they would keep running as a second cluster";

    private final ClusterIdentity backup;
    private final boolean rebuilds;

    /** Takes the identity of the backup's cluster, and whether leaving members are wiped before the swap. */
    RestoreAllowed(ClusterIdentity backup, boolean rebuilds) {
        super(StepId.RESTORE_ALLOWED, "each host belongs to the backup's cluster, or to no cluster", Ownership.READS);
        this.backup = backup;
        this.rebuilds = rebuilds;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var host = seen.host();
        var ownership = new Ownership(fleet);
        var inUse = Ownership.hasName(host, fleet) && ownership.isInUse(host);
        return (inUse ? otherCluster(host, ownership).or(() -> formerMembers(seen, fleet)) : Optional.<Decision>empty())
                .or(() -> host.equals(fleet.cluster().masters().getFirst()) ? formerMasters(fleet) : Optional.empty())
                .orElseGet(Decision::satisfied);
    }

    private Optional<Decision> otherCluster(Host host, Ownership ownership) {
        var has = ownership.of(host);
        var first = ownership.witnesses().getFirst();
        if (has.isNotFrom(backup)) {
            return Optional.of(otherBackup(host, ownership, backup));
        }
        if (ownership.masters().isEmpty() && has.mayBeUnrelatedTo(backup) || has.differsFrom(ownership.of(first))) {
            return Optional.of(ErrorCodes.refused(
                    ErrorCode.OTHER_CLUSTER,
                    host.name(),
                    has.trustsOthers(backup)
                            ? "the host does not trust the backup's CAs: it belongs to another cluster, or the CAs were rotated since"
                            : "the host belongs to another cluster than " + first,
                    "use a later backup, or leave the host out of the definition"));
        }
        return Optional.empty();
    }

    static Decision otherBackup(Host host, Ownership ownership, ClusterIdentity backup) {
        return ErrorCodes.refused(
                ErrorCode.OTHER_CLUSTER,
                host.name(),
                "the host belongs to another cluster (" + ownership.of(host) + ") than the backup (" + backup + ")",
                "use a backup of the host's own cluster, or restore onto other hosts");
    }

    private Optional<Decision> formerMembers(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        if (!cluster.etcdMembers().contains(seen.host())) {
            return Optional.empty();
        }
        var list = EtcdMember.of(seen.host(), fleet).membership(seen);
        var urls = list.peers().entrySet().stream()
                .filter(peer -> list.strangers().containsKey(peer.getValue()))
                .filter(peer -> !rebuilds
                        || Misfits.leaving(fleet).stream()
                                .noneMatch(host ->
                                        EtcdMembership.peer(host, cluster).equals(peer.getKey())))
                .map(peer -> peer.getKey()
                        .replaceFirst("\\d+$", String.valueOf(cluster.etcd().clientPort())))
                .sorted()
                .collect(Collectors.joining(","));
        if (urls.isEmpty()) {
            return Optional.empty();
        }
        var said = seen.get(Read.passing(Etcdctl.of(cluster, fleet.inventory())
                .command(urls, "endpoint", "health")
                .toArray(String[]::new)));
        // A member under an alarm is called unhealthy, but has answered.
        var running = (said.out() + "\n" + said.err())
                .lines()
                .filter(line -> line.contains(" is healthy") || line.contains("Active Alarm(s)"))
                .map(line -> line.replaceFirst(" .*", ""))
                .sorted()
                .toList();
        return running.isEmpty()
                ? Optional.empty()
                : Optional.of(Reported.refused(
                        fleet,
                        "etcd",
                        "etcd members that are not in the definition are still running",
                        String.join(", ", running),
                        Remedies.of(SWITCH_OFF)));
    }

    /** An API that serves although the definition has no master or no healthy member, serves from other hosts. */
    private static Optional<Decision> formerMasters(Fleet fleet) {
        var cluster = fleet.cluster();
        if (!new Ownership(fleet).masters().isEmpty()
                && !EtcdMember.healthyAmong(cluster.etcdMembers(), fleet).isEmpty()) {
            return Optional.empty();
        }
        var ready = Read.passing(Apiservers.get(
                        Roles.KUBELET.path(),
                        "https://" + cluster.endpoint().hostPort(),
                        Release.of(cluster).readiness())
                .toArray(String[]::new));
        return fleet.answering(Where.nodes(cluster)).stream()
                .filter(host -> fleet.seen(host).get(Roles.KUBELET).exists())
                .findFirst()
                .filter(node -> fleet.seen(node).get(ready).ok())
                .map(node -> Decision.refused(
                        "masters",
                        "the cluster of " + node + " still serves at "
                                + cluster.endpoint().hostPort() + ", from masters that the definition lacks",
                        SWITCH_OFF));
    }
}
