package io.kha.internal.checks;

import inet.ipaddr.IPAddress;
import io.kha.Chart;
import io.kha.Cni;
import io.kha.Kubeadm;
import io.kha.internal.model.Draft;
import io.kha.internal.model.NetworkAddons;
import io.kha.internal.model.NetworkChart;
import io.kha.internal.model.PodSubnetPlaced;
import io.kha.internal.model.PolicyController;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.userfiles.ReadErrors;
import io.kha.internal.util.Ip;
import io.kha.internal.util.Shown;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks that the networks of pods, services and hosts are well formed, of one family, large enough, and do not overlap. */
final class NetworkCheck implements Check {
    private static final Set<String> BACKENDS = Set.of("vxlan", "host-gw");
    private static final List<IPAddress> RESERVED = Stream.of(
                    "0.0.0.0/8", "127.0.0.0/8", "169.254.0.0/16", "224.0.0.0/3", "::/127", "fe80::/10", "ff00::/8")
            .map(n -> Ip.network(n).orElseThrow())
            .toList();

    @Override
    public void check(Draft draft, Findings findings) {
        Cni cni = draft.network();
        Optional<IPAddress> pods = Optional.empty();
        if (cni == null) {
            findings.error(
                    "network",
                    "no pod network is set",
                    Remedies.of("set a network, for example ", findings.edit(Remedy.SET_FLANNEL)));
        } else if (cni.name().equals("existing")) {
            if (!cni.equals(Cni.existing()) || draft.dualStack() != null || draft.binaries() != null) {
                findings.error(
                        "network",
                        "the network `existing` cannot be combined with "
                                + (draft.binaries() != null
                                        ? "`binaries`"
                                        : draft.dualStack() != null ? "a dual stack" : "network settings"),
                        "to keep your own CNI plugin, choose the network `none` instead, and give it the cluster's pod CIDR");
            }
        } else {
            var key = switch (cni.kind()) {
                case FLANNEL, BRIDGE, NONE -> cni.kind().name().toLowerCase(Locale.ROOT);
                default -> "podSubnet";
            };
            pods = network("network", "network." + key, cni.podSubnet(), "10.244.0.0/16", findings);
            pods.ifPresent(p -> shares("network", cni.nodePrefix(), p, draft, findings));
            pods.filter(_ -> cni.kind() != Cni.Kind.BRIDGE && draft.binaries() == null)
                    .ifPresent(p -> defaultShares(p, draft, findings));
            settings(cni, findings);
            policies(cni, draft, findings);
            cni.mtu().ifPresent(mtu -> mtu(mtu, cni, draft, findings));
            manifest(cni, findings);
            NetworkChart.named(cni.name())
                    .ifPresent(project -> version(project, cni.chart().orElseThrow(), findings));
        }
        var services = network("serviceSubnet", "serviceSubnet", draft.serviceSubnet(), "10.96.0.0/12", findings);
        services.ifPresent(s -> serviceSize("serviceSubnet", s, findings));
        if (pods.isPresent() && services.isPresent() && overlap(pods.get(), services.get())) {
            findings.error(
                    "serviceSubnet",
                    services.get() + " overlaps the pod network " + pods.get(),
                    "use networks that do not overlap");
        }
        pods.ifPresent(p -> hosts("network", p, draft, findings));
        services.ifPresent(s -> hosts("serviceSubnet", s, draft, findings));
    }

    static Optional<IPAddress> network(String where, String path, String text, String example, Findings findings) {
        var network = Ip.network(text);
        if (network.isEmpty() && text.contains(",")) {
            findings.error(
                    where,
                    Shown.quoted(text) + " is more than one network",
                    Remedies.of(
                            Remedies.manual("give one network here"),
                            "; for both IPv4 and IPv6, set the second family with ",
                            findings.edit(Remedy.SET_DUAL_STACK)));
            return network;
        }
        if (network.isEmpty()) {
            var remedy = Ip.interfaceAddress(text)
                    .map(a -> a.toPrefixBlock().toCanonicalString())
                    .map(meant -> KeyEdits.set(path, meant).as("write the network as " + meant))
                    .orElse(Remedies.of(
                            Ip.address(text).isPresent()
                                    ? "add a / and the prefix length to " + text
                                    : "give the network's first address, a / and its prefix length"));
            findings.error(where, Shown.quoted(text) + " is not a network in CIDR form", remedy);
            return network;
        }
        RESERVED.stream()
                .filter(r -> overlap(r, network.get()))
                .findFirst()
                .ifPresent(r -> findings.error(
                        where,
                        network.get() + " overlaps the reserved network " + r,
                        "use a private network, for example " + example));
        return network;
    }

