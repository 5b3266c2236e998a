package io.kha.internal.simulation.kubernetes;

import io.kha.internal.pki.CertificateText;
import io.kha.internal.pki.LeafCheck;
import io.kha.internal.pki.Lifetimes;
import io.kha.internal.simulation.host.HostParts;
import io.kha.internal.simulation.host.Processes;
import io.kha.internal.util.Ip;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import java.util.Optional;

/** The port on which a kubelet serves. It keeps the certificate that it has started with, as before 1.32. */
final class KubeletPort {
    static final String NUMBER = "10250";

    private KubeletPort() {}

    /** The kubelet that answers at an address. */
    static Optional<SimulatedHost> at(SimulatedFleet fleet, String address) {
        return fleet.hosts().stream()
                .filter(host -> (host.address().equals(address)
                                || HostParts.of(host).addresses.contains(address))
                        && host.reachable()
                        && host.unit("kubelet.service").isActive())
                .findFirst();
    }

    /** Why a client that trusts these authorities refuses the kubelet at an address; empty if it does not. */
    static Optional<String> refusal(SimulatedHost kubelet, String address, String authorities) {
        var certificate = CertificateText.in(HostParts.of(kubelet).kubeletCertificate);
        String reason = null;
        if (!LeafCheck.isLeafOf(certificate, authorities)) {
            reason = "certificate signed by unknown authority";
        } else if (!Lifetimes.first(certificate)
                .end()
                .isAfter(kubelet.fleet().clock().instant())) {
            reason = "certificate has expired or is not yet valid";
        } else if (!LeafCheck.names(certificate).contains(Ip.canonical(address))) {
            reason = "certificate is valid for " + String.join(", ", LeafCheck.names(certificate)) + ", not " + address;
        }
        return Optional.ofNullable(reason).map("tls: failed to verify certificate: x509: "::concat);
    }

    /** The same for an apiserver, which checks only if it has an authority for that. */
    static Optional<String> refusal(SimulatedHost kubelet, String address, ApiServer client) {
        return Processes.of(client.host(), "kube-apiserver").stream()
                .map(launch -> launch.flag("kubelet-certificate-authority"))
                .filter(file -> !file.isEmpty())
                .findFirst()
                .flatMap(file -> refusal(
                        kubelet, address, HostParts.of(client.host()).files.followed(file)));
    }
}
