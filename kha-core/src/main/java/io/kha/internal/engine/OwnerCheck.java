package io.kha.internal.engine;

import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.KhaException;
import io.kha.internal.step.Fleet;
import io.kha.transport.Read;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Set;

/** Keeps a {@link Survey} away from other clusters, in the executions that it makes anyway. */
record OwnerCheck(Owners owners, Foreign treatment, Fleet fleet, Facts facts) {
    /** What becomes of a host of another cluster. */
    enum Foreign {
        LEFT_TO_STEPS,
        LEFT_OUT,
        REFUSED
    }

    Collection<Read<?>> reads(Host host, Collection<Read<?>> wanted) {
        var all = new LinkedHashSet<>(wanted);
        if (treatment != Foreign.LEFT_TO_STEPS) {
            all.addAll(owners.reads(host));
        }
        return all;
    }

    /** Called before and after hosts are read, so that nothing uses a foreign host's answers, and it is not asked again. */
    void check(Set<Host> hosts) {
        if (treatment != Foreign.LEFT_TO_STEPS) {
            owners.judge(hosts, fleet);
            owners.foreign().forEach((host, why) -> {
                if (treatment == Foreign.REFUSED && hosts.contains(host)) {
                    throw new KhaException(ErrorCode.OTHER_CLUSTER, why.toString());
                }
                facts.leaveOut(host, why);
            });
        }
    }

    boolean mayUseKeysOf(Host master) {
        return !owners.foreign().containsKey(master) && !owners.hasOtherName(master, fleet);
    }
}
