package io.kha.internal.recipe.addons;

import io.kha.Cluster;
import io.kha.Loss;
import io.kha.Manifests;
import io.kha.internal.adoption.Documents;
import io.kha.internal.model.Charts;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.step.Destructive;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.NamedStep;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code charts/removed}: the cluster has no release of kha's that the definition lacks. */
final class ChartsRemoved extends NamedStep implements MaintenanceStep, Destructive {
    static final String ID = "charts/removed";
    static final Duration TIMEOUT = Duration.ofMinutes(10);

    ChartsRemoved() {
        super(ID, "dropped charts are uninstalled");
    }

    /** The last revision of each release that the definition lacks. */
    static List<Revision> dropped(Fleet fleet) {
        var charts = Charts.of(fleet.cluster());
        var last = new TreeMap<String, Revision>();
        Revision.in(fleet, Revision.ALL).stream()
                .filter(revision -> charts.stream().noneMatch(revision::isOf))
                .forEach(revision -> last.put(revision.namespace() + "/" + revision.name(), revision));
        return List.copyOf(last.values());
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return List.of(Read.file(Helm.PROGRAM));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        if (!Helm.runsOn(seen.host(), fleet)) {
            return Decision.satisfied();
        }
        var ops = new ArrayList<Op>();
        var dropped = dropped(fleet);
        for (var last : dropped) {
            var uninstall = Helm.call("uninstall", last.name(), last.namespace(), TIMEOUT)
                    .with(List.of("--ignore-not-found"));
            var purged = purged(last, fleet);
            ops.add(Helm.ended(TIMEOUT));
            if (!last.is("deployed") && !last.is("uninstalled")) {
                ops.addAll(Helm.objects("delete", last.blockingHooks()));
            }
            if (purged.isEmpty()) {
                ops.add(uninstall.detached(Helm.limit(TIMEOUT), ApiLists.LEASES));
                continue;
            }
            // The record stays to the end, so that the next plan knows of the rest if this apply is interrupted.
            if (!last.is("uninstalled")) {
                ops.add(uninstall.with(List.of("--keep-history")).detached(Helm.limit(TIMEOUT), ApiLists.LEASES));
            }
            ops.addAll(Helm.objects("delete", purged.stream()));
            ops.add(uninstall.attached(Duration.ofMinutes(2), ApiLists.LEASES));
        }
        return Decision.of(
                "the definition no longer has "
                        + dropped.stream().map(Revision::name).collect(Collectors.joining(", ")),
                ops);
    }

    /** Nothing is destroyed that a plan cannot name. The first plan that can ask the API does. */
    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return Decision.satisfied();
    }

    @Override
    public List<Loss> losses(Seen seen, Fleet fleet) {
        var losses = new ArrayList<Loss>();
        var api = Fleet.API.name();
        for (var last : dropped(fleet)) {
            var purged = purged(last, fleet);
            losses.add(Loss.of(
                    Loss.ADDON,
                    api,
                    last.name(),
                    ID,
                    "the release in the namespace " + last.namespace() + " is uninstalled"
                            + (purged.isEmpty() ? "; its CRDs, namespaces and volume claims stay" : "")));
            purged.forEach(object -> losses.add(object.loss(api, ID)));
        }
        return losses;
    }

    /** What is deleted with a release only because the definition asks for it. Namespaces come last: one has the record. */
    private static List<ChartObject> purged(Revision last, Fleet fleet) {
        if (!fleet.cluster().addons().purged().contains(last.name())) {
            return List.of();
        }
        var own = new ChartObject("v1", ChartObject.NAMESPACE, last.namespace(), last.namespace());
        return Stream.of(last.objects(), last.definitions(), claims(last, fleet), Stream.of(own))
                .flatMap(objects -> objects)
                .filter(ChartObject::holdsData)
                .filter(object ->
                        !object.kind().equals(ChartObject.NAMESPACE) || !isNeeded(object.name(), fleet.cluster()))
                .distinct()
                .sorted(Comparator.comparing(object -> object.equals(own)))
                .toList();
    }

    /** The claims that the release's StatefulSets have made. */
    private static Stream<ChartObject> claims(Revision last, Fleet fleet) {
        return last.documents()
                .filter(object -> object.path("kind").asText().equals("StatefulSet"))
                .flatMap(set -> {
                    var namespace = ChartObject.of(set, last.namespace()).namespace();
                    var prefixes = Lists.stream(set.at("/spec/volumeClaimTemplates"))
                            .map(template -> ApiLists.name(template) + "-" + ApiLists.name(set))
                            .toList();
                    return ApiLists.items(
                                    fleet, new Read.Api("/api/v1/namespaces/" + namespace + "/persistentvolumeclaims"))
                            .stream()
                            .map(ApiLists::name)
                            .filter(name -> prefixes.contains(name.replaceFirst("-[0-9]+$", "")))
                            .map(name -> new ChartObject("v1", ChartObject.CLAIM, namespace, name));
                });
    }

    /** Whether a namespace is Kubernetes' own, or another add-on of the definition is in it. */
    private static boolean isNeeded(String namespace, Cluster cluster) {
        return namespace.equals("default")
                || namespace.startsWith("kube-")
                || Charts.of(cluster).stream()
                        .anyMatch(chart -> chart.namespace().equals(namespace))
                || cluster.addons().all().stream()
                        .flatMap(addon -> addon instanceof Manifests given
                                ? Documents.all(given.text()).stream()
                                : Stream.empty())
                        .map(object -> ChartObject.of(object, ""))
                        .anyMatch(object -> namespace.equals(
                                object.kind().equals(ChartObject.NAMESPACE) ? object.name() : object.namespace()));
    }
}
