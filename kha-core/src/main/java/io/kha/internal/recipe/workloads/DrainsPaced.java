package io.kha.internal.recipe.workloads;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.model.ReadyDaemons;
import io.kha.internal.model.ReadyWorkloads;
import io.kha.internal.nodes.NodeRoles;
import io.kha.internal.objects.Unmet;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.step.Area;
import io.kha.internal.step.Cells;
import io.kha.internal.step.Declaration;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The gate before each drain: it waits until the workloads of drained nodes are as ready as before. How ready that was is noted on the
 * nodes before the first drain, so that an apply that is run again stops at the same place. Decides on the cluster as it is now, also in a
 * plan.
 */
public final class DrainsPaced extends FixedReadsStep implements MaintenanceStep {
    /** The reason of the step if no workload is still recovering. */
    private static final String UPCOMING = "nodes will be drained";

    public static final String CORDONED = "io.kha/cordoned";
    private static final Read.Api DAEMON_SETS = new Read.Api("/apis/apps/v1/daemonsets");

    private final Function<Fleet, List<Host>> due;
    private final Function<Cluster, List<Host>> going;

    private DrainsPaced(StepId id, Function<Fleet, List<Host>> due, Function<Cluster, List<Host>> going) {
        // No reads: most plans drain nothing.
        super(id, "workload readiness is tracked for the drains", List.of());
        this.due = due;
        this.going = going;
    }

    /** For nodes that come back. {@link DrainsEnded} waits after the last one. */
    public static DrainsPaced ofMaintenance(StepId id, Function<Fleet, List<Host>> due) {
        return new DrainsPaced(id, due, _ -> List.of());
    }

    /** For nodes that go. Also waits after the last one, because the notes are deleted with the nodes. */
    public static DrainsPaced ofRemoval(
            StepId id, Function<Cluster, List<Host>> going, BiPredicate<Host, Fleet> drained) {
        return new DrainsPaced(
                id,
                fleet -> going.apply(fleet.cluster()).stream()
                        .filter(host -> drained.test(host, fleet))
                        .toList(),
                going);
    }

    @Override
    public Decision decide(Seen seen, Fleet planned) {
        var fleet = planned.advisory();
        var hosts = due.apply(fleet);
        var removed = going.apply(fleet.cluster()).stream().map(Host::name).collect(Collectors.toSet());
        if (hosts.isEmpty() && removed.isEmpty()) {
            return Decision.satisfied();
        }
        var nodes = ApiLists.items(fleet, ApiLists.NODES);
        // What a node of the same batch has evicted may have to wait for that node.
        var awaited = nodes.stream()
                .filter(node -> removed.isEmpty()
                        ? !node.at("/metadata/annotations").has(CORDONED)
                        : removed.contains(ApiLists.name(node)));
        // Without another working node, the pods can run again only after the reset host has rejoined.
        boolean inVain = Declaration.of(id()).area() == Area.RESET
                && nodes.stream()
                        .allMatch(node -> removed.contains(ApiLists.name(node))
                                ? node.at("/spec/unschedulable").asBoolean(false)
                                : NodeRoles.isTaintedMaster(node) || !ApiLists.isReady(node));
        var missing = Missing.of(inVain ? Stream.empty() : awaited, removed, fleet);
        var ops = new ArrayList<>(missing.waits());
        var notes = nodes.stream().collect(Collectors.toMap(ApiLists::name, DrainsPaced::note, (a, _) -> a));
        var counted = new Cells.Cell<>(id(), "the workloads' numbers of ready pods", _ -> count(fleet, nodes, removed));
        for (var host : hosts) {
            var old = notes.getOrDefault(host.name(), "");
            var patch = fleet.cells()
                    .content(
                            counted,
                            now -> patch(ReadyWorkloads.note(
                                    ReadyWorkloads.counts(Stream.of(old, now.getOrDefault(host.name(), ""))))));
            if (!patch.equals(patch(old))) {
                ops.add(noting(host, patch));
            }
        }
        return Decision.of(missing.reason(UPCOMING), ops);
    }

