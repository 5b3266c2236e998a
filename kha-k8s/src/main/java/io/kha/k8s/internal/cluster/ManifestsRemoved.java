package io.kha.k8s.internal.cluster;

import io.kha.Addon;
import io.kha.Chart;
import io.kha.CloudProvider;
import io.kha.Cluster;
import io.kha.Loss;
import io.kha.internal.step.Destructive;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.PlannedFleet;
import io.kha.internal.step.StepId;
import io.kha.k8s.internal.client.Wait;
import io.kha.k8s.internal.json.Doc;
import io.kha.k8s.internal.json.Pods;
import io.kha.k8s.internal.objects.Kinds;
import io.kha.k8s.internal.objects.ObjectOps;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * {@code addons/objects-removed}: the objects that manifests had, and that nothing in the definition has any more, are deleted. An object
 * that does not carry kha's digest is somebody else's, and is only forgotten.
 */
final class ManifestsRemoved extends ApiStep implements MaintenanceStep, Destructive {
    /** Other objects or data go with these. They stay, also in the record, until their add-on is purged. */
    private static final Set<String> HOLDING =
            Set.of("CustomResourceDefinition", "Namespace", "PersistentVolume", "PersistentVolumeClaim");

    private static final Set<String> SYSTEM = Set.of("default", "kube-node-lease", "kube-public", "kube-system");

    private final AddonObjects.Cache cache;

    /**
     * What is to be done.
     *
     * @param deleted the objects that go, as the API has them
     * @param left the record afterwards; empty if it stays as it is
     * @param staying all objects that the definition has
     */
    private record Removal(Map<Installed, Doc> deleted, Optional<List<String>> left, List<String> staying) {}

    ManifestsRemoved(AddonObjects.Cache cache) {
        super(StepId.ADDONS_OBJECTS_REMOVED, "the objects that manifests have dropped are deleted");
        this.cache = cache;
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return List.of(Records.ALL);
    }

    private Removal removal(Seen seen, Cluster cluster) {
        var noted = Installed.in(seen);
        if (noted.isEmpty() || !cache.of(cluster).isWhole()) {
            return new Removal(Map.of(), Optional.empty(), List.of());
        }
        Doc.ask(seen, cache.of(cluster).discovery());
        var wanted = cache.of(cluster).wanted(seen);
        var kept = cluster.addons().kept();
        var staying = Stream.concat(
                        Stream.concat(
                                        wanted.values().stream(),
                                        noted.values().stream().filter(each -> kept.contains(each.addon())))
                                .map(Installed::path),
                        cache.of(cluster).others().stream().map(other -> other.path()))
                .toList();
        var identities = staying.stream().map(Kinds::identity).collect(Collectors.toSet());
        var left = new LinkedHashMap<>(noted);
        left.putAll(wanted);
        var dropped = noted.values().stream()
                .filter(each -> !wanted.containsKey(each.identity())
                        && !kept.contains(each.addon())
                        && !cache.of(cluster).mayMean(each, seen))
                .filter(each -> !HOLDING.contains(each.kind())
                        || cluster.addons().purged().contains(each.addon()))
                .toList();
        Doc.ask(seen, dropped.stream().map(Installed::path).toList());
        var deleted = new LinkedHashMap<Installed, Doc>();
        for (var each : dropped) {
            left.remove(each.identity());
            Doc.object(seen, each.path())
                    .filter(object -> object.has("metadata", "annotations", ObjectOps.DIGEST))
                    .filter(object -> !identities.contains(each.identity()))
                    .filter(object -> !each.kind().equals("Namespace") || !SYSTEM.contains(each.name()))
                    .ifPresent(object -> deleted.put(each, object));
        }
        return new Removal(
                deleted, dropped.isEmpty() ? Optional.empty() : Optional.of(Installed.lines(left.values())), staying);
    }

    @Override
    Decision decideOnAnswers(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var removal = removal(seen, cluster);
        if (removal.left().isEmpty()) {
            return Decision.satisfied();
        }
        var turns = new TreeMap<Integer, List<Installed>>();
        for (var each : removal.deleted().keySet()) {
            if (isNeeded(each, removal.staying(), cluster)) {
                return Decision.refused(
                        "addons.purge",
                        each + " of the add-on " + each.addon()
                                + " has objects of the definition, which would be deleted with it",
                        "add it to the manifests of an add-on that stays, or remove " + each.addon() + " from purge");
            }
            var release = releaseIn(each, seen);
            if (release.isPresent()) {
                return Decision.refused(
                        "addons.purge",
                        each + " of the add-on " + each.addon() + " has the release " + release.get()
                                + ", which Helm could not uninstall without it",
                        "remove " + each.addon() + " from purge for this apply, and purge it in the next one");
            }
            turns.computeIfAbsent(turn(each), turn -> new ArrayList<>()).add(each);
        }
        var ops = new ArrayList<Op>();
        turns.values().forEach(turn -> ops.addAll(deleting(turn, removal.deleted())));
        ops.add(Records.write(
                ManifestsNoted.NOTE, Installed.RECORD, removal.left().get(), true, cluster));
        var addons = removal.deleted().keySet().stream()
                .map(Installed::addon)
                .distinct()
                .toList();
        return Decision.change(
                addons.isEmpty()
                        ? "kha has noted objects that are no longer its own"
                        : "the definition has dropped objects of " + String.join(", ", addons),
                ops);
    }

