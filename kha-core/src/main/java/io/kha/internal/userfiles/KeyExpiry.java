package io.kha.internal.userfiles;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads when OpenPGP public keys expire (RFC 9580). Signatures are not verified: that is the package manager's job. */
public final class KeyExpiry {
    private static final String END = "-----END ";
    private static final Pattern BLOCK = Pattern.compile("(?s)-----BEGIN PGP PUBLIC KEY BLOCK-----(.*?)" + END);
    /** A line of data. Headers, the checksum and the dot for an empty line in apt's sources are not. */
    private static final Pattern DATA = Pattern.compile("[A-Za-z0-9+/]+=*");

    private static final long NEVER = Long.MAX_VALUE;
    // packets
    private static final int SIGNATURE = 2;
    private static final int KEY = 6;
    private static final int SUBKEY = 14;
    // types of signatures
    private static final int FIRST_CERTIFICATION = 0x10;
    private static final int LAST_CERTIFICATION = 0x13;
    private static final int BINDING = 0x18;
    private static final int DIRECT = 0x1f;
    // subpackets of signatures
    private static final int MADE = 2;
    private static final int LIFETIME = 9;
    private static final int ISSUER = 16;
    private static final int FLAGS = 27;
    private static final int FINGERPRINT = 33;

    private KeyExpiry() {}

    /** A key or subkey, as its newest self-signature describes it. */
    private static final class Key {
        private final long made;
        private long signed = -1;
        private long end = NEVER;
        private boolean signs = true;

        Key(ByteBuffer packet) {
            packet.get(); // the version
            made = Integer.toUnsignedLong(packet.getInt());
        }
    }

    /** When the last of the armoured keys in a text can no longer sign; empty if one never expires, or if they cannot be read. */
    public static Optional<Instant> of(String text) {
        var certificates = new ArrayList<List<Key>>(); // each is a primary key with its subkeys
        try {
            // Each block without an end would be searched to the end of the text.
            var ended = text.substring(0, Math.min(text.length(), text.lastIndexOf(END) + END.length()));
            for (var block : BLOCK.matcher(ended).results().toList()) {
                var data = block.group(1).lines().map(String::strip).filter(DATA.asMatchPredicate());
                read(ByteBuffer.wrap(Base64.getDecoder().decode(data.collect(Collectors.joining()))), certificates);
            }
        } catch (BufferUnderflowException | IllegalArgumentException _) {
            return Optional.empty(); // the package manager says what is wrong with such a key
        }
        return certificates.stream()
                .flatMap(keys ->
                        keys.stream().filter(key -> key.signs).map(key -> Math.min(key.end, keys.getFirst().end)))
                .max(Comparator.naturalOrder())
                .filter(end -> end != NEVER)
                .map(Instant::ofEpochSecond);
    }

    private static void read(ByteBuffer packets, List<List<Key>> certificates) {
        var keys = new ArrayList<Key>();
        long id = 0;
        while (packets.hasRemaining()) {
            int header = octet(packets);
            boolean legacy = (header & 0x40) == 0;
            int tag = legacy ? (header & 0x3f) >> 2 : header & 0x3f;
            var packet = take(packets, legacy ? legacyLength(header, packets) : length(packets));
            if (tag == KEY) {
                id = id(packet.duplicate());
                keys = new ArrayList<>(List.of(new Key(packet)));
                certificates.add(keys);
            } else if (tag == SUBKEY && !keys.isEmpty()) {
                keys.add(new Key(packet));
            } else if (tag == SIGNATURE && !keys.isEmpty()) {
                signature(packet, id, keys.getLast());
            }
        }
    }

    /** Takes over what a signature says of a key, if the primary key has made it and it is the newest. */
    private static void signature(ByteBuffer packet, long id, Key key) {
        int version = octet(packet);
        if (version != 4 && version != 6) {
            return; // older signatures cannot set an expiry
        }
        int type = octet(packet);
        packet.getShort(); // the algorithms
        long made = 0;
        long lifetime = 0;
        boolean signs = true;
        boolean own = false;
        for (boolean hashed : List.of(true, false)) {
            var area = take(packet, version == 4 ? Short.toUnsignedInt(packet.getShort()) : packet.getInt());
            while (area.hasRemaining()) {
                var field = take(area, length(area));
                int kind = octet(field) & 0x7f;
                if (kind == FINGERPRINT) {
                    take(field, octet(field) == 4 ? 12 : 0);
                }
                if (kind == ISSUER || kind == FINGERPRINT) {
                    own |= field.getLong() == id;
                } else if (hashed && kind == MADE) {
                    made = Integer.toUnsignedLong(field.getInt());
                } else if (hashed && kind == LIFETIME) {
                    lifetime = Integer.toUnsignedLong(field.getInt());
                } else if (hashed && kind == FLAGS) {
                    signs = field.hasRemaining() && (field.get() & 2) != 0;
                }
            }
        }
        boolean describes = (type >= FIRST_CERTIFICATION && type <= LAST_CERTIFICATION)
                || type == BINDING
                || (type == DIRECT && lifetime > 0);
        if (own && describes && made >= key.signed) {
            key.signed = made;
            key.end = lifetime == 0 ? NEVER : key.made + lifetime;
            key.signs = signs;
        }
    }

    /** The id by which signatures name a key: a part of its fingerprint (5.5.4). */
    private static long id(ByteBuffer key) {
        boolean four = octet(key.duplicate()) == 4;
        var header = four
                ? ByteBuffer.allocate(3).put((byte) 0x99).putShort((short) key.remaining())
                : ByteBuffer.allocate(5).put((byte) 0x9b).putInt(key.remaining());
        try {
            var digest = MessageDigest.getInstance(four ? "SHA-1" : "SHA-256");
            digest.update(header.array());
            digest.update(key);
            return ByteBuffer.wrap(digest.digest()).getLong(four ? 12 : 0);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-1 and SHA-256", e);
        }
    }

    private static int length(ByteBuffer in) {
        int first = octet(in);
        return first < 192 ? first : first < 255 ? ((first - 192) << 8) + octet(in) + 192 : in.getInt();
    }

    private static int legacyLength(int header, ByteBuffer in) {
        return switch (header & 3) {
            case 0 -> octet(in);
            case 1 -> Short.toUnsignedInt(in.getShort());
            case 2 -> in.getInt();
            default -> in.remaining();
        };
    }

    private static int octet(ByteBuffer in) {
        return Byte.toUnsignedInt(in.get());
    }

    private static ByteBuffer take(ByteBuffer in, int length) {
        if (length < 0 || length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        var part = in.slice(in.position(), length);
        in.position(in.position() + length);
        return part;
    }
}
