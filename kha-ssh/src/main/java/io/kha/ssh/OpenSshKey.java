package io.kha.ssh;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import net.schmizz.sshj.common.Buffer;

/**
 * The parts of a key in OpenSSH's own form that can be read without its passphrase.
 *
 * @param locked whether it has one
 * @param publicKey its public half
 */
record OpenSshKey(boolean locked, HostKey publicKey) {
    private static final byte[] MAGIC = "openssh-key-v1\0".getBytes(StandardCharsets.US_ASCII);

    /** @throws IllegalArgumentException when the text is no such key, or not all of it */
    static OpenSshKey parse(String base64) {
        try {
            var in = new Buffer.PlainBuffer(Base64.getDecoder().decode(base64));
            byte[] magic = new byte[MAGIC.length];
            in.readRawBytes(magic);
            if (Arrays.equals(magic, MAGIC)) {
                boolean locked = !in.readString().equals("none");
                in.readString();
                in.readBytes();
                in.readUInt32();
                HostKey publicKey = HostKey.of(in.readBytes());
                in.readBytes();
                return new OpenSshKey(locked, publicKey);
            }
        } catch (Buffer.BufferException | RuntimeException _) {
            throw new IllegalArgumentException("the key is damaged or cut off");
        }
        throw new IllegalArgumentException("the key is damaged or cut off");
    }
}
