package io.kha.internal.recipe.addons;

import io.kha.Addon;
import io.kha.Chart;
import io.kha.Cluster;
import io.kha.Manifests;
import io.kha.internal.model.Charts;
import io.kha.internal.recipe.base.Order;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.releases.Artifacts;
import io.kha.internal.step.AllAddons;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.StepId;
import io.kha.internal.step.StepSeries;
import io.kha.internal.step.Trait;
import io.kha.internal.util.Lists;
import io.kha.step.ClusterApi;
import io.kha.step.Decision;
import io.kha.step.Placement;
import io.kha.step.Seen;
import io.kha.step.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Puts the add-ons among the steps on the API, in this order:
 *
 * <ol>
 *   <li>the steps on the API before {@code nodes/ready}. Objects move into charts here, and then dropped manifests go, while the operators of charts still run
 *   <li>dropped charts are uninstalled, so that other add-ons can have their objects
 *   <li>namespaces get or lose their pod security standards, which the hooks of dropped charts may have needed
 *   <li>the chart of a cloud's controller and the add-ons of the pods' network, without waiting for their pods
 *   <li>{@code nodes/ready} and the other steps on the API
 *   <li>the network's pods are restarted if their settings have changed, and are waited for
 *   <li>the add-ons in the definition's order, each with its wait: a chart on a master, manifests by {@link ClusterApi#steps}
 * </ol>
 */
public final class AddonRecipe {
    private static final List<String> JOINED =
            List.of(StepId.KUBEADM_JOIN_CONTROL_PLANE.id(), StepId.KUBEADM_JOIN.id());

    private AddonRecipe() {}

    /**
     * The provider's steps on the API with those of the add-ons.
     *
     * @param ofNetwork the steps for the network's pods: one that restarts them, and then those that wait
     */
    public static List<Placement> around(@Nullable ClusterApi api, Function<Cluster, List<Placement>> ofNetwork) {
        var all = new ArrayList<>(api == null ? List.<Placement>of() : api.placements());
        var masters = Where.when(cluster -> api != null && Charts.arePossible(cluster.kubernetes()), Cluster::masters);
        var onApi = Where.when(cluster -> !masters.apply(cluster).isEmpty(), _ -> List.of(Fleet.API));
        var labelling = all.stream()
                .filter(it -> it.step().id().equals(StepId.ADDONS_POD_SECURITY.id()))
                .toList();
        all.removeAll(labelling);
        int nodes = before(all, Trait.AWAITS_NODES::isOf);
        int deleting = Math.min(nodes, before(all, StepId.ADDONS_OBJECTS_REMOVED.id()::equals));
        var moving = Order.inTurn(
                Lists.concat(JOINED, ids(all.subList(0, deleting))),
                List.of(
                        Placement.on(masters, new HelmPlaced()),
                        Placement.on(onApi, new FailedRevisions()),
                        Placement.on(masters, new ChartsRendered(false)),
                        Placement.on(masters, new ObjectsMoved(false))));
        if (deleting < nodes) {
            all.set(deleting, all.get(deleting).after(StepId.CHARTS_RENDERED.id(), StepId.CHARTS_OBJECTS_MOVED.id()));
        }
        all.addAll(deleting, moving);
        nodes += moving.size();
        var earlier = ids(all.subList(0, nodes));
        // Each step names all before it, because an apply leaves out those that its plan does not show.
        all.addAll(
                nodes,
                Order.inTurn(
                        Lists.concat(JOINED, earlier),
                        Lists.concat(
                                List.of(
                                        Placement.on(onApi, new DataSpared()),
                                        Placement.on(masters, new ChartsRemoved()),
                                        Placement.on(
                                                Where.when(cluster -> !Artifacts.sendsHelm(cluster), masters),
                                                new HelmRemoved())),
                                labelling,
                                List.of(StepSeries.of(
                                        StepId.ADDONS_BEFORE_NODES,
                                        "the charts that nodes need",
                                        cluster -> beforeNodes(cluster, api))))));
        all.add(StepSeries.of(
                        StepId.ADDONS_INSTALLED,
                        "the add-ons",
                        cluster -> listed(cluster, api, api == null ? List.of() : ofNetwork.apply(cluster)))
                .after(JOINED.toArray(String[]::new))
                .after(StepId.CHARTS_HELM.id(), StepId.CHARTS_OBJECTS_MOVED.id(), StepId.CHARTS_REMOVED.id()));
        return all;
    }

    private static int before(List<Placement> all, Predicate<String> first) {
        return (int) ids(all).stream().takeWhile(first.negate()).count();
    }

