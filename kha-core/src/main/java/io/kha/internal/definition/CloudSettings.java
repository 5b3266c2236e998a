package io.kha.internal.definition;

import io.kha.CloudProvider;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The keys for a cloud provider. */
final class CloudSettings {
    /** The controller is the first key, because its value replaces the provider. */
    private static final Section<CloudProvider, CloudProvider> EXTERNAL = Section.of(CloudProvider::external)
            .optional(
                    "controller",
                    "cloud-controller-manager.yaml",
                    "The cloud controller manager to install. Give a manifest (a file on the machine that runs kha, an http or https URL, or inline YAML), or a Helm chart with the same keys as an add-on. Default: you install it, and an apply does not wait for it.",
                    new ControllerCodec(),
                    cloud -> Optional.of(cloud)
                            .filter(c -> c.controller().isPresent()
                                    || c.controllerChart().isPresent()),
                    (_, given) -> given)
            .key(
                    "providerId",
                    "{worker-1: \"hcloud://4711\"}",
                    "The provider ID of each node, keyed by host name. Default: the cloud controller manager looks up machines by node name.",
                    new MapCodec<>(Scalars.TEXT, host -> host + ": hcloud://4711"),
                    CloudProvider::providerIds,
                    CloudSettings::withIds);

    static final ChoiceCodec<CloudProvider> CLOUD_PROVIDER = ChoiceCodec.<CloudProvider>correcting(
                    _ -> Optional.of(Correction.of("external")))
            .or(
                    Section.by(
                            CloudProvider.external(),
                            "external",
                            "{controller: cloud-controller-manager.yaml}",
                            "An external cloud provider, with a cloud controller manager that runs in the cluster. All kubelets get --cloud-provider=external.",
                            new SectionCodec<>(EXTERNAL),
                            Function.identity(),
                            Function.identity()),
                    Optional::of)
            .or("external", CloudProvider.external());

    private CloudSettings() {}

    /** A mapping is a chart, and any other value a manifest. */
    private static final class ControllerCodec implements Codec<CloudProvider> {
        @Override
        public Optional<CloudProvider> read(Value value, String example, ReadContext context) {
            return value instanceof Value.Fields
                    ? AddonSettings.CHART.read(value, example, context).map(CloudProvider.external()::controller)
                    : ManifestCodec.CONTROLLER.read(value, example, context);
        }

        @Override
        public Object write(CloudProvider cloud, String where, SecretReferences references) {
            return cloud.controllerChart()
                    .map(chart -> AddonSettings.CHART.write(chart, where, references))
                    .orElseGet(() -> ManifestCodec.CONTROLLER.write(cloud, where, references));
        }

        @Override
        public Map<String, Object> schema() {
            return Schema.of("anyOf", List.of(ManifestCodec.CONTROLLER.schema(), AddonSettings.CHART.schema()));
        }
    }

    private static CloudProvider withIds(CloudProvider cloud, Map<String, String> ids) {
        var with = cloud;
        for (var id : ids.entrySet()) {
            with = with.providerId(id.getKey(), id.getValue());
        }
        return with;
    }
}
