package io.kha.internal.pki;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Secret;
import io.kha.internal.util.GivenText;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Certificates and keys as editors, shells and Windows save them. */
class PemTextTest {
    private static String pem(Random random) {
        var der = new byte[1 + random.nextInt(500)];
        random.nextBytes(der);
        return Pem.write(random.nextBoolean() ? "CERTIFICATE" : "RSA PRIVATE KEY", der);
    }

    /** Each change that leaves the meaning as it is gives the same text again. */
    @Test
    void whatEditorsAndShellsChangeIsTakenBack() {
        var random = new Random(5);
        for (int i = 0; i < 200; i++) {
            var pem = pem(random) + pem(random);
            var changed = Map.of(
                    "a byte-order mark", "\ufeff" + pem,
                    "trailing blanks", pem.replace("\n", " \t\n"),
                    "indented", pem.replaceAll("(?m)^", "    "),
                    "in one line", pem.replace('\n', ' '),
                    "in an environment variable", pem.replace("\n", "\\n"),
                    "line ends twice", pem.replace("\n", "\r\r\n"),
                    "no line ends in the base64", pem.replaceAll("(?<=[A-Za-z0-9+/=])\n(?=[A-Za-z0-9+/=])", ""));
            changed.forEach((what, text) -> assertEquals(pem, PemText.of(text), what));
            for (var clean : List.of(pem, pem.replace("\n", "\r\n"), "subject=CN = a\n" + pem.strip(), pem + " \n")) {
                assertSame(clean, PemText.of(clean));
            }
        }
    }

    @Test
    void aKeyInUtf16IsTaken() {
        var pem = pem(new Random(1));
        for (Charset charset :
                new Charset[] {StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE}) {
            assertEquals(
                    pem,
                    PemText.of(Secret.of(("\ufeff" + pem).getBytes(charset))).revealText(),
                    charset.name());
            assertEquals(pem, GivenText.of(("\ufeff" + pem).getBytes(charset)), charset.name());
        }
    }

    @Test
    void keysThatKubeadmDoesNotTakeAreRefusedByWhatTheyAre() throws Exception {
        var ed25519 = java.security.KeyPairGenerator.getInstance("Ed25519")
                .generateKeyPair()
                .getPrivate();
        var thrown = assertThrows(
                BadPemException.class, () -> Keys.read(Secret.of(Pem.write("PRIVATE KEY", ed25519.getEncoded()))));
        assertTrue(thrown.getMessage().contains("Ed25519"), thrown.getMessage());
        var base64 = Base64.getEncoder().encodeToString(new byte[48]);
        var old = "-----BEGIN EC PRIVATE KEY-----\nProc-Type: 4,ENCRYPTED\nDEK-Info: AES-256-CBC,00\n\n" + base64
                + "\n-----END EC PRIVATE KEY-----\n";
        for (var encrypted :
                new String[] {old, old.replace("\n", "\r\n"), Pem.write("ENCRYPTED PRIVATE KEY", new byte[48])}) {
            thrown = assertThrows(BadPemException.class, () -> Keys.read(PemText.of(Secret.of(encrypted))));
            assertTrue(thrown.getMessage().startsWith("the private key is encrypted"), thrown.getMessage());
            assertFalse(thrown.getMessage().contains(base64));
        }
    }
}
