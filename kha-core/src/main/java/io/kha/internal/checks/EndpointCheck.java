package io.kha.internal.checks;

import inet.ipaddr.IPAddress;
import io.kha.Endpoint;
import io.kha.ExistingEndpoint;
import io.kha.Host;
import io.kha.Nginx;
import io.kha.NodeProxy;
import io.kha.Vip;
import io.kha.internal.model.Draft;
import io.kha.internal.nodes.Runtimes;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.util.Ip;
import io.kha.internal.util.NameForms;
import io.kha.internal.util.Shown;
import io.kha.transport.Engine;
import java.util.Collection;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks that clients can reach the endpoint, and that a VIP can move between the masters. */
final class EndpointCheck implements Check {
    @Override
    public void check(Draft draft, Findings findings) {
        Endpoint endpoint = draft.endpoint();
        if (endpoint == null) {
            if (draft.masters().size() > 1) {
                findings.error(
                        "endpoint",
                        "several masters need a common address for the Kubernetes API",
                        Remedies.of("set an endpoint, for example ", findings.edit(Remedy.SET_VIP))
                                .orAfter(", ", "or in a cloud ", findings.edit(Remedy.NODE_PROXY)));
            }
            return;
        }
        findings.port(
                endpoint instanceof NodeProxy && findings.document ? "endpoint.nodeProxy" : "endpoint.port",
                endpoint.port());
        switch (endpoint) {
            case Vip vip -> {
                settings(vip, draft, findings);
                var address = Ip.address(vip.address());
                if (address.isPresent() && wellFormed(vip)) {
                    place(vip, address.get(), draft, findings);
                } else {
                    findings.error(
                            "endpoint",
                            Shown.quoted(vip.notation()) + " "
                                    + Ip.trouble(vip.address()).orElse("has a malformed prefix length"),
                            Corrections.vip(vip.notation()));
                }
            }
            case NodeProxy proxy -> nginx(proxy.loadBalancer(), draft, findings);
            case ExistingEndpoint existing -> existing(existing, draft, findings);
        }
    }

    private static void existing(ExistingEndpoint endpoint, Draft draft, Findings findings) {
        if (Ip.trouble(endpoint.address()).isPresent() && !NameForms.dnsName(endpoint.address())) {
            findings.error(
                    "endpoint",
                    Shown.quoted(endpoint.address()) + " is neither an address nor a DNS name",
                    "use the load balancer's address or name, without a port");
        } else if (draft.masters().size() > 1) {
            at(Ip.address(endpoint.address()), draft.masters())
                    .forEach(master -> findings.warning(
                            "endpoint",
                            endpoint.address() + " is the address of " + Shown.plain(master.name())
                                    + ", so the API is unavailable when that master fails",
                            "use the address of a load balancer, or " + findings.syntax(Remedy.ANY_VIP)));
        }
    }

    private static boolean wellFormed(Vip vip) {
        return !vip.notation().contains("/")
                || Ip.interfaceAddress(vip.notation())
                        .filter(a -> a.getNetworkPrefixLength() > 0)
                        .isPresent();
    }

    private static void settings(Vip vip, Draft draft, Findings findings) {
        if (!vip.interfaceName().isEmpty() && !NameForms.interfaceName(vip.interfaceName())) {
            findings.error(
                    "endpoint.on",
                    Shown.quoted(vip.interfaceName()) + " is not a network interface's name",
                    "use at most 15 of a-z, A-Z, 0-9, ., _ and -");
        }
        if (vip.routerId() < 1 || vip.routerId() > 255) {
            findings.error("endpoint.routerId", vip.routerId() + " is not a virtual router id", "use 1 to 255");
        }
        findings.port("endpoint.healthPort", vip.healthPort());
        nginx(vip.loadBalancer(), draft, findings);
        if (draft.masters().size() == 1) {
            findings.warning(
                    "endpoint",
                    "a VIP has no second master to move to",
                    Remedies.either(
                            "define three masters", Remedies.manual("remove the endpoint before the first apply")));
        }
    }

    private static void nginx(Nginx nginx, Draft draft, Findings findings) {
        findings.image("endpoint.nginx.image", nginx.image());
        if (nginx.inContainer().orElse(false) && draft.uses(Engine.CONTAINERD)) {
            findings.error(
                    "endpoint.nginx",
                    "nginx in a container needs Docker, but the runtime is containerd",
                    Remedies.of("use ", findings.edit(Remedy.NGINX_PACKAGED)));
        }
        if (!nginx.image().equals(Nginx.IMAGE)
                && draft.effectiveRuntime()
                        .filter(r -> !Runtimes.runs(r, nginx))
                        .isPresent()) {
            findings.error(
                    "endpoint.nginx.image",
                    "nginx runs from the distribution's package, which uses no image",
                    Remedies.either(
                            KeyEdits.remove("the image"), "use Docker and " + findings.syntax(Remedy.NGINX_CONTAINER)));
        }
    }

    private static void place(Vip vip, IPAddress address, Draft draft, Findings findings) {
        at(Optional.of(address), draft.hosts())
                .forEach(host -> findings.error(
                        "endpoint",
                        address + " is the address of " + Shown.plain(host.name()),
                        "use an address that no host has"));
        boolean given = vip.prefix() < address.getBitCount();
        int prefix = given ? vip.prefix() : address.isIPv4() ? 24 : 64;
        IPAddress network = address.toPrefixBlock(prefix);
        if (given && isEdge(address, network, prefix)) {
            findings.error(
                    "endpoint",
                    address + " cannot be a host address in " + network,
                    "use another address of this network");
        }
        for (Host master : draft.masters()) {
            var at = Ip.address(master.address());
            if (at.isEmpty() || network.contains(at.get())) {
                continue;
            }
            if (at.get().isIPv4() != address.isIPv4()) {
                findings.error(
                        "endpoint",
                        address + " is not of the same IP family as the masters' addresses",
                        "use IPv4 for both, or IPv6 for both");
            } else if (given) {
                findings.error(
                        "endpoint",
                        Shown.plain(master.name()) + " at " + at.get() + " is outside of " + network,
                        "use an address and a prefix length of the masters' network");
            } else {
                outside(address, at.get(), network, master, findings);
            }
            return;
        }
    }

    /** Warns of a VIP without a prefix length that is outside of the usual network size. */
    private static void outside(IPAddress vip, IPAddress at, IPAddress like, Host master, Findings findings) {
        int prefix = like.getNetworkPrefixLength();
        int larger = prefix / 8 * 8;
        while (larger > 0 && !vip.toPrefixBlock(larger).contains(at)) {
            larger -= 8;
        }
        findings.warning(
                "endpoint",
                vip + " is not in the same /" + prefix + " as " + Shown.plain(master.name()) + " at " + at
                        + ", and a VIP works only in the masters' network",
                "use a free address of that network"
                        + (larger == 0
                                ? ""
                                : "; if the network is larger, add its prefix length, for example "
                                        + findings.syntax(Remedy.VIP_PREFIX, vip, larger)));
    }

    /** The hosts with this address; none if the endpoint is a DNS name. */
    private static Stream<Host> at(Optional<IPAddress> address, Collection<Host> hosts) {
        return hosts.stream().filter(host -> address.isPresent() && address.equals(Ip.address(host.address())));
    }

    /** Whether this is the network's own address or its broadcast address. */
    static boolean isEdge(IPAddress address, IPAddress network, int prefix) {
        boolean room = address.getBitCount() - prefix > 1;
        return room
                && (address.equals(network.getLower().withoutPrefixLength())
                        || (address.isIPv4()
                                && address.equals(network.getUpper().withoutPrefixLength())));
    }
}
