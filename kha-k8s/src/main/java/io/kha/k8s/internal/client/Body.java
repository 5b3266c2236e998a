package io.kha.k8s.internal.client;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;

/** The body of an answer, of a known length or in chunks (RFC 9112, 7.1), read to its end and no further. */
final class Body extends BulkInput {
    private final InputStream in;
    private final boolean chunked;
    private long left;
    private boolean ended;

    private Body(InputStream in, boolean chunked, long length) {
        this.in = in;
        this.chunked = chunked;
        this.left = length;
    }

    static Body ofLength(InputStream in, long length) {
        return new Body(in, false, length);
    }

    static Body inChunks(InputStream in) {
        return new Body(in, true, 0);
    }

    @Override
    public int read(byte[] to, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        if (left == 0 && (ended || !chunked || !nextChunk())) {
            return -1;
        }
        int n = in.read(to, offset, (int) Math.min(length, left));
        if (n < 0) {
            throw new EOFException("the connection ended in the middle of an answer");
        }
        left -= n;
        if (left == 0 && chunked && !Http.line(in).isEmpty()) {
            throw new IOException("the server does not speak HTTP: a chunk without an end");
        }
        return n;
    }

    private boolean nextChunk() throws IOException {
        left = length(Http.line(in).replaceFirst("[ \t;].*", ""), 16);
        if (left == 0) {
            ended = true;
            while (!Http.line(in).isEmpty()) {
                continue; // fields after the last chunk, of which none is asked for
            }
        }
        return !ended;
    }

    /** A length as HTTP writes it. */
    static long length(String digits, int radix) throws IOException {
        try {
            var length = Long.parseLong(digits, radix);
            if (length >= 0 && Character.digit(digits.charAt(0), radix) >= 0) {
                return length;
            }
        } catch (NumberFormatException e) {
            // told below, with what is no length
        }
        throw new IOException("the server does not speak HTTP: \"" + digits + "\" is no length");
    }
}
