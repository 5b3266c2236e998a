package io.kha.internal.userfiles;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/** Keys of repositories, as they are downloaded and saved. */
class ArmouredKeyTest {
    /** A packet of a public key, and gpg's own armour of the same bytes (gpg --enarmor). */
    private static final byte[] BINARY = HexFormat.of().parseHex("980401020304");

    private static final String ARMOURED = """
            -----BEGIN PGP PUBLIC KEY BLOCK-----

            mAQBAgME
            =I0Cw
            -----END PGP PUBLIC KEY BLOCK-----
            """;

    @Test
    void aBinaryKeyIsArmoured() {
        assertEquals(ARMOURED, ArmouredKey.of(BINARY));
        assertEquals(ARMOURED, ArmouredKey.of(ARMOURED.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void aptFindsNothingBehindTheEndsOfLines() {
        assertEquals(ARMOURED, ArmouredKey.of("\ufeff" + ARMOURED));
        assertEquals(ARMOURED, ArmouredKey.of(ARMOURED.replace("\n", "\r\n")));
        assertEquals(ARMOURED, ArmouredKey.of(ARMOURED.replace("\n", " \n")));
        assertEquals(ARMOURED, ArmouredKey.of(("\ufeff" + ARMOURED).getBytes(StandardCharsets.UTF_16LE)));
        assertSame(ARMOURED, ArmouredKey.of(ARMOURED));
    }
}
