package io.kha.internal.recipe.addons;

import io.kha.Chart;
import io.kha.Diagnostic;
import io.kha.internal.model.Charts;
import io.kha.internal.model.PodSecurity;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.hardening.PodAdmission;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Reviewer;
import io.kha.internal.step.StepId;
import io.kha.internal.util.NameForms;
import io.kha.internal.util.Shown;
import io.kha.step.Decision;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Charts whose pods a pod security standard refuses. Only an apply can render a chart, so a plan warns, and the apply stops before Helm. */
public final class RefusedPods {
    private static final String REMEDY = "give the add-on `podSecurity: privileged`, which labels its namespace";

    private RefusedPods() {}

    private static PodAdmission admission(Fleet fleet) {
        return fleet.cachedForRun(PodAdmission.class, () -> new PodAdmission(fleet.cluster()));
    }

    /** Whether the definition lets a standard refuse pods in the chart's namespace. */
    static boolean arePossible(Chart chart, Fleet fleet) {
        return PodAdmission.isUsed(fleet.cluster()) && admission(fleet).restricts(chart.namespace());
    }

    private static Optional<JsonNode> namespace(String name, Fleet fleet) {
        return NameForms.label(name)
                ? ApiLists.object(fleet, new Read.Api("/api/v1/namespaces/" + name))
                : Optional.empty();
    }

    /** An upgrade that leaves the pods of a workload as they are is not refused for them. A newer Kubernetes may allow more, and decides itself. */
    static Optional<Decision> refusal(Chart chart, Fleet fleet) {
        if (!PodAdmission.isUsed(fleet.cluster())
                || !Release.of(fleet.cluster()).isKnown()) {
            return Optional.empty();
        }
        var given = Rendering.of(chart, Rendering.Mode.CLIENT, fleet)
                .map(Rendering::objects)
                .orElse(Map.of());
        var before = ChartState.upgraded(chart, fleet)
                .filter(it -> it.is("deployed"))
                .map(Revision::byObject)
                .orElse(Map.of());
        var admission = new PodAdmission(fleet.cluster());
        given.values().forEach(admission::learn);
        var refused = new ArrayList<String>();
        given.forEach((object, document) -> PodAdmission.pod(object.kind(), document)
                .filter(_ -> PodSecurity.WORKLOADS.contains(object.kind())
                        && document.at("/spec/replicas").asInt(1) > 0)
                .filter(pod -> Stream.ofNullable(before.get(object))
                        .flatMap(old -> PodAdmission.pod(object.kind(), old).stream())
                        .noneMatch(pod::equals))
                .ifPresent(pod -> {
                    if (!admission.hasOwn(object.namespace())) {
                        namespace(object.namespace(), fleet).ifPresent(admission::learn);
                    }
                    var fields = admission.violations(pod, object.namespace());
                    if (!fields.isEmpty()) {
                        refused.add(Shown.plain(object.toString()) + " violates " + admission.level(object.namespace())
                                + " (" + String.join(", ", fields) + ")");
                    }
                }));
        return refused.isEmpty()
                ? Optional.empty()
                : Optional.of(Reported.refused(
                        fleet,
                        "add-on " + chart.name(),
                        "Helm has not run for the chart " + chart.name()
                                + ", because pod security would refuse its pods",
                        String.join("; ", refused),
                        Remedies.of("change the chart's values, or " + REMEDY)));
    }

    public static List<Diagnostic> warnings(Reviewer.Draft plan) {
        var fleet = plan.fleet();
        return Charts.of(fleet.cluster()).stream()
                .filter(chart -> arePossible(chart, fleet) && !admission(fleet).hasOwn(chart.namespace()))
                .filter(chart ->
                        plan.steps().stream().anyMatch(step -> step.id().equals(StepId.CHART.ofAddon(chart.name()))))
                .filter(chart -> Known.asked(() ->
                                ChartState.deployed(Revision.of(chart, fleet)).isEmpty()
                                        && namespace(chart.namespace(), fleet)
                                                .flatMap(PodSecurity::ofNamespace)
                                                .isEmpty())
                        .orElse(true))
                .map(chart -> Diagnostic.warning(
                        "add-on " + chart.name(),
                        "the pod security standard " + admission(fleet).level(chart.namespace())
                                + " is enforced in the namespace " + chart.namespace()
                                + ", and only the apply can tell whether the chart's pods meet it",
                        "if the chart's pods, or pods that they start, need more privileges, " + REMEDY))
                .toList();
    }
}
