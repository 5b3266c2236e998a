package io.kha.internal.engine;

import io.kha.Cluster;
import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.KhaException;
import io.kha.internal.remedy.Retry;
import io.kha.internal.step.ErrorCodes;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Harmless;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.MaintenanceStep.Group;
import io.kha.internal.step.MastersPart;
import io.kha.internal.util.Diagnostics;
import io.kha.step.Decision;
import io.kha.step.Placement;
import io.kha.step.Recipe;
import io.kha.step.Step;
import io.kha.step.UnknownRead;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The steps of a recipe on the hosts of a cluster, with the order between them. */
final class Graph {
    private static final Logger LOG = LoggerFactory.getLogger(Graph.class);

    /** One step on one host. Nodes are compared by identity, which is fast for many of them. */
    static final class Node {
        private final Step step;
        private final String place;
        private final Host host;
        private final boolean gate;

        private Node(Step step, Host host, boolean gate) {
            this.step = MastersPart.unwrapped(step);
            this.place = step.id();
            this.host = host;
            this.gate = gate;
        }

        Step step() {
            return step;
        }

        /** The id by which steps wait for this node: its step's, or that of a {@link MastersPart}. */
        String place() {
            return place;
        }

        Host host() {
            return host;
        }

        /** Whether this node repeats the gate of a rolling step between two hosts. Plans do not show such nodes. */
        boolean isGate() {
            return gate;
        }

        /** Lets the step decide. An exception becomes a refusal, so that a faulty step cannot break a run. */
        Decision decide(Fleet fleet) {
            return whole(fleet, () -> step.decide(fleet.seen(host), fleet));
        }

        /** The most that its step may do. */
        Decision bound(Fleet fleet, UnknownRead unknown) {
            return whole(fleet, () -> step.bound(fleet.seen(host), fleet, unknown));
        }

        private Decision whole(Fleet fleet, Supplier<Decision> decision) {
            try {
                return Optional.ofNullable(decision.get())
                        .orElseThrow(() -> ErrorCode.INVALID_RECIPE.exception(
                                "the step's Java code returned null, not a decision"));
            } catch (UnknownRead u) {
                throw u;
            } catch (RuntimeException e) {
                if (LOG.isDebugEnabled()) {
                    var trace = new StringWriter(); // its messages may quote a host
                    e.printStackTrace(new PrintWriter(trace));
                    LOG.debug(
                            "{} could not decide: {}",
                            this,
                            Redactor.of(fleet.cluster()).clean(trace.toString()));
                }
                var what = e instanceof KhaException ? e.getMessage() : e.toString();
                return Retry.after(ErrorCodes.refused(
                        Diagnostics.code(e, Harmless.isOwn(step) ? ErrorCode.UNKNOWN : ErrorCode.CUSTOM),
                        host.name(),
                        "step " + step.id() + " could not decide: " + what,
                        "fix the cause in this message, then plan again"
                                + (Harmless.isOwn(step) ? "; otherwise report a bug with the DEBUG log" : "")));
            }
        }

        @Override
        public String toString() {
            return step.id() + "@" + host;
        }
    }

    private List<Node> nodes = new ArrayList<>();
    private final Map<Host, List<Node>> byHost = new LinkedHashMap<>();
    private final Map<String, Map<Host, Node>> byStep = new LinkedHashMap<>();

    /** The steps that a step waits for on every host, by the id of the waiting step. */
    private final Map<String, Set<String>> after = new HashMap<>();

    /** The same, but only as stated in the recipe. This also holds for gates. */
    private final Map<String, Set<String>> declared = new HashMap<>();

    /** The steps that wait for a step on every host, by the id of the awaited step. */
    private final Map<String, Set<String>> before = new HashMap<>();

    /** The nodes on other hosts that a node waits for, for steps that change one host at a time. */
    private final Map<Node, List<Node>> gates = new HashMap<>();

    private final Map<Node, List<Node>> gated = new HashMap<>();

