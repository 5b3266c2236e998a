package io.kha.internal.recipe.renewal;

import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.internal.pki.LeafRequest;
import io.kha.internal.pki.Lifetimes;
import io.kha.internal.pki.Lifetimes.Lifetime;
import io.kha.internal.recipe.base.Expiry;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.identity.History;
import io.kha.internal.recipe.state.Repairs;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reviewer.Draft;
import io.kha.internal.util.Lists;
import io.kha.transport.Read;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Postpones the renewal of masters and etcd members that are out for repair. Their certificates cannot be read, so those of the other
 * masters stand in for them.
 */
public final class MissedRenewal {
    private static final Read.Certificates ADMIN = new Read.Certificates(Roles.ADMIN.path());

    /** The history tells only when an apply began, not when it issued certificates. */
    private static final Duration APPLY = Duration.ofDays(1);

    private MissedRenewal() {}

    /** A caller who names a host as absent accepts that it keeps its certificates. */
    public static Optional<Diagnostic> of(Draft plan, Set<String> absent) {
        var fleet = plan.fleet();
        var missed = Repairs.among(Where.mastersAndEtcd(fleet.cluster()), fleet.cluster()).stream()
                .filter(host -> !absent.contains(host.name()) && isDue(host, fleet))
                .toList();
        if (missed.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(plan.skipped(
                "certificates are due for renewal, but kha does not renew them on hosts that are out for repair: "
                        + Lists.few(missed.stream().map(Host::name).toList()),
                Remedies.of("after the repair, ", Remedy.END_REPAIR.of(missed), " and ", Remedy.APPLY.run())
                        .or("or accept that they may expire until then: ", Remedy.RENEW_WITHOUT.of(missed))));
    }

    /** Whether the oldest certificate of the others is due, or was issued while the host was away. */
    private static boolean isDue(Host host, Fleet fleet) {
        var cluster = fleet.cluster();
        var validity = cluster.binaries().isPresent() || Release.of(cluster).setsValidity()
                ? cluster.pki().leafValidity()
                : LeafRequest.YEAR;
        return fleet.answering(cluster.masters()).stream()
                .flatMap(it -> Known.asked(() -> fleet.seen(it).get(ADMIN)).stream())
                .filter(pem -> Expiry.of(pem).isPresent())
                .map(Lifetimes::first)
                .min(Comparator.comparing(Lifetime::end))
                .filter(life -> life.end().minus(cluster.pki().renewBefore()).isBefore(fleet.now())
                        || wasAway(host, issued(life, validity), fleet))
                .isPresent();
    }

    /** kubeadm may start a certificate with its CA, and kha may end one with it. */
    private static Instant issued(Lifetime life, Duration validity) {
        return Collections.max(List.of(life.begin(), life.end().minus(validity)));
    }

    /** Whether the repair had begun by that time. If no apply has recorded it, it may have begun right after the last one. */
    private static boolean wasAway(Host host, Instant time, Fleet fleet) {
        var entries = History.of(fleet).entries();
        var without = entries.stream()
                .takeWhile(it -> it.absent().contains(host.name()))
                .toList();
        Predicate<History.Entry> earlier = it -> Instant.parse(it.began()).isBefore(time.plus(APPLY));
        return !entries.isEmpty()
                && (without.isEmpty() || without.stream().anyMatch(earlier))
                && entries.stream()
                        .skip(without.size())
                        .allMatch(it -> Instant.parse(it.began()).isBefore(time.minus(APPLY)));
    }
}
