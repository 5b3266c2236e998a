package io.kha.internal.shell;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** The digest that hosts check, for content that is too large to hold. */
public final class Sha256 {
    private Sha256() {}

    /** A digest of nothing so far. */
    public static MessageDigest start() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }
}
