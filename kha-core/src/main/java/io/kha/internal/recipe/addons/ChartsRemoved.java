package io.kha.internal.recipe.addons;

import io.kha.Chart;
import io.kha.Loss;
import io.kha.internal.model.Charts;
import io.kha.internal.nodes.NetworkAgents;
import io.kha.internal.objects.ObjectName;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.step.Destructive;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.PlannedFleet;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code charts/removed}: the cluster has no release of kha's that the definition lacks. */
final class ChartsRemoved extends FixedReadsStep implements MaintenanceStep, Destructive {
    static final Duration TIMEOUT = Duration.ofMinutes(10);

    ChartsRemoved() {
        super(StepId.CHARTS_REMOVED, "dropped charts are uninstalled", List.of(Read.file(Helm.PROGRAM)));
    }

    /** The last revision of each release that the definition neither has nor keeps. */
    static List<Revision> dropped(Fleet fleet) {
        var charts = Charts.of(fleet.cluster());
        var dropped = new ArrayList<Revision>();
        for (var revisions : Revision.byRelease(fleet)) {
            var last = Revision.last(revisions).orElseThrow();
            if (!last.isKept(fleet) && charts.stream().noneMatch(last::isOf)) {
                dropped.add(FailedRevisions.objects(revisions, fleet)
                        .map(last::with)
                        .orElse(last));
            }
        }
        return dropped;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        return Helm.runsOn(seen.host(), fleet) ? removal(fleet) : Decision.satisfied();
    }

    private static Decision removal(Fleet fleet) {
        var ops = new ArrayList<Op>();
        var dropped = dropped(fleet);
        // Namespaces come last, because one may have the record of another release.
        var purged = dropped.stream()
                .flatMap(last -> purged(last, fleet).stream())
                .distinct()
                .sorted(Comparator.comparing(object -> object.kind().equals(ObjectName.NAMESPACE)))
                .toList();
        // In a purge all records stay to the end, so that after an interruption the next plan finds the same objects to
        // delete and to spare.
        var forgetting = new ArrayList<Op>();
        for (var last : dropped) {
            var uninstall = Helm.call("uninstall", last.name(), last.namespace(), TIMEOUT)
                    .with(List.of("--ignore-not-found"))
                    // The hook of Calico's chart would delete the network that the new release has taken over.
                    .with(
                            successors(last, fleet).findAny().isPresent()
                                            && last.documents().anyMatch(NetworkAgents::is)
                                    ? List.of("--no-hooks")
                                    : List.of());
            boolean purges = fleet.cluster().addons().purged().contains(last.name());
            ops.add(Helm.ended(TIMEOUT));
            if (!last.is("deployed") && !last.is("uninstalled")) {
                ops.addAll(Helm.objects("delete", last.blockingHooks()));
            }
            boolean keepsRecord = !fleet.cluster().addons().purged().isEmpty();
            if (!last.is("uninstalled") || !keepsRecord) {
                ops.add(uninstall
                        .with(keepsRecord ? List.of("--keep-history") : List.of())
                        .detached(Helm.limit(TIMEOUT), ApiLists.LEASES));
            }
            if (keepsRecord) {
                forgetting.add(
                        purges ? 0 : forgetting.size(), uninstall.attached(Duration.ofMinutes(2), ApiLists.LEASES));
            }
        }
        // One by one, because a StatefulSet's claims are no longer found once they are deleted.
        purged.forEach(object -> ops.addAll(Helm.objects("delete", Stream.of(object))));
        return Decision.of(
                "the definition no longer has "
                        + dropped.stream()
                                .map(last -> last.name() + " in the namespace " + last.namespace())
                                .collect(Collectors.joining(", ")),
                Lists.concat(ops, forgetting));
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return Helm.runsOn(seen.host(), fleet) ? asNow(fleet, ChartsRemoved::removal) : Decision.satisfied();
    }

    /**
     * Decides on the releases as they are now, which an upgrade does not change. Nothing is destroyed that a plan cannot name: if the API
     * does not answer, that is left to the first plan that can ask it.
     */
    static Decision asNow(Fleet fleet, Function<Fleet, Decision> decide) {
        try {
            return decide.apply(PlannedFleet.advisory(fleet));
        } catch (UnknownRead unknown) {
            if (unknown.why() == UnknownRead.Why.UNASKED) {
                throw unknown;
            }
            return Decision.satisfied();
        }
    }

