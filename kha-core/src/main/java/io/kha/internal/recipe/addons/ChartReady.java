package io.kha.internal.recipe.addons;

import io.kha.Chart;
import io.kha.Cluster;
import io.kha.internal.model.ObjectConditions;
import io.kha.internal.model.ReleaseWorkloads;
import io.kha.internal.objects.LiveObjects;
import io.kha.internal.objects.ObjectName;
import io.kha.internal.objects.RolloutStatus;
import io.kha.internal.objects.Unmet;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.workloads.RepairExcuse;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.ParseCache;
import io.kha.internal.step.RepairWaits;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** {@code chart-ready/NAME}: waits until the Deployments, StatefulSets and DaemonSets of a release have their pods. */
final class ChartReady extends NamedStep {
    private static final List<String> KINDS = List.of("Deployment", "StatefulSet", "DaemonSet");

    /** All that the steps and the check of charts read from the API, however many charts there are. */
    static final List<Read<?>> READS =
            Stream.<Read<?>>concat(Stream.of(Revision.ALL), workloadLists()).toList();

    private final Chart chart;
    private final boolean restoring;

    ChartReady(Chart chart, boolean restoring) {
        super(StepId.CHART_READY, chart.name(), "the chart " + chart.name() + " is ready");
        this.chart = chart;
        this.restoring = restoring;
    }

    ChartReady inRestore() {
        return new ChartReady(chart, true);
    }

    static Stream<Read.Api> workloadLists() {
        return KINDS.stream().map(ChartReady::list);
    }

    private static Read.Api list(String kind) {
        return new Read.Api("/apis/apps/v1/" + kind.toLowerCase(Locale.ROOT)
                + "s?labelSelector=app.kubernetes.io/managed-by%3DHelm");
    }

    /** A plan takes a list for unknown after a wait for it, though the wait for one release changes nothing in another. */
    private static Workloads workloads(Fleet fleet, Read.Api list) {
        var api = fleet.advisory().seen(Fleet.API);
        return ParseCache.get(api, List.of(Workloads.class, list), api.get(list), _ -> {
            var all = new LiveObjects(api).items(list);
            return new Workloads(
                    Lists.grouped(all, ObjectConditions::name).keySet(), Lists.grouped(all, Helm::release));
        });
    }

    private record Workloads(Set<String> names, Map<String, List<JsonNode>> byRelease) {}

    /** The workloads of a revision that the cluster does not have. */
    static List<ObjectName> missing(Revision revision, Fleet fleet) {
        return revision.objects()
                .filter(object -> object.apiVersion().equals("apps/v1") && KINDS.contains(object.kind()))
                .filter(object -> !workloads(fleet, list(object.kind()))
                        .names()
                        .contains(object.namespace() + "/" + object.name()))
                .toList();
    }

    /** The workloads of a release that lack pods. */
    static List<Unmet> lacking(Chart chart, Fleet fleet) {
        return lacking(chart, waits(chart), fleet);
    }

    /** The same without those that only lack a node which is out for repair. */
    static List<Unmet> unexcused(Chart chart, Fleet fleet) {
        return lacking(chart, excusing(chart, fleet), fleet);
    }

    private static List<Unmet> lacking(Chart chart, List<Op.AwaitCondition> waits, Fleet fleet) {
        var release = chart.namespace() + "/" + chart.name();
        return waits.stream()
                .map(wait -> ReleaseWorkloads.lacking(
                        wait,
                        workloads(fleet, new Read.Api(wait.path()))
                                .byRelease()
                                .getOrDefault(release, List.of())
                                .stream(),
                        new RepairExcuse(wait.excused(), RepairWaits.answers(fleet))::covers))
                .flatMap(List::stream)
                .toList();
    }

    private static List<Op.AwaitCondition> excusing(Chart chart, Fleet fleet) {
        return waits(chart).stream()
                .map(wait -> RepairWaits.excusing(wait, fleet.cluster()))
                .toList();
    }

    private static List<Op.AwaitCondition> waits(Chart chart) {
        return KINDS.stream()
                .map(kind -> ReleaseWorkloads.await(chart, kind, list(kind).path()))
                .toList();
    }

    static List<Read<?>> reads(Cluster cluster) {
        return Lists.concat(
                cluster.cloudProvider().isEmpty() ? READS : Lists.with(READS, ApiLists.NODES),
                RepairWaits.reads(cluster));
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return reads(scope.cluster());
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        if (restoring && FailedRevisions.areUnnoted(chart, fleet)) {
            return Decision.satisfied();
        }
        boolean due = ChartState.difference(chart, fleet).isPresent();
        var lacking = due ? List.of(Unmet.of("after Helm has run")) : unexcused(chart, fleet);
        var taken = restoring ? Optional.<Decision>empty() : ChartPorts.refusal(chart, fleet);
        if (taken.isPresent()) {
            return taken.get();
        }
        return lacking.isEmpty() || !chart.waits() || !RolloutStatus.canBeAwaited(fleet)
                ? Decision.satisfied()
                : Decision.change(Unmet.join("; ", lacking), List.copyOf(excusing(chart, fleet)));
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return chart.waits() && RepairWaits.othersAnswer(fleet)
                ? Decision.change("decided during the apply", List.copyOf(excusing(chart, fleet)))
                : Decision.satisfied();
    }
}
