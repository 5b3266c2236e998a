package io.kha.internal.userfiles;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.fixtures.SigningKey;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The expected dates are those that {@code gpg --show-keys} prints. */
class KeyExpiryTest {
    private static Optional<Instant> newYear(int year) {
        return Optional.of(Instant.parse(year + "-01-01T00:00:00Z"));
    }

    @Test
    void theNewestSelfSignatureCountsAndNotThatOfAnotherKey() {
        assertEquals(newYear(2026), KeyExpiry.of(SigningKey.EXPIRED.text()));
        assertEquals(newYear(2030), KeyExpiry.of(SigningKey.RENEWED.text()));
        assertEquals(Optional.empty(), KeyExpiry.of(SigningKey.LASTING.text()));
    }

    @Test
    void keysThatCannotSignDoNotCount() {
        assertEquals(newYear(2027), KeyExpiry.of(SigningKey.SUBKEYS.text()));
    }

    @Test
    void ofSeveralKeysTheLastToExpireCounts() {
        assertEquals(newYear(2027), KeyExpiry.of(SigningKey.SUBKEYS.text() + SigningKey.EXPIRED.text()));
        assertEquals(Optional.empty(), KeyExpiry.of(SigningKey.EXPIRED.text() + SigningKey.LASTING.text()));
    }

    @Test
    void everyFormOfAKeyIsRead() {
        var text = SigningKey.EXPIRED.text();
        assertEquals(newYear(2026), KeyExpiry.of(ArmouredKey.of(SigningKey.EXPIRED.binary())));
        assertEquals(newYear(2026), KeyExpiry.of(text.replace("\n\n", "\nVersion: GnuPG v1.4.5\n\n")));
        assertEquals(newYear(2026), KeyExpiry.of(text.replace("\n\n", "\n.\n").replace("\n", "\r\n ")));
    }

    @Test
    void aDamagedKeyIsNeverAnException() {
        var random = new Random(1);
        var keys = Arrays.stream(SigningKey.values()).map(SigningKey::binary).toList();
        int unknown = 0;
        for (int i = 0; i < 2000; i++) {
            var bytes = keys.get(i % keys.size()).clone();
            bytes[1 + random.nextInt(bytes.length - 1)] = (byte) random.nextInt();
            var length = random.nextBoolean() ? bytes.length : 1 + random.nextInt(bytes.length);
            unknown +=
                    KeyExpiry.of(ArmouredKey.of(Arrays.copyOf(bytes, length))).isEmpty() ? 1 : 0;
        }
        assertTrue(unknown > 1000 && unknown < 2000, "keys without a known expiry: " + unknown);
    }
}