    static void shares(String where, int share, IPAddress pods, Draft draft, Findings findings) {
        int whole = pods.getNetworkPrefixLength();
        int nodes = draft.masters().size() + draft.workers().size();
        if (share > pods.getBitCount() - 2 || share < 1) {
            findings.error(
                    where + ".nodePrefix",
                    "/" + share + " leaves a node no addresses for pods",
                    "use a shorter prefix, for example " + (pods.isIPv4() ? "24" : "64"));
        } else if (share - whole > 16) {
            findings.error(
                    where + ".nodePrefix",
                    "/" + share + " divides " + pods + " into more node subnets than Kubernetes supports",
                    "use at most " + (whole + 16));
        } else if (share < whole || 1L << (share - whole) < nodes) {
            findings.error(
                    where,
                    nodes + " nodes need a /" + share + " subnet each, but " + pods + " has room for "
                            + (share < whole ? 0 : 1L << (share - whole)),
                    "use a larger network or a longer " + findings.syntax(Remedy.NODE_PREFIX));
        }
    }

    /**
     * kubeadm 1.21 and 1.22 assume node subnets of /24, or /64 in IPv6, whatever is set: they read flags that kube-controller-manager
     * refuses for one family until 1.23.
     */
    private static void defaultShares(IPAddress pods, Draft draft, Findings findings) {
        var version = draft.version().filter(v -> v.atLeast(1, 21) && !v.atLeast(1, 23));
        var manager = draft.kubeadm().extraArgs(Kubeadm.Component.CONTROLLER_MANAGER);
        int share = pods.isIPv4() ? 24 : 64;
        int whole = pods.getNetworkPrefixLength();
        if (version.isPresent()
                && !"false".equals(manager.get("allocate-node-cidrs"))
                && (whole > share || share - whole > 16)) {
            findings.error(
                    "network",
                    "kubeadm " + version.get() + " refuses " + pods + ", because the prefix length must be "
                            + (share - 16) + " to " + share,
                    "use a network of that size, or Kubernetes 1.23 or later");
        }
    }

    private static void settings(Cni cni, Findings findings) {
        cni.image().ifPresent(i -> findings.image("network.image", i));
        cni.pluginImage().ifPresent(i -> findings.image("network.pluginImage", i));
        if (cni.kind() != Cni.Kind.FLANNEL
                && (cni.image().isPresent()
                        || cni.pluginImage().isPresent()
                        || !cni.backend().equals("vxlan"))) {
            findings.error(
                    "network",
                    "image, pluginImage and backend are settings of flannel, but the network is not flannel",
                    Remedies.either(
                            KeyEdits.removeAll("these settings", "image", "pluginImage", "backend"),
                            "use " + findings.syntax(Remedy.FLANNEL)));
        } else if (!BACKENDS.contains(cni.backend())) {
            findings.error(
                    "network.backend",
                    Shown.quoted(cni.backend()) + " is not a flannel backend that kha supports",
                    "use vxlan or host-gw");
        }
    }

    private static void policies(Cni cni, Draft draft, Findings findings) {
        cni.policyImage().ifPresent(i -> findings.image("network.policyImage", i));
        if (cni.kind() == Cni.Kind.NONE) {
            if (cni.enforcePolicies().isPresent() || cni.policyImage().isPresent()) {
                findings.error(
                        "network",
                        "enforcePolicies and policyImage are settings of flannel and the bridge, but the network is "
                                + cni.name(),
                        KeyEdits.removeAll(
                                "these settings; the CNI plugin decides whether NetworkPolicies are enforced",
                                "enforcePolicies",
                                "policyImage"));
            }
        } else if (cni.enforcePolicies().orElse(false)) {
            if (draft.binaries() != null && draft.binaries().flanneld().isPresent()) {
                findings.error(
                        "network.enforcePolicies",
                        "kha cannot enforce NetworkPolicies where flanneld is a systemd unit",
                        Remedies.either(KeyEdits.remove("this setting"), "build the cluster with flannel in pods"));
            } else if (draft.version()
                    .filter(v -> !v.atLeast(1, PolicyController.SINCE))
                    .isPresent()) {
                findings.error(
                        "network.enforcePolicies",
                        "the NetworkPolicy controller needs Kubernetes 1." + PolicyController.SINCE + " or later",
                        KeyEdits.remove("this setting until the cluster is upgraded"));
            }
        }
    }

    private static void mtu(int mtu, Cni cni, Draft draft, Findings findings) {
        int least = cni.podSubnet().contains(":") || draft.dualStack() != null ? 1280 : 576;
        if (cni.kind() != Cni.Kind.BRIDGE) {
            findings.error(
                    "network.mtu",
                    "the MTU can be set only for the bridge network, which this cluster does not use",
                    KeyEdits.remove("it"));
        } else if (mtu < least || mtu > 65_535) {
            findings.error(
                    "network.mtu", "pods cannot have an MTU of " + mtu, "give a number from " + least + " to 65535");
        }
    }

