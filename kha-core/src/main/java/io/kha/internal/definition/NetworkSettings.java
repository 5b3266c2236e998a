package io.kha.internal.definition;

import static io.kha.internal.definition.Scalars.NUMBER;
import static io.kha.internal.definition.Scalars.TEXT;

import io.kha.Addon;
import io.kha.Cni;
import io.kha.DualStack;
import io.kha.internal.model.NetworkChart;
import io.kha.internal.render.Flannel;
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
                            "The manifest of a network, such as Calico's or Cilium's: a file on the machine that runs kha, an http or https"
                                    + " URL, or its text.",
                            ManifestCodec.NETWORK,
                            cni -> cni,
                            (none, given) -> given)
                    .required(
                            "podSubnet",
                            "10.244.0.0/16",
                            "The pods' network in CIDR form. It is put where the manifests of Calico, Cilium and flannel have their default,"
                                    + " and in place of {podSubnet}.",
                            TEXT,
                            Cni::podSubnet,
                            Cni::podSubnet));

    private static final Section<Cni, Cni> CHART =
            withNodePrefix(new Section<Cni, Cni>(() -> Cni.none(""), cni -> Cni.none(cni.podSubnet()))
                    .required(
                            "chart",
                            "{name: cilium, namespace: kube-system, chart: cilium-1.18.2.tgz}",
                            "The Helm chart of a network, such as Cilium's, with the same keys as a chart among the add-ons.",
                            AddonSettings.CHART,
                            cni -> cni.chart().orElse(null),
                            (none, chart) -> Cni.chart("", chart))
                    .required(
                            "podSubnet",
                            "10.244.0.0/16",
                            "The pods' network in CIDR form. It is put in place of {podSubnet} in the chart's values.",
                            TEXT,
                            Cni::podSubnet,
                            Cni::podSubnet));

    private static final Section<Cni, Cni> LISTED =
            withPodSubnet(new Section<Cni, Cni>(() -> Cni.install(""), cni -> Cni.none(cni.podSubnet()))
                    .required(
                            "install",
                            "[{name: crds, manifests: operator-crds.yaml}, {name: calico, manifests: calico}]",
                            "The charts and manifests of a network, in the order of their installation, with the same keys as add-ons.",
                            new ListCodec<>(AddonSettings.ADDON),
                            Cni::addons,
                            (none, addons) -> Cni.install("", addons.toArray(Addon[]::new))));

    static final ChoiceCodec<Cni> NETWORK = ChoiceCodec.<Cni>correcting(NetworkSettings::meant)
            .or(
                    of("flannel", "flannel, with this network for the pods in CIDR form.", Cni::flannel)
                            .optional(
                                    "image",
                                    "registry.example.org/flannel:v0.27.4",
                                    "The image of flannel, a full name with a tag. Default: " + Flannel.IMAGE + ".",
                                    TEXT,
                                    Cni::image,
                                    Cni::image)
                            .optional(
                                    "pluginImage",
                                    "registry.example.org/flannel-cni-plugin:v1.8.0-flannel1",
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
                    of(
                                    "bridge",
                                    "The bridge plugin and routes between the hosts, which must share a network. Needs no download.",
                                    Cni::bridge)
                            .optional(
                                    "mtu",
                                    "1400",
                                    "The MTU of pods. Default: the smallest of the nodes' interfaces.",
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
                            "No network from kha. Nodes become ready once you install a network for these addresses.",
                            Cni::none),
                    is("none"));

    static final Section<DualStack, DualStack> DUAL_STACK = new Section<DualStack, DualStack>(
                    () -> DualStack.of("", ""), dual -> DualStack.of(dual.podSubnet(), dual.serviceSubnet()))
            .required(
                    "podSubnet",
                    "\"fd00:10:244::/56\"",
                    "The second network of the pods in CIDR form.",
                    TEXT,
                    DualStack::podSubnet,
                    DualStack::podSubnet)
            .required(
                    "serviceSubnet",
                    "\"fd00:10:96::/112\"",
                    "The second network of the services in CIDR form.",
                    TEXT,
                    DualStack::serviceSubnet,
                    DualStack::serviceSubnet)
            .key(
                    "nodePrefix",
                    "64",
                    "The prefix length of each node's part of the pods' second network. Default: 64, and 24 for IPv4.",
                    NUMBER,
                    DualStack::nodePrefix,
                    DualStack::nodePrefix)
            .key(
                    "addresses",
                    "{m1: \"fd00::11\"}",
                    "The second address of every node, by the host's name or first address.",
                    new MapCodec<>(TEXT, host -> "\"fd00::11\""),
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

    private static Section<Cni, Cni> named(NetworkChart project, BiFunction<String, String, Cni> make) {
        Function<Cni, String> version =
                cni -> cni.chart().orElseThrow().version().replaceFirst("^v", "");
        var section = new Section<Cni, Cni>(
                        () -> make.apply("", ""), cni -> make.apply(cni.podSubnet(), version.apply(cni)))
                .required(
                        project.toString(),
                        project.example(),
                        "The exact version of this network, " + project.oldest()
                                + " or later. kha takes the project's chart, and gives it the values that follow from the definition.",
                        TEXT,
                        version,
                        (none, given) -> make.apply("", given));
        return withPodSubnet(section)
                .including(
                        AddonSettings.ofNetwork(project.chart("")),
                        cni -> cni.chart().orElseThrow(),
                        Cni::chart);
    }

    private static Section<Cni, Cni> withPodSubnet(Section<Cni, Cni> network) {
        return withNodePrefix(network.required(
                "podSubnet", "10.244.0.0/16", "The pods' network in CIDR form.", TEXT, Cni::podSubnet, Cni::podSubnet));
    }

    private static Section<Cni, Cni> withNodePrefix(Section<Cni, Cni> network) {
        return network.key(
                "nodePrefix",
                "24",
                "The prefix length of each node's part of the network. Default: 24, and 64 for IPv6.",
                NUMBER,
                Cni::nodePrefix,
                Cni::nodePrefix);
    }

    private static Function<Cni, Optional<Cni>> is(String name) {
        return cni -> Optional.of(cni).filter(c -> c.name().equals(name));
    }
}
