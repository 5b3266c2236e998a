package io.kha.internal.recipe.workloads;

import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.internal.model.ObjectConditions;
import io.kha.internal.model.ReadyWorkloads;
import io.kha.internal.nodes.NodeRoles;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.Retry;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reviewer.Draft;
import io.kha.internal.step.Trait;
import io.kha.internal.util.Lists;
import io.kha.step.UnknownRead;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * The drains of a plan, whichever steps make them.
 *
 * @param returning the nodes that come back, in the order of their turns
 * @param going the nodes that take no pods afterwards
 * @param changedFirst the nodes before whose drain the plan adds or brings back nodes, or changes labels and taints, so that today's nodes tell too little
 * @param autoscaled whether the cluster has nodes from outside of the definition, so that more may come for Pending pods
 * @param resumes whether the plan finishes work that was interrupted on a host
 */
public record PlannedDrains(
        Set<String> returning, Set<String> going, Set<String> changedFirst, boolean autoscaled, boolean resumes) {
    /** The forecast for a plan. As part of its review it is in no step's digest, so other pods and figures make no saved plan stale. */
    public static List<Diagnostic> forecast(Draft plan) {
        var fleet = plan.fleet();
        var cluster = fleet.cluster();
        var held = held(plan);
        // The plan's losses say that the API does not answer, and a restore replaces today's pods.
        if ((held.isEmpty()
                        && plan.steps().stream()
                                .allMatch(step -> HostScript.subjects(
                                                "drain", plan.ops().apply(step))
                                        .isEmpty()))
                || plan.recipe().placements().stream()
                        .noneMatch(step -> step.where().apply(cluster).contains(Fleet.API))
                || !fleet.answers(Fleet.API)
                || Trait.REPLACES_DATA.isAmong(plan.steps())) {
            return List.of();
        }
        var budgets = new Read.Api("/apis/" + Release.of(cluster).previous().evictions() + "/poddisruptionbudgets");
        var reads = List.of(ApiLists.NODES, ApiLists.PODS, LocalVolumes.ALL, budgets, new Read.Api("/api/v1/services"));
        try {
            reads.forEach(fleet.seen(Fleet.API)::get);
            var lists = reads.stream().map(read -> ApiLists.items(fleet, read)).toList();
            // A node whose repair this plan ends is uncordoned only after the other nodes are back.
            var out = cluster.outForRepair().stream().map(Host::name).toList();
            var inService = lists.get(0).stream()
                    .filter(node -> !node.at("/metadata/annotations").has(NodeRoles.REPAIR_CORDON))
                    .filter(node -> !out.contains(ApiLists.name(node)))
                    .toList();
            Function<PlannedDrains, Forecast> forecast =
                    drains -> new Forecast(cluster, drains, inService, lists.get(1), lists.get(2), scheduled(fleet));
            var now = of(plan, lists.get(0));
            var problems = forecast.apply(now).problems(lists.get(3), lists.get(4));
            held.removeAll(now.returning);
            if (held.isEmpty()) {
                return problems;
            }
            var changed = Trait.JOINS.isAmong(plan.steps()) || Trait.OPENS_NODES.isAmong(plan.steps());
            var later = new PlannedDrains(held, Set.of(), changed ? held : Set.of(), now.autoscaled, false);
            return Lists.concat(problems, laterRefusals(forecast.apply(later).blocking(lists.get(3))));
        } catch (UnknownRead u) {
            if (u.why() == UnknownRead.Why.UNASKED) {
                // Only the missing ones: the plan forgets what a review has asked for, and steps still need theirs.
                throw u.with(reads.stream()
                        .filter(read -> Known.orEmpty(
                                        () -> Optional.of(fleet.seen(Fleet.API).get(read)))
                                .isEmpty())
                        .toList());
            }
            return List.of(Retry.now(Diagnostic.warning(
                    "drain",
                    "kha cannot predict how the drains affect workloads: " + u.getMessage(),
                    "plan again, or look at `kubectl get pdb -A` before the apply")));
        }
    }

    /** The workers that this upgrade leaves to a later plan, as all stages but the last do. */
    private static Set<String> held(Draft plan) {
        var fleet = plan.fleet();
        boolean upgrades =
                Trait.SETS_VERSION.isAmong(plan.steps()) && Known.orElse(() -> Pending.upgrade(fleet), false);
        return fleet.answering(fleet.cluster().workers()).stream()
                .filter(worker -> upgrades && fleet.cluster().holdsVersion(worker))
                .map(Host::name)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private static List<Diagnostic> laterRefusals(Map<String, Diagnostic> byBudget) {
        return byBudget.values().stream()
                .filter(Diagnostic::isError)
                .map(it -> Diagnostic.warning(
                        it.where(), "when a later plan upgrades the workers, " + it.what(), it.remedy()))
                .toList();
    }

    /** With a {@code nodeName} in its template, a pod comes back to its node despite the cordon. The pod itself does not show that. */
    private static Predicate<Pod> scheduled(Fleet fleet) {
        var pinned = new HashMap<String, Optional<Set<String>>>();
        return pod -> ReadyWorkloads.workload(pod.json)
                .map(workload -> pinned.computeIfAbsent(
                                ReadyWorkloads.list(workload), list -> withNodeName(fleet, list))
                        .filter(names -> !names.contains(workload.replaceFirst("/.*/", "/")))
                        .isPresent())
                .orElse(true);
    }

    private static Optional<Set<String>> withNodeName(Fleet fleet, String list) {
        return Known.asked(() -> ApiLists.items(fleet, new Read.Api(list)).stream()
                .filter(workload -> !workload.at("/spec/template/spec/nodeName")
                        .asString("")
                        .isEmpty())
                .map(ObjectConditions::name)
                .collect(Collectors.toSet()));
    }

    private static PlannedDrains of(Draft plan, List<JsonNode> nodes) {
        var cluster = plan.fleet().cluster();
        var hosts =
                Where.withLeaving(cluster).stream().collect(Collectors.toMap(Host::name, host -> host, (a, _) -> a));
        var returning = new LinkedHashSet<String>();
        var going = new LinkedHashSet<String>();
        var resumes = false;
        for (var step : plan.steps()) {
            var ops = plan.ops().apply(step);
            (HostScript.subjects("uncordon", ops).isEmpty() ? going : returning)
                    .addAll(HostScript.subjects("drain", ops));
            var seen = plan.fleet().seen(hosts.getOrDefault(step.host(), Fleet.API));
            resumes |= Lists.only(Op.Remove.class, ops).stream()
                    .anyMatch(marker -> marker.path().startsWith(Notes.UNFINISHED_PREFIX)
                            && Known.orElse(() -> seen.file(marker.path()).exists(), false));
        }
        resumes |= nodes.stream()
                .anyMatch(node -> going.contains(ApiLists.name(node))
                        && (OtherNodes.isCordonedByKha(node)
                                || node.at("/metadata/annotations").has(NodeRoles.REPAIR)));
        var names = nodes.stream().map(ApiLists::name).collect(Collectors.toSet());
        var joins = !Trait.DRAINS_FOR_RESET.isAmong(plan.steps())
                && plan.fleet().answering(Where.nodes(cluster)).stream().anyMatch(host -> !names.contains(host.name()));
        var changedFirst = new HashSet<String>();
        if (joins || Trait.OPENS_NODES.isAmong(plan.steps())) {
            cluster.leaving().forEach(host -> changedFirst.add(host.name()));
        }
        if (joins) { // new nodes from binaries start before all drains
            plan.steps().stream()
                    .dropWhile(step -> cluster.binaries().isEmpty() && !Trait.JOINS.isOf(step.id()))
                    .forEach(step -> changedFirst.addAll(
                            HostScript.subjects("drain", plan.ops().apply(step))));
        }
        return new PlannedDrains(returning, going, changedFirst, !hosts.keySet().containsAll(names), resumes);
    }
}
