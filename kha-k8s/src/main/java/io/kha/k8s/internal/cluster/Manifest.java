package io.kha.k8s.internal.cluster;

import io.kha.CloudProvider;
import io.kha.Cluster;
import io.kha.internal.step.StepId;
import io.kha.k8s.internal.client.ApiRelease;
import io.kha.k8s.internal.json.Doc;
import io.kha.k8s.internal.objects.Desired;
import io.kha.k8s.internal.objects.Kinds;
import io.kha.k8s.internal.objects.NodeAddresses;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Digests;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The objects of a manifest are in the cluster: each one that is missing, or was made from another manifest, is applied. Server-side
 * apply from Kubernetes 1.16 on, which takes over fields that somebody else set; creation or a merge before.
 */
final class Manifest extends ApiStep {
    static final String OTHER = " was made from another manifest";
    private static final int MANY = 10;

    private final StepId step;
    private final Function<Cluster, String> manifest;
    private volatile @Nullable ReadText read; // a manifest of several MB is asked for many times in a run

    private record ReadText(String text, List<Desired> objects) {}

    Manifest(StepId id, String title, Function<Cluster, String> manifest) {
        super(id, title);
        this.step = id;
        this.manifest = manifest;
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads = new ArrayList<Read<?>>();
        desired(scope.cluster()).forEach(d -> reads.add(new Read.Api(d.path())));
        return List.copyOf(reads);
    }

    @Override
    Decision decideOnAnswers(Seen seen, Fleet fleet) {
        var addresses = addresses(fleet.cluster());
        var objects = addresses.manifest().stream()
                .map(object -> addresses
                        .added(object)
                        .filter(added -> Doc.object(seen, object.path())
                                .map(NodeAddresses::isIn)
                                .orElse(true))
                        .orElse(object))
                .toList();
        var changes = changes(objects, seen, fleet.cluster());
        return changes instanceof Decision.Change change
                ? Decision.change(
                        origin(fleet.cluster()) + change.reason() + overwritten(seen, fleet.cluster()), change.ops())
                : changes;
    }

    /** Users tune kha's own CoreDNS by hand, having no manifest to do it in. So the plan names the fields that it overwrites. */
    private String overwritten(Seen seen, Cluster cluster) {
        var fields = desired(cluster).stream()
                .filter(desired -> step == StepId.BINARIES_ADDONS)
                .flatMap(desired -> Doc.object(seen, desired.path()).filter(there -> !desired.is(there)).stream()
                        .flatMap(desired::overwrites))
                .distinct()
                .toList();
        return fields.isEmpty() ? "" : "; this overwrites " + String.join(", ", fields);
    }

    /** The change to those objects that are absent or were made from another manifest. */
    static Decision changes(List<Desired> all, Seen seen, Cluster cluster) {
        return changes(all, seen, (desired, there) -> OTHER, (desired, exists) -> op(cluster, desired, exists));
    }

    /**
     * The same with other words or requests.
     *
     * @param difference continues the name of an object that was made from another manifest
     * @param op makes the request for an object, given whether it exists
     */
    static Decision changes(
            List<Desired> all,
            Seen seen,
            BiFunction<Desired, Doc, String> difference,
            BiFunction<Desired, Boolean, Op> op) {
        var changed = new ArrayList<Desired>();
        var there = new HashSet<Desired>();
        var reasons = new ArrayList<String>();
        for (var desired : all) {
            var object = Doc.object(seen, desired.path());
            if (object.isEmpty() || !desired.is(object.get())) {
                reasons.add(
                        desired.name() + (object.isEmpty() ? " is absent" : difference.apply(desired, object.get())));
                changed.add(desired);
                object.ifPresent(found -> there.add(desired));
            }
        }
        if (changed.size() < all.size() && changed.stream().allMatch(d -> d.passing() && !there.contains(d))) {
            return Decision.satisfied(); // they have run: what comes after them is there
        }
        var ops = Kinds.inOrder(changed, desired -> op.apply(desired, there.contains(desired)));
        return Decision.of(words(reasons), ops);
    }

    private static String words(List<String> reasons) {
        return reasons.size() <= MANY
                ? String.join("; ", reasons)
                : String.join("; ", reasons.subList(0, MANY - 1)) + "; and " + (reasons.size() - MANY + 1) + " more";
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        var addresses = addresses(fleet.cluster());
        var objects = addresses.manifest().stream() // which of the two forms it is depends on what the cluster has
                .flatMap(object -> Stream.concat(Stream.of(object), addresses.added(object).stream()))
                .toList();
        return Decision.change(
                origin(fleet.cluster()) + OPEN, Kinds.inOrder(objects, d -> op(fleet.cluster(), d, false)));
    }

    private NodeAddresses addresses(Cluster cluster) {
        return new NodeAddresses(
                desired(cluster), cluster.masters().get(0).address().contains(":"));
    }

    /** Where a given manifest came from, and its digest; empty for kha's own. */
    private String origin(Cluster cluster) {
        var cloud = cluster.cloudProvider().filter(provider -> step == StepId.CLOUD_CONTROLLER);
        var source = cloud.map(CloudProvider::controllerSource)
                .orElse(cluster.network().manifestSource());
        return cloud.flatMap(CloudProvider::controller)
                .or(() -> cluster.network()
                        .manifest()
                        .filter(given -> step == StepId.NETWORK_MANIFEST || step == StepId.NETWORK_FLANNEL))
                .map(given -> (source.isEmpty() ? "the given manifest" : source) + " (sha256 "
                        + Digests.sha256(given.getBytes(StandardCharsets.UTF_8)) + "): ")
                .orElse("");
    }

    static Op op(Cluster cluster, Desired desired, boolean exists) {
        return desired.op(ApiRelease.of(cluster), () -> exists);
    }

    private List<Desired> desired(Cluster cluster) {
        var text = manifest.apply(cluster);
        var last = read;
        if (last == null || !last.text().equals(text)) {
            last = new ReadText(text, Desired.of(text));
            read = last;
        }
        return last.objects();
    }
}
