package io.kha.internal.userfiles;

import io.kha.internal.util.GivenText;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.stream.Collectors;

/** An OpenPGP public key in the form that apt reads from a .asc file: armoured, without blanks at the ends of lines. */
public final class ArmouredKey {
    private static final String BEGIN = "-----BEGIN PGP PUBLIC KEY BLOCK-----";
    private static final String END = "-----END PGP PUBLIC KEY BLOCK-----";
    private static final int PUBLIC_KEY = 6; // the tag of the packet that a key begins with (RFC 9580, 5)

    private ArmouredKey() {}

    /** Reads a key from a file's bytes, armoured or binary. */
    public static String of(byte[] file) {
        return isBinary(file) ? armoured(file) : of(GivenText.of(file));
    }

    /** Removes blanks around the lines of an armoured key; returns a clean text unchanged. */
    public static String of(String text) {
        var plain = GivenText.unmarked(text);
        return plain.lines().anyMatch(l -> !l.equals(l.strip())) || plain.indexOf('\r') >= 0
                ? plain.lines().map(String::strip).collect(Collectors.joining("\n", "", "\n"))
                : plain;
    }

    private static boolean isBinary(byte[] file) {
        int first = file.length == 0 ? 0 : file[0] & 0xff;
        int tag = (first & 0x40) != 0 ? first & 0x3f : (first & 0x3f) >> 2;
        return first >= 0x80 && tag == PUBLIC_KEY;
    }

    private static String armoured(byte[] key) {
        var lines = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(key);
        int sum = checksum(key);
        var check = Base64.getEncoder().encode(new byte[] {(byte) (sum >> 16), (byte) (sum >> 8), (byte) sum});
        return BEGIN + "\n\n" + lines + "\n=" + new String(check, StandardCharsets.US_ASCII) + "\n" + END + "\n";
    }

    /** CRC-24 of RFC 9580, 6.1. */
    private static int checksum(byte[] bytes) {
        int crc = 0xb704ce;
        for (byte b : bytes) {
            crc ^= (b & 0xff) << 16;
            for (int i = 0; i < 8; i++) {
                crc <<= 1;
                if ((crc & 0x1000000) != 0) {
                    crc ^= 0x1864cfb;
                }
            }
        }
        return crc & 0xffffff;
    }
}
