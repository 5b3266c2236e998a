package io.kha.internal.definition;

import static io.kha.internal.definition.Scalars.NUMBER;
import static io.kha.internal.definition.Scalars.TEXT;
import static io.kha.internal.definition.Scalars.word;

import io.kha.Endpoint;
import io.kha.ExistingEndpoint;
import io.kha.Nginx;
import io.kha.NodeProxy;
import io.kha.Vip;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.util.Ip;
import io.kha.internal.util.YesNo;
import java.util.Optional;
import java.util.regex.Pattern;

/** The keys for the address of the Kubernetes API. */
final class EndpointSettings {
    private static final Pattern HOST_AND_PORT = Pattern.compile("(?:https://)?([\\w-]+\\.[\\w.-]+)(?::([0-9]+))?/?");

    private static final Section<Nginx, Nginx> NGINX = Section.of(
                    () -> Endpoint.vip("").loadBalancer())
            .optional(
                    "mode",
                    "packaged",
                    "How nginx runs: in a Docker container, or as the distribution's package. Default: container if the runtime is Docker, otherwise packaged.",
                    word(container -> container ? "container" : "packaged", true, false),
                    Nginx::inContainer,
                    (nginx, container) -> container ? nginx.container() : nginx.packaged())
            .key(
                    "image",
                    Nginx.IMAGE,
                    "The nginx container image, as a full name with a tag. Default: " + Nginx.IMAGE + ".",
                    TEXT,
                    Nginx::image,
                    Nginx::image);

    private static final Section<Vip, Vip> VIP = Section.<Vip, String>by(
                    "",
                    "vip",
                    "192.168.60.80",
                    "A virtual IP (VIP): an unused address that keepalived moves between the masters. A prefix length is optional.",
                    TEXT,
                    Vip::notation,
                    Endpoint::vip)
            .key(
                    "on",
                    "eth0",
                    "The masters' network interface for the virtual IP. Default: the interface with the host's own address.",
                    TEXT,
                    Vip::interfaceName,
                    Vip::on)
            .key(
                    "port",
                    "8443",
                    "The port of the Kubernetes API on the virtual IP. Default: 8443.",
                    NUMBER,
                    Vip::port,
                    Vip::port)
            .key(
                    "healthPort",
                    "8442",
                    "The port on which keepalived checks the health of the nginx load balancer. Default: 8442.",
                    NUMBER,
                    Vip::healthPort,
                    Vip::healthPort)
            .key(
                    "routerId",
                    "80",
                    "The VRRP virtual router id, 1 to 255. Default: the last byte of the address.",
                    NUMBER,
                    Vip::routerId,
                    Vip::routerId)
            .key(
                    "nginx",
                    "{mode: packaged}",
                    "The nginx load balancer behind the virtual IP.",
                    new SectionCodec<>(NGINX),
                    Vip::loadBalancer,
                    (vip, nginx) -> vip.nginx(_ -> nginx));

    private static final Section<NodeProxy, NodeProxy> NODE_PROXY = Section.<NodeProxy, Integer>by(
                    Endpoint.nodeProxy().port(),
                    "nodeProxy",
                    "8443",
                    "Runs a local load balancer for the API servers on every node, on this port of 127.0.0.1. Writing only the word nodeProxy as the endpoint selects port 8443.",
                    new AdvisingCodec<>(
                            NUMBER, "nodeProxy expects the port number of the proxy", EndpointSettings::switched),
                    NodeProxy::port,
                    port -> Endpoint.nodeProxy().port(port))
            .key(
                    "nginx",
                    "{mode: packaged}",
                    "The nginx that serves as the local load balancer on every node.",
                    new SectionCodec<>(NGINX),
                    NodeProxy::loadBalancer,
                    (proxy, nginx) -> proxy.nginx(_ -> nginx));

    private static final Section<Endpoint, Endpoint> EXISTING = Section.<Endpoint, String>by(
                    "",
                    "existing",
                    "lb.example.org",
                    "The address or DNS name of your own load balancer.",
                    TEXT,
                    Endpoint::address,
                    address -> Endpoint.existing(address, 6443))
            .required(
                    "port",
                    "6443",
                    "The port of the load balancer.",
                    NUMBER,
                    Endpoint::port,
                    (endpoint, port) -> Endpoint.existing(endpoint.address(), port));

    static final ChoiceCodec<Endpoint> ENDPOINT = ChoiceCodec.<Endpoint>correcting(EndpointSettings::meant)
            .or(VIP, Endpoint::vip)
            .or(NODE_PROXY, endpoint -> endpoint instanceof NodeProxy proxy ? Optional.of(proxy) : Optional.empty())
            .or(EXISTING, endpoint -> Optional.of(endpoint).filter(ExistingEndpoint.class::isInstance))
            .or("nodeProxy", Endpoint.nodeProxy());

    private EndpointSettings() {}

    private static Optional<Remedies> switched(Value value) {
        var text = Meant.text(value);
        return (value.isEmpty() || YesNo.isYes(text)) && Meant.number(text).isEmpty()
                ? Optional.of(KeyEdits.set(KeyEdits.HERE, 8443)
                        .as("write endpoint: nodeProxy, or nodeProxy: 8443 beside other keys"))
                : Optional.empty();
    }

    /** An address may be either kind; a name can only be a load balancer's. */
    private static Optional<Correction> meant(String text) {
        if (Ip.interfaceAddress(text).isPresent()) {
            return Optional.of(Correction.of("{vip: " + text + "}"));
        }
        var url = HOST_AND_PORT.matcher(text);
        boolean parts = url.matches();
        var host = parts ? url.group(1) : text;
        var port = parts && url.group(2) != null ? ", port: " + url.group(2) : "";
        var existing = "{existing: " + host + (port.isEmpty() ? ", port: ..." : port) + "}";
        return Ip.address(host).isPresent()
                ? Optional.of(Correction.choice(
                        "{vip: " + host + port + "} for a free address, or " + existing + " for a load balancer"))
                : Optional.of(Correction.of(existing)).filter(_ -> parts);
    }
}
