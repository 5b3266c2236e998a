package io.kha.testing;

import java.util.stream.Stream;

/** Whether hosts would refuse each other's certificates. Called with the fleet's lock held. */
final class Trust {
    private static final String END = "-----END CERTIFICATE-----";

    private Trust() {}

    /** Whether both hosts have an authority's file in Kubernetes' folder, without a certificate in common. */
    static boolean differ(SimulatedHost one, SimulatedHost other, String file) {
        var ones = one.text(KubeadmNode.PKI + file);
        var others = other.text(KubeadmNode.PKI + file);
        return !ones.isEmpty()
                && !others.isEmpty()
                && !ones.equals(others)
                && Stream.of(ones.strip().split(END)).map(String::strip).noneMatch(others::contains);
    }
}
