package io.kha.internal.recipe;

import io.kha.Chart;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.PlannedStep;
import io.kha.internal.document.WorkText;
import io.kha.internal.recipe.addons.Releases;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.state.Repairs;
import io.kha.internal.recipe.workloads.RepairExcuse;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.RepairWaits;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Reviewer.Draft;
import io.kha.internal.step.StepId;
import io.kha.internal.step.Trait;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** What a plan does about add-ons while hosts join or are out for repair. */
final class AddonsReview {
    private AddonsReview() {}

    /** A workload that was scaled by hand may be why a host is added. New nodes need the network and the cloud's controller as defined. */
    static List<Diagnostic> keepChangesByHand(Draft plan) {
        if (StepId.CHARTS_REMOVED.isAmong(plan.steps()) || StepId.ADDONS_OBJECTS_REMOVED.isAmong(plan.steps())) {
            return List.of(); // removals come first, and their replacement must not wait behind a postponed add-on
        }
        var fleet = plan.fleet();
        var planned = plan.steps().stream().map(PlannedStep::id).collect(Collectors.toSet());
        for (var addon : fleet.cluster().addons().all()) {
            var step = (addon instanceof Chart ? StepId.CHART_OBJECTS : StepId.MANIFESTS_OBJECTS).ofAddon(addon.name());
            if (planned.contains(step)
                    && joins(plan)
                    && (!(addon instanceof Chart chart) || Releases.isOnlyChangedByHand(chart, fleet))) {
                plan.postpone(
                        step,
                        "the add-on " + addon.name()
                                + " was changed by hand, and kha leaves it unchanged while hosts join",
                        Remedies.of("to keep the change, put it into the add-on")
                                .or("to undo it, apply ", Remedy.NEW_PLAN, " afterwards, and confirm that loss"));
            }
        }
        return List.of();
    }

    private static boolean joins(Draft plan) {
        return Trait.JOINS.isAmong(plan.steps())
                || plan.steps().stream()
                        .filter(StepId.BINARIES_NODE::is)
                        .anyMatch(step ->
                                Known.orElse(() -> !ApiLists.nodes(plan.fleet()).containsKey(step.host()), false));
    }

    /** Only warnings: a plan knows the hooks of the last revision, and its new values may be what frees them from the node. */
    static List<Diagnostic> hooks(Draft plan) {
        var fleet = plan.fleet();
        var cluster = fleet.cluster();
        var out = Repairs.among(Where.nodes(cluster), cluster);
        if (out.isEmpty()) {
            return List.of();
        }
        var names = out.stream().map(Host::name).toList();
        var excuse = new RepairExcuse(names, RepairWaits.answers(fleet));
        var warnings = new ArrayList<Diagnostic>();
        Known.orElse(() -> Releases.hookPods(plan.steps(), fleet), Map.<String, List<JsonNode>>of())
                .forEach((release, pods) -> warnings.add(Reported.warning(
                                fleet,
                                "add-on " + release,
                                Repairs.absence(out, fleet)
                                        + ", and the apply fails if a Helm hook needs that node or its pods",
                                Remedies.of(
                                        "if a hook needs the node, leave the add-on unchanged until the host is back, then ",
                                        Remedy.END_REPAIR.of(Lists.few(names)).on(names)))
                        .withDetail(
                                ". ",
                                "The Helm release has the hooks "
                                        + Lists.few(pods.stream()
                                                .map(pod -> hook(pod, excuse))
                                                .toList()))));
        return List.copyOf(warnings);
    }

    /** Only a warning: the change may leave the pods' template as it is, and maxUnavailable may be above 1. */
    static List<Diagnostic> rollouts(Draft plan) {
        var fleet = plan.fleet();
        var away = Repairs.away(Where.nodes(fleet.cluster()), fleet);
        if (away.isEmpty()) {
            return List.of();
        }
        var what = Repairs.absence(away, fleet) + ". While a node is down, a DaemonSet that this plan changes"
                + " can keep its old pods on all nodes, although the apply succeeds";
        return plan.steps().stream()
                .filter(step -> mayRollDaemonSet(step, plan))
                .map(step -> Diagnostic.warning(WorkText.topic(step), what, "afterwards " + RepairWaits.STALLED))
                .distinct()
                .toList();
    }

    private static boolean mayRollDaemonSet(PlannedStep step, Draft plan) {
        return StepId.RESTORE_RESTARTED.is(step)
                || Known.orElse(() -> Releases.upgradesDaemonSet(step, plan.fleet()), false)
                || Lists.only(Op.Api.class, Effects.likelyOps(step, plan)).stream()
                        .filter(op -> op.method().equals("PATCH") && op.path().contains("/daemonsets/"))
                        .map(op -> new Read.Api(op.path().replaceFirst("\\?.*", "")))
                        .anyMatch(read -> Known.asked(
                                        () -> ApiLists.object(plan.fleet().advisory(), read)
                                                .isPresent())
                                .orElse(true));
    }

    private static String hook(JsonNode pod, RepairExcuse excuse) {
        boolean pinned = Known.asked(() -> excuse.fitsNowhereElse(pod)).orElse(false);
        return Shown.plain(ApiLists.name(pod)) + (pinned ? " (fits on no other node)" : "");
    }
}
