package io.kha.internal.recipe.etcd;

import io.kha.internal.recipe.base.CommandOutput;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.etcdmember.EtcdHealth;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.etcdmember.EtcdMembership;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.step.Fleet;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Read;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Finds the members of etcd whose failed probes do not show that they have failed. A probe that was killed or could not be run shows
 * nothing. A member that is late counts as failed, unless a quorum is proven that the healthy members are too few for.
 */
final class UnknownMembers {
    private UnknownMembers() {}

    /** Why the health of each is unknown, by its name. */
    static Map<String, String> of(Fleet fleet) {
        return fleet.cached(UnknownMembers.class, () -> find(fleet));
    }

    private static Map<String, String> find(Fleet fleet) {
        var probes = probes(fleet);
        long healthy = probes.values().stream()
                .filter(it -> it.ok() || EtcdHealth.corrupt(it))
                .count();
        int voters = Known.orEmpty(() -> EtcdMember.healthyMemberships(fleet)
                        .filter(EtcdMembership::known)
                        .findFirst())
                .map(list -> list.voters().size())
                .orElse(fleet.cluster().etcdMembers().size());
        boolean refuted = healthy <= voters / 2 && hasQuorum(fleet);
        var unknown = new LinkedHashMap<String, String>();
        probes.forEach((name, probe) -> {
            if (refuted && !probe.ok() && EtcdHealth.isLate(probe)) {
                unknown.put(name, "it did not answer in time, although etcd has a quorum");
            }
            CommandOutput.whyUnanswered(probe).ifPresent(why -> unknown.put(name, why));
        });
        return unknown;
    }

    /** Whether a read has gone through etcd. A leader's name proves nothing, because a stalled member names the last one that it knew. */
    static boolean hasQuorum(Fleet fleet) {
        return Apiservers.anyIsReady(fleet) || probes(fleet).values().stream().anyMatch(CommandAnswer::ok);
    }

    /** The answers of the members that are not known to be stopped. */
    private static Map<String, CommandAnswer> probes(Fleet fleet) {
        var probes = new LinkedHashMap<String, CommandAnswer>();
        for (var host : fleet.answering(fleet.cluster().etcdMembers())) {
            var seen = fleet.seen(host);
            var member = EtcdMember.of(host, fleet);
            if (Known.orElse(() -> member.mayServe(seen) || member.mayRun(seen), false)) {
                probes.put(host.name(), seen.get(member.healthRead()));
            }
            Known.orElse(() -> EtcdPart.ofUnread(host, fleet), Map.<String, Read.Command>of())
                    .forEach((name, read) -> probes.put(name, seen.get(read)));
        }
        return probes;
    }
}
