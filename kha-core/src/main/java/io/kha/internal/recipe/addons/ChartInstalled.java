package io.kha.internal.recipe.addons;

import io.kha.Chart;
import io.kha.Loss;
import io.kha.internal.adoption.FoundAddons;
import io.kha.internal.objects.LiveObjects;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Settled;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Retry;
import io.kha.internal.step.AwaitedRelease;
import io.kha.internal.step.Destructive;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Op;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code chart/NAME}: a release has the definition's chart and values. One master runs Helm. */
final class ChartInstalled extends FixedReadsStep implements Destructive {
    private final Chart chart;
    private final boolean restoring;

    ChartInstalled(Chart chart, boolean restoring) {
        super(StepId.CHART, chart.name(), "the chart " + chart.name() + " is installed", Rendering.reads(chart));
        this.chart = chart;
        this.restoring = restoring;
    }

    ChartInstalled inRestore() {
        return new ChartInstalled(chart, true);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        if (!Helm.runsOn(seen.host(), fleet) || (restoring && FailedRevisions.areUnnoted(chart, fleet))) {
            return Decision.satisfied();
        }
        ChartPorts.wasDue(chart, fleet); // to have it noted
        var decision = unchecked(seen, fleet);
        // A chart is postponed with its rendering, and checked by the plan that has both.
        return decision instanceof Decision.Change && !fleet.postpones(StepId.CHART_RENDERED.ofAddon(chart.name()))
                ? RefusedPods.refusal(chart, fleet)
                        .or(() -> NetworkChanges.refusal(chart, fleet))
                        .or(() -> refusal(fleet))
                        .orElse(decision)
                : decision;
    }

    /** An apply renders the chart only after it has held its plan against what is lost, so that is done once more here. */
    private Optional<Decision> refusal(Fleet fleet) {
        var rendering = Rendering.of(chart, Rendering.Mode.SERVER, fleet);
        var before = ChartState.upgraded(chart, fleet);
        var now = fleet.advisory();
        if (before.isEmpty()) {
            return stop(unnamed(fleet));
        }
        if (rendering.isEmpty()) {
            return Optional.of(Retry.after(Decision.refused(
                    "addons",
                    "the chart " + chart.name() + " is not rendered, so kha cannot tell what its upgrade deletes",
                    "plan again, with the step " + StepId.CHART_RENDERED.ofAddon(chart.name()) + " in the recipe")));
        }
        return impossible(rendering.get(), now)
                .or(() -> ChartKinds.refusal(rendering.get(), before.get(), now))
                .or(() -> stop(Lists.concat(
                        fleet.cachedForRun(ChartInstalled.class, () -> unnamedOfAll(fleet)), unnamed(fleet))));
    }

    /** What the API would refuse now. A hook may delete or migrate it first, and then only Helm can tell. */
    private Optional<Decision> impossible(Rendering rendering, Fleet now) {
        if (!Rendering.hooks(rendering.hooks().stream(), "pre-upgrade").isEmpty()) {
            return Optional.empty();
        }
        var api = now.seen(Fleet.API);
        var objects = LiveObjects.together(
                ChartObjects.compared(chart, rendering.objects(), now).entrySet(),
                it -> it.getValue()
                        .dryRun()
                        .flatMap(run -> run.refusal(chart.name(), it.getKey().toString(), api)));
        var crds = ChartKinds.all(rendering, now).stream().map(it -> it.refusal(chart.name(), "chart"));
        return Stream.concat(objects.stream(), crds).flatMap(Optional::stream).findFirst();
    }

    /** The first upgrade of an apply asks for all, so that one stop is enough. A chart that cannot tell yet does so in its turn. */
    private List<Loss> unnamedOfAll(Fleet fleet) {
        var now = fleet.advisory();
        var rendered = ChartState.due(now).stream()
                .filter(each -> Rendering.of(each, Rendering.Mode.CLIENT, now).isPresent() && !restoring)
                .toList();
        return LiveObjects.together(rendered, each -> Known.asked(() -> new ChartInstalled(each, false).unnamed(fleet)))
                .stream()
                .flatMap(lost -> lost.orElse(List.of()).stream())
                .toList();
    }

    private List<Loss> unnamed(Fleet fleet) {
        var losses = lost(fleet.advisory());
        var named = fleet.approvedLosses().orElse(losses).stream()
                .map(it -> it.kind() + it.name())
                .collect(Collectors.toSet());
        return losses.stream()
                .filter(it -> !named.contains(it.kind() + it.name()))
                .toList();
    }

