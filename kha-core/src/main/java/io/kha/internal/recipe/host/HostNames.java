package io.kha.internal.recipe.host;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.adoption.HostSettings;
import io.kha.internal.recipe.base.Distribution;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.OsRelease;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.render.HostsFile;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the hosts' names into kha's block of /etc/hosts. Among many workers each gets only its neighbours in the definition, or each new
 * one would be a write on all the others. It keeps the names that it has.
 */
public final class HostNames extends NamedStep {
    /**
     * The templates of the families that kha supports. If {@code manage_etc_hosts} is true, cloud-init writes {@link Names#ETC_HOSTS} from
     * one of them at each boot, and a comment in the file says so. Its package has all of them on every distribution.
     */
    private static final List<String> TEMPLATES =
            Stream.of("debian", "redhat", "openeuler").map(HostNames::template).toList();

    /** The reads for {@link #templates}. */
    public static final List<Read<?>> READS = Lists.concat(
            OsRelease.READS,
            List.of(Read.text(Names.ETC_HOSTS)),
            TEMPLATES.stream().map(Read::text).toList());

    private static final String MANAGED = "manage_etc_hosts";

    /** Up to so many workers all know each other. */
    private static final int FEW = 10;

    /** How many workers on each side a worker knows. Without masters, {@code Ownership} learns the cluster's workers from this ring. */
    private static final int BESIDE = 2;

    public HostNames() {
        super(StepId.HOST_HOSTS, "/etc/hosts lists the cluster's hosts");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Lists.with(
                READS,
                scope.cluster().masters().contains(scope.host())
                        ? Read.text(Notes.DROPPED_HOSTS)
                        : new Read.Unit(Firewall.FIREWALLD));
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
        var hosts = listed(seen, fleet);
        var names = new TreeMap<>(fleet.cluster().system().hosts());
        if (new HostSettings(seen).isOwnEndpoint(fleet.cluster())) {
            names.remove(fleet.cluster().endpoint().address());
        }
        var wanted = HostsFile.merge(now, hosts, names);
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
        if (managed) {
            ops.addAll(inTemplates(seen, hosts, names));
        }
        return Decision.of(
                managed
                        ? "entries are missing or differ; cloud-init rewrites " + Names.ETC_HOSTS + " at each boot ("
                                + MANAGED + ")"
                        : "entries are missing or differ",
                ops);
    }

    /** The template that cloud-init uses; then Debian's, into which kha once put its block on every distribution. */
    public static List<String> templates(Seen seen) {
        var text = seen.text(Names.ETC_HOSTS);
        var used = TEMPLATES.stream()
                .filter(text::contains)
                .findFirst()
                .orElseGet(() ->
                        template(text.contains(MANAGED) && Distribution.of(seen).isRedHat() ? "redhat" : "debian"));
        return Stream.of(used, template("debian")).distinct().toList();
    }

    private static List<Op> inTemplates(Seen seen, List<Host> hosts, Map<String, String> names) {
        var templates = templates(seen);
        var used = templates.getFirst();
        var ops = new ArrayList<Op>();
        for (var path : templates) {
            var source = seen.text(path);
            var merged = path.equals(used) ? HostsFile.merge(source, hosts, names) : HostsFile.merge(source, List.of());
            boolean concerned =
                    path.equals(used) || !HostsFile.addresses(source).isEmpty();
            if (concerned && seen.get(Read.text(path)).isFile() && !merged.equals(source)) {
                ops.add(NeededOps.rewritten(seen, path, merged));
            }
        }
        return ops;
    }

    private static String template(String family) {
        return "/etc/cloud/templates/hosts." + family + ".tmpl";
    }

    private static List<Host> listed(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var central = Where.mastersAndEtcd(cluster);
        if (cluster.workers().size() <= FEW || central.contains(seen.host())) {
            return cluster.hosts();
        }
        var byName = fleet.cachedForRun(
                HostNames.class, () -> cluster.hosts().stream().collect(Collectors.toMap(Host::name, host -> host)));
        var known = HostsFile.byName(seen.text(Names.ETC_HOSTS)).keySet();
        var hosts = new HashSet<>(central);
        known.stream().filter(byName::containsKey).map(byName::get).forEach(hosts::add);
        // Only a new worker, and one that loses a name, looks for neighbours.
        if (!hosts.contains(seen.host()) || !byName.keySet().containsAll(known)) {
            var workers = cluster.workers();
            int own = workers.indexOf(seen.host());
            for (int i = own - BESIDE; i <= own + BESIDE; i++) {
                hosts.add(workers.get(Math.floorMod(i, workers.size())));
            }
        }
        return hosts.size() == byName.size() || trustsAll(seen, cluster)
                ? cluster.hosts()
                : hosts.stream()
                        .sorted(Comparator.comparingInt(cluster.hosts()::indexOf))
                        .toList();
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
