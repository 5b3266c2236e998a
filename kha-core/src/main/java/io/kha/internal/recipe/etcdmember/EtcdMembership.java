package io.kha.internal.recipe.etcdmember;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.recipe.base.EtcdFolder;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.EtcdArguments;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.transport.CommandAnswer;
import java.math.BigInteger;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * etcd's member list, compared with the definition.
 *
 * @param known whether etcd returned the list. From 3.5 on this needs a quorum; before, a member returns its own copy
 * @param strangers voting members that are not in the definition: the ID for etcdctl, to the name or address
 * @param otherUrls members of the definition that etcd expects at other URLs: the name, to these URLs
 * @param members all members: the ID as in {@link EtcdStatus}, to the host's name, or to etcd's name for a stranger
 * @param learners the IDs of members without a vote
 * @param peers the peer URLs of all members, to the ID for etcdctl
 */
public record EtcdMembership(
        boolean known,
        Map<String, String> strangers,
        Map<String, String> otherUrls,
        Map<String, String> members,
        Set<String> learners,
        Map<String, String> peers) {
    public EtcdMembership {
        strangers = Collections.unmodifiableMap(new TreeMap<>(strangers));
        otherUrls = Collections.unmodifiableMap(new TreeMap<>(otherUrls));
        members = Collections.unmodifiableMap(new LinkedHashMap<>(members));
        learners = Set.copyOf(learners);
        peers = Map.copyOf(peers);
    }

    /** Reads the output of {@code etcdctl member list -w json}. */
    static EtcdMembership of(CommandAnswer list, Cluster cluster) {
        var members = JsonTrees.orMissing(list.ok() ? list.out() : "").path("members");
        var ours = ours(members, cluster);
        var ids = ours.values().stream().map(EtcdMembership::id).toList();
        var strangers = new TreeMap<String, String>();
        for (var member : members) {
            if (!member.path("isLearner").asBoolean(false) && !ids.contains(id(member))) {
                strangers.put(id(member), called(member, cluster));
            }
        }
        var otherUrls = new TreeMap<String, String>();
        ours.forEach((host, member) -> {
            if (!urls(member).contains(peer(host, cluster))) {
                otherUrls.put(host.name(), String.join(",", urls(member)));
            }
        });
        var all = new LinkedHashMap<String, String>();
        var peers = new HashMap<String, String>();
        var learners = new TreeSet<String>();
        for (var member : members) {
            urls(member).forEach(url -> peers.put(url, id(member)));
            all.put(asText(member.path("ID")), called(member, cluster));
            if (member.path("isLearner").asBoolean(false)) {
                learners.add(asText(member.path("ID")));
            }
        }
        ours.forEach((host, member) -> all.put(asText(member.path("ID")), host.name()));
        return new EtcdMembership(!members.isEmpty(), strangers, otherUrls, all, learners, peers);
    }

    /** Whether etcd has a member at a host's address, or may have one because the list is unknown. */
    public boolean mayHave(Host host, Cluster cluster) {
        return !known || peers.containsKey(peer(host, cluster));
    }

    /** Whether the list has a voting member of the host with this name. */
    public boolean votes(String name) {
        return members.entrySet().stream()
                .anyMatch(it -> it.getValue().equals(name) && !learners.contains(it.getKey()));
    }

    /** The hosts that have yet to become voters. The marker tells of a join that is newer than this list. */
    List<Host> joining(Fleet fleet) {
        return fleet.answering(fleet.cluster().etcdMembers()).stream()
                .filter(host -> known ? !votes(host.name()) : lacksData(host, fleet))
                .filter(host -> !fleet.seen(host).file(Notes.ETCD_FORMED).exists())
                .toList();
    }

    private static boolean lacksData(Host host, Fleet fleet) {
        return !fleet.seen(host).get(EtcdFolder.read(fleet.cluster())).exists();
    }

    /** Postpones a restart while the dead member of a reinstalled host counts for the quorum. */
    public Optional<Decision> afterRejoins(Fleet fleet) {
        return fleet.answering(fleet.cluster().etcdMembers()).stream()
                .filter(host -> votes(host.name()) && lacksData(host, fleet.advisory()))
                .findFirst()
                .map(host -> Reported.postponed(
                        fleet,
                        "an etcd member cannot restart until " + host + " has joined again",
                        Remedies.of("then apply ", Remedy.NEW_PLAN)));
    }

    /** A peer URL of each member that votes. */
    public List<String> voters() {
        return Lists.grouped(peers.keySet().stream().sorted().toList(), url -> peers.getOrDefault(url, ""))
                .entrySet()
                .stream()
                .filter(member -> !learners.contains(new BigInteger(member.getKey(), 16).toString()))
                .map(member -> member.getValue().getFirst())
                .toList();
    }

    /** The strangers that are not leaving. */
    public Collection<String> forgotten(Cluster cluster) {
        var left = new TreeMap<>(strangers);
        cluster.leaving().forEach(host -> left.remove(peers.getOrDefault(peer(host, cluster), "")));
        return left.values();
    }

    /** The names of these strangers, to the addresses in their peer URLs. */
    public Map<String, String> withAddresses(Collection<String> names) {
        var all = new LinkedHashMap<String, String>();
        names.forEach(name -> all.put(name, ""));
        new TreeMap<>(peers).forEach((url, id) -> all.replace(strangers.getOrDefault(id, ""), "", address(url)));
        return all;
    }

    private static String address(String url) {
        return url.replaceAll("^.*//\\[?|]?:\\d+$", "");
    }

    /** What to do about the strangers. The definition cannot have a host and name it as leaving, so one that only lost this role needs two applies. */
    public Remedies wayOut(Cluster cluster, Remedies usual) {
        var stays = cluster.hosts().stream()
                .filter(host -> strangers.containsKey(peers.getOrDefault(peer(host, cluster), "")))
                .toList();
        return stays.isEmpty() ? usual : EtcdInstructions.otherRole(stays);
    }

    /** Refuses to add a member beside members that the definition has forgotten. etcd takes one learner at a time. */
    public Optional<Decision> joinRefusal(Fleet fleet) {
        var cluster = fleet.cluster();
        if (!forgotten(cluster).isEmpty()) {
            return Optional.of(Reported.refused(
                    fleet,
                    "etcd",
                    "an etcd member has to be added, but etcd has members that are not in the definition",
                    String.join(", ", forgotten(cluster)),
                    wayOut(cluster, EtcdInstructions.addOrLeave(withAddresses(forgotten(cluster))))));
        }
        var named = Stream.concat(cluster.etcdMembers().stream(), cluster.leaving().stream())
                .map(host -> peer(host, cluster))
                .toList();
        return peers.entrySet().stream()
                .filter(peer -> learners.contains(new BigInteger(peer.getValue(), 16).toString()))
                .map(Map.Entry::getKey)
                .filter(url -> !named.contains(url)
                        && cluster.etcd().extraArgs().keySet().stream()
                                .noneMatch(flag -> flag.endsWith("max-learners")))
                .sorted()
                .findFirst()
                .map(url -> Reported.refused(
                        fleet,
                        "etcd",
                        "an etcd member has to be added, but the join of " + url
                                + " never finished, and etcd allows only one learner at a time",
                        Remedies.of(
                                        "name that host in ",
                                        Remedy.LEAVING.on(address(url)),
                                        ", which removes its learner")
                                .or("or define it as an etcd member again")));
    }

    /** The peer URL of a member according to the definition. */
    public static String peer(Host host, Cluster cluster) {
        return EtcdArguments.url(cluster, host.address(), cluster.etcd().peerPort());
    }

    /**
     * Finds etcd's member for each host of the definition: by address, else by name. A host that was replaced under the same name has
     * left a second member, which votes too.
     */
    private static Map<Host, JsonNode> ours(JsonNode members, Cluster cluster) {
        var ours = new HashMap<Host, JsonNode>();
        for (var host : cluster.etcdMembers()) {
            find(members, m -> urls(m).contains(peer(host, cluster))).ifPresent(m -> ours.put(host, m));
        }
        for (var host : cluster.etcdMembers()) {
            if (!ours.containsKey(host)) {
                find(members, m -> name(m).equals(host.name()) && !ours.containsValue(m))
                        .ifPresent(m -> ours.put(host, m));
            }
        }
        return ours;
    }

    private static Optional<JsonNode> find(JsonNode members, Predicate<JsonNode> which) {
        return Lists.stream(members).filter(which).findFirst();
    }

    static String id(JsonNode member) {
        return member.path("ID").asBigInteger(BigInteger.ZERO).toString(16);
    }

    private static String name(JsonNode member) {
        return asText(member.path("name"));
    }

    private static List<String> urls(JsonNode member) {
        return JsonTrees.texts(member.path("peerURLs"));
    }

    private static String called(JsonNode member, Cluster cluster) {
        var name = name(member);
        var urls = String.join(",", urls(member));
        var shared = cluster.etcdMembers().stream().anyMatch(m -> m.name().equals(name));
        return name.isEmpty() ? urls : shared ? name + " at " + urls : name;
    }

    /** Postpones a restart until the members of leaving hosts are removed. */
    public Optional<Decision> afterRemovals(Fleet fleet) {
        var what = "an etcd member cannot restart until these hosts have left: "
                + strangers().values();
        return strangers().isEmpty() || !forgotten(fleet.cluster()).isEmpty()
                ? Optional.empty()
                : Optional.of(Reported.postponed(fleet, what, Remedies.of("then apply ", Remedy.NEW_PLAN)));
    }
}
