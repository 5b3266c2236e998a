package io.kha.internal.simulation.etcd;

import io.kha.internal.simulation.base.Changes;
import io.kha.internal.simulation.host.Disks;
import io.kha.internal.simulation.host.FleetParts;
import io.kha.internal.simulation.host.HostParts;
import io.kha.internal.simulation.host.Processes;
import io.kha.internal.simulation.host.Trust;
import io.kha.internal.simulation.objects.ApiObjects;
import io.kha.internal.util.TextDigest;
import io.kha.testing.Launch;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Every etcd of the fleet. A process is the member that its data says; without data it makes or joins a cluster as it is told, again
 * and again until it can. Guarded by the fleet's lock.
 */
public final class EtcdClusters {
    /** A process that is a member, where it runs. */
    public record Running(SimulatedHost host, EtcdSettings settings, EtcdCluster cluster, EtcdMember member) {}

    private final transient SimulatedFleet fleet;
    private final transient Changes.Memo<List<Running>> running;
    private final Map<Long, EtcdCluster> clusters = new LinkedHashMap<>();
    private final transient IdentityHashMap<Launch, EtcdSettings> settings = new IdentityHashMap<>();

    private long looks;

    public EtcdClusters(SimulatedFleet fleet, Changes changes) {
        this.running = changes.new Memo<>();
        this.fleet = fleet;
    }

    public static EtcdClusters in(SimulatedFleet fleet) {
        return FleetParts.of(fleet).service(EtcdClusters.class);
    }

    /** The objects of each cluster, the oldest cluster first. */
    public List<ApiObjects> objects() {
        return clusters.values().stream().map(cluster -> cluster.objects).toList();
    }

    /** Every member that runs and can be reached. */
    public List<Running> running() {
        return running.get(this::look);
    }

    private List<Running> look() {
        var all = new ArrayList<Running>();
        boolean more = true;
        while (more) {
            var before = List.copyOf(all);
            all.clear();
            for (var host : FleetParts.of(fleet).hosts.of("etcd")) {
                if (host.reachable()) {
                    Processes.of(host, "etcd")
                            .forEach(l -> member(host, settings(l), before).ifPresent(all::add));
                }
            }
            more = all.size() > before.size();
        }
        // Whatever was written since the last look has reached the members that take part in a quorum.
        looks++;
        all.stream()
                .filter(r -> voting(r.cluster(), all) >= r.cluster().quorum())
                .forEach(r -> r.member().logEnd = looks);
        return all;
    }

    /** The etcd whose data a member's database has. */
    public Optional<EtcdCluster> of(String database) {
        return database.isBlank()
                ? Optional.empty()
                : Optional.ofNullable(clusters.get(Long.parseUnsignedLong(database.split(" ")[0], 16)));
    }

    /** The etcd whose data a host has in a member's folder, whether the member runs or not. */
    public Optional<EtcdCluster> onDisk(SimulatedHost host, String member) {
        return of(host.text(member + "/snap/db"));
    }

    /** The index of the last entry in that member's log. */
    public Optional<Long> logEnd(EtcdCluster cluster, SimulatedHost host, String member) {
        var ids = host.text(member + "/snap/db").strip();
        long id = Long.parseUnsignedLong(ids.substring(ids.indexOf(' ') + 1), 16);
        return Optional.ofNullable(cluster.members.getOrDefault(id, cluster.removed.get(id)))
                .map(found -> found.logEnd);
    }

    /** How a process was told to be. */
    EtcdSettings settings(Launch launch) {
        return settings.computeIfAbsent(launch, EtcdSettings::of);
    }

    /** How many members take part in a cluster that has a quorum, and how many it needs: of the one that has most. */
    public long[] strength() {
        return clusters.values().stream()
                .map(c -> new long[] {voting(c, running()), c.quorum()})
                .max(java.util.Comparator.comparingLong(s -> s[0]))
                .orElse(new long[] {0, 1});
    }

    /** The members of a cluster that run. */
    public List<Running> running(EtcdCluster cluster) {
        return running().stream().filter(r -> r.cluster() == cluster).toList();
    }

    public boolean hasQuorum(EtcdCluster cluster) {
        return voting(cluster, running()) >= cluster.quorum();
    }

    /** The member that answers at a client URL. */
    public Optional<Running> at(String url, SimulatedHost from) {
        return running().stream().filter(r -> answers(r, url, from)).findFirst();
    }

    private static boolean answers(Running r, String url, SimulatedHost from) {
        var local = url.replaceFirst(
                "//(127\\.0\\.0\\.1|localhost|\\[::1])(?=[:/]|$)",
                "//" + (from.address().contains(":") ? "[" + from.address() + "]" : from.address()));
        return r.settings().clientUrl().equals(local)
                && (r.host() == from || from.reachable() && !Trust.differ(from, r.host(), "etcd/ca.crt"));
    }

