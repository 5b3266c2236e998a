package io.kha;

import io.kha.internal.bundle.BundleSource;
import io.kha.internal.model.LateManifest;
import io.kha.internal.model.MutableDraft;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Gives a definition's manifests from URLs the texts of its bundle, before anything asks for them. */
final class BundledManifests {
    private BundledManifests() {}

    static void put(MutableDraft values) {
        Optional.ofNullable(values.downloads).flatMap(Downloads::bundle).ifPresent(file -> {
            UnaryOperator<LateManifest> bundled = manifest -> manifest.from(url -> BundleSource.manifest(file, url));
            if (values.network != null) {
                values.network = values.network.withManifest(bundled);
            }
            if (values.cloudProvider != null) {
                values.cloudProvider = values.cloudProvider.withManifest(bundled);
            }
            values.addons = values.addons.install(values.addons.all().stream()
                    .map(addon -> addon instanceof Manifests manifests ? manifests.withManifest(bundled) : addon)
                    .toList());
        });
    }
}
