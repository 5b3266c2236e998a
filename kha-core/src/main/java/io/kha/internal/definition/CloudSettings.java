package io.kha.internal.definition;

import io.kha.CloudProvider;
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
                    "The manifest of the cloud-controller-manager: a file on the machine that runs kha, an http or https URL, or its text."
                            + " Default: you install it, and an apply does not wait for it.",
                    ManifestCodec.CONTROLLER,
                    cloud -> cloud.controller().map(text -> cloud),
                    (none, given) -> given)
            .optional(
                    "chart",
                    "{name: hccm, namespace: kube-system, chart: hcloud-cloud-controller-manager-1.26.0.tgz}",
                    "The Helm chart of the cloud-controller-manager, in place of controller, with the same keys as a chart among the add-ons.",
                    AddonSettings.CHART,
                    CloudProvider::controllerChart,
                    CloudProvider::controller)
            .key(
                    "providerId",
                    "{worker-1: \"hcloud://4711\"}",
                    "The ids of the nodes' machines, by the names of the hosts. Default: the controller looks for machines with these names.",
                    new MapCodec<>(Scalars.TEXT, host -> host + ": hcloud://4711"),
                    CloudProvider::providerIds,
                    CloudSettings::withIds);

    static final ChoiceCodec<CloudProvider> CLOUD_PROVIDER = ChoiceCodec.<CloudProvider>correcting(
                    text -> Optional.of("external"))
            .or(
                    Section.by(
                            CloudProvider.external(),
                            "external",
                            "{controller: cloud-controller-manager.yaml}",
                            "A cloud whose controller runs in the cluster. All kubelets get --cloud-provider=external.",
                            new SectionCodec<>(EXTERNAL),
                            Function.identity(),
                            Function.identity()),
                    Optional::of)
            .or("external", CloudProvider.external());

    private CloudSettings() {}

    private static CloudProvider withIds(CloudProvider cloud, Map<String, String> ids) {
        var with = cloud;
        for (var id : ids.entrySet()) {
            with = with.providerId(id.getKey(), id.getValue());
        }
        return with;
    }
}
