package io.kha.internal.util;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/** Slow, salted digests of private content, for places that others can read. Each guess of the content takes some tenths of a second. */
public final class Fingerprints {
    /** Part of the names of files on masters, so another number would restart their components. */
    private static final int ROUNDS = 600_000;

    private static final int CACHE_SIZE = 10_000;
    private static final Map<String, String> CACHE = new ConcurrentHashMap<>();

    private Fingerprints() {}

    /** Returns PBKDF2 of a content's SHA-256, in hex. Only the first call for a content is slow. */
    public static String of(String sha256, String salt) {
        if (CACHE.size() > CACHE_SIZE) {
            CACHE.clear();
        }
        return CACHE.computeIfAbsent(TextDigest.of(sha256 + salt), _ -> derived(sha256, salt));
    }

    private static String derived(String sha256, String salt) {
        var input = new PBEKeySpec(sha256.toCharArray(), ("kha " + salt).getBytes(StandardCharsets.UTF_8), ROUNDS, 256);
        try {
            var key = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256").generateSecret(input);
            return HexFormat.of().formatHex(key.getEncoded());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK has no PBKDF2", e);
        }
    }
}
