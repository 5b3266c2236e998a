package io.kha.k8s.internal.application;

import io.kha.Version;
import io.kha.internal.objects.Doc;
import io.kha.internal.objects.Kinds;
import io.kha.k8s.internal.client.ApiRelease;
import io.kha.k8s.internal.objects.Desired;
import io.kha.k8s.internal.objects.ManifestText;
import io.kha.transport.Op;
import java.util.ArrayList;
import java.util.List;

/**
 * The objects of a manifest, now in the cluster.
 *
 * @param workloads those with pods to wait for
 * @param notes about rollouts
 * @param objects as the manifest has them
 */
public record Deployed(List<Workload> workloads, List<String> notes, List<Doc> objects) {

    /** Applies a manifest. Nothing is changed if the cluster does not know one of its kinds. */
    public static Deployed of(Api api, String manifest) {
        var version = api.version();
        var objects = ManifestText.objects(manifest);
        var kinds = new Kinds(objects);
        var all = new ArrayList<Desired>();
        var workloads = new ArrayList<Workload>();
        var notes = new ArrayList<String>();
        for (var object : objects) {
            var resource = api.resource(kinds, object);
            var complete = object;
            if (Workload.ROLLING.contains(object.kind())) {
                var changed = ZeroDowntime.of(object, version);
                complete = changed.deployment();
                notes.addAll(changed.notes());
            }
            var desired = Desired.of(complete, resource);
            all.add(desired);
            Workload.of(object, desired.path()).ifPresent(workloads::add);
        }
        Desired.inOrder(all, desired -> List.of(op(api, version, desired))).forEach(api::carryOut);
        return new Deployed(workloads, notes, objects);
    }

    /** Notes on services that have no pods, now that there are some. */
    public List<String> unserved(Api api) {
        var notes = new ArrayList<String>();
        for (var object : objects) {
            var selector = object.at("spec", "selector").texts();
            var namespace = object.namespace();
            var pods = Kinds.pods(namespace.isEmpty() ? "default" : namespace, selector);
            if (object.kind().equals("Service")
                    && !selector.isEmpty()
                    && api.list(pods).isEmpty()) {
                notes.add("the Service " + object.name() + " has no pods: none has the labels " + selector);
            }
        }
        return notes;
    }

    /** The request that makes an object as it should be. */
    public static Op op(Api api, Version version, Desired desired) {
        return desired.op(
                new ApiRelease(version), () -> api.object(desired.path()).isPresent());
    }
}
