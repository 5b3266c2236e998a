package io.kha.internal.recipe;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Addon;
import io.kha.Diagnostic;
import io.kha.internal.model.Charts;
import io.kha.internal.recipe.addons.Purge;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.step.AllAddons;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reviewer;
import io.kha.internal.step.StepId;
import io.kha.internal.step.Trait;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import io.kha.transport.Read;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Namespaces that are being deleted take no objects. Only warnings, since one may be gone by the time of the apply. */
final class EndingNamespaces {
    private static final Read.Api TERMINATING =
            new Read.Api("/api/v1/namespaces?fieldSelector=status.phase%3DTerminating");

    private EndingNamespaces() {}

    static List<Diagnostic> warnings(Reviewer.Draft plan) {
        var now = plan.fleet().advisory();
        return Stream.<Addon>concat(Charts.of(now.cluster()).stream(), AllAddons.manifests(now.cluster()).stream())
                .filter(addon -> isInstalled(addon, plan))
                .flatMap(addon -> Known.asked(() -> warnings(addon, now)).orElse(List.of()).stream())
                .toList();
    }

    private static List<Diagnostic> warnings(Addon addon, Fleet now) {
        return ApiLists.items(now, TERMINATING).stream()
                .filter(namespace -> Purge.usesNamespace(addon, ApiLists.name(namespace), now))
                .map(
                        namespace -> Diagnostic.warning(
                                "add-on " + addon.name(),
                                "the namespace " + ApiLists.name(namespace)
                                        + " is Terminating, and the apply fails unless it is gone before the add-on is installed"
                                        + causes(namespace),
                                "wait until the namespace is gone; if it is stuck, fix or delete the APIService or the objects listed in its status.conditions"))
                .toList();
    }

    private static boolean isInstalled(Addon addon, Reviewer.Draft plan) {
        var ids = Stream.of(StepId.values())
                .filter(id -> id.declared().traits().contains(Trait.CREATES_OBJECTS))
                .map(id -> id.ofAddon(addon.name()))
                .toList();
        return plan.steps().stream().anyMatch(step -> ids.contains(step.id()));
    }

    private static String causes(JsonNode namespace) {
        return Lists.stream(namespace.at("/status/conditions"))
                .filter(condition -> asText(condition.path("status")).equals("True"))
                .map(condition -> ". " + Shown.reason(asText(condition.path("message"))))
                .collect(Collectors.joining());
    }
}