    /** The same plan may bring the API back. */
    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        var later = new Content.Later("the workloads' numbers of ready pods");
        return Decision.of(
                UPCOMING,
                due.apply(fleet.advisory()).stream()
                        .map(host -> noting(host, later))
                        .toList());
    }

    private static Op noting(Host host, Content patch) {
        return ApiLists.merge(
                "annotate " + host + " with the readiness of its workloads",
                ApiLists.node(host).path(),
                patch,
                ApiLists.NODES);
    }

    /** The workloads that are less ready than nodes' notes say, and the waits for them. */
    record Missing(List<Unmet> workloads, List<Op> waits) {
        static Missing of(Stream<JsonNode> nodes, Set<String> removed, Fleet fleet) {
            var notes = nodes.collect(Collectors.toMap(ApiLists::name, DrainsPaced::note, (a, _) -> a));
            var counts = ReadyWorkloads.counts(notes.values().stream());
            notes.keySet().removeAll(removed); // an unfinished upgrade may have noted their DaemonSets
            var limit = fleet.cluster().maintenance().drainTimeout();
            var workloads = new ArrayList<Unmet>();
            var waits = new ArrayList<Op>();
            for (var wait : Lists.concat(ReadyWorkloads.waits(counts, limit), daemons(notes, fleet, limit))) {
                var lacking = ApiLists.object(fleet, new Read.Api(wait.path()))
                        .map(list -> ReadyWorkloads.lacking(wait, list));
                if (workloads.addAll(lacking.orElse(List.of()))) {
                    waits.add(wait);
                }
            }
            return new Missing(workloads, waits);
        }

        /** The pods of a host that is absent or leaves cannot come back. */
        private static List<Op.AwaitCondition> daemons(Map<String, String> notes, Fleet fleet, Duration limit) {
            var present = fleet.answering(fleet.cluster().hosts()).stream()
                    .map(Host::name)
                    .filter(node -> notes.getOrDefault(node, "").contains(ReadyDaemons.KIND))
                    .collect(Collectors.toMap(node -> node, notes::get, (a, _) -> a, TreeMap::new));
            return present.isEmpty()
                    ? List.of()
                    : ReadyDaemons.waits(ApiLists.items(fleet, DAEMON_SETS), present, limit);
        }

        String reason(String otherwise) {
            return workloads.isEmpty() ? otherwise : Unmet.join("; ", workloads);
        }
    }

    static String note(JsonNode node) {
        return asText(node.at("/metadata/annotations").path(NodeRoles.READY_BEFORE));
    }

    /** The patch that gives a node a note, or removes it if it is empty. */
    static Content patch(String note) {
        var annotation = Collections.singletonMap(NodeRoles.READY_BEFORE, note.isEmpty() ? null : note);
        return ApiLists.json(Map.of("metadata", Map.of("annotations", annotation)));
    }

    /** The note for each node. Pods do not count if the plan has said that they lose their last worker or their volume. */
    private Map<String, String> count(Fleet fleet, List<JsonNode> nodes, Set<String> removed) {
        var out = fleet.cluster().outForRepair();
        var away = new HashSet<>(removed);
        out.forEach(host -> away.add(host.name()));
        if (!away.isEmpty()
                && nodes.stream()
                        .allMatch(node -> away.contains(ApiLists.name(node)) || NodeRoles.isTaintedMaster(node))) {
            return Map.of();
        }
        // The last wait of an upgrade comes after the leaving hosts have gone.
        var gone = removed.isEmpty() ? fleet.cluster().leaving() : going.apply(fleet.cluster());
        var lasting = new Workloads(fleet)
                .lasting(Lists.concat(gone, out))
                .filter(ReadyWorkloads::isReady)
                .toList();
        var ready = new HashMap<String, Integer>();
        var byNode = new HashMap<String, Set<String>>();
        lasting.forEach(pod -> ReadyWorkloads.workload(pod).ifPresent(workload -> {
            ready.merge(workload, 1, Integer::sum);
            byNode.computeIfAbsent(asText(pod.at("/spec/nodeName")), _ -> new HashSet<>())
                    .add(workload);
        }));
        var notes = new HashMap<String, String>();
        byNode.forEach((node, workloads) -> notes.put(
                node,
                workloads.stream()
                        .map(workload -> workload + "=" + ready.get(workload))
                        .collect(Collectors.joining(" "))));
        for (var pod : removed.isEmpty() ? lasting : List.<JsonNode>of()) {
            ReadyDaemons.of(pod)
                    .filter(_ -> !ReadyDaemons.keepsCrashing(pod, fleet.now()))
                    .ifPresent(set -> notes.merge(asText(pod.at("/spec/nodeName")), " " + set + "=1", String::concat));
        }
        return Collections.unmodifiableMap(notes);
    }
}