    @Override
    public List<Loss> losses(Seen seen, Fleet fleet) {
        var losses = new ArrayList<Loss>();
        var api = Fleet.API.name();
        for (var last : dropped(fleet)) {
            var purged = purged(last, fleet);
            var going = ChartLosses.uninstalled(last, Move.all(fleet), fleet);
            var owned = ChartLosses.claims(going.values(), id(), fleet).stream()
                    .filter(claim -> purged.stream().map(ObjectName::toString).noneMatch(claim.name()::equals))
                    .toList();
            var staying = "; its CRDs, namespaces and " + (owned.isEmpty() ? "" : "other ") + "volume claims stay";
            losses.add(Loss.of(
                    Loss.ADDON,
                    api,
                    last.name(),
                    StepId.CHARTS_REMOVED.id(),
                    "the release in the namespace " + last.namespace() + " is uninstalled"
                            + (purged.isEmpty() ? staying : "")));
            if (going.values().stream().anyMatch(NetworkAgents::is)
                    && successors(last, fleet).map(Chart::namespace).noneMatch(last.namespace()::equals)) {
                losses.add(Loss.of(Loss.NETWORK, api, last.name(), id(), NetworkAgents.LOST));
            }
            going.forEach((object, live) -> losses.add(Loss.of(
                    Loss.OBJECT,
                    api,
                    live.at("/metadata").has("namespace") ? object.toString() : object.kind() + "/" + object.name(),
                    id(),
                    "deleted with the release " + last.name() + ", unless it moves to another chart"
                            + (Helm.release(live).equals("/")
                                    ? "; it has lost Helm's annotations, so a Helm after 4.2 may leave it"
                                    : ""))));
            losses.addAll(owned);
            purged.forEach(object -> losses.add(object.loss(api, StepId.CHARTS_REMOVED.id())));
        }
        return losses;
    }

    /** The definition's charts that are this release's chart under another name. */
    private static Stream<Chart> successors(Revision last, Fleet fleet) {
        var name = last.chart().split(" ", -1)[0] + " ";
        return Charts.of(fleet.cluster()).stream()
                .filter(chart -> ChartState.version(chart, fleet).startsWith(name));
    }

    /** What is deleted with a release only because the definition asks for it. Namespaces come last: one has the record. */
    static List<ObjectName> purged(Revision last, Fleet fleet) {
        if (!fleet.cluster().addons().purged().contains(last.name())) {
            return List.of();
        }
        var own = new ObjectName("v1", ObjectName.NAMESPACE, last.namespace(), last.namespace());
        var all = Stream.of(last.objects(), last.definitions(), claims(last, fleet), Stream.of(own))
                .flatMap(objects -> objects)
                .filter(ObjectName::holdsData)
                .filter(object -> !object.kind().equals(ObjectName.NAMESPACE) || !isNeeded(object.name(), fleet))
                .distinct()
                .sorted(Comparator.comparing(object -> object.equals(own)))
                .toList();
        var wanted = Purge.objects(fleet).stream()
                .filter(object -> !object.kind().equals(ObjectName.DEFINITION)); // Purge refuses these
        return ObjectName.without(all, wanted.toList(), PlannedFleet.advisory(fleet));
    }

    /** The claims that the release's StatefulSets have made. */
    private static Stream<ObjectName> claims(Revision last, Fleet fleet) {
        return last.documents()
                .filter(object -> object.path("kind").asText().equals("StatefulSet"))
                .flatMap(set -> {
                    var namespace = ObjectName.of(set, last.namespace()).namespace();
                    var prefixes = Lists.stream(set.at("/spec/volumeClaimTemplates"))
                            .map(template -> ApiLists.name(template) + "-" + ApiLists.name(set))
                            .toList();
                    return ApiLists.items(
                                    fleet, new Read.Api("/api/v1/namespaces/" + namespace + "/persistentvolumeclaims"))
                            .stream()
                            .map(ApiLists::name)
                            .filter(name -> prefixes.contains(name.replaceFirst("-[0-9]+$", "")))
                            .map(name -> new ObjectName("v1", ObjectName.CLAIM, namespace, name));
                });
    }

    /** Whether a namespace is Kubernetes' own, the definition has something in it, or a release that is not purged leaves its data there. */
    private static boolean isNeeded(String namespace, Fleet fleet) {
        var cluster = fleet.cluster();
        return namespace.equals("default")
                || namespace.startsWith("kube-")
                || Charts.of(cluster).stream()
                        .anyMatch(chart -> chart.namespace().equals(namespace))
                || Revision.in(fleet, Revision.ALL).stream()
                        .anyMatch(other -> other.namespace().equals(namespace)
                                && !cluster.addons().purged().contains(other.name()))
                || Purge.objects(fleet).stream()
                        .anyMatch(object -> namespace.equals(
                                object.kind().equals(ObjectName.NAMESPACE) ? object.name() : object.namespace()));
    }
}