    private static List<String> ids(List<Placement> placements) {
        return placements.stream().map(placement -> placement.step().id()).toList();
    }

    /** A step as a restore has it, which has to reach its end whatever ports the add-ons' pods take. */
    public static Placement inRestore(Placement p) {
        return switch (p.step()) {
            case StepSeries series ->
                new Placement(series.with(AddonRecipe::memberInRestore), p.where(), p.after(), p.rolling(), p.gate());
            case ChartsRendered _, ObjectsMoved _ -> movingInRestore(p);
            default -> p;
        };
    }

    private static Placement memberInRestore(Placement member) {
        if (member.step() instanceof ChartReady ready) {
            return Placement.onApi(ready.inRestore());
        }
        if (member.step() instanceof ChartInstalled helm) {
            return Placement.on(Cluster::masters, helm.inRestore());
        }
        return member.step().id().equals(StepId.NETWORK_RESTARTED.id()) // its plan could not name the pods
                ? Placement.on(_ -> List.of(), member.step())
                : member;
    }

    /** Whether the chart of this name replaces the objects of a release, and is not installed anew. */
    public static boolean upgrades(String name, Fleet fleet) {
        return Charts.of(fleet.cluster()).stream()
                .anyMatch(chart -> chart.name().equals(name)
                        && ChartState.upgraded(chart, fleet).isPresent());
    }

    /** Whether Helm has nothing to do for the chart of this name. */
    public static boolean isAsDefined(String name, Fleet fleet) {
        return Charts.of(fleet.cluster()).stream()
                .anyMatch(chart -> chart.name().equals(name) && !Releases.isDue(chart, fleet));
    }

    /** One of the two steps that move objects into charts, for a restore: the backup may have a chart under an earlier name. */
    private static Placement movingInRestore(Placement p) {
        return new Placement(
                p.step() instanceof ChartsRendered ? new ChartsRendered(true) : new ObjectsMoved(true),
                Where.when(
                        cluster -> !Charts.of(cluster).isEmpty(),
                        cluster -> List.copyOf(p.where().apply(cluster))),
                p.after(),
                p.rolling(),
                p.gate());
    }

    private static List<Placement> beforeNodes(Cluster cluster, @Nullable ClusterApi api) {
        return AllAddons.beforeNodes(cluster).stream()
                .flatMap(addon -> steps(addon, api).limit(making(addon)))
                .toList();
    }

    /** A setting that only a restart brings into force may be what the waits depend on. */
    private static List<Placement> listed(Cluster cluster, @Nullable ClusterApi api, List<Placement> ofNetwork) {
        var first = AllAddons.beforeNodes(cluster);
        return Stream.of(
                        first.stream()
                                .flatMap(addon ->
                                        steps(addon, api).skip(making(addon)).limit(1)),
                        ofNetwork.stream().limit(1),
                        first.stream().flatMap(addon -> steps(addon, api).skip(making(addon) + 1L)),
                        ofNetwork.stream().skip(1),
                        cluster.addons().all().stream().flatMap(addon -> steps(addon, api)))
                .flatMap(some -> some)
                .toList();
    }

    /** How many of an add-on's steps make its objects. */
    private static int making(Addon addon) {
        return addon instanceof Chart ? 3 : 2;
    }

    private static Stream<Placement> steps(Addon addon, @Nullable ClusterApi api) {
        if (api != null && addon instanceof Chart chart) {
            return Stream.of(
                    Placement.on(Cluster::masters, new ChartRepaired(chart)),
                    Placement.on(Cluster::masters, new ChartRendered(chart)),
                    Placement.on(Cluster::masters, new ChartInstalled(chart, false)),
                    Placement.onApi(new ChartObjects(chart)),
                    Placement.onApi(new ChartReady(chart, false)));
        }
        var steps = api != null && addon instanceof Manifests manifests ? api.steps(manifests) : List.<Step>of();
        return steps.isEmpty()
                ? Stream.of(Placement.on(Cluster::masters, new Impossible(addon)))
                : steps.stream().map(Placement::onApi);
    }

    /** Refuses an add-on that the recipe has no steps for. */
    private static final class Impossible extends FixedReadsStep {
        Impossible(Addon addon) {
            super(addon instanceof Chart ? StepId.CHART : StepId.MANIFESTS, addon.name(), addon.toString(), List.of());
        }

        @Override
        public Decision decide(Seen seen, Fleet fleet) {
            return Decision.refused(
                    "addons",
                    "the " + title()
                            + " cannot be installed, because kha's client for the Kubernetes API is not on the class path",
                    "add the module kha-k8s to your application's dependencies, or drop the add-on from the definition");
        }
    }
}
