package io.kha.internal.simulation.kubernetes;

import io.kha.internal.simulation.base.Flags;
import io.kha.testing.Launch;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A pod's service account token, without its signature. An API server issues it as its first issuer and for all its audiences, which
 * are its issuers unless a flag names others.
 */
public record Token(String issuer, List<String> audiences) {
    /** Stands for kubeadm's issuer, which the simulated manifests leave out. */
    private static final String USUAL = "https://kubernetes.default.svc.cluster.local";

    public static Token issuedBy(Launch apiserver) {
        var issuers = issuers(apiserver.argv());
        var audiences = Flags.values(apiserver.argv(), "--api-audiences").stream()
                .flatMap(list -> Stream.of(list.split(",", -1)))
                .toList();
        return new Token(issuers.getFirst(), audiences.isEmpty() ? issuers : audiences);
    }

    public boolean isAcceptedBy(Launch apiserver) {
        return issuers(apiserver.argv()).contains(issuer)
                && !Collections.disjoint(audiences, issuedBy(apiserver).audiences());
    }

    /** An API server does not start with an issuer that is given twice. */
    static boolean hasIssuerTwice(Launch apiserver) {
        var issuers = issuers(apiserver.argv());
        return Set.copyOf(issuers).size() < issuers.size();
    }

    static List<String> issuers(List<String> argv) {
        var given = Flags.values(argv, "--service-account-issuer");
        return given.isEmpty() ? List.of(USUAL) : given;
    }
}
