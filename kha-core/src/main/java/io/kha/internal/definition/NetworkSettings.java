package io.kha.internal.definition;

import static io.kha.internal.definition.Scalars.NUMBER;
import static io.kha.internal.definition.Scalars.TEXT;

import io.kha.Addon;
import io.kha.Cni;
import io.kha.DualStack;
import io.kha.internal.model.NetworkChart;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.render.Flannel;
import io.kha.internal.render.KubeRouter;
import io.kha.internal.util.Ip;
import io.kha.internal.util.YesNo;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/** The keys for the pods' network. */
final class NetworkSettings {
    private static final Section<Cni, Cni> MANIFEST =
            withNodePrefix(new Section<Cni, Cni>(() -> Cni.manifest("", ""), cni -> Cni.none(cni.podSubnet()))
                    .required(
                            "manifest",
                            "calico.yaml",
                            "The manifest of a CNI plugin, such as Calico or Cilium: a file on the machine that runs kha, an http or https URL, or inline YAML.",
                            ManifestCodec.NETWORK,
                            cni -> cni,
                            (_, given) -> given)
                    .required(
                            "podSubnet",
                            "10.244.0.0/16",
                            "The pod network in CIDR notation. In the manifest, it replaces {podSubnet} and the default pod CIDR of Calico, Cilium or flannel.",
                            TEXT,
                            Cni::podSubnet,
                            Cni::podSubnet));

    private static final Section<Cni, Cni> CHART =
            withNodePrefix(new Section<Cni, Cni>(() -> Cni.none(""), cni -> Cni.none(cni.podSubnet()))
                    .required(
                            "chart",
                            "{name: cilium, namespace: kube-system, chart: cilium-1.18.2.tgz}",
                            "The Helm chart of a CNI plugin, with the same keys as a chart under addons.install.",
                            AddonSettings.CHART,
                            cni -> cni.chart().orElse(null),
                            (_, chart) -> Cni.chart("", chart))
                    .required(
                            "podSubnet",
                            "10.244.0.0/16",
                            "The pod network in CIDR notation. It replaces {podSubnet} in the chart's values.",
                            TEXT,
                            Cni::podSubnet,
                            Cni::podSubnet));

    private static final Section<Cni, Cni> LISTED =
            withPodSubnet(new Section<Cni, Cni>(() -> Cni.install(""), cni -> Cni.none(cni.podSubnet()))
                    .required(
                            "install",
                            "[{name: crds, manifests: operator-crds.yaml}, {name: calico, manifests: calico}]",
                            "Several charts and manifests that together install a CNI plugin, in installation order. Entries have the same keys as under addons.install.",
                            new ListCodec<>(AddonSettings.ADDON),
                            Cni::addons,
                            (_, addons) -> Cni.install("", addons.toArray(Addon[]::new))));

    static final ChoiceCodec<Cni> NETWORK = ChoiceCodec.<Cni>correcting(
                    text -> meant(text).map(Correction::of))
            .or(
                    own(
                                    "flannel",
                                    "Installs flannel as the CNI plugin. The value is the pod network in CIDR notation.",
                                    Cni::flannel)
                            .optional(
                                    "image",
                                    "registry.example.org/flannel:v0.28.11",
                                    "The image of flannel, a full name with a tag. Default: " + Flannel.IMAGE + ".",
                                    TEXT,
                                    Cni::image,
                                    Cni::image)
                            .optional(
                                    "pluginImage",
                                    "registry.example.org/flannel-cni-plugin:v1.10.0-flannel1",
                                    "The image of flannel's CNI plugin, a full name with a tag. Default: "
                                            + Flannel.PLUGIN_IMAGE + ".",
                                    TEXT,
                                    Cni::pluginImage,
                                    Cni::pluginImage)
                            .key(
                                    "backend",
                                    "host-gw",
                                    "The backend of flannel, vxlan or host-gw. Default: vxlan.",
                                    TEXT,
                                    Cni::backend,
                                    Cni::backend),
                    is("flannel"))
            .or(
                    own(
                                    "bridge",
                                    "Uses the bridge CNI plugin with static routes between the hosts. The value is the pod network in CIDR notation. All hosts must be on the same network. Nothing extra is downloaded.",
                                    Cni::bridge)
                            .optional(
                                    "mtu",
                                    "1400",
                                    "The MTU of the pod network. Default: the smallest MTU of the nodes' interfaces.",
                                    NUMBER,
                                    Cni::mtu,
                                    Cni::mtu),
                    is("bridge"))
            .or(named(NetworkChart.CILIUM, Cni::cilium), is("cilium"))
            .or(named(NetworkChart.CALICO, Cni::calico), is("calico"))
            .or(MANIFEST, is("manifest"))
            .or(CHART, is("chart"))
            .or(LISTED, is("install"))
            .or(
                    of(
                            "none",
                            "Installs no CNI plugin. The value is the pod network in CIDR notation. Nodes become Ready once you install a CNI plugin yourself.",
                            Cni::none),
                    is("none"))
            .or("existing", Cni.existing());

