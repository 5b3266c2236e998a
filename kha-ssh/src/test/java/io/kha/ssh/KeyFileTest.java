package io.kha.ssh;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Host;
import io.kha.Secret;
import io.kha.Wording;
import io.kha.transport.TransportException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.UnaryOperator;
import net.schmizz.sshj.common.Buffer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Private keys in files, as programs write them and people keep them. */
@Tag("slow")
class KeyFileTest {
    private static final String WORDS = "päss 7";

    @TempDir
    static Path folder;

    /** A key as a program wrote it, and its public half. */
    private record Written(byte[] bytes, boolean locked, String type, String half) {}

    private static final List<Written> WRITTEN = new ArrayList<>();

    @BeforeAll
    static void write_keys() throws Exception {
        var _ = Ssh.as("ops"); // tells sshj to leave the JVM's providers alone
        for (String type : List.of("ed25519", "rsa", "ecdsa")) {
            for (String form : type.equals("ed25519") ? List.of("RFC4716") : List.of("RFC4716", "PEM", "PKCS8")) {
                for (String words : List.of("", WORDS)) {
                    Path file = Sshd.key(folder, type + form + words.length(), type, "");
                    String half = Files.readString(Path.of(file + ".pub")).split(" ")[1];
                    Sshd.run(
                            0, "ssh-keygen", "-q", "-p", "-a", "1", "-m", form, "-P", "", "-N", words, "-f", "" + file);
                    WRITTEN.add(new Written(Files.readAllBytes(file), !words.isEmpty(), type + form, half));
                }
            }
        }
        for (String name : List.of("plain.ppk", "locked.ppk", "locked-2.ppk")) {
            try (var in = Objects.requireNonNull(KeyFileTest.class.getResourceAsStream(name))) {
                byte[] bytes = in.readAllBytes();
                String half = new String(bytes, StandardCharsets.ISO_8859_1)
                        .replaceAll("(?s).*Public-Lines: \\d+(.*?)[KP][er].*", "$1");
                WRITTEN.add(new Written(bytes, name.startsWith("locked"), name, half.replaceAll("\\s", "")));
            }
        }
    }

    /** What happens to a text on its way. Each character is a byte. */
    private static final List<UnaryOperator<String>> WAYS = List.of(
            s -> s.replace("\n", "\r\n"),
            s -> s.replace('\n', ' '),
            s -> s.replace("\n", " \n"),
            s -> s.replaceAll("(?m)^", "    "),
            s -> s.replaceAll("(?m)^", "\t"),
            s -> s.replace("\n", "\n\n"),
            s -> s.stripTrailing(),
            s -> "\n\n " + s,
            s -> '"' + s + '"',
            s -> "Bag Attributes\n    friendlyName: user\nKey Attributes: <No Attributes>\n" + s + "other text\n",
            s -> "-----BEGIN EC PARAMETERS-----\nBggqhkjOPQMBBw==\n-----END EC PARAMETERS-----\n" + s);

    private static byte[] saved(String text, int how) {
        return switch (how) {
            case 0 -> ("\u00ef\u00bb\u00bf" + text).getBytes(StandardCharsets.ISO_8859_1);
            case 1 -> ("\ufeff" + text).getBytes(StandardCharsets.UTF_16LE);
            case 2 -> ("\ufeff" + text).getBytes(StandardCharsets.UTF_16BE);
            case 3 -> ("\ufeff" + text + " ").getBytes(StandardCharsets.UTF_16LE);
            default -> text.getBytes(StandardCharsets.ISO_8859_1);
        };
    }

    @Test
    void keys_are_read_however_they_were_saved() throws Exception {
        var random = new Random(5);
        for (Written key : WRITTEN) {
            String text = new String(key.bytes, StandardCharsets.ISO_8859_1);
            assertEquals(key.half, half(key.bytes, key.locked, WORDS), key.type);
            for (int i = key.locked ? 22 : 0; i < 25; i++) { // a passphrase takes its time
                int way = i < WAYS.size() ? i : random.nextInt(WAYS.size());
                String changed = WAYS.get(way).apply(text);
                int other = i < WAYS.size() ? way : random.nextInt(WAYS.size());
                changed = other == way ? changed : WAYS.get(other).apply(changed);
                int how = random.nextInt(6);
                String what = key.type + " by " + way + ", " + other + " and " + how;
                assertEquals(key.half, half(saved(changed, how), key.locked, WORDS), what);
            }
            assertEquals(key.half, half(key.bytes, true, WORDS + "\r\n"), key.type);
        }
    }

