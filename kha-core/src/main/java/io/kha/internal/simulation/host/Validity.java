package io.kha.internal.simulation.host;

import io.kha.internal.pki.BadPemException;
import io.kha.internal.pki.CertificateText;
import io.kha.internal.pki.Lifetimes;
import io.kha.internal.pki.Lifetimes.Lifetime;
import io.kha.testing.SimulatedHost;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The certificates in a host's files, and how long they are valid. Reading one is slow, so each is read once. Guarded by the fleet's lock. */
public final class Validity {
    private final SimulatedHost host;
    private final Map<String, Optional<Lifetime>> known = new HashMap<>();

    private final Map<String, PemFile> parsed = new HashMap<>();

    Validity(SimulatedHost host) {
        this.host = host;
    }

    /** The lifetime of the certificate in a file or kubeconfig; empty if there is none, or only a placeholder. */
    public Optional<Lifetime> of(String path) {
        return known.computeIfAbsent(HostParts.of(host).files.followed(path), Validity::read);
    }

    private static Optional<Lifetime> read(String text) {
        var pem = CertificateText.in(text);
        try {
            return pem.isEmpty() ? Optional.empty() : Optional.of(Lifetimes.first(pem));
        } catch (BadPemException _) {
            return Optional.empty(); // programs of the simulation do not look at what a file holds
        }
    }

    /** The certificates and keys in a file or kubeconfig. */
    public PemFile pem(String path) {
        return parsed.computeIfAbsent(HostParts.of(host).files.followed(path), PemFile::of);
    }

    public boolean expired(String path) {
        return of(path).filter(life -> !life.end().isAfter(host.fleet().clock().instant()))
                .isPresent();
    }
}
