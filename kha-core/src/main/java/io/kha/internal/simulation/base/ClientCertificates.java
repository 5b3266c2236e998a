package io.kha.internal.simulation.base;

import io.kha.Secret;
import io.kha.internal.pki.BadPemException;
import io.kha.internal.pki.CertificateAuthority;
import io.kha.internal.pki.Issuer;
import io.kha.internal.pki.Leaf;
import io.kha.internal.pki.LeafRequest;
import io.kha.internal.pki.Profile;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Signs certificates for the simulated kubeadm. Signing is slow, so all share one key, and equal requests on one day share a certificate. */
public final class ClientCertificates {
    /** The placeholder for certificates that no authority signs. */
    public static final Leaf NONE = new Leaf("simulated", Secret.of("simulated"));

    private final Issuer issuer;
    private final Clock clock;
    private final Map<List<Object>, Leaf> made = new HashMap<>();

    @Nullable
    private KeyPair key;

    public ClientCertificates(CheapKeys keys, Clock clock) {
        this.issuer = new Issuer(new SecureRandom(), () -> {
            if (key == null) {
                key = keys.next();
            }
            return key;
        });
        this.clock = clock;
    }

    /** Returns a signed certificate, or {@link #NONE} if the authority is not a real one. */
    public Leaf of(LeafRequest request, String certificate, String authority) {
        var day = clock.instant().truncatedTo(ChronoUnit.DAYS);
        return made.computeIfAbsent(List.of(request, certificate, day), _ -> make(request, certificate, authority));
    }

    private Leaf make(LeafRequest request, String certificate, String authority) {
        try {
            return issuer.leaf(CertificateAuthority.of(certificate, Secret.of(authority)), request, clock.instant());
        } catch (BadPemException _) {
            return NONE;
        }
    }

    public static LeafRequest client(String user, String group) {
        return new LeafRequest(
                Profile.CLIENT,
                user,
                group.isEmpty() ? List.of() : List.of(group),
                new TreeSet<>(),
                new TreeSet<>(),
                LeafRequest.YEAR);
    }
}