    /** The gates on other hosts that must be done before a node changes something, for steps that change one host at a time. */
    private final Map<Node, List<Node>> remoteGates = new HashMap<>();

    /** The repeated gates on a host that come before the gate's own node there. */
    private final Map<Node, List<Node>> repeats = new HashMap<>();

    /** The rolling steps that wait for a gate on other hosts, by the id of the gate. */
    private final Map<String, Set<String>> rollingSteps = new HashMap<>();

    private final Set<String> rolling = new HashSet<>();

    Graph(Cluster cluster, Recipe recipe) {
        var groups = new HashMap<String, List<Group>>();
        for (var placement : recipe.placements()) {
            var own = groups(placement, cluster);
            groups.put(placement.step().id(), own);
            for (var host :
                    own.stream().flatMap(group -> group.hosts().stream()).toList()) {
                var node = new Node(placement.step(), host, false);
                nodes.add(node);
                byHost.computeIfAbsent(host, _ -> new ArrayList<>()).add(node);
                for (var id : List.of(node.step().id(), node.place())) {
                    byStep.computeIfAbsent(id, _ -> new LinkedHashMap<>()).put(host, node);
                }
            }
        }
        recipe.placements()
                .forEach(placement ->
                        order(placement, groups.getOrDefault(placement.step().id(), List.of())));
        Insertions.order(this, recipe.placements());
        if (!repeats.isEmpty()) {
            nodes = withGates(nodes);
            byHost.replaceAll((_, own) -> withGates(own));
        }
    }

    private List<Group> groups(Placement placement, Cluster cluster) {
        var hosts = List.copyOf(new LinkedHashSet<Host>(placement.where().apply(cluster)));
        var all = placement.rolling() && MastersPart.unwrapped(placement.step()) instanceof MaintenanceStep step
                ? step.groups(hosts, cluster)
                : List.of(new Group(hosts, 1));
        var ahead = byStep.getOrDefault(placement.step().id(), Map.of());
        Predicate<Host> here = placement.step() instanceof MastersPart
                ? cluster.masters()::contains
                : host -> !ahead.containsKey(host);
        return all.stream()
                .map(group -> new Group(group.hosts().stream().filter(here).toList(), group.atOnce()))
                .toList();
    }

    private List<Node> withGates(List<Node> own) {
        var all = new ArrayList<Node>();
        for (var node : own) {
            all.addAll(repeats.getOrDefault(node, List.of()));
            all.add(node);
        }
        return all;
    }

    private void order(Placement placement, List<Group> groups) {
        var id = placement.step().id();
        declared.put(id, placement.after());
        placement.after().forEach(earlier -> follow(id, earlier));
        if (placement.rolling()) {
            rolling.add(id);
            var own = at(id).stream().filter(node -> node.place().equals(id)).toList();

            if (!own.isEmpty()
                    && own.getFirst().step() instanceof MaintenanceStep step
                    && step.gatesFirstHost()
                    && !placement.gate().isEmpty()) {
                repeat(placement.gate(), own.getFirst());
            }
            var last = List.<Node>of();
            int first = 0;
            for (var group : groups) {
                int end = first + group.hosts().size();
                for (int i = Math.max(1, first); i < end; i++) {
                    gate(
                            i == first ? last : List.of(own.get(Math.max(first, i - group.atOnce()))),
                            own.get(i),
                            placement.gate());
                }
                last = end == first ? last : own.subList(Math.max(first, end - group.atOnce()), end);
                first = end;
            }
            if (rollingSteps
                            .getOrDefault(placement.gate(), Set.of())
                            .contains(MastersPart.unwrapped(placement.step()).id())
                    && at(id).stream().noneMatch(n -> at(placement.gate(), n.host()) != null)) {
                follow(placement.gate(), id); // it is proven of the last host too
            }
        }
    }

