package io.kha.internal.pki;

import java.security.SecureRandom;
import java.time.Instant;

/** Tries the libraries for certificates. A class of its own, so that naming it loads none of them. */
public final class PkiProbe implements Runnable {
    /** Makes a CA and a certificate, with the kind of key that is fastest to make. */
    @Override
    public void run() {
        var random = new SecureRandom();
        var issuer = new Issuer(random, KeyMaker.ecdsa(random));
        var authority = issuer.authority("probe", LeafRequest.YEAR, Instant.EPOCH);
        issuer.leaf(authority, LeafRequest.client("probe"), Instant.EPOCH);
    }
}
