package io.kha.internal.recipe.backup;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.KhaException;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.etcd.EtcdDataChecked;
import io.kha.internal.recipe.etcd.EtcdUndivided;
import io.kha.internal.recipe.etcdmember.EtcdData;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.identity.Ownership;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.step.Decision;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;

/** Refuses a backup that could be empty, another cluster's, or that of the wrong one of two etcds. */
public final class BackupAllowed {
    private BackupAllowed() {}

    /** What {@link #require} needs of masters and members. */
    public static List<Read<?>> reads(Scope scope) {
        var reads = new ArrayList<>(Ownership.READS);
        if (scope.cluster().etcdMembers().contains(scope.host())) {
            reads.addAll(new EtcdDataChecked(false).reads(scope));
        }
        return reads;
    }

    /** A member that is down for lack of its data does not keep the others from being backed up. */
    public static void require(Fleet fleet) {
        var cluster = fleet.cluster();
        var members = fleet.answering(cluster.etcdMembers());
        var healthy = EtcdMember.healthyAmong(members, fleet);
        require(fleet, healthy.isEmpty() ? members : healthy);
        refuse(
                ErrorCode.ETCD_PROBLEM,
                EtcdUndivided.refusal(fleet).stream().map(Decision.Refused::why).toList());
    }

    /**
     * Refuses a backup that must not be taken.
     *
     * @param sources the members whose data may be taken. Who names one may also save one of two etcds
     */
    public static void require(Fleet fleet, List<Host> sources) {
        var cluster = fleet.cluster();
        refuse(
                ErrorCode.OTHER_CLUSTER,
                Where.mastersAndEtcd(cluster).stream()
                        .flatMap(host -> Ownership.refusal(host, fleet).stream())
                        .distinct()
                        .toList());
        refuse(
                ErrorCode.ETCD_PROBLEM,
                fleet.answering(sources).stream()
                        .flatMap(host -> EtcdData.trouble(fleet.seen(host), fleet).stream())
                        .map(Decision.Refused::why)
                        .toList());
    }

    private static void refuse(ErrorCode code, List<Diagnostic> problems) {
        if (!problems.isEmpty()) {
            throw KhaException.listing(
                    "no backup was made",
                    problems.stream().map(it -> it.withCode(code)).toList());
        }
    }
}
