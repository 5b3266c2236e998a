package io.kha.internal.recipe.workloads;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.internal.model.ObjectConditions;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.workloads.OtherNodes.Obstacle;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.remedy.Retry;
import io.kha.internal.util.Lists;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Tells what a plan's drains do to the cluster as it is now: which budgets block, which pods find no node, which Services lose all pods. */
final class Forecast {
    private static final String WHERE = "drain";
    private static final int IN_FULL = 20;
    private static final String APPLY_FIRST =
            ". If this needs a change in the definition, apply that change by itself first";

    private final Cluster cluster;
    private final PlannedDrains drains;
    private final Map<String, List<Pod>> byWorkload;
    private final LabelIndex<Pod> pods;
    private final OtherNodes others;
    private final Predicate<Pod> scheduled;
    private final Map<Pod, Obstacle> unplaced = new LinkedHashMap<>();
    private final Map<String, Integer> turns = new HashMap<>();

    /** The pods of which a budget keeps some running. */
    private final Set<Pod> guarded = new HashSet<>();

    /** The budgets that are accepted, or select only some pods of a workload, such as a primary that its operator moves at a cordon. */
    private final Set<String> resolvable = new HashSet<>();

    /** @param scheduled whether a pod's successor needs the scheduler; it costs a request, and is asked only before a refusal */
    Forecast(
            Cluster cluster,
            PlannedDrains drains,
            List<JsonNode> nodes,
            List<JsonNode> allPods,
            List<JsonNode> volumes,
            Predicate<Pod> scheduled) {
        this.scheduled = scheduled;
        this.cluster = cluster;
        this.drains = drains;
        var living = allPods.stream()
                .filter(pod -> Workloads.lives(pod) && !Workloads.isProbe(pod))
                .map(Pod::new)
                .toList();
        pods = new LabelIndex<>(living, pod -> pod.json);
        byWorkload = Lists.grouped(living, Pod::workload);
        var byNode = living.stream().collect(Collectors.groupingBy(pod -> pod.node));
        Function<String, Stream<Pod>> evicted =
                node -> byNode.getOrDefault(node, List.of()).stream().filter(pod -> pod.evicted);
        others = new OtherNodes(nodes, drains.returning(), byNode, pods, volumes);
        for (var node : drains.returning()) {
            turns.put(node, turns.size());
            if (!drains.changedFirst().contains(node)) {
                unplaced.putAll(others.unplaced(evicted.apply(node).toList()));
            }
        }
        // Hosts that go count as one drain: in the end the remaining nodes have to take the pods of all.
        drains.going().forEach(node -> turns.put(node, Integer.MAX_VALUE));
        if (!drains.going().isEmpty() && drains.going().stream().noneMatch(drains.changedFirst()::contains)) {
            var remaining = nodes.stream()
                    .filter(node -> !drains.going().contains(ApiLists.name(node)))
                    .toList();
            unplaced.putAll(new OtherNodes(remaining, drains.returning(), byNode, pods, volumes)
                    .unplaced(drains.going().stream().flatMap(evicted).toList()));
        }
    }

    List<Diagnostic> problems(List<JsonNode> budgets, List<JsonNode> services) {
        var blocking = blocking(budgets); // also finds the guarded pods
        return Lists.concat( // the most harmful first
                shortened("Services that are left without a pod", emptied(services)),
                shortened("workloads whose pods fit on no other node", pending()),
                shortened("PodDisruptionBudgets that block a drain", blocking));
    }

    /** Errors first. Of many problems, the later ones are only named. */
    private static List<Diagnostic> shortened(String kind, Map<String, Diagnostic> byName) {
        var all = byName.entrySet().stream()
                .sorted(Comparator.comparing(entry -> entry.getValue().severity()))
                .toList();
        var first = all.stream().limit(IN_FULL).map(Map.Entry::getValue).toList();
        var rest = all.stream().skip(IN_FULL).map(Map.Entry::getKey).collect(Collectors.joining(", "));
        return rest.isEmpty()
                ? first
                : Lists.with(
                        first,
                        Retry.after(Diagnostic.warning(
                                WHERE,
                                "further " + kind + ": " + rest,
                                "fix the problems above first, then plan again to see the details of these")));
    }

    private boolean isEvicted(Pod pod) {
        return pod.evicted && turns.containsKey(pod.node);
    }