    private static String half(byte[] saved, boolean locked, String words) throws Exception {
        KeyPair pair = KeyFile.read(LoginKey.of(Secret.of(saved)), locked ? Secret.of(words) : null, Wording.JAVA);
        return HostKey.of(pair.getPublic()).encoded();
    }

    @Test
    void keys_of_openssl_and_java_are_read() throws Exception {
        Path file = folder.resolve("openssl");
        Sshd.run(0, "openssl", "genpkey", "-algorithm", "ed25519", "-out", "" + file);
        String half = Sshd.run(0, "openssl", "pkey", "-in", "" + file, "-pubout");
        byte[] point =
                KeyFile.read(LoginKey.in(file), null, Wording.JAVA).getPublic().getEncoded();
        assertTrue(half.contains(Base64.getEncoder().encodeToString(point)), half);

        var maker = KeyPairGenerator.getInstance("EC");
        maker.initialize(256);
        KeyPair pair = maker.generateKeyPair(); // its encoding has no public half
        String text = Base64.getMimeEncoder().encodeToString(pair.getPrivate().getEncoded());
        Files.writeString(file, "-----BEGIN PRIVATE KEY-----\n" + text + "\n-----END PRIVATE KEY-----\n");
        assertEquals(
                pair.getPublic(),
                KeyFile.read(LoginKey.in(file), null, Wording.JAVA).getPublic());

        for (String cipher : List.of("-v1 PBE-SHA1-3DES", "-v2 aes128 -v2prf hmacWithSHA1", "-scrypt")) {
            var words = new ArrayList<>(List.of("openssl", "pkcs8", "-topk8", "-in", "" + file));
            words.addAll(List.of(cipher.split(" ")));
            words.addAll(List.of("-passout", "pass:" + WORDS, "-out", file + "-locked"));
            Sshd.run(0, words.toArray(String[]::new));
            KeyPair read = KeyFile.read(LoginKey.in(Path.of(file + "-locked")), Secret.of(WORDS), Wording.JAVA);
            assertEquals(pair.getPublic(), read.getPublic(), cipher);
        }
    }

    @Test
    void a_missing_key_file_is_reported_before_the_host_is_contacted() throws Exception {
        try (var host = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            host.setSoTimeout(1); // milliseconds
            var at = new Host("m1", "127.0.0.1", host.getLocalPort());
            var e = assertThrows(
                    TransportException.class,
                    () -> Ssh.as("ops").key(folder.resolve("none")).connect(at));
            assertEquals("m1: the key file " + folder.resolve("none") + " does not exist", e.getMessage());
            assertThrows(SocketTimeoutException.class, host::accept);
        }
    }

    private static String refused(Path file, Secret passphrase) {
        var e = assertThrows(
                KeyFile.UnusableException.class, () -> KeyFile.read(LoginKey.in(file), passphrase, Wording.JAVA));
        assertNull(e.getCause());
        return Objects.requireNonNull(e.getMessage()).replace("" + folder, "DIR");
    }

    @Test
    void what_cannot_be_a_key_is_told() throws Exception {
        Path key = Sshd.key(folder, "user", "ed25519", "");
        assertEquals(
                "the key file DIR/user.pub could not be read: the file holds a public key: give the file of the private key, DIR/user",
                refused(Path.of(key + ".pub"), null));
        String could = "the key file DIR/some could not be read: ";
        Path some = folder.resolve("some");
        Files.writeString(some, "\n");
        assertEquals(could + "the text is empty", refused(some, null));
        Files.writeString(some, "hello");
        assertEquals(could + "the text holds no private key in a format of OpenSSH, PEM or PuTTY", refused(some, null));
        for (Written written : WRITTEN) {
            Files.write(some, java.util.Arrays.copyOf(written.bytes, written.bytes.length / 2));
            assertEquals(could + "the key is cut off: its end is missing", refused(some, null), written.type);
            if (written.locked && !written.type.startsWith("rsa")) {
                Files.write(some, written.bytes);
                assertEquals(
                        could
                                + "the key has a passphrase: give the passphrase with .passphrase(..), or let ssh ask for it with Ssh.system()",
                        refused(some, null));
                assertEquals(
                        could + "the key cannot be decrypted (check the passphrase)",
                        refused(some, Secret.of("other")),
                        written.type);
            }
        }
        Files.writeString(some, securityKey());
        assertEquals(
                could
                        + "the key is on a security key, which only an agent can use: add the file to an agent (ssh-add) and give"
                        + " .agent(..), or use Ssh.system()",
                refused(some, null));
        assertEquals("the key file DIR/none does not exist", refused(folder.resolve("none"), null));
        assertTrue(refused(folder, null).startsWith("the key file DIR could not be read: "), refused(folder, null));
    }

