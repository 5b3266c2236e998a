package io.kha.internal.pki;

import java.util.List;
import org.bouncycastle.asn1.x509.KeyPurposeId;

/** The allowed uses of a certificate. */
public enum Profile {
    /** For clients that open TLS connections. */
    CLIENT(KeyPurposeId.id_kp_clientAuth),
    /** For servers. */
    SERVER(KeyPurposeId.id_kp_serverAuth),
    /** For servers that are clients too, such as etcd members, whose gateway calls its own server. */
    PEER(KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth);

    @SuppressWarnings("ImmutableEnumChecker") // made by List.of
    private final List<KeyPurposeId> purposes;

    Profile(KeyPurposeId... purposes) {
        this.purposes = List.of(purposes);
    }

    KeyPurposeId[] purposes() {
        return purposes.toArray(KeyPurposeId[]::new);
    }

    /** The object identifiers of the uses. */
    public List<String> oids() {
        return purposes.stream().map(KeyPurposeId::getId).toList();
    }
}