    Map<String, Diagnostic> blocking(List<JsonNode> budgets) {
        var problems = new TreeMap<String, Diagnostic>();
        var covered = new HashMap<Pod, String>();
        for (var budget : budgets) {
            var name = ObjectConditions.name(budget);
            var selector = budget.at("/spec/selector");
            if (selector.isEmpty() && budget.at("/status/expectedPods").asInt(0) == 0) {
                continue; // in policy/v1beta1 an empty selector selects nothing
            }
            var selected = Pod.selected(pods, Budgets.namespace(budget), selector);
            if (cluster.maintenance().acceptPdbs().contains(name) || arePartOfWorkloads(selected)) {
                resolvable.add(name);
            }
            var own = selected.stream()
                    .filter(pod -> isEvicted(pod)
                            && !asText(pod.json.at("/status/phase")).equals("Pending"))
                    .toList();
            if (budget.at("/status/desiredHealthy").asInt(0) > 0) {
                guarded.addAll(own);
            }
            var found = new ArrayList<Diagnostic>();
            for (var pod : own) {
                var other = covered.put(pod, name);
                if (other != null) {
                    found.add(blocks(
                            budget,
                            List.of(pod),
                            !resolvable.contains(other),
                            other + " selects pods of " + pod.workload()
                                    + " too, and Kubernetes cannot evict a pod that has two PDBs",
                            Remedy.ALLOW_EVICTION.as("delete one of the two PDBs, or change its selector")));
                }
            }
            own.stream()
                    .filter(pod -> pod.ready || Budgets.keepsUnready(budget))
                    .collect(Collectors.groupingBy(
                            pod -> turns.getOrDefault(pod.node, 0), TreeMap::new, Collectors.toList()))
                    .values()
                    .forEach(together -> block(budget, together).ifPresent(found::add));
            found.stream()
                    .min(Comparator.comparing(Diagnostic::severity))
                    .ifPresent(problem -> problems.put(name, problem));
        }
        return problems;
    }

    private boolean arePartOfWorkloads(List<Pod> selected) {
        return Lists.grouped(selected, Pod::workload).entrySet().stream()
                .allMatch(own -> own.getValue().size()
                        < byWorkload.getOrDefault(own.getKey(), List.of()).size());
    }

    /** Whether a budget keeps one of the pods of a drain. */
    private Optional<Diagnostic> block(JsonNode budget, List<Pod> evicted) {
        int expected = budget.at("/status/expectedPods").asInt(0);
        int healthy = budget.at("/status/currentHealthy").asInt(0);
        int most = Math.max(expected, healthy)
                - budget.at("/status/desiredHealthy").asInt(0);
        int now = budget.at("/status/disruptionsAllowed").asInt(0);
        var kubectl = "`kubectl -n " + Budgets.namespace(budget) + " edit pdb " + ApiLists.name(budget) + "`";
        var relax = evicted.stream().allMatch(pod -> pod.ready)
                ? "let the PDB allow more disruptions: "
                : cluster.kubernetes().minor() < 27
                        ? "delete the pods that are not ready, or change the PDB: "
                        : "give the PDB `unhealthyPodEvictionPolicy: AlwaysAllow`: ";
        if (expected > 0 && most <= 0) {
            return Optional.of(blocks(
                    budget,
                    evicted,
                    true,
                    "the PDB never allows an eviction",
                    Remedies.of("give the application more replicas")
                            .orAfter(", ", "or ", Remedy.ALLOW_EVICTION, ": ", kubectl)));
        }
        var lost = evicted.stream()
                .filter(pod -> pod.ready && (pod.isBare() || unplaced.containsKey(pod)))
                .toList();
        var certain = expected > 0
                && lost.stream().filter(pod -> obstacle(pod).certain()).count() > most
                && !drains.autoscaled()
                && lost.stream().allMatch(scheduled);
        // When the lost pods use up the budget, it matters whether the others were evicted before them.
        if (certain || (!lost.isEmpty() && lost.size() >= now && evicted.size() > now)) {
            return Optional.of(blocks(
                    budget,
                    evicted,
                    certain,
                    "the PDB lets " + (certain ? most : now) + " of its " + evicted.size()
                            + " pods there be evicted, and "
                            + lost.size() + " cannot run elsewhere: "
                            + obstacle(lost.getFirst()).words(),
                    Remedy.MAKE_ROOM
                            .as("add a node that can run the pods")
                            .or(Remedy.ALLOW_EVICTION.as(
                                    "or accept their downtime, and relax the PDB until the apply has finished: "
                                            + kubectl))));
        }
        return now > 0
                ? Optional.empty()
                : Optional.of(blocks(
                        budget,
                        evicted,
                        false,
                        "the PDB allows no eviction now, with " + healthy + " of " + expected + " pods healthy",
                        Remedies.of("make these pods ready before the apply")
                                .orAfter(", ", "or ", Remedy.ALLOW_EVICTION.as(relax + kubectl))));
    }