    static final Section<DualStack, DualStack> DUAL_STACK = new Section<DualStack, DualStack>(
                    () -> DualStack.of("", ""), dual -> DualStack.of(dual.podSubnet(), dual.serviceSubnet()))
            .required(
                    "podSubnet",
                    "\"fd00:10:244::/56\"",
                    "The pod network of the second IP family, in CIDR notation.",
                    TEXT,
                    DualStack::podSubnet,
                    DualStack::podSubnet)
            .required(
                    "serviceSubnet",
                    "\"fd00:10:96::/112\"",
                    "The Service network of the second IP family, in CIDR notation.",
                    TEXT,
                    DualStack::serviceSubnet,
                    DualStack::serviceSubnet)
            .key(
                    "nodePrefix",
                    "64",
                    "The prefix length of each node's pod CIDR in the second IP family. Default: 64, and 24 for IPv4.",
                    NUMBER,
                    DualStack::nodePrefix,
                    DualStack::nodePrefix)
            .key(
                    "addresses",
                    "{m1: \"fd00::11\"}",
                    "Each node's address in the second IP family, keyed by the host's name or primary address.",
                    new MapCodec<>(TEXT, _ -> "\"fd00::11\""),
                    DualStack::addresses,
                    NetworkSettings::withAddresses);

    private NetworkSettings() {}

    private static DualStack withAddresses(DualStack dual, Map<String, String> addresses) {
        var with = dual;
        for (var entry : addresses.entrySet()) {
            with = with.address(entry.getKey(), entry.getValue());
        }
        return with;
    }

    private static Optional<String> meant(String text) {
        if (Ip.interfaceAddress(text).isPresent()) {
            return Optional.of("{flannel: " + text + "}");
        }
        if (YesNo.declines(text)) {
            return Optional.of("{none: ...}");
        }
        var file = text.matches("(?i)canal|weave|antrea|kube-router|kube-ovn") ? text + ".yaml" : text;
        return file.matches("https?://\\S+|\\S+\\.(ya?ml|json)")
                ? Optional.of("{manifest: " + file + ", podSubnet: ...}")
                : Optional.empty();
    }

    private static Section<Cni, Cni> of(String name, String description, Function<String, Cni> make) {
        return withNodePrefix(
                Section.<Cni, String>by("", name, "10.244.0.0/16", description, TEXT, Cni::podSubnet, make));
    }

    /** A network of kha's own, which does not enforce NetworkPolicies by itself. */
    private static Section<Cni, Cni> own(String name, String description, Function<String, Cni> make) {
        return of(name, description, make)
                .optional(
                        "enforcePolicies",
                        "true",
                        "Whether kha installs kube-router to enforce NetworkPolicies. Needs Kubernetes 1.21 or later. Default: true for a new cluster with flannel; other clusters keep what they have.",
                        Scalars.SWITCH,
                        Cni::enforcePolicies,
                        Cni::enforcePolicies)
                .optional(
                        "policyImage",
                        "registry.example.org/kube-router:v2.12.1",
                        "The image of kube-router, a full name with a tag. Default: " + KubeRouter.IMAGE + ".",
                        TEXT,
                        Cni::policyImage,
                        Cni::policyImage);
    }

    private static Section<Cni, Cni> named(NetworkChart project, BiFunction<String, String, Cni> make) {
        Function<Cni, String> version =
                cni -> cni.chart().orElseThrow().version().replaceFirst("^v", "");
        var section = new Section<Cni, Cni>(
                        () -> make.apply("", ""), cni -> make.apply(cni.podSubnet(), version.apply(cni)))
                .required(
                        project.toString(),
                        project.example(),
                        "Installs this CNI plugin. The value is its exact version, " + project.oldest()
                                + " or later. kha uses the official Helm chart, and derives the chart's values from the definition.",
                        new AdvisingCodec<>(
                                TEXT,
                                project + " takes its version, not the pod network",
                                value -> Ip.network(Meant.text(value))
                                        .map(pods -> Remedies.of("write {%s: %s, podSubnet: %s}"
                                                .formatted(project, project.example(), pods)))),
                        version,
                        (_, given) -> make.apply("", given));
        return withPodSubnet(section)
                .including(
                        AddonSettings.ofNetwork(project.chart("")),
                        cni -> cni.chart().orElseThrow(),
                        Cni::chart);
    }

    private static Section<Cni, Cni> withPodSubnet(Section<Cni, Cni> network) {
        return withNodePrefix(network.required(
                "podSubnet",
                "10.244.0.0/16",
                "The pod network in CIDR notation.",
                TEXT,
                Cni::podSubnet,
                Cni::podSubnet));
    }

    private static Section<Cni, Cni> withNodePrefix(Section<Cni, Cni> network) {
        return network.key(
                "nodePrefix",
                "24",
                "The prefix length of each node's pod CIDR. Default: 24, and 64 for IPv6.",
                NUMBER,
                Cni::nodePrefix,
                Cni::nodePrefix);
    }

    private static Function<Cni, Optional<Cni>> is(String name) {
        return cni -> Optional.of(cni).filter(c -> c.name().equals(name));
    }
}
