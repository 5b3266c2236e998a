package io.kha.internal.recipe.agents;

import io.kha.Chart;
import io.kha.Cluster;
import io.kha.Manifests;
import io.kha.internal.objects.ObjectName;
import io.kha.internal.recipe.addons.Releases;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.LazySchemas;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The DaemonSets, Deployments and ConfigMaps that a definition gives for the pods' network. */
final class NetworkObjects {
    static final Duration TIMEOUT = Duration.ofMinutes(10);

    private NetworkObjects() {}

    /**
     * @param chart empty for an object of manifests
     * @param limit how long its pods are waited for; empty if they are not
     */
    record Item(ObjectName name, Optional<Chart> chart, Optional<Duration> limit) {
        boolean isConfigMap() {
            return name.kind().equals("ConfigMap");
        }
    }

    /** Whether kha installs a network of the user's, on a Kubernetes whose workloads are those of today. */
    static boolean areGiven(Cluster cluster) {
        var network = cluster.network();
        return cluster.kubernetes().atLeast(1, 16)
                && (network.manifest().isPresent() || !network.addons().isEmpty());
    }

    /** Those of the one manifest that a network can be. */
    static List<Item> ofManifest(Cluster cluster) {
        return in(parsed(cluster.network().manifest().orElse("")), "default", Optional.empty(), Optional.of(TIMEOUT));
    }

    /** All. Those of charts are as Helm has last installed them. */
    static List<Item> of(Fleet fleet) {
        var all = new ArrayList<>(ofManifest(fleet.cluster()));
        for (var addon : fleet.cluster().network().addons()) {
            if (addon instanceof Chart chart) {
                var limit = Optional.of(chart.timeout()).filter(_ -> chart.waits());
                all.addAll(in(Releases.objects(chart, fleet), chart.namespace(), Optional.of(chart), limit));
            } else if (addon instanceof Manifests given) {
                var limit = Optional.of(given.timeout()).filter(_ -> given.waits());
                all.addAll(in(parsed(given.text()), given.namespace(), Optional.empty(), limit));
            }
        }
        return all;
    }

    private static Stream<JsonNode> parsed(String manifest) {
        return LazySchemas.yaml(manifest).stream().flatMap(ObjectName::unlisted);
    }

    private static List<Item> in(
            Stream<JsonNode> objects, String namespace, Optional<Chart> chart, Optional<Duration> limit) {
        return objects.map(object -> new Item(ObjectName.of(object, namespace), chart, limit))
                .filter(item -> (item.name().apiVersion() + " " + item.name().kind())
                        .matches("apps/v1 (DaemonSet|Deployment)|v1 ConfigMap"))
                .filter(item ->
                        (item.name().namespace() + item.name().name()).matches("[a-z0-9.-]+")) // the API refuses others
                .toList();
    }
}
