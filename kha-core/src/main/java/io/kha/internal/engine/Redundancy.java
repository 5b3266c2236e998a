package io.kha.internal.engine;

import io.kha.Cluster;
import io.kha.ClusterStatus;
import io.kha.Health;
import io.kha.Health.State;
import io.kha.Host;
import io.kha.HostStatus;
import io.kha.Leader;
import io.kha.internal.model.Verdict;
import io.kha.internal.nodes.KubeletSkew;
import io.kha.internal.step.HealthPart;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The one place that computes {@link Health} from what runs. Hosts that have yet to join count for nothing. */
final class Redundancy {
    /** The instances of a component. Those that neither work nor have failed are unknown. */
    private record Group(String noun, int all, int working, int failed, int needed) {
        static Group of(String noun, List<Optional<Boolean>> instances, int needed) {
            int working = Collections.frequency(instances, Optional.of(true));
            int failed = Collections.frequency(instances, Optional.of(false));
            return new Group(noun, instances.size(), working, failed, needed);
        }

        int leastSpare() {
            return working - needed;
        }

        int mostSpare() {
            return all - failed - needed;
        }

        String words() {
            if (working == all) {
                return "it has " + Shown.counted(all, noun) + (all == 2 && needed == 2 ? " and needs both" : "");
            }
            return working + " of " + all + " " + noun + (working + failed < all ? "s are known to work" : "s work");
        }
    }

    private final Cluster cluster;
    private final ClusterStatus status;
    private final Map<String, Map<String, Boolean>> instances;
    private final Set<String> unjoined;

    Redundancy(Cluster cluster, ClusterStatus status, Map<String, Map<String, Boolean>> instances) {
        this.cluster = cluster;
        this.status = status;
        this.instances = instances;
        this.unjoined = Verdict.unjoined(status);
    }

    Health health() {
        var etcd = etcd();
        var apiservers = onMasters(HealthPart.APISERVER, "apiserver");
        if (!serves()) {
            return withoutApi(etcd, apiservers);
        }
        var inUse = usesEndpoint()
                ? Map.of(
                        cluster.endpoint().hostPort(),
                        !told(HealthPart.ENDPOINT).containsValue(false))
                : told(HealthPart.OTHER_ENDPOINT);
        if (inUse.containsValue(false)) {
            var silent = "the endpoint " + String.join(", ", inUse.keySet()) + " does not answer";
            return new Health(State.DEGRADED, OptionalInt.of(0), silent, differs());
        }
        var groups = new ArrayList<>(List.of(etcd, apiservers));
        groups.add(onMasters(Leader.CONTROLLER_MANAGER, "controller manager"));
        groups.add(onMasters(Leader.SCHEDULER, "scheduler"));
        var address = cluster.endpoint().address();
        if (cluster.endpoint().vip().isPresent() && usesEndpoint()) {
            groups.add(onMasters(Leader.VIP, "load balancer"));
        } else if (usesEndpoint() && !told(HealthPart.PROVIDER).isEmpty()) {
            groups.addAll(providers());
        } else if (usesEndpoint()
                && cluster.masters().stream()
                        .anyMatch(master -> master.address().equals(address))) {
            groups.add(new Group("master as its endpoint", 1, 1, 0, 1));
        }
        var ofProxy = told(HealthPart.PROXY_ENDPOINT).keySet();
        if (usesEndpoint()) {
            groups.addAll(pinned());
        }
        independentApiservers().ifPresent(groups::add);
        groups.sort(Comparator.comparingInt(Group::leastSpare));
        int least = Math.max(0, groups.getFirst().leastSpare());
        boolean uncounted = (!usesEndpoint() || !ofProxy.isEmpty()) && least > 0;
        boolean known = !uncounted && groups.stream().anyMatch(group -> group.mostSpare() <= least);
        var failed = groups.stream()
                .filter(group -> group.failed() > 0 || (group.equals(etcd) && etcd.all() == 2))
                .map(Group::words);
        var trouble = hosts(host -> told(HealthPart.BAD_DISK).containsKey(host.name()))
                .map(names -> names + " cannot write to a disk")
                .or(failed::findFirst)
                .or(this::otherTrouble);
        if (trouble.isEmpty() && !Verdict.hasNodes(status)) {
            return unknown();
        }
        var state = trouble.isPresent() ? State.DEGRADED : unread(groups).isPresent() ? State.UNKNOWN : State.HEALTHY;
        trouble = trouble.or(() -> unread(groups));
        var limit = Optional.of(
                        uncounted
                                ? "the endpoint in use may be a single point of failure"
                                : groups.getFirst().words())
                .filter(_ -> least == 0 || !known)
                .or(() -> Optional.of(
                                "kha cannot tell who provides the endpoint, and assumes that it reaches all masters")
                        .filter(_ ->
                                usesEndpoint() && !told(HealthPart.NO_PROVIDER).isEmpty()));
        return new Health(
                state,
                known ? OptionalInt.of(least) : OptionalInt.empty(),
                Stream.concat(limit.stream(), trouble.stream()).distinct().collect(Collectors.joining("; ")),
                differs());
    }

