package io.kha.internal.simulation.host;

import io.kha.internal.pki.Leaf;
import io.kha.internal.pki.LeafRequest;
import io.kha.internal.util.LineEndings;
import io.kha.testing.SimulatedHost;
import java.util.stream.Stream;

/** The authorities that hosts have: what they issue, and whether hosts would refuse each other's certificates. Called with the fleet's lock held. */
public final class Trust {
    public static final String PKI = "/etc/kubernetes/pki/";
    private static final String END = "-----END CERTIFICATE-----";

    private Trust() {}

    /** Whether both hosts have an authority's file in Kubernetes' folder, without a certificate in common. */
    public static boolean differ(SimulatedHost one, SimulatedHost other, String file) {
        var ones = LineEndings.toLf(one.text(PKI + file));
        var others = LineEndings.toLf(other.text(PKI + file));
        return !ones.isEmpty()
                && !others.isEmpty()
                && !ones.equals(others)
                && Stream.of(ones.strip().split(END)).map(String::strip).noneMatch(others::contains);
    }

    /** The first certificate or key of a host's file. kubeadm reads no other. */
    public static String first(SimulatedHost host, String file) {
        return host.text(PKI + file).split("(?<=-----\n)(?=-----BEGIN)", 2)[0];
    }

    /** Requests a certificate from an authority on a host. */
    public static Leaf issue(SimulatedHost host, LeafRequest request, String authority) {
        var path = PKI + authority;
        return FleetParts.of(host).clients.of(request, host.text(path + ".crt"), host.text(path + ".key"));
    }
}