    /** A release of kha's whose record is in this namespace. Dropped charts are uninstalled only after this step. */
    private static Optional<String> releaseIn(Installed each, Seen seen) {
        return !each.kind().equals("Namespace")
                ? Optional.empty()
                : Doc.list(seen, each.path() + "/secrets?labelSelector=io.kha/chart,owner%3Dhelm").stream()
                        .map(record -> record.text("metadata", "labels", "name"))
                        .findFirst();
    }

    private static boolean isNeeded(Installed each, List<String> staying, Cluster cluster) {
        if (each.kind().equals("Namespace")) {
            var charts = Stream.of(
                            cluster.addons().all().stream()
                                    .filter(Chart.class::isInstance)
                                    .map(Chart.class::cast),
                            cluster.network().chart().stream(),
                            cluster.cloudProvider().flatMap(CloudProvider::controllerChart).stream())
                    .flatMap(some -> some);
            return Stream.concat(staying.stream().map(Kinds::namespace), charts.map(Chart::namespace))
                    .anyMatch(each.name()::equals);
        }
        return each.kind().equals("CustomResourceDefinition")
                && staying.stream().map(Kinds::definition).anyMatch(each.name()::equals);
    }

    /** Webhooks first, which fail without their pods. Then objects of other kinds than Kubernetes' own, while their operators still run. */
    private static int turn(Installed each) {
        if (!Kinds.isOwn(each.path())) {
            return 1;
        }
        return switch (each.kind()) {
            case "MutatingWebhookConfiguration", "ValidatingWebhookConfiguration" -> 0;
            case "PersistentVolumeClaim" -> 3;
            case "PersistentVolume", "CustomResourceDefinition" -> 4;
            case "Namespace" -> 5;
            default -> 2;
        };
    }

    /** Deletes objects, and then waits for those that take their time. */
    private static List<Op> deleting(List<Installed> turn, Map<Installed, Doc> objects) {
        var sorted =
                turn.stream().sorted(Comparator.comparing(Installed::toString)).toList();
        var ops = new ArrayList<Op>();
        sorted.stream()
                .filter(each -> !Pods.leaving(objects.getOrDefault(each, Doc.NOTHING)))
                .forEach(each -> ops.add(ObjectOps.deleteWithDependents("delete " + each, each.path())));
        for (var each : sorted) {
            var metadata = objects.getOrDefault(each, Doc.NOTHING).at("metadata");
            if (HOLDING.contains(each.kind()) || metadata.has("finalizers")) {
                ops.add(Wait.gone(each + " is gone", each.path(), metadata.text("uid")));
            }
        }
        return ops;
    }

    /** Nothing is deleted that a plan cannot name now. What a restore brings back is left to the next plan. */
    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        var now = PlannedFleet.unchanged(fleet);
        return Records.ifKnown(() -> decideOnAnswers(now.seen(Fleet.API), now)).orElse(Decision.satisfied());
    }

    @Override
    public List<Loss> losses(Seen seen, Fleet fleet) {
        var present = fleet.cluster().addons().all().stream().map(Addon::name).toList();
        var deleted = removal(seen, fleet.cluster()).deleted().keySet();
        var losses = new ArrayList<Loss>();
        deleted.stream()
                .map(Installed::addon)
                .distinct()
                .filter(addon -> !present.contains(addon))
                .forEach(addon -> losses.add(loss(Loss.ADDON, addon, "the add-on is removed")));
        deleted.forEach(each -> losses.add(loss(
                Loss.OBJECT,
                (each.namespace().isEmpty() ? "" : each.namespace() + "/") + each.kind() + "/" + each.name(),
                HOLDING.contains(each.kind())
                        ? "deleted with all objects and data in it, because the add-on " + each.addon() + " is purged"
                        : "deleted, because the definition no longer has it in the add-on " + each.addon())));
        return losses;
    }

    private Loss loss(String kind, String name, String what) {
        return Loss.of(kind, Fleet.API.name(), name, id(), what);
    }
}