    private Obstacle obstacle(Pod pod) {
        return unplaced.getOrDefault(pod, new Obstacle("no controller creates them again", true));
    }

    private Diagnostic blocks(JsonNode budget, List<Pod> evicted, boolean lasting, String why, Remedies remedy) {
        var name = ObjectConditions.name(budget);
        var accepted = cluster.maintenance().acceptPdbs();
        var certain = lasting
                && !resolvable.contains(name)
                && Budgets.isSettled(budget)
                && evicted.stream().allMatch(Pod::isPredictable);
        var what = "the PodDisruptionBudget " + name + (certain ? " will" : " may") + " block the drain of "
                + Lists.few(nodes(evicted)) + ": " + why;
        // A refusal would keep a host in the middle of its work.
        boolean refuses = certain && !drains.resumes();
        var waits =
                "the PDB is accepted, so the drain waits for a Kubernetes operator to move the pods; if that times out, ";
        var remedies = refuses
                ? remedy.and(APPLY_FIRST)
                        .or(
                                "if a Kubernetes operator moves these pods during the drain, accept the PDB: ",
                                Remedy.ACCEPT_PDBS.of(Lists.with(accepted, name)))
                : Remedies.of(accepted.contains(name) ? waits : "", remedy);
        var error = remedies.error(ErrorCode.UNKNOWN, cluster.wording(), WHERE, what);
        return refuses ? error : error.as(Diagnostic.Severity.WARNING, WHERE);
    }

    private Map<String, Diagnostic> pending() {
        var problems = new TreeMap<String, Diagnostic>();
        unplaced.keySet().stream().collect(Collectors.groupingBy(Pod::workload)).forEach((workload, own) -> {
            var goes = own.stream().anyMatch(pod -> drains.going().contains(pod.node));
            var what = (own.size() == 1 ? "a pod" : own.size() + " pods") + " of " + workload + " on "
                    + Lists.few(nodes(own)) + (own.size() == 1 ? " fits" : " fit") + " on no other node";
            var remedy = "first add a node that can run these pods, or "
                    + (goes
                            ? "scale the workload down. Otherwise they stay Pending, and the apply may stop to wait for them"
                            : "accept that they are Pending until their node is back");
            problems.put(
                    workload,
                    Diagnostic.warning(WHERE, what, remedy)
                            .withDetail(": ", obstacle(own.getFirst()).words()));
        });
        return problems;
    }

    private Map<String, Diagnostic> emptied(List<JsonNode> services) {
        var problems = new TreeMap<String, Diagnostic>();
        for (var service : services) {
            var selector = service.at("/spec/selector");
            if (selector.isEmpty() || asText(service.at("/spec/type")).equals("ExternalName")) {
                continue;
            }
            var own = pods.candidates(Budgets.namespace(service), selector, selector).stream()
                    .filter(pod -> pod.ready && Budgets.hasLabels(selector, pod.json))
                    .toList();
            if (!own.isEmpty()
                    && own.stream().allMatch(this::isEvicted)
                    && (own.size() == 1 || !guarded.containsAll(own))) {
                var name = ObjectConditions.name(service);
                gap(own).ifPresent(
                                when -> problems.put(
                                        name,
                                        Diagnostic.warning(
                                                WHERE,
                                                "the Service " + name + " is left without a ready pod by the drain of "
                                                        + when,
                                                "run the pods on two nodes with a PodDisruptionBudget, or apply in a maintenance window")));
            }
        }
        return problems;
    }

    /** The drain after which none of these pods is ready. */
    private Optional<String> gap(List<Pod> own) {
        var nodes = nodes(own);
        if (nodes.size() == 1) {
            return Optional.of(
                    nodes.get(0) + (own.size() == 1 ? ", which runs its only pod" : ", which runs all its pods"));
        }
        if (own.stream()
                .allMatch(pod -> pod.isBare() || (drains.going().contains(pod.node) && unplaced.containsKey(pod)))) {
            return Optional.of(Lists.few(nodes) + ", because none of its pods can start again");
        }
        var gather = nodes.size() == 2
                && !drains.changedFirst().contains(nodes.get(0))
                && own.stream()
                        .filter(pod -> pod.node.equals(nodes.get(0)))
                        .allMatch(pod -> !unplaced.containsKey(pod) && nodes.containsAll(others.open(pod)));
        return gather
                ? Optional.of(nodes.get(1) + ", which runs all its pods after the drain of " + nodes.get(0))
                : Optional.empty();
    }

    private List<String> nodes(List<Pod> own) {
        return own.stream()
                .map(pod -> pod.node)
                .distinct()
                .sorted(Comparator.comparing(node -> turns.getOrDefault(node, 0)))
                .toList();
    }
}
