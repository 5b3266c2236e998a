package io.kha.internal.recipe.identity;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.HostsFile;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which hosts belong to the cluster that a definition means. The definition has only a name, so its masters say which cluster that
 * is. Where no master says so, a host counts only if the definition has all hosts of that host's cluster.
 */
public final class Ownership {
    /** The file with the name of the cluster that has claimed a host. */
    public static final Read.File CLAIM = Read.text(Notes.CLUSTER);

    private static final Read.File TOKEN_KEY = Read.file(PkiFiles.TOKEN_KEY);

    /** What has to be read of a host, and of all masters. */
    public static final List<Read<?>> READS = Lists.concat(
            List.of(CLAIM, ClusterIdentity.FILE, TOKEN_KEY, Read.file(Notes.ETCD_FORMED), Read.text(Names.ETC_HOSTS)),
            ClusterIdentity.AUTHORITIES,
            Roles.reads());

    private final Fleet planned;
    private final Fleet fleet;
    private final Cluster cluster;
    private final Map<Host, ClusterIdentity> identities = new HashMap<>();

    /** Judges by what hosts have now: a plan's own changes must not make a host change sides. */
    public Ownership(Fleet planned) {
        this.planned = planned;
        fleet = planned.advisory();
        cluster = planned.cluster();
    }

    /** Whether a host answers, and a cluster of the definition's name has claimed it. */
    public static boolean hasName(Host host, Fleet fleet) {
        return fleet.answers(host)
                && fleet.seen(host).text(CLAIM.path()).equals(fleet.cluster().name() + "\n");
    }

    /** Whether a cluster of another name is known to have claimed a host. */
    public static boolean hasOtherName(Host host, Fleet fleet) {
        return Known.orElse(() -> !fleet.seen(host).text(CLAIM.path()).isBlank() && !hasName(host, fleet), false);
    }

    /** Whether kha has made a host a node, and its state in {@code /var/lib} is missing, as beneath another mount. */
    public static boolean lacksState(Seen seen) {
        return Roles.isUnadopted(seen)
                && !HostsFile.addresses(seen.text(Names.ETC_HOSTS)).isEmpty();
    }

    /** Whether a host answers and belongs to the cluster. A host that was reset may belong to another by now. */
    public static boolean isOurs(Host host, Fleet fleet) {
        return hasName(host, fleet) && new Ownership(fleet).foreign(host).isEmpty();
    }

    /** Whether a host has keys, a node or data. Without these, nobody loses anything if another cluster takes the host. */
    public boolean isInUse(Host host) {
        var seen = fleet.seen(host);
        return Stream.concat(
                        Stream.of(TOKEN_KEY, Roles.KUBELET, Read.file(Notes.ETCD_FORMED)),
                        ClusterIdentity.AUTHORITIES.stream())
                .anyMatch(file -> seen.get(file).exists());
    }

    public ClusterIdentity of(Host host) {
        return identities.computeIfAbsent(host, each -> ClusterIdentity.of(fleet.seen(each)));
    }

    private boolean isMaster(Host host) {
        return hasName(host, fleet) && (fleet.seen(host).get(TOKEN_KEY).exists() || Roles.isMaster(fleet.seen(host)));
    }

    /** Whether a host that the definition makes only a worker is a master or an etcd member. */
    public boolean isMoreThanItsRole(Host host) {
        return cluster.workers().contains(host)
                && !cluster.etcdMembers().contains(host)
                && (isMaster(host) || fleet.seen(host).file(Notes.ETCD_FORMED).exists());
    }

    /** The definition's masters that are masters of a cluster of its name; those with an id first. */
    public List<Host> masters() {
        return cluster.masters().stream()
                .filter(this::isMaster)
                .sorted(Comparator.comparing(master -> of(master).id().isEmpty()))
                .toList();
    }

    /** The hosts that tell the cluster's identity: its masters, else whatever is left of it. */
    public List<Host> witnesses() {
        var masters = masters();
        return !masters.isEmpty()
                ? masters
                : cluster.hosts().stream()
                        .filter(host -> hasName(host, fleet) && isInUse(host))
                        .toList();
    }

    /**
     * The masters' identity. Of several, that whose master knows most of the definition's hosts, then that of most masters. Empty for a tie.
     */
    public Optional<ClusterIdentity> likeliest() {
        var masters = masters();
        if (mixedMasters().isEmpty()) {
            return masters.stream().findFirst().map(this::of);
        }
        var fit = Comparator.<Host>comparingInt(master ->
                        known(master).size() - undefined(known(master)).size())
                .thenComparingLong(master -> masters.stream()
                        .filter(other -> !of(other).differsFrom(of(master)))
                        .count());
        return masters.stream()
                .filter(master -> masters.stream()
                        .allMatch(other -> !of(other).differsFrom(of(master)) || fit.compare(master, other) > 0))
                .findFirst()
                .map(this::of);
    }

