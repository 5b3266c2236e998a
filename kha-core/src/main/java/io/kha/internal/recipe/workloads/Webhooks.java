package io.kha.internal.recipe.workloads;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Diagnostic;
import io.kha.PlannedStep;
import io.kha.internal.model.ObjectConditions;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.step.Destructive;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Reviewer.Draft;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.Lists;
import io.kha.step.Placement;
import io.kha.step.Step;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Finds admission webhooks that would keep evicted pods from being created again. */
public final class Webhooks {
    private static final List<Read.Api> CONFIGURATIONS = Stream.of("validating", "mutating")
            .map(kind -> new Read.Api("/apis/admissionregistration.k8s.io/v1/" + kind + "webhookconfigurations"))
            .toList();
    private static final Read.Api ENDPOINTS = new Read.Api("/api/v1/endpoints");
    private static final Read.Api NAMESPACES = new Read.Api("/api/v1/namespaces");

    private Webhooks() {}

    /** Has a plan read what {@link #warnings} needs, which cannot ask for anything itself. */
    public static void read(Fleet fleet, Set<String> drained) {
        Known.asked(() -> find(fleet, drained));
    }

    /** The warnings for a plan that drains nodes. */
    public static List<Diagnostic> warnings(Draft plan) {
        var draining = plan.recipe().placements().stream()
                .map(Placement::step)
                .filter(step -> step instanceof Destructive destructive && destructive.drains())
                .map(Step::id)
                .toList();
        var drained = plan.steps().stream()
                .filter(step -> draining.contains(step.id()))
                .map(PlannedStep::host)
                .collect(Collectors.toSet());
        // The plan's losses say that the API does not answer.
        return Known.orElse(() -> find(plan.fleet(), drained), List.of());
    }

    private static List<Diagnostic> find(Fleet fleet, Set<String> drained) {
        var warnings = new ArrayList<Diagnostic>();
        for (var list : drained.isEmpty() ? List.<Read.Api>of() : CONFIGURATIONS) {
            for (var configuration : ApiLists.object(fleet, list).stream()
                    .flatMap(found -> Lists.stream(found.path("items")))
                    .toList()) {
                Lists.stream(configuration.path("webhooks"))
                        .filter(hook ->
                                guardsPods(hook) && hook.path("clientConfig").has("service"))
                        .forEach(hook -> trouble(hook, fleet, drained)
                                .ifPresent(trouble -> warnings.add(Reported.warning(
                                                fleet,
                                                fleet.cluster().name(),
                                                "evicted pods may not be created again",
                                                Remedies.of(
                                                        "before the apply, run ready pods of the webhook on two nodes, set its failurePolicy to Ignore, or delete it if it is no longer used"))
                                        .withDetail(
                                                ": ",
                                                "the webhook "
                                                        + asText(hook.path("name"))
                                                        + " of "
                                                        + ApiLists.name(configuration)
                                                        + " has to admit them, and "
                                                        + trouble))));
            }
        }
        return warnings;
    }

    /** Whether no pod is created while the webhook does not answer. */
    public static boolean guardsPods(JsonNode hook) {
        return !asText(hook.path("failurePolicy")).equals("Ignore")
                && Lists.stream(hook.path("rules"))
                        .anyMatch(rule -> has(rule.path("operations"), "CREATE", "*")
                                && has(rule.path("apiGroups"), "", "*")
                                && has(rule.path("resources"), "pods", "pods/*", "*", "*/*"));
    }

    private static boolean has(JsonNode list, String... any) {
        return Lists.stream(list).map(JsonTrees::asText).anyMatch(List.of(any)::contains);
    }

    private static Optional<String> trouble(JsonNode hook, Fleet fleet, Set<String> drained) {
        var namespace = asText(hook.at("/clientConfig/service/namespace"));
        var service = namespace + "/" + asText(hook.at("/clientConfig/service/name"));
        var nodes = ApiLists.items(fleet, ENDPOINTS).stream()
                .filter(endpoints -> ObjectConditions.name(endpoints).equals(service))
                .flatMap(endpoints -> Lists.stream(endpoints.path("subsets")))
                .flatMap(subset -> Lists.stream(subset.path("addresses")))
                .map(address -> asText(address.path("nodeName")))
                .distinct()
                .toList();
        if (nodes.isEmpty()) {
            return Optional.of("its service " + service + " has no ready pod");
        }
        var guardsItself = nodes.size() == 1
                && drained.contains(nodes.getFirst())
                && hook.path("objectSelector").isEmpty()
                && hook.path("matchConditions").isEmpty()
                && ApiLists.items(fleet, NAMESPACES).stream()
                        .anyMatch(own -> ApiLists.name(own).equals(namespace)
                                && Budgets.selects(hook.path("namespaceSelector"), own));
        return guardsItself
                ? Optional.of("it runs only on " + nodes.getFirst() + " and has to admit its own pods too")
                : Optional.empty();
    }
}
