package io.kha.internal.userfiles;

import io.kha.Cluster;
import io.kha.internal.step.AllAddons;
import java.util.stream.Stream;

/** The manifests of a definition: those of its network, its cloud's controller and its add-ons. */
public final class AllManifests {
    private AllManifests() {}

    public static Stream<String> texts(Cluster cluster) {
        return of(cluster).map(GivenManifest::text);
    }

    public static Stream<GivenManifest> of(Cluster cluster) {
        var network = cluster.network();
        return Stream.of(
                        network.manifest().map(text -> new GivenManifest(network.manifestSource(), text, "")).stream(),
                        cluster.cloudProvider().stream()
                                .flatMap(cloud -> cloud.controller().stream()
                                        .map(text -> new GivenManifest(cloud.controllerSource(), text, ""))),
                        AllAddons.manifests(cluster).stream()
                                .map(addon -> new GivenManifest(addon.source(), addon.text(), "")))
                .flatMap(some -> some);
    }
}