    private Optional<Decision> stop(List<Loss> unnamed) {
        var names = new LinkedHashMap<String, String>();
        unnamed.stream().distinct().forEach(it -> names.merge(it.what(), it.name(), (a, b) -> a + ", " + b));
        var what = "kha did not run Helm for the chart " + chart.name()
                + ", because it would delete objects or data that the plan did not list: "
                + names.entrySet().stream()
                        .map(it -> it.getValue() + " (" + it.getKey() + ")")
                        .collect(Collectors.joining("; "));
        return unnamed.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Retry.after(
                                Decision.refused(
                                        "addons",
                                        what,
                                        "check that the charts and their values are complete. If they are, plan again, and the new plan lists these deletions for approval")));
    }

    private List<Loss> lost(Fleet now) {
        return Lists.concat(
                DroppedValues.of(chart, id(), now),
                NetworkChanges.losses(chart, id(), now),
                ChartLosses.of(chart, id(), now));
    }

    @Override
    public List<Loss> losses(Seen seen, Fleet fleet) {
        return Known.asked(() -> lost(fleet)).orElse(List.of()); // if unknown, any loss stops the apply
    }

    private Decision unchecked(Seen seen, Fleet fleet) {
        var revisions = Revision.of(chart, fleet);
        var foreign = revisions.isEmpty() ? Revision.foreign(chart, fleet) : Optional.<Revision>empty();
        if (foreign.isPresent()) {
            return takenOver(foreign.get(), seen, fleet);
        }
        return ChartState.difference(chart, fleet)
                .map(reason -> change(reason, revisions, seen, fleet))
                .orElseGet(() -> Decision.of(Rendering.LEFT, unrendered(seen)));
    }

    private Decision takenOver(Revision foreign, Seen seen, Fleet fleet) {
        var release = "the release " + chart.name() + " in the namespace " + chart.namespace();
        if (!chart.takesOver()) {
            return Decision.refused(
                    "addons",
                    release + " (" + foreign.chart() + ") was not installed by kha",
                    "give the chart another name; or give it all values that the release needs (`helm get values` shows them), and set"
                            + " takeOver");
        }
        if (!foreign.is("deployed") && !foreign.is("failed")) {
            return Reported.refused(
                    fleet,
                    "addons",
                    release + " has the status " + foreign.status() + ", left by a Helm command that kha did not start",
                    Remedies.of("wait until that Helm command has finished")
                            .or(
                                    "if it was killed, run ",
                                    Remedies.command(
                                            List.of(),
                                            "kubectl -n "
                                                    + chart.namespace() + " delete secret sh.helm.release.v1."
                                                    + chart.name() + ".v"
                                                    + foreign.number())));
        }
        var changes = String.join("; ", ChartState.changes(foreign, chart, fleet));
        return change("the release is taken over: " + changes, List.of(foreign), seen, fleet);
    }

    /** An upgrade deletes what the templates no longer give, unless the object itself is marked as kept. */
    private Decision change(String reason, List<Revision> revisions, Seen seen, Fleet fleet) {
        var last = Revision.last(revisions);
        var deployed = ChartState.deployed(revisions).or(() -> last);
        var unknown = Stream.concat(deployed.stream(), last.stream())
                .flatMap(one -> one.unreadable().stream())
                .findFirst()
                .map(why -> "; kha cannot keep Helm from deleting what it cannot read, and " + why);
        var hooks = last.filter(one -> !one.is("deployed")).stream().flatMap(Revision::blockingHooks);
        var data = ChartState.upgraded(chart, fleet).or(() -> deployed).stream()
                .flatMap(revision -> ChartLosses.spared(revision, fleet.advisory()));
        var found = deployed.stream().flatMap(revision -> revision.objectsBeforeKha(fleet.advisory()));
        var prepared = Lists.concat(Helm.objects("delete", hooks), Helm.objects("keep", data, found.toList()));
        var values = ChartState.deployed(revisions).isEmpty() ? ChartState.values(chart, fleet) : "";
        return Decision.change(
                reason + unknown.orElse("") + details(fleet.advisory()) + values,
                Lists.concat(prepared, installed(seen, fleet)));
    }

    /** The objects that an upgrade changes, if it is rendered, and its hooks. */
    private String details(Fleet now) {
        var lines = new ArrayList<String>();
        ChartState.upgraded(chart, now).ifPresent(before -> {
            var rendering = Rendering.of(chart, Rendering.Mode.EARLY, now);
            rendering.ifPresent(it -> lines.addAll(it.changes(before, now)));
            var hooks = Rendering.hooks(rendering.map(it -> it.hooks().stream()).orElseGet(before::hooks), "-upgrade");
            if (!hooks.isEmpty()) {
                lines.add("kha cannot tell what its upgrade hooks do"
                        + (rendering.isPresent() ? ": " : "; the last revision has ") + Lists.few(hooks));
            }
        });
        return lines.stream().map(line -> Shown.BREAK + Shown.reason(line)).collect(Collectors.joining());
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        try {
            return unchecked(seen, fleet); // all may be known but the rendering
        } catch (UnknownRead release) {
            if (release.why() == UnknownRead.Why.UNASKED) {
                throw release;
            }
            var restored = release.why() == UnknownRead.Why.UNSETTLED; // otherwise there is no cluster yet
            var prepared = restored ? List.<Op>of(Helm.anyObjects("delete"), Helm.anyObjects("keep")) : List.<Op>of();
            return Decision.change(
                    "decided during the apply" + ChartState.values(chart, fleet),
                    Lists.concat(prepared, installed(seen, fleet)));
        }
    }

    private List<Op> installed(Seen seen, Fleet fleet) {
        var files = ChartFiles.of(chart, seen, fleet);
        var call = Helm.call("upgrade", chart.name(), chart.namespace(), chart.timeout())
                .with(files.source())
                .with(List.of(
                        "--install", "--create-namespace", "--reset-values", "--labels=" + FoundAddons.OURS + "=true"))
                .with(List.of("--description=" + ChartState.description(chart, fleet)))
                .with(files.values());
        var ops = Lists.with(
                Lists.concat(files.ops(), ChartKinds.ops(chart, fleet)),
                new AwaitedRelease(chart.namespace(), chart.name(), chart.waits(), chart.timeout())
                        .on(call.detached(Helm.limit(chart.timeout()), Helm.disturbed(chart, fleet))));
        return Lists.concat(ops, unrendered(seen));
    }

    private List<Op> unrendered(Seen seen) {
        var file = Rendering.file(chart);
        boolean rendered = Settled.get(seen, file).map(it -> it.exists()).orElse(true);
        return rendered ? List.of(new Op.Remove(file.path())) : List.of();
    }
}
