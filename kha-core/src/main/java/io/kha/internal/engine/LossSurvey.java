package io.kha.internal.engine;

import io.kha.Host;
import io.kha.Loss;
import io.kha.PlannedStep;
import io.kha.internal.document.StepLosses;
import io.kha.internal.step.Destructive;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Lists;
import io.kha.step.UnknownRead;
import io.kha.transport.Read;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Asks the steps of a plan what they destroy, and reads what they need for that. Reads nothing for a plan without such steps.
 *
 * @param fleet without planned changes: what can be lost is what exists now.
 */
record LossSurvey(Job job, Graph graph, Facts facts, Survey survey, Fleet fleet) {

    /**
     * The steps with what they would destroy now.
     *
     * @param unreadable is told of each step that cannot tell, because its host did not answer a read
     */
    List<PlannedStep> of(List<PlannedStep> steps, BiConsumer<Graph.Node, UnknownRead> unreadable)
            throws InterruptedException {
        var planned = new LinkedHashMap<String, PlannedStep>();
        steps.forEach(step -> planned.put(step.id() + "@" + step.host(), step));
        var open = graph.nodes().stream()
                .filter(node -> !node.isGate() && planned.containsKey(place(node)))
                .filter(node -> node.host().equals(Fleet.API) || fleet.answers(node.host()))
                .collect(Collectors.toCollection(LinkedHashSet::new));
        if (!graph.hosts().contains(Fleet.API)
                && open.stream().anyMatch(node -> node.step() instanceof Destructive it && it.drains())) {
            survey.reachApi();
        }
        var restoring = graph.nodes().stream()
                .filter(node -> job.restores() && !node.isGate())
                .flatMap(node -> Stream.ofNullable(node.step() instanceof Destructive it ? it : null))
                .distinct()
                .toList();
        var lists = new HashSet<Read<?>>();
        while (!open.isEmpty()) {
            var missing = new LinkedHashMap<Host, Set<Read<?>>>();
            for (var node : List.copyOf(open)) {
                try {
                    var seen = fleet.seen(node.host());
                    var own = Objects.requireNonNull(planned.get(place(node)));
                    var losses = Lists.concat(
                            node.step() instanceof Destructive it ? it.losses(seen, fleet) : List.<Loss>of(),
                            job.overwritten(own, seen, fleet),
                            restoring.stream()
                                    .flatMap(it -> it.overwrittenBy(own, fleet).stream())
                                    .toList());
                    planned.computeIfPresent(place(node), (_, step) -> StepLosses.with(step, losses));
                } catch (UnknownRead u) {
                    if (u.why() == UnknownRead.Why.UNASKED) {
                        missing.computeIfAbsent(u.host(), _ -> new LinkedHashSet<>())
                                .addAll(u.reads());
                        continue;
                    }
                    unreadable.accept(node, u);
                }
                open.remove(node);
            }
            survey.read(missing);
            lists.addAll(missing.getOrDefault(Fleet.API, Set.of()));
        }
        facts.forget(Fleet.API, lists); // or an apply would read all pods again whenever it asks the API
        return List.copyOf(planned.values());
    }

    private static String place(Graph.Node node) {
        return node.step().id() + "@" + node.host().name();
    }
}
