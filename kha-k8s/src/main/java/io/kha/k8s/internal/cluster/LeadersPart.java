package io.kha.k8s.internal.cluster;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.objects.UnexpectedAnswer;
import io.kha.internal.step.AsksFurther;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StatusValues;
import io.kha.internal.util.Ip;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Read;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds the leaders of kube-controller-manager and kube-scheduler. The lease of a process that died still names that process, so a lease that
 * expired by the masters' clocks means that nobody leads.
 */
final class LeadersPart extends ApiPart implements AsksFurther {
    private static final Read.Command CLOCK = Read.passing("date", "+%s");
    private static final String METRIC = "leader_election_master_status";
    private static final Pattern SECONDS = Pattern.compile("[0-9]{1,11}");

    @Override
    List<String> paths(Cluster cluster) {
        return Leaders.elected(cluster).stream()
                .map(component -> Leadership.path(component, cluster))
                .toList();
    }

    @Override
    public Collection<Host> hosts(Cluster cluster) {
        return Lists.with(cluster.masters(), Fleet.API);
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return scope.host().equals(Fleet.API) ? super.reads(scope) : List.of(Leaders.HOST_NAME, CLOCK);
    }

    @Override
    public boolean findsLeaders() {
        return true;
    }

    /** A lease has only a host name. Among masters that share it, the programs themselves tell which one leads. */
    @Override
    public Map<Host, List<Read<?>>> furtherReads(Fleet fleet) {
        var reads = new LinkedHashMap<Host, List<Read<?>>>();
        for (var component : Leaders.elected(fleet.cluster())) {
            var named = Leaders.hosts(Leadership.of(component, fleet.seen(Fleet.API), fleet.cluster()), fleet);
            if (named.size() > 1) {
                fleet.answering(named)
                        .forEach(master -> reads.computeIfAbsent(master, _ -> new ArrayList<>())
                                .add(metric(component, master, fleet.cluster())));
            }
        }
        return reads;
    }

    /** With kubeadm the programs sign their own certificates, so there is none to check. The request stays on the host. */
    private static Read.Command metric(String component, Host master, Cluster cluster) {
        var flags = Leaders.flags(component, cluster);
        var bound = flags.getOrDefault("bind-address", cluster.binaries().isPresent() ? master.address() : "127.0.0.1");
        var address = List.of("0.0.0.0", "::", "{address}").contains(bound) ? master.address() : bound;
        var port = flags.getOrDefault("secure-port", component.equals("kube-scheduler") ? "10259" : "10257");
        return Read.passing(
                "bash",
                "-c",
                "\"$@\" | grep \"^$0\"",
                METRIC,
                "kubectl",
                "--kubeconfig=/etc/kubernetes/admin.conf",
                "--server=https://" + Ip.bracketed(address) + ":" + port,
                "--insecure-skip-tls-verify",
                "--request-timeout=5s",
                "get",
                "--raw=/metrics");
    }

    /** The leader's master; several if they have its name and none says that it leads. */
    private static List<Host> masters(String component, Leadership leadership, Fleet fleet) {
        var named = Leaders.hosts(leadership, fleet);
        if (named.size() < 2) {
            return named;
        }
        var leading = fleet.answering(named).stream()
                .filter(master -> fleet.seen(master)
                        .get(metric(component, master, fleet.cluster()))
                        .out()
                        .contains(METRIC + "{name=\"" + component + "\"} 1"))
                .toList();
        return leading.isEmpty() ? named : leading;
    }

    @Override
    void addFromApi(Seen seen, Fleet fleet, StatusValues status) {
        if (!seen.host().equals(Fleet.API)) {
            return; // the masters are read for their names and clocks only
        }
        for (var component : Leaders.elected(fleet.cluster())) {
            var name = component.substring("kube-".length()); // as in Leader
            var leadership = Leadership.of(component, seen, fleet.cluster());
            var possible = masters(component, leadership, fleet).stream()
                    .map(Host::name)
                    .toList();
            var leader = possible.isEmpty() ? leadership.process() : String.join(" or ", possible);
            var silent = now(fleet).map(now -> Duration.between(leadership.renewed(), now));
            if (leadership.holder().isEmpty()) {
                status.nobodyLeads(name, "");
            } else if (silent.filter(leadership::lapsed).isPresent()) {
                if (isBeingTaken(component, leadership, fleet)) {
                    status.unknown("the " + name + " has just restarted, and its leader election is under way");
                    continue;
                }
                status.nobodyLeads(
                        name,
                        "the last leader, " + leader + ", has not renewed its lease since "
                                + leadership.renewed().truncatedTo(ChronoUnit.SECONDS));
            } else if (possible.size() > 1) {
                status.unknown("the " + name + "'s leader is " + leader
                        + ", which have the same host name. Their metrics do not show which one leads");
            } else {
                status.leads(name, leader, leadership.since().orElse(null)).leaderChanged(name, leadership.changes());
            }
        }
    }

    private static boolean isBeingTaken(String component, Leadership leadership, Fleet fleet) {
        try {
            return leadership.isBeingTaken(
                    component,
                    fleet.seen(Fleet.API),
                    fleet.cluster(),
                    now(fleet).orElseThrow());
        } catch (UnknownRead | UnexpectedAnswer _) {
            return false; // another part reads the pods, and tells if it cannot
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