    /** Refuses masters of several clusters, because then nothing tells which cluster is meant. */
    public Optional<Decision.Refused> mixedMasters() {
        var masters = masters();
        if (masters.stream().noneMatch(master -> of(master).differsFrom(of(masters.getFirst())))) {
            return Optional.empty();
        }
        return Optional.of(new Decision.Refused(Diagnostic.error(
                "masters",
                "the masters belong to different clusters named " + cluster.name() + ": "
                        + masters.stream()
                                .map(master -> master + " (" + of(master) + ")")
                                .collect(Collectors.joining(", ")),
                "the definition may be out of date: remove the other cluster's hosts from it")));
    }

    /**
     * Refuses masters that may only have been reused by another cluster: others of the definition have no cluster, and the hosts that these
     * know are not the definition's.
     *
     * @param strictly whether one unknown host is enough. Otherwise, all must be unknown
     */
    public Optional<Decision.Refused> reusedMasters(boolean strictly) {
        var masters = masters();
        if (masters.isEmpty() || masters.size() == cluster.masters().size()) {
            return Optional.empty();
        }
        var others = known(masters.getFirst());
        masters.forEach(master -> others.remove(master.address()));
        var unknown = undefined(others);
        return unknown.isEmpty() || (!strictly && unknown.size() < others.size())
                ? Optional.empty()
                : Optional.of(Reported.refused(
                        planned,
                        masters.getFirst().name(),
                        "of the definition's masters, only " + masters
                                + " belong to a cluster, and that cluster has hosts which the definition lacks",
                        String.join(", ", unknown) + ". It may be another cluster named " + cluster.name(),
                        Remedies.of("if the definition is out of date, take the host out of it")
                                .orAfter(
                                        ". ", "If this is the cluster that you mean, add those hosts to the definition")
                                .orAfter(", ", "or name them in ", Remedy.LEAVING.on(unknown))));
    }

    /** The addresses of the hosts that the last definition of a host's cluster had. A worker among many knows only some. */
    private Set<String> known(Host host) {
        return new TreeSet<>(HostsFile.addresses(fleet.seen(host).text(Names.ETC_HOSTS)));
    }

    private Set<String> undefined(Set<String> addresses) {
        var unknown = new TreeSet<>(addresses);
        Where.withLeaving(cluster).forEach(each -> unknown.remove(each.address()));
        return unknown;
    }

    /** The hosts of a host's cluster that the definition lacks, as far as any of its hosts knows them. */
    private Set<String> lacking(Host host) {
        var lacking = undefined(known(host));
        planned.cachedForRun(Ownership.class, this::lackingByCluster).forEach((identity, addresses) -> {
            if (!identity.differsFrom(of(host))) {
                lacking.addAll(addresses);
            }
        });
        return lacking;
    }

    private Map<ClusterIdentity, Set<String>> lackingByCluster() {
        var all = new HashMap<ClusterIdentity, Set<String>>();
        for (var host : Where.withLeaving(cluster)) {
            if (hasName(host, fleet) && isInUse(host)) {
                all.computeIfAbsent(of(host), _ -> new HashSet<>()).addAll(known(host));
            }
        }
        all.replaceAll((_, addresses) -> undefined(addresses));
        return all;
    }

    /** Whether a host is all that is left of an earlier cluster: the definition has all hosts of that one, and none is its master or has its data. */
    public boolean isLeftOver(Host host) {
        var masters = masters();
        if (masters.isEmpty()
                || mixedMasters().isPresent()
                || !hasName(host, fleet)
                || !of(host).differsFrom(of(masters.getFirst()))) {
            return false;
        }
        var known = known(host);
        return !known.isEmpty()
                && !fleet.seen(host).file(Notes.ETCD_FORMED).exists()
                && cluster.hosts().stream()
                        .filter(each -> known.contains(each.address()))
                        .allMatch(fleet::answers)
                && undescribed(host).isEmpty();
    }

    /** Why a host that has the cluster's name is not taken for one of its hosts; empty if it is. */
    public Optional<Decision.Refused> foreign(Host host) {
        var masters = masters();
        if (masters.isEmpty()) {
            return isInUse(host) ? undescribed(host) : Optional.empty();
        }
        var ours = of(masters.getFirst());
        return mixedMasters()
                .or(() -> reusedMasters(false))
                .or(() -> !of(host).differsFrom(ours)
                        ? Optional.empty()
                        : Optional.of(Reported.refused(
                                planned,
                                host.name(),
                                "the host belongs to another cluster named " + cluster.name() + " (" + of(host)
                                        + ") than the masters (" + ours + ")",
                                isLeftOver(host)
                                        ? Remedies.of(
                                                        "that cluster has no master any more. To reset the host, name it in ",
                                                        Remedy.LEAVING.on(host))
                                                .line(". ", "Afterwards it can join this cluster")
                                        : Remedies.of("the definition may be out of date: take the host out of it")
                                                .orAfter(
                                                        ". ",
                                                        "To give the host to this cluster, first remove it from the other one, with that cluster's definition")
                                                .or("if that cluster no longer exists, reinstall the host"))));
    }

