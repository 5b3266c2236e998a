package io.kha.internal.shell;

import io.kha.internal.handover.Share;
import io.kha.internal.util.IoErrors;
import io.kha.transport.Content;
import io.kha.transport.Op;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Writes a script and its content to standard input. Runs on one thread; any thread may read the progress. */
final class ScriptInput {
    private static final int CHUNK = 64 << 10;

    /**
     * The content of an operation.
     *
     * @param share null unless the content may come from another host
     */
    record Part(Content content, Op op, @Nullable Share share) {}

    private final List<byte[]> head;
    private final List<Part> payload;
    private final BlockingQueue<String> said = new LinkedBlockingQueue<>();
    private final long total;
    private final AtomicLong sent = new AtomicLong();

    ScriptInput(List<byte[]> head, List<Part> payload) {
        this.head = head;
        this.payload = payload;
        this.total = payload.stream().mapToLong(part -> part.content().size()).sum();
    }

    /** The number of content bytes written so far. */
    long sent() {
        return sent.get();
    }

    /** The number of content bytes. */
    long total() {
        return total;
    }

    /** Takes what the script says about a file that hosts hand on. */
    void said(String line) {
        said.add(line);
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
        for (Part part : payload) {
            Content content = part.content();
            Share share = part.share();
            if (content instanceof Content.Local local && share != null) {
                handed(local, part.op(), share, out);
            } else if (content instanceof Content.Local local) {
                stream(local, out, counter(sent.get()));
            } else {
                byte[] bytes = content.inline();
                out.write(bytes);
                sent.addAndGet(bytes.length);
            }
            out.flush();
        }
    }

    /** A file from another host counts as sent once it is there. */
    private void handed(Content.Local local, Op op, Share share, OutputStream out) throws IOException {
        long before = sent.get();
        var file = new HandedFile(
                share, out, said, link -> stream(local, out, link.begin().andThen(counter(before))));
        try {
            share.obtain(op, file);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the batch has ended");
        }
        sent.set(before + local.size());
    }

    private LongConsumer counter(long before) {
        return written -> sent.set(before + written);
    }

    private static void stream(Content.Local local, OutputStream out, LongConsumer written) throws IOException {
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
                written.accept(local.size() - left);
            }
        }
    }

    private static InputStream open(Content.Local local) throws ChangedException {
        try {
            return Files.newInputStream(local.path());
        } catch (IOException e) {
            throw new ChangedException(local, "it cannot be read: " + IoErrors.reason(e));
        }
    }

    private static byte[] read(Content.Local local, InputStream in, int most) throws ChangedException {
        try {
            return in.readNBytes(most);
        } catch (IOException e) {
            throw new ChangedException(local, "it cannot be read: " + IoErrors.reason(e));
        }
    }

    /** A local file cannot be read or has changed since planning. */
    static final class ChangedException extends IOException {
        private static final long serialVersionUID = 1L;

        ChangedException(Content.Local local, String why) {
            super("the local file " + local.path() + " differs from the plan: " + why);
        }
    }
}
