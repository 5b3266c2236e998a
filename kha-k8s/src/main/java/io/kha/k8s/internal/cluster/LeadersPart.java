package io.kha.k8s.internal.cluster;

import io.kha.Cluster;
import io.kha.ClusterStatus;
import io.kha.Host;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds the leaders of kube-controller-manager and kube-scheduler. The lease of a process that died still names that process, so a lease that
 * expired by the masters' clocks means that nobody leads.
 */
final class LeadersPart extends ApiPart {
    private static final Read.Command CLOCK = Read.passing("date", "+%s");
    private static final Pattern SECONDS = Pattern.compile("[0-9]{1,11}");

    @Override
    List<String> paths(Cluster cluster) {
        return Leaders.ELECTED.stream()
                .map(component -> Leadership.path(component, cluster))
                .toList();
    }

    @Override
    public Collection<Host> hosts(Cluster cluster) {
        var hosts = new ArrayList<Host>(cluster.masters());
        hosts.add(Fleet.API);
        return hosts;
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return scope.host().equals(Fleet.API) ? super.reads(scope) : List.of(Leaders.HOST_NAME, CLOCK);
    }

    @Override
    public boolean findsLeaders() {
        return true;
    }

    @Override
    void addFromApi(Seen seen, Fleet fleet, ClusterStatus.Builder status) {
        if (!seen.host().equals(Fleet.API)) {
            return; // the masters are read for their names and clocks only
        }
        for (var component : Leaders.ELECTED) {
            var name = component.substring("kube-".length()); // as in Leader
            var leadership = Leadership.of(component, seen, fleet.cluster());
            var possible =
                    Leaders.hosts(leadership, fleet).stream().map(Host::name).toList();
            var leader = possible.isEmpty() ? leadership.process() : String.join(" or ", possible);
            var silent = now(fleet).map(now -> Duration.between(leadership.renewed(), now));
            if (leadership.holder().isEmpty()) {
                status.nobodyLeads(name, "");
            } else if (silent.filter(leadership::lapsed).isPresent()) {
                status.nobodyLeads(
                        name,
                        "the last leader, " + leader + ", has not renewed its lease since "
                                + leadership.renewed().truncatedTo(ChronoUnit.SECONDS));
            } else if (possible.size() > 1) {
                status.unknown("the " + name + "'s leader is " + leader + ", which have the same host name");
            } else {
                status.leads(name, leader, leadership.since().orElse(null)).leaderChanged(name, leadership.changes());
            }
        }
    }

    /** The masters' time, as the clock of this machine may be wrong. */
    private static Optional<Instant> now(Fleet fleet) {
        return fleet.answering(fleet.cluster().masters()).stream()
                .map(master -> fleet.seen(master).get(CLOCK).out().strip())
                .filter(seconds -> SECONDS.matcher(seconds).matches())
                .map(seconds -> Instant.ofEpochSecond(Long.parseLong(seconds)))
                .min(Instant::compareTo);
    }
}