    /** Whether anything shows that the API serves. Hosts and the API are read at different times, so one witness outweighs all others. */
    private boolean serves() {
        return Verdict.hasNodes(status)
                || Stream.of(HealthPart.SERVES, HealthPart.APISERVER, HealthPart.ENDPOINT)
                        .anyMatch(it -> told(it).containsValue(true));
    }

    /** For each essential workload that has masters' addresses in place of the endpoint, those masters. */
    private List<Group> pinned() {
        var groups = new ArrayList<Group>();
        instances.forEach((component, masters) -> {
            if (component.startsWith(HealthPart.MASTERS_OF)) {
                var name = Shown.visible(component.substring(HealthPart.MASTERS_OF.length()));
                var states = masters.keySet().stream().map(this::apiserver).toList();
                var noun = states.equals(List.of(Optional.of(true))) ? "master as " + name + "'s" : name;
                groups.add(Group.of(noun + " endpoint", states, 1));
            }
        });
        return groups;
    }

    /** Fewer hosts than there are apiservers may stop them all, if those share the etcd members that they name. */
    private Optional<Group> independentApiservers() {
        var members = voters();
        var used = new HashMap<String, Set<String>>();
        for (var master : cluster.masters()) {
            if (!unjoined.contains(master.name()) && apiserver(master.name()).orElse(true)) {
                var named =
                        new HashSet<>(told(HealthPart.ETCD_OF + master.name()).keySet());
                if (named.stream().anyMatch(members::containsKey)) {
                    named.removeIf(
                            it -> !members.getOrDefault(it, Optional.of(false)).orElse(true));
                }
                used.put(master.name(), named.isEmpty() ? Set.of(master.name()) : named);
            }
        }
        var cut = List.copyOf(EtcdUse.smallestCut(used));
        var noun =
                cut.size() == 1 ? "etcd member that the apiservers use, on " + cut.getFirst() : "independent apiserver";
        return Optional.of(new Group(noun, cut.size(), cut.size(), 0, 1)).filter(_ -> cut.size() < used.size());
    }

    private Optional<Boolean> apiserver(String master) {
        return isGone(master)
                ? Optional.of(false)
                : Optional.ofNullable(told(HealthPart.APISERVER).get(master));
    }

    /** The hosts that hold somebody else's endpoint, and the apiservers that it leads to. */
    private List<Group> providers() {
        var holders = told(HealthPart.PROVIDER).entrySet().stream()
                .filter(it -> !unjoined.contains(it.getKey()))
                .map(it ->
                        Optional.of(it.getValue() && !told(HealthPart.BAD_DISK).containsKey(it.getKey())))
                .toList();
        var listed = cluster.masters().stream()
                .map(Host::name)
                .filter(name ->
                        !unjoined.contains(name) && !told(HealthPart.UNLISTED).containsKey(name))
                .map(this::apiserver)
                .toList();
        return List.of(
                Group.of(
                        holders.equals(List.of(Optional.of(true))) ? "master as its endpoint" : HealthPart.PROVIDER,
                        holders,
                        1),
                Group.of("HAProxy backend", listed, 1));
    }

    /** Some faults show only on the host, so a cluster with an unread part is not known to be healthy. */
    private Optional<String> unread(List<Group> groups) {
        var unknown = groups.stream().filter(group -> group.working() < group.all());
        return hosts(host -> !host.reachable() || told(HealthPart.UNREAD).containsKey(host.name()))
                .map(names -> "kha could not check " + names
                        + refusal().map(": "::concat).orElse(""))
                .or(() -> unknown.map(Group::words).findFirst());
    }

    /** Why the first host that is up does not let kha read it. */
    private Optional<String> refusal() {
        return told(HealthPart.NO_LOGIN).keySet().stream()
                .findFirst()
                .map(name -> status.host(name).unreachableReason());
    }

    /** Names those of the hosts in service that meet a condition. */
    private Optional<String> hosts(Predicate<HostStatus> condition) {
        var names = status.hosts().stream()
                .filter(host -> !host.outForRepair() && !unjoined.contains(host.name()) && condition.test(host))
                .map(HostStatus::name)
                .toList();
        return names.isEmpty() ? Optional.empty() : Optional.of(Lists.few(names));
    }

    /** Silence alone proves nothing, because the fault may be in kha's own network. */
    private Health withoutApi(Group etcd, Group apiservers) {
        if (!told(HealthPart.UNBUILT).isEmpty()) {
            return down("the cluster has not been built");
        }
        var leader = status.leader(Leader.ETCD);
        boolean witnessed = told(Leader.ETCD).containsValue(false)
                || status.etcd().stream().anyMatch(member -> !member.healthy().orElse(true))
                || (leader.known() && leader.hosts().isEmpty());
        // A member that is down says nothing of those that kha cannot read, unless an apiserver fails too.
        boolean confirmed = told(HealthPart.APISERVER).containsValue(false)
                || Verdict.voters(status).stream()
                        .allMatch(member -> member.healthy().isPresent());
        if (witnessed && confirmed && etcd.working() == 0 && etcd.mostSpare() < 0) {
            return down("etcd has no quorum");
        }
        if (told(HealthPart.APISERVER).containsValue(false) && apiservers.mostSpare() < 0) {
            return down("no apiserver is ready");
        }
        return unknown();
    }