    private static void version(NetworkChart project, Chart chart, Findings findings) {
        var where = "network." + project;
        var version = NetworkChart.version(chart).filter(_ -> chart.version().matches("v?[0-9.]+"));
        if (version.isEmpty()) {
            findings.error(
                    where,
                    Shown.quoted(chart.version().replaceFirst("^v", "")) + " is not a release of " + project,
                    "give all three parts of its version, such as " + project.example()
                            + (chart.version().contains("/") ? ", and the pod network as podSubnet" : ""));
        } else if (version.get().compareTo(project.oldest()) < 0) {
            findings.error(
                    where,
                    "kha supports the chart values of " + project + " from " + project.oldest()
                            + " on, but the version is " + version.get(),
                    "use a later release, or give the chart with your own values: "
                            + findings.syntax(Remedy.NETWORK_CHART));
        } else if (!project.knows(version.get())) {
            findings.warning(
                    where,
                    project + " " + version.get() + " is newer than " + project.newest()
                            + ", the newest version that this kha knows, and gets the same chart values",
                    "read the release notes and try this version on a test cluster first, or use a newer kha");
        }
    }

    private static void manifest(Cni cni, Findings findings) {
        if (cni.name().equals("install") && cni.addons().isEmpty()) {
            findings.error("network.install", "the list is empty", "list the network's charts and manifests");
        } else if (!ReadErrors.of(cni).isEmpty()) {
            findings.manifest(
                    "network.manifest",
                    ReadErrors.code(cni),
                    ReadErrors.of(cni),
                    "give the file, the URL or the text of a network's manifest, such as Calico's");
        } else if (ServiceProxyCheck.isOfManifests(cni)
                && !PodSubnetPlaced.in(NetworkAddons.texts(cni), cni).found()) {
            findings.warning(
                    "network." + cni.name(),
                    "kha cannot find where the manifest sets the pod CIDR " + cni.podSubnet(),
                    "if the CNI plugin does not use each node's podCIDR, write {podSubnet} in place of the pod CIDR in the manifest");
        }
    }

    static void serviceSize(String where, IPAddress services, Findings findings) {
        int bits = services.getBitCount() - services.getNetworkPrefixLength();
        if (bits > 20 || bits < 4) {
            findings.error(
                    where,
                    services + " is too " + (bits < 4 ? "small" : "large"),
                    "use a prefix length from " + (services.getBitCount() - 20) + " to "
                            + (services.getBitCount() - 4));
        }
    }

    private static void hosts(String where, IPAddress network, Draft draft, Findings findings) {
        var families = draft.hosts().stream()
                .flatMap(h -> Ip.address(h.address()).stream())
                .map(IPAddress::isIPv4)
                .collect(Collectors.toSet());
        if (families.equals(Set.of(!network.isIPv4()))) { // HostCheck reports hosts of both families
            findings.error(
                    where,
                    network + " is not of the same IP family as the hosts' addresses",
                    "use IPv4 for all, or IPv6 for all; the other family belongs in "
                            + findings.syntax(Remedy.DUAL_STACK));
            return;
        }
        draft.hosts().stream()
                .filter(h -> Ip.address(h.address()).filter(network::contains).isPresent())
                .findFirst()
                .ifPresent(h -> report(
                        where,
                        network + " contains the address of " + Shown.plain(h.name()) + ", " + h.address(),
                        findings));
        var endpoint = draft.endpoint();
        if (endpoint == null) {
            return;
        }
        var lan = endpoint.vip()
                .flatMap(v -> Ip.interfaceAddress(v.notation()))
                .map(IPAddress::toPrefixBlock)
                .or(() -> Ip.address(endpoint.address()));
        lan.filter(l -> overlap(l, network))
                .ifPresent(l -> report(where, network + " overlaps the network of the endpoint, " + l, findings));
    }

    /** Pods get every address of their network, services single ones: such clusters work until one gets the address of a host. */
    static void report(String where, String what, Findings findings) {
        var remedy = "use a network that contains no host and no endpoint";
        if (where.endsWith("serviceSubnet")) {
            findings.warning(
                    where, what + "; a service may get that address, and then pods do not reach the host", remedy);
        } else {
            findings.error(where, what, remedy);
        }
    }

    static boolean overlap(IPAddress a, IPAddress b) {
        return a.isIPv4() == b.isIPv4() && Objects.nonNull(a.intersect(b));
    }
}
