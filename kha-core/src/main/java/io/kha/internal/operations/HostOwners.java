package io.kha.internal.operations;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.KhaException;
import io.kha.internal.engine.Owners;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.identity.ClusterIdentity;
import io.kha.internal.recipe.identity.Ownership;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.step.Fleet;
import io.kha.transport.Read;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Judges each host once in a call. It goes only by what is certain, because status and diagnose are needed most when masters are lost. */
public final class HostOwners implements Owners {
    private final Set<Host> judged = new HashSet<>(Set.of(Fleet.API));
    private final Map<Host, Diagnostic> foreign = new LinkedHashMap<>();
    private final boolean reports;
    private Optional<ClusterIdentity> ours = Optional.empty();
    private boolean named;

    /** With {@code reports}, masters of other clusters are only left out, as long as any host has the cluster's name. */
    public HostOwners(boolean reports) {
        this.reports = reports;
    }

    @Override
    public List<Read<?>> reads(Host host) {
        return judged.contains(host) ? List.of() : Ownership.READS;
    }

    @Override
    public void judge(Collection<Host> hosts, Fleet fleet) {
        var ownership = new Ownership(fleet);
        if (ours.isEmpty()) {
            var mixed = Known.orEmpty(ownership::mixedMasters);
            mixed.filter(_ -> !reports)
                    .ifPresent(why -> refuse(why.why().what() + ": " + why.why().remedy()));
            ours = Known.orEmpty(ownership::likeliest);
            mixed.filter(_ -> ours.isEmpty())
                    .ifPresent(why -> ownership.masters().forEach(master -> foreign.put(master, why.why())));
        }
        for (var host : hosts) {
            if (fleet.answers(host) && judged.add(host)) {
                named |= Known.orElse(() -> Ownership.hasName(host, fleet), false);
                refusal(host, ownership, fleet).ifPresent(why -> foreign.put(host, why));
            }
        }
        for (var master : fleet.cluster().masters()) {
            if (ours.isEmpty() && foreign.containsKey(master) && !(reports && named)) {
                refuse(String.valueOf(foreign.get(master)));
            }
        }
    }

    private Optional<Diagnostic> refusal(Host host, Ownership ownership, Fleet fleet) {
        boolean other = hasOtherName(host, fleet)
                || Known.orElse(
                        () -> (Ownership.hasName(host, fleet)
                                        ? ownership.isInUse(host)
                                        : fleet.seen(host).get(Roles.KUBELET).exists())
                                && ours.filter(ownership.of(host)::differsFrom).isPresent(),
                        false);
        if (!other) {
            return Optional.empty();
        }
        return Ownership.refusal(host, fleet)
                .or(() -> Optional.of(Diagnostic.error(
                        host.name(),
                        "the host belongs to another cluster than the masters",
                        "take the host out of the definition")));
    }

    private static void refuse(String why) {
        throw new KhaException(ErrorCode.OTHER_CLUSTER, why);
    }

    @Override
    public Map<Host, Diagnostic> foreign() {
        return foreign;
    }

    @Override
    public boolean hasOtherName(Host host, Fleet fleet) {
        return Ownership.hasOtherName(host, fleet);
    }
}