    private Optional<Decision.Refused> undescribed(Host host) {
        var defined = Where.withLeaving(cluster);
        var unknown = lacking(host);
        var elsewhere = defined.stream()
                .filter(each -> isMaster(each) && !of(each).differsFrom(of(host)))
                .findFirst();
        var what =
                "no reachable master in the definition belongs to a cluster, but this host belongs to a cluster named "
                        + cluster.name();
        if (elsewhere.isPresent()
                || (!cluster.etcdMembers().contains(host)
                        && fleet.seen(host).file(Notes.ETCD_FORMED).exists())) {
            return Optional.of(
                    new Decision.Refused(
                            Diagnostic.error(
                                    host.name(),
                                    what
                                            + elsewhere
                                                    .map(master -> " whose master is " + master)
                                                    .orElse(" as a member of its etcd"),
                                    "the definition may be out of date: use that cluster's own definition, or take the host out of this one")));
        }
        return unknown.isEmpty()
                ? Optional.empty()
                : Optional.of(Reported.refused(
                        planned,
                        host.name(),
                        what + " with hosts that the definition lacks",
                        String.join(", ", unknown),
                        Remedies.of("the definition may be out of date: use that cluster's own definition")
                                .orAfter(", ", "or take the host out of this one")
                                .orAfter(". ", "If those hosts are gone for good, restore a backup")
                                .or(
                                        Remedy.RESET_CLUSTER.mention(),
                                        " resets this host only if those hosts are in ",
                                        Remedy.LEAVING.mention())));
    }

    /** Fails unless the masters say which cluster is meant, so that nobody gets the keys of another. */
    public static void requireOneCluster(Fleet fleet) {
        var ownership = new Ownership(fleet);
        Known.orEmpty(() -> ownership.mixedMasters().or(() -> ownership.reusedMasters(false)))
                .ifPresent(why -> {
                    throw Remedies.of(why.why())
                            .exception(
                                    ErrorCode.OTHER_CLUSTER,
                                    fleet.cluster().wording(),
                                    why.why().what());
                });
    }

    /** Why a host must not be worked on: another cluster has it, of whatever name. */
    public static Optional<Diagnostic> refusal(Host host, Fleet fleet) {
        if (fleet.foreign(host).isPresent()) {
            return fleet.foreign(host);
        }
        return Known.orEmpty(() -> {
            var name = fleet.answers(host) ? fleet.seen(host).text(CLAIM.path()).strip() : "";
            var ownership = new Ownership(fleet);
            if (hasName(host, fleet)) {
                return ownership
                        .foreign(host)
                        .filter(_ -> ownership.isInUse(host))
                        .map(Decision.Refused::why);
            }
            return name.isEmpty()
                    ? Optional.empty()
                    : Optional.of(
                            Diagnostic.error(
                                    host.name(),
                                    "the host belongs to the cluster \"" + name + "\"",
                                    "if this is that cluster, write its name in the definition; otherwise take the host out of the definition"));
        });
    }

    /** Why a reset leaves a host alone, if the user would not expect that. A leaving host may long have gone to a cluster of another name. */
    public Optional<Diagnostic> whyNotReset(Host host) {
        return Known.orEmpty(() -> isLeftOver(host) || (cluster.leaving().contains(host) && !hasName(host, fleet))
                ? Optional.empty()
                : refusal(host, fleet));
    }

    /** The addresses that a master knows and the definition lacks, without the former addresses of hosts that have moved. */
    private Set<String> leftOut(Host master) {
        var addresses = undefined(known(master));
        var named = HostsFile.byName(fleet.seen(master).text(Names.ETC_HOSTS));
        Where.withLeaving(cluster).stream()
                .filter(host -> named.containsKey(host.name())
                        && Known.orElse(
                                () -> hasName(host, fleet) && isInUse(host) && !of(host).differsFrom(of(master)),
                                false))
                .forEach(host -> addresses.remove(named.get(host.name())));
        return addresses;
    }

    /** Warns of hosts that the cluster's masters know and the definition lacks: a reset leaves them running. */
    public Optional<Diagnostic> leftRunning() {
        return Known.orEmpty(() -> masters().stream().findFirst().map(this::leftOut))
                .filter(unknown -> !unknown.isEmpty())
                .map(unknown -> Reported.warning(
                        planned,
                        cluster.name(),
                        "the cluster has hosts that the definition lacks, and they keep running: "
                                + String.join(", ", unknown),
                        Remedies.of("add them to the definition")
                                .orAfter(", ", "or name them in ", Remedy.LEAVING.on(unknown))));
    }
}