    /** What ssh-keygen writes for a key that stays on a token: its public half and a handle. */
    private static String securityKey() {
        byte[] half = new Buffer.PlainBuffer()
                .putString("sk-ssh-ed25519@openssh.com")
                .putBytes(new byte[32])
                .putString("ssh:")
                .getCompactData();
        byte[] key = new Buffer.PlainBuffer()
                .putRawBytes("openssh-key-v1\0".getBytes(StandardCharsets.US_ASCII))
                .putString("none")
                .putString("none")
                .putString("")
                .putUInt32(1)
                .putBytes(half)
                .putBytes(new byte[64])
                .getCompactData();
        return "-----BEGIN OPENSSH PRIVATE KEY-----\n" + Base64.getEncoder().encodeToString(key)
                + "\n-----END OPENSSH PRIVATE KEY-----\n";
    }

    /** Damages files in many ways: what is said of them never holds a part of the key or of its passphrase. */
    @Test
    void a_key_that_cannot_be_read_is_not_printed() throws Exception {
        var random = new Random(11);
        int refused = 0;
        for (Written key : WRITTEN) {
            String text = new String(key.bytes, StandardCharsets.ISO_8859_1);
            for (int i = 0; i < (key.locked ? 3 : 20); i++) {
                String damaged = damaged(text, random);
                try {
                    KeyFile.read(LoginKey.of(Secret.of(damaged)), key.locked ? Secret.of(WORDS) : null, Wording.JAVA);
                } catch (KeyFile.UnusableException e) {
                    refused++;
                    assertNull(e.getCause());
                    assertTrue(e.getMessage().startsWith("the given private key could not be read: "), e.getMessage());
                    assertFalse(e.getMessage().contains(WORDS));
                    for (String word : damaged.split("[^A-Za-z0-9+/=]+")) {
                        assertFalse(word.length() > 12 && e.getMessage().contains(word), e.getMessage());
                    }
                }
            }
        }
        assertTrue(refused > 50, "refused: " + refused);
    }

    private static String damaged(String text, Random random) {
        int from = random.nextInt(text.length());
        int to = Math.min(text.length(), from + random.nextInt(100));
        return switch (random.nextInt(4)) {
            case 0 -> text.substring(0, from);
            case 1 -> text.substring(from);
            case 2 -> text.substring(0, from) + text.substring(to);
            default -> text.substring(0, to) + "\n" + text.substring(from);
        };
    }

    @Test
    void a_key_given_as_a_path_is_not_taken_and_not_printed() throws Exception {
        for (Written key : WRITTEN) {
            String text = new String(key.bytes, StandardCharsets.ISO_8859_1);
            String again = Base64.getEncoder().encodeToString(key.bytes);
            String inside = text.replaceAll("-----.*?-----|\\s", "");
            var given = new ArrayList<>(List.of(text, text.replace('\n', ' ')));
            if (!key.locked && !key.type.endsWith(".ppk")) {
                given.addAll(List.of(inside, again));
            }
            for (String some : given) {
                var e = assertThrows(
                        IllegalArgumentException.class, () -> Ssh.as("ops").key(some), key.type);
                assertEquals(
                        "the path of a private key's file is expected, not the key itself: give the key"
                                + " with .key(Secret.of(..))",
                        e.getMessage());
                assertThrows(IllegalArgumentException.class, () -> Ssh.as("ops").key(Path.of(some)));
            }
        }
        assertEquals(
                "the path of a private key's file is expected, but " + folder + " is a directory",
                assertThrows(IllegalArgumentException.class, () -> Ssh.as("ops").key(folder))
                        .getMessage());
        assertEquals(
                "the given private key could not be read: this is a public key: give the private key",
                assertThrows(IllegalArgumentException.class, () -> Ssh.as("ops").key(Secret.of("ssh-ed25519 AAAA")))
                        .getMessage());
        assertDoesNotThrow(() -> Ssh.as("ops")
                .key("/home/ops/.ssh/id_ed25519\n")
                .key("keys/My Key (2026).pem")
                .key("~/.ssh/id_rsa"));
    }
}
