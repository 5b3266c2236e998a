package io.kha.internal.checks;

import inet.ipaddr.IPAddress;
import io.kha.DualStack;
import io.kha.Host;
import io.kha.Kubeadm.Component;
import io.kha.internal.model.Draft;
import io.kha.internal.model.NetworkAddons;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.util.Ip;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import java.util.HashMap;

/** Checks the second family of addresses: its networks, that every node has an address in it, and that the cluster can have two. */
final class DualStackCheck implements Check {
    private static final String WHERE = "dualStack";
    private static final String PODS = WHERE + ".podSubnet";
    private static final String SERVICES = WHERE + ".serviceSubnet";
    private static final String ADDRESSES = WHERE + ".addresses";

    @Override
    public void check(Draft draft, Findings findings) {
        var dual = draft.dualStack();
        if (dual == null) {
            return;
        }
        var family = family(draft);
        boolean six = family.equals("IPv6");
        var pods = NetworkCheck.network(
                        PODS, PODS, dual.podSubnet(), six ? "fd00:10:244::/56" : "10.244.0.0/16", findings)
                .filter(network -> isSecond(PODS, network, family, findings));
        var services = NetworkCheck.network(
                        SERVICES, SERVICES, dual.serviceSubnet(), six ? "fd00:10:96::/112" : "10.96.0.0/12", findings)
                .filter(network -> isSecond(SERVICES, network, family, findings));
        pods.ifPresent(network -> NetworkCheck.shares(WHERE, dual.nodePrefix(), network, draft, findings));
        services.ifPresent(network -> NetworkCheck.serviceSize(SERVICES, network, findings));
        if (pods.isPresent() && services.isPresent() && NetworkCheck.overlap(pods.get(), services.get())) {
            findings.error(
                    SERVICES,
                    services.get() + " overlaps the pod network " + pods.get(),
                    "use networks that do not overlap");
        }
        pods.ifPresent(network -> withoutHosts(PODS, network, dual, findings));
        services.ifPresent(network -> withoutHosts(SERVICES, network, dual, findings));
        addresses(dual, family, findings);
        nodes(draft, dual, family, findings);
        others(draft, dual, findings);
    }

    /** The family that the hosts' addresses are not of. Where all hosts have DNS names, the services' network tells. */
    private static String family(Draft draft) {
        var first = draft.hosts().stream()
                .map(Host::address)
                .filter(address -> Ip.address(address).isPresent())
                .findFirst();
        return first.orElse(draft.serviceSubnet()).contains(":") ? "IPv4" : "IPv6";
    }

    private static boolean isSecond(String where, IPAddress address, String family, Findings findings) {
        boolean second = address.isIPv6() == family.equals("IPv6");
        if (!second) {
            findings.error(
                    where,
                    address + " is of the same IP family as the hosts' first addresses",
                    "use " + family + " here");
        }
        return second;
    }

    private static void withoutHosts(String where, IPAddress network, DualStack dual, Findings findings) {
        dual.addresses().entrySet().stream()
                .filter(entry ->
                        Ip.address(entry.getValue()).filter(network::contains).isPresent())
                .findFirst()
                .ifPresent(entry -> NetworkCheck.report(
                        where,
                        network + " contains the address of " + Shown.plain(entry.getKey()) + ", " + entry.getValue(),
                        findings));
    }

    private static void addresses(DualStack dual, String family, Findings findings) {
        dual.addresses().forEach((host, address) -> {
            var where = ADDRESSES + "." + Shown.plain(host);
            Ip.trouble(address)
                    .or(() -> Ip.address(address).filter(IPAddress::isLoopback).map(_ -> "is a loopback address"))
                    .ifPresentOrElse(
                            trouble -> findings.error(
                                    where,
                                    Shown.quoted(address) + " " + trouble,
                                    "give the host's " + family
                                            + " address that the other hosts reach, without a prefix length"),
                            () -> isSecond(where, Ip.address(address).orElseThrow(), family, findings));
        });
    }

    /** Entries of other hosts do no harm, so a definition can drop a host and keep its entry. */
    private static void nodes(Draft draft, DualStack dual, String family, Findings findings) {
        var owners = new HashMap<String, Host>();
        for (var node : Lists.concat(draft.masters(), draft.workers())) {
            var name = Shown.plain(node.name());
            var address = dual.addressOf(node);
            var owner = address.map(own -> owners.putIfAbsent(own, node)).filter(other -> !other.equals(node));
            if (address.isEmpty()) {
                findings.error(ADDRESSES, name + " has no " + family + " address", remedy(name, findings));
            } else if (owner.isPresent()) {
                findings.error(
                        ADDRESSES,
                        name + " and " + Shown.plain(owner.get().name()) + " have the same address, "
                                + Shown.plain(address.get()),
                        "give each host its own address");
            }
        }
        for (var host : draft.leaving()) {
            if (dual.addressOf(host).isEmpty()) {
                var name = Shown.plain(host.name());
                findings.warning(
                        ADDRESSES,
                        "the leaving host " + name + " has no " + family + " address, so its pods may lose " + family
                                + " before they are drained, and firewalld keeps trusting that address",
                        "if the host is a node, " + remedy(name, findings));
            }
        }
    }

    private static String remedy(String host, Findings findings) {
        return "add " + findings.syntax(Remedy.SECOND_ADDRESS, host) + " with the address that the host has";
    }

    private static void others(Draft draft, DualStack dual, Findings findings) {
        draft.version()
                .filter(version -> !new Release(version).hasDualStack())
                .ifPresent(version -> findings.error(
                        WHERE,
                        "Kubernetes " + version + " has no stable dual stack",
                        "use Kubernetes 1.23 or later, or one IP family"));
        if (draft.cloudProvider() != null && VersionCheck.lacks(draft, Release::cloudTakesTwoAddresses)) {
            findings.error(
                    WHERE,
                    "before Kubernetes 1.29, a kubelet with a cloud provider refuses two addresses",
                    "use Kubernetes 1.29 or later, or one IP family");
        }
        if (draft.binaries() != null && draft.binaries().flanneld().isPresent()) {
            findings.error(
                    WHERE,
                    "flanneld as a systemd unit supports only IPv4",
                    KeyEdits.remove("flanneld, so that flannel runs in pods", "binaries.flanneld"));
        }
        if (draft.kubeadm().extraArgs(Component.CONTROLLER_MANAGER).containsKey("node-cidr-mask-size")) {
            findings.error(
                    WHERE,
                    "kube-controller-manager refuses the flag node-cidr-mask-size in a dual-stack cluster",
                    KeyEdits.remove("the flag", "kubeadm.extraArgs.controllerManager.node-cidr-mask-size")
                            .and(Remedies.manual(", and set nodePrefix of the network and of dualStack")));
        }
        var network = draft.network();
        if (network != null
                && ServiceProxyCheck.isOfManifests(network)
                && !NetworkAddons.texts(network).contains(dual.podSubnet())) {
            findings.warning(
                    "network." + network.name(),
                    "the manifest does not name the second pod CIDR " + Shown.plain(dual.podSubnet()),
                    "turn on both IP families in the manifest, and write the second pod CIDR there unless the CNI plugin uses each node's podCIDRs");
        }
    }
}