    private static long voting(EtcdCluster cluster, List<Running> running) {
        return running.stream()
                .filter(r -> r.cluster() == cluster && !r.member().learner)
                .map(r -> r.member().id)
                .distinct()
                .count();
    }

    private Optional<Running> member(SimulatedHost host, EtcdSettings settings, List<Running> sofar) {
        // The simulated manifest of a stacked member does not name its certificates.
        boolean stacked =
                settings.certificates().isEmpty() && settings.peerUrl().startsWith("https:");
        var own = Stream.of(Trust.PKI + "etcd/server.crt", Trust.PKI + "etcd/peer.crt");
        if (settings.shadowed()
                || (stacked && own.anyMatch(HostParts.of(host).validity::expired))
                || !Disks.canWrite(host, settings.database())
                || !settings.certificates().stream()
                        .allMatch(c -> host.file(c).isFile()
                                && !HostParts.of(host).validity.expired(c))) {
            return Optional.empty();
        }
        if (!settings.isAllowedOn(host)
                || (!host.file(settings.database()).isFile() && !begin(host, settings, sofar))) {
            return Optional.empty();
        }
        var ids = host.text(settings.database()).strip().split(" ");
        var cluster = clusters.get(Long.parseUnsignedLong(ids[0], 16));
        var member = cluster == null ? null : cluster.members.get(Long.parseUnsignedLong(ids[1], 16));
        if (cluster == null || member == null) {
            return Optional.empty(); // it was removed, and ends by itself
        }
        member.started = true;
        member.name = settings.name();
        member.clientUrl = settings.clientUrl();
        return Optional.of(new Running(host, settings, cluster, member));
    }

    /** Gives a host the data of a member of a new etcd, and returns that etcd. */
    public EtcdCluster restored(SimulatedHost host, EtcdSettings settings) {
        begin(host, settings, List.of());
        return made(settings);
    }

    /** A process without data; true when it is a member now. */
    private boolean begin(SimulatedHost host, EtcdSettings settings, List<Running> sofar) {
        if (host.file(settings.folder() + "/member").isFile()) {
            return false; // etcd: "not a directory"
        }
        var found = settings.state().equals("existing") ? joined(settings, sofar) : made(settings);
        var member = found == null ? null : found.byPeer(settings.peerUrl());
        if (found == null || member == null || member.started) {
            return false; // etcd: "member has already been bootstrapped", or nobody knows it
        }
        var files = HostParts.of(host).files;
        if (!host.file(settings.folder()).exists()) {
            files.mkdir(settings.folder(), "0700", settings.owner());
        }
        files.mkdir(settings.folder() + "/member", "0700", settings.owner());
        files.mkdir(settings.folder() + "/member/snap", "0700", settings.owner());
        host.write(
                settings.database(),
                "0600",
                settings.owner(),
                (Long.toHexString(found.id) + " " + Long.toHexString(member.id) + "\n")
                        .getBytes(StandardCharsets.UTF_8));
        return true;
    }

    private @Nullable EtcdCluster joined(EtcdSettings settings, List<Running> sofar) {
        return sofar.stream()
                .map(Running::cluster)
                .filter(c -> c.byPeer(settings.peerUrl()) != null) // any member that runs tells it who the others are
                .filter(c -> c.members.size() == settings.cluster().split(",").length)
                .findFirst()
                .orElse(null);
    }

    private EtcdCluster made(EtcdSettings settings) {
        var members = new ArrayList<>(List.of(settings.cluster().split(",")));
        members.sort(null);
        long id = id(settings.token() + " " + members);
        var holders = holders(id, settings);
        if (members.size() == 1 && !holders.isEmpty() && holders.stream().noneMatch(SimulatedHost::reachable)) {
            id++; // a lone founder asks nobody, so the disk of a dead host does not make it a member of the old etcd
        }
        if (holders(id, settings).isEmpty()) {
            clusters.remove(id); // no host has its data any more
        }
        return clusters.computeIfAbsent(id, i -> {
            var cluster = new EtcdCluster(i);
            for (var member : members) {
                int equals = member.indexOf('=');
                add(cluster, member.substring(0, Math.max(0, equals)), member.substring(equals + 1), false);
            }
            return cluster;
        });
    }

    private List<SimulatedHost> holders(long id, EtcdSettings settings) {
        return fleet.hosts().stream()
                .filter(host -> host.text(settings.database()).startsWith(Long.toHexString(id)))
                .toList();
    }

    public static EtcdMember add(EtcdCluster cluster, String name, String peerUrl, boolean learner) {
        var id = id(cluster.id + " " + peerUrl + " " + cluster.members.size());
        var member = new EtcdMember(id, name, peerUrl, learner);
        cluster.members.put(id, member);
        return member;
    }

    /** A positive number that the text alone decides. */
    private static long id(String text) {
        var digest = TextDigest.of(text);
        return Long.parseUnsignedLong(digest.substring(0, 15), 16);
    }
}