    /** Lets a step wait until another is done on every host. */
    void follow(String id, String earlier) {
        after.computeIfAbsent(id, _ -> new LinkedHashSet<>()).add(earlier);
        before.computeIfAbsent(earlier, _ -> new LinkedHashSet<>()).add(id);
    }

    /**
     * Lets the next host of a rolling step wait for the gate on the hosts before. If the gate is not placed there, it is repeated on its own
     * hosts.
     */
    private void gate(List<Node> earlier, Node next, String gate) {
        var without = new ArrayList<Node>();
        for (var previous : earlier) {
            var same = gate.isEmpty() ? previous : at(gate, previous.host());
            // Without a gate there it waits for the step, or one with nothing to do would let the one after it go too
            // early.
            hold(next, same == null ? previous : same);
            if (same == null) {
                without.add(previous);
            }
        }
        if (!without.isEmpty()) {
            repeat(gate, next).forEach(again -> without.forEach(previous -> hold(again, previous)));
        }
    }

    /** Repeats a gate on its own hosts before a node changes something; returns these repeats. */
    private List<Node> repeat(String gate, Node next) {
        rollingSteps.computeIfAbsent(gate, _ -> new HashSet<>()).add(next.step().id());
        for (var own : at(gate)) {
            var again = new Node(own.step(), own.host(), true);
            repeats.computeIfAbsent(own, _ -> new ArrayList<>()).add(again);
            remoteGates.computeIfAbsent(next, _ -> new ArrayList<>()).add(again);
            gated.computeIfAbsent(again, _ -> new ArrayList<>()).add(next);
        }
        return remoteGates(next);
    }

    /** Lets a node wait for one on another host. */
    void hold(Node node, Node gate) {
        gates.computeIfAbsent(node, _ -> new ArrayList<>()).add(gate);
        gated.computeIfAbsent(gate, _ -> new ArrayList<>()).add(node);
    }

    @Nullable
    Node at(String step, Host host) {
        return byStep.getOrDefault(step, Map.of()).get(host);
    }

    /** Whether the recipe has a step, on any host or on none. */
    boolean has(String step) {
        return declared.containsKey(step);
    }

    /** Whether a step changes one host at a time. */
    boolean rolls(String step) {
        return rolling.contains(step);
    }

    /** The nodes of a step, in the order of its hosts. */
    Collection<Node> at(String step) {
        return byStep.getOrDefault(step, Map.of()).values();
    }

    /** All nodes in the order of the recipe. No node waits for a later one. */
    List<Node> nodes() {
        return nodes;
    }

    /** The hosts in the order they first appear. */
    Set<Host> hosts() {
        return byHost.keySet();
    }

    /** The nodes of a host in order. */
    List<Node> on(Host host) {
        return byHost.getOrDefault(host, List.of());
    }

    /** The steps that must be done on every host before this node starts. */
    Set<String> after(Node node) {
        return (node.isGate() ? declared : after).getOrDefault(node.place(), Set.of());
    }

    /** The steps that wait until this one is done on every host. */
    Set<String> before(Node node) {
        return before.getOrDefault(node.place(), Set.of());
    }

    /** The nodes on other hosts that must be done before this node starts. */
    List<Node> gates(Node node) {
        return gates.getOrDefault(node, List.of());
    }

    /** The gates on other hosts that must be done before this node changes something. The node may decide earlier. */
    List<Node> remoteGates(Node node) {
        return remoteGates.getOrDefault(node, List.of());
    }

    /** The rolling steps that wait for this gate, which is placed on other hosts. */
    Set<String> rollingStepsOf(String gate) {
        return rollingSteps.getOrDefault(gate, Set.of());
    }

    /** The nodes on other hosts that wait for exactly this node. */
    List<Node> gated(Node node) {
        return gated.getOrDefault(node, List.of());
    }

    /** Whether nodes of other hosts wait for this one. */
    boolean awaited(Node node) {
        return !gated(node).isEmpty() || before(node).stream().anyMatch(id -> !at(id).isEmpty());
    }
}