    private boolean usesEndpoint() {
        return told(HealthPart.OTHER_ENDPOINT).isEmpty();
    }

    private Health unknown() {
        var reason = refusal().flatMap(_ -> unread(List.of())).orElse("kha could not ask the API");
        return new Health(State.UNKNOWN, OptionalInt.empty(), reason, differs());
    }

    private Health down(String reason) {
        return new Health(State.DOWN, OptionalInt.of(0), reason, differs());
    }

    private Map<String, Boolean> told(String component) {
        return instances.getOrDefault(component, Map.of());
    }

    /** Whether each voter works, by its name, or its URL in an existing etcd. */
    private Map<String, Optional<Boolean>> voters() {
        var voters = new HashMap<String, Optional<Boolean>>();
        var members = Verdict.voters(status);
        // If the API serves while no member's host answers, the fault is in kha's way to those hosts.
        boolean hidden = serves() && members.stream().allMatch(member -> isGone(member.name()));
        for (var member : members) {
            boolean gone = member.healthy().isEmpty() && !hidden && isGone(member.name());
            voters.put(member.name(), gone ? Optional.of(false) : member.healthy());
        }
        for (var url : cluster.etcd().existing().map(it -> it.endpoints()).orElse(List.of())) {
            voters.put(url, Optional.ofNullable(told(Leader.ETCD).get(url)));
        }
        return voters;
    }

    private Group etcd() {
        var voters = List.copyOf(voters().values());
        return Group.of("etcd member", voters, voters.size() / 2 + 1);
    }

    private Group onMasters(String component, String noun) {
        var told = new HashMap<>(told(component));
        told.putAll(told(HealthPart.rejected(component)));
        // Nothing can restart on a bad disk, so such a master is no spare. Its apiserver still shows that the API is
        // up.
        if (!component.equals(HealthPart.APISERVER)) {
            told.putAll(told(HealthPart.BAD_DISK));
        }
        var all = cluster.masters().stream()
                .map(Host::name)
                .filter(name -> !unjoined.contains(name))
                .map(name -> isGone(name) ? Optional.of(false) : Optional.ofNullable(told.get(name)));
        return Group.of(noun, all.toList(), 1);
    }

    /** A host that refuses the login, or whose apiserver answers, lacks only SSH. kha does not connect to other nodes, so their Node has to tell. */
    private boolean isGone(String name) {
        var silent = status.hosts().stream()
                .filter(host -> !told(HealthPart.NO_LOGIN).containsKey(host.name()))
                .filter(host -> host.outForRepair()
                        || !(host.reachable() || host.apiserver().orElse(false)));
        var others = status.otherNodes().stream().filter(node -> !node.ready().orElse(true));
        return Stream.concat(silent, others).anyMatch(host -> host.name().equals(name));
    }

    private Optional<String> otherTrouble() {
        var alarms = status.etcd().stream()
                .flatMap(member -> member.alarms().stream())
                .map(alarm -> "etcd has the alarm " + alarm);
        var leaders = status.leaders().stream()
                .filter(leader -> usesEndpoint() || !leader.component().equals(Leader.VIP))
                .filter(leader -> leader.known() && leader.host().isEmpty())
                .map(leader -> leader.component() + " has " + leader.hosts().size() + " leaders");
        var nodes = status.hosts().stream()
                .filter(host -> host.node().isPresent() && !host.outForRepair())
                .filter(host -> !host.ready().orElse(true))
                .toList();
        return Stream.concat(alarms, leaders)
                .findFirst()
                .or(() -> nodes.stream()
                        .findFirst()
                        .map(first -> (nodes.size() == 1 ? first.name() + " is" : nodes.size() + " nodes are")
                                + " not Ready"));
    }

    private boolean differs() {
        var kubelets = new HashMap<String, String>();
        status.hosts().forEach(host -> host.kubelet().ifPresent(version -> kubelets.put(host.name(), version)));
        kubelets.keySet().removeAll(told(HealthPart.KEPT_KUBELET).keySet());
        cluster.outForRepair().forEach(host -> kubelets.remove(host.name()));
        return status.hosts().stream().anyMatch(host -> unjoined.contains(host.name()) && !host.outForRepair())
                || !usesEndpoint()
                || status.otherNodes().stream().anyMatch(HostStatus::leaving)
                || cluster.hosts().stream()
                        .anyMatch(host -> Stream.ofNullable(kubelets.get(host.name()))
                                .anyMatch(version -> !KubeletSkew.isAsDefined(version, host, cluster)));
    }
}
