package io.kha.k8s.internal.cluster;

import io.kha.CloudProvider;
import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Loss;
import io.kha.internal.objects.Doc;
import io.kha.internal.step.Destructive;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reviewer;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.internal.util.TextDigest;
import io.kha.k8s.internal.client.ApiRelease;
import io.kha.k8s.internal.objects.ChangedFields;
import io.kha.k8s.internal.objects.Desired;
import io.kha.k8s.internal.objects.NodeAddresses;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The objects of a manifest are in the cluster: each one that is missing, or was made from another manifest, is applied. Server-side
 * apply from Kubernetes 1.16 on, which takes over fields that somebody else set; creation or a merge before.
 */
sealed class Manifest extends ApiStep implements Destructive permits FlannelInstalled {
    private final StepId step;
    private final String name;
    private final Function<Cluster, String> manifest;

    /** A manifest of several MB is asked for many times in a run. Weak, because a recipe outlives the call and a definition has secrets. */
    private final Map<Cluster, List<Desired>> read = Collections.synchronizedMap(new WeakHashMap<>());

    Manifest(StepId id, String name, Function<Cluster, String> manifest) {
        super(id, name + " is installed");
        this.name = name;
        this.step = id;
        this.manifest = manifest;
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads = new ArrayList<Read<?>>();
        desired(scope.cluster()).forEach(d -> reads.add(new Read.Api(d.path())));
        if (desired(scope.cluster()).stream().anyMatch(Desired::passing)) {
            reads.add(Records.ALL);
        }
        return List.copyOf(reads);
    }

    List<Desired> objects(Seen seen, Fleet fleet) {
        var addresses = addresses(fleet.cluster());
        return addresses.manifest().stream()
                .map(object -> addresses
                        .added(object)
                        .filter(_ -> Doc.object(seen, object.path())
                                .map(NodeAddresses::isIn)
                                .orElse(true))
                        .orElse(object))
                .toList();
    }

    @Override
    Decision decideOnAnswers(Seen seen, Fleet fleet) {
        var changes = new ManifestChanges(objects(seen, fleet), false, seen, fleet).decision(name);
        return changes instanceof Decision.Change change
                ? Decision.change(
                        origin(fleet.cluster()) + change.reason() + overwritten(seen, fleet.cluster()), change.ops())
                : changes;
    }

    /** Users tune kha's own CoreDNS by hand, having no manifest to do it in. So the plan names the fields that it overwrites. */
    private String overwritten(Seen seen, Cluster cluster) {
        var fields = desired(cluster).stream()
                .filter(_ -> step == StepId.BINARIES_ADDONS)
                .flatMap(desired -> Doc.object(seen, desired.path()).filter(there -> !desired.is(there)).stream()
                        .flatMap(there -> ChangedFields.names(Doc.parse(desired.body()), there)))
                .distinct()
                .toList();
        return fields.isEmpty() ? "" : "; this overwrites " + String.join(", ", fields);
    }

    @Override
    public List<Loss> losses(Seen seen, Fleet fleet) {
        var all = desired(fleet.cluster());
        return Lists.concat(
                new ManifestChanges(all, false, seen, fleet).losses(id()),
                ApiRelease.of(fleet.cluster()).hasServerSideApply()
                        ? DaemonSets.besideAnother(all, seen, id())
                        : List.of());
    }

    /** The objects in each form that they may get, which depends on what the cluster has. */
    List<Desired> possibleObjects(Fleet fleet) {
        var addresses = addresses(fleet.cluster());
        return addresses.manifest().stream()
                .flatMap(object -> Stream.concat(Stream.of(object), addresses.added(object).stream()))
                .toList();
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return Decision.change(
                origin(fleet.cluster()) + OPEN,
                new ManifestChanges(possibleObjects(fleet), false, seen, fleet).bound());
    }

    Optional<Diagnostic> warning(Reviewer.Draft plan) {
        return ManifestChanges.warning(
                plan,
                id(),
                name,
                now -> new ManifestChanges(objects(now.seen(Fleet.API), now), false, now.seen(Fleet.API), now));
    }

    private NodeAddresses addresses(Cluster cluster) {
        return new NodeAddresses(
                desired(cluster), cluster.masters().getFirst().address().contains(":"), false);
    }

    /** Where a given manifest came from, and its digest unless guesses of a Secret could be tried against that; empty for kha's own. */
    private String origin(Cluster cluster) {
        var cloud = cluster.cloudProvider().filter(_ -> step == StepId.CLOUD_CONTROLLER);
        var source = cloud.map(CloudProvider::controllerSource)
                .orElse(cluster.network().manifestSource());
        return cloud.flatMap(CloudProvider::controller)
                .or(() -> cluster.network()
                        .manifest()
                        .filter(_ -> step == StepId.NETWORK_MANIFEST || step == StepId.NETWORK_FLANNEL))
                .map(given -> (source.isEmpty() ? "the given manifest" : source)
                        + (desired(cluster).stream().anyMatch(Desired::isSecret)
                                ? ": "
                                : " (sha256 " + TextDigest.of(given) + "): "))
                .orElse("");
    }

    private List<Desired> desired(Cluster cluster) {
        return read.computeIfAbsent(cluster, manifest.andThen(Desired::of));
    }
}
