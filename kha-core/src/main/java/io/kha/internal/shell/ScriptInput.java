package io.kha.internal.shell;

import io.kha.transport.Content;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Writes a script and its content to standard input. Runs on one thread; any thread may read the progress. */
final class ScriptInput {
    private static final int CHUNK = 64 << 10;

    private final List<byte[]> head;
    private final List<Content> payload;
    private final long total;
    private final AtomicLong sent = new AtomicLong();

    ScriptInput(List<byte[]> head, List<Content> payload) {
        this.head = head;
        this.payload = payload;
        this.total = payload.stream().mapToLong(Content::size).sum();
    }

    /** The number of content bytes written so far. */
    long sent() {
        return sent.get();
    }

    /** The number of content bytes. */
    long total() {
        return total;
    }

    /**
     * Writes everything.
     *
     * @throws ChangedException if a local file cannot be read or no longer matches its digest. The file's last bytes are then not written
     */
    void writeTo(OutputStream out) throws IOException {
        for (byte[] bytes : head) {
            out.write(bytes);
        }
        out.flush();
        for (Content content : payload) {
            if (content instanceof Content.Local local) {
                stream(local, out);
            } else {
                byte[] bytes = content.inline();
                out.write(bytes);
                sent.addAndGet(bytes.length);
            }
            out.flush();
        }
    }

    private void stream(Content.Local local, OutputStream out) throws IOException {
        MessageDigest digest = Sha256.start();
        try (InputStream in = open(local)) {
            for (long left = local.size(); left > 0; ) {
                byte[] chunk = read(local, in, (int) Math.min(CHUNK, left));
                digest.update(chunk);
                left -= chunk.length;
                if (chunk.length == 0) {
                    throw new ChangedException(local, "the file is shorter");
                }
                if (left == 0 && !HexFormat.of().formatHex(digest.digest()).equals(local.sha256())) {
                    throw new ChangedException(local, "the sha256 is different");
                }
                out.write(chunk);
                sent.addAndGet(chunk.length);
            }
        }
    }

    private static InputStream open(Content.Local local) throws ChangedException {
        try {
            return Files.newInputStream(local.path());
        } catch (IOException e) {
            throw new ChangedException(local, "it cannot be read: " + e);
        }
    }

    private static byte[] read(Content.Local local, InputStream in, int most) throws ChangedException {
        try {
            return in.readNBytes(most);
        } catch (IOException e) {
            throw new ChangedException(local, "it cannot be read: " + e);
        }
    }

    /** A local file cannot be read or has changed since planning. */
    static final class ChangedException extends IOException {
        private static final long serialVersionUID = 1L;

        ChangedException(Content.Local local, String why) {
            super("the local file " + local.path() + " is not as planned: " + why);
        }
    }
}
