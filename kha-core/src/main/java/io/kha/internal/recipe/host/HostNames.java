package io.kha.internal.recipe.host;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.render.HostsFile;
import io.kha.internal.step.NamedStep;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Writes the hosts' names into kha's block of /etc/hosts. A worker gets no names of other workers, or each new one would be a write on all
 * the others. It keeps those that it has.
 */
public final class HostNames extends NamedStep {

    /**
     * The template from which cloud-init writes {@link Names#ETC_HOSTS} at each boot if {@code manage_etc_hosts} is true, which a comment in the file
     * says.
     */
    public static final String TEMPLATE = "/etc/cloud/templates/hosts.debian.tmpl";

    private static final String MANAGED = "manage_etc_hosts";

    public HostNames() {
        super("host/hosts", "the hosts know each other by name");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return scope.cluster().masters().contains(scope.host())
                ? List.of(Read.text(Names.ETC_HOSTS), Read.text(TEMPLATE), Read.text(Notes.DROPPED_HOSTS))
                : List.of(Read.text(Names.ETC_HOSTS), Read.text(TEMPLATE), new Read.Unit(Firewall.FIREWALLD));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var file = seen.get(Read.text(Names.ETC_HOSTS));
        if (file.exists() && !file.isFile()) {
            return Decision.refused(
                    seen.host().name(),
                    Names.ETC_HOSTS + " is not a regular file, and kha would overwrite the link",
                    "replace the link by a regular file with the same lines");
        }
        var now = seen.text(Names.ETC_HOSTS);
        var hosts = listed(seen, fleet.cluster());
        var wanted = HostsFile.merge(now, hosts);
        var ops = new ArrayList<Op>();
        if (!now.equals(wanted)) {
            var dropped =
                    fleet.cluster().masters().contains(seen.host()) ? dropped(seen, fleet.cluster()) : Set.<String>of();
            if (!dropped.isEmpty()) {
                ops.addAll(NeededOps.text(seen, Notes.DROPPED_HOSTS, String.join("\n", dropped) + "\n"));
            }
            // First, because only the old file tells which addresses have changed.
            ops.addAll(Firewall.distrustFormer(hosts, HostsFile.byName(now), seen, fleet));
            ops.add(NeededOps.written(Names.ETC_HOSTS, "0644", Content.of(wanted)));
        }
        var managed = now.contains(MANAGED);
        if (managed && seen.get(Read.text(TEMPLATE)).isFile()) {
            var source = seen.text(TEMPLATE);
            var merged = HostsFile.merge(source, hosts);
            if (!merged.equals(source)) {
                ops.add(NeededOps.rewritten(seen, TEMPLATE, merged));
            }
        }
        return Decision.of(
                managed
                        ? "entries are missing or differ; cloud-init rewrites " + Names.ETC_HOSTS + " at each boot ("
                                + MANAGED + ")"
                        : "entries are missing or differ",
                ops);
    }

    private static List<Host> listed(Seen seen, Cluster cluster) {
        var central = Where.mastersAndEtcd(cluster);
        if (central.contains(seen.host())) {
            return cluster.hosts();
        }
        var names = new HashSet<>(HostsFile.byName(seen.text(Names.ETC_HOSTS)).keySet());
        Lists.with(central, seen.host()).forEach(host -> names.add(host.name()));
        var few = cluster.hosts().stream()
                .filter(host -> names.contains(host.name()))
                .toList();
        return few.size() < cluster.hosts().size() && trustsAll(seen, cluster) ? cluster.hosts() : few;
    }

    /** firewalld is told of all hosts, and only this file shows later which address a host has given up. */
    private static boolean trustsAll(Seen seen, Cluster cluster) {
        return !cluster.system().isFirewallOff()
                && seen.unit(Firewall.FIREWALLD).isActive();
    }

    /** The addresses that a master knows from earlier definitions only. */
    public static Set<String> dropped(Seen master, Cluster cluster) {
        var dropped = new TreeSet<>(HostsFile.addresses(master.text(Names.ETC_HOSTS)));
        master.text(Notes.DROPPED_HOSTS).lines().forEach(dropped::add);
        Where.withLeaving(cluster).forEach(host -> dropped.remove(host.address()));
        return dropped;
    }
}
