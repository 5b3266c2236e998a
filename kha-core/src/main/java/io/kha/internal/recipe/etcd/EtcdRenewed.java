package io.kha.internal.recipe.etcd;

import io.kha.Host;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.pki.CaFiles;
import io.kha.internal.recipe.pki.LeafFiles;
import io.kha.internal.recipe.state.Repairs;
import io.kha.internal.remedy.Retry;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Renews certificates of healthy members that expire soon or lack a name, one member at a time, while all others are healthy. etcd
 * needs no restart, because it reads its certificates for every new connection. The health check after the change uses a new
 * connection, and so the new server certificate: a bad one stays on a single member. The peer certificate has the same CA and names,
 * and is used when members reconnect.
 */
public final class EtcdRenewed extends NamedStep {
    /** While a member does not answer, the renewal of the others is postponed. This late, the plan is refused instead. */
    private static final Duration URGENT = Duration.ofDays(7);

    public EtcdRenewed() {
        super(StepId.ETCD_RENEWED, "etcd's certificates do not expire soon");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Lists.concat(
                List.of(EtcdMember.of(scope).healthRead(), EtcdMember.of(scope).membersRead()),
                EtcdMember.of(scope).reads(),
                EtcdCertificates.reads(scope.host()));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var member = EtcdMember.of(seen.host(), fleet);
        var ops = new ArrayList<Op>();
        var absent = Repairs.away(fleet.cluster().etcdMembers(), fleet);
        var due = LeafFiles.renewBefore(seen, fleet);
        var leaves = EtcdCertificates.leaves(seen.host());
        var reason = LeafFiles.renewal(leaves, seen, fleet, due, ops);
        if (ops.isEmpty() || !member.serves(seen)) {
            return Decision.satisfied(); // for a member that is not healthy, pki/etcd-members renews them
        }
        if (!absent.isEmpty()) {
            var urgent = new ArrayList<Op>();
            LeafFiles.renewal(leaves, seen, fleet, URGENT, urgent);
            if (urgent.isEmpty()) {
                return Repairs.postponement("the renewal of etcd's certificates needs all members", absent, fleet);
            }
        }
        var refusal = CaFiles.ETCD
                .silentOwner(fleet)
                .or(() -> member.membership(seen).forgotten(fleet.cluster()).isEmpty()
                        ? Optional.empty()
                        : member.strangers(seen, fleet))
                .or(() -> absent.isEmpty()
                        ? Optional.empty()
                        : Optional.of(absentRefusal(fleet, seen.host(), reason, absent)));
        if (refusal.isPresent()) {
            return refusal.get();
        }
        var all = new ArrayList<>(member.awaitOthers(seen)); // so that this change never costs etcd its quorum
        all.addAll(ops);
        all.add(member.awaitHealthy());
        return Decision.change(reason, all);
    }

    private static Decision absentRefusal(Fleet fleet, Host host, String reason, List<Host> absent) {
        return Reported.refused(
                fleet,
                host.name(),
                Diagnostics.of("etcd's certificates on this host need renewal (" + reason + ")")
                        .withDetail(
                                ", ",
                                "but a renewal needs all other members, and these" + Repairs.silence(absent, fleet)
                                        + ": " + absent),
                Repairs.regainAccess(absent, fleet)
                        .orElseGet(() -> Retry.after("make these members reachable or replace them, then plan again")));
    }

    /** Certificates that this plan makes are new and need no renewal. */
    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return unknown.why() == UnknownRead.Why.UNSETTLED ? Decision.satisfied() : super.bound(seen, fleet, unknown);
    }
}
