package io.kha.internal.download;

import io.kha.internal.model.Shown;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/** The answer to a GET in HTTP/1.1 (RFC 9112). As a stream it is the body, and fails if that is cut off. */
final class Answer extends BulkStream {
    private static final int LONGEST_LINE = 64 << 10;
    private static final int MOST_LINES = 256;
    private static final Pattern STATUS = Pattern.compile("HTTP/1\\.\\d ([1-9]\\d\\d)(?: .*)?", Pattern.DOTALL);
    private static final Pattern CHUNK = Pattern.compile("(\\p{XDigit}{1,15})[ \t]*(?:;.*)?", Pattern.DOTALL);

    private final InputStream in;
    private final Map<String, String> headers = new HashMap<>();
    private final int status;
    private final boolean chunked;
    private final long length;

    /** Of the body or the chunk; -1 if the body ends with the connection. */
    private long left;

    private boolean afterChunk;
    private boolean ended;

    /** Reads the head, and no byte more. */
    Answer(InputStream in) throws IOException {
        this.in = in;
        var code = 0;
        for (int lines = 0; code < 200; ) { // 1xx comes before the answer
            var first = line();
            var match = STATUS.matcher(first);
            if (!match.matches()) {
                throw notHttp(first);
            }
            code = Integer.parseInt(match.group(1));
            headers.clear();
            for (var line = line(); ++lines <= MOST_LINES && !line.isEmpty(); line = line()) {
                var colon = line.indexOf(':');
                if (colon > 0) {
                    headers.put(
                            line.substring(0, colon).toLowerCase(Locale.ROOT),
                            line.substring(colon + 1).strip());
                }
            }
            if (lines > MOST_LINES) {
                throw notHttp("more than " + MOST_LINES + " headers");
            }
        }
        status = code;
        chunked = header("transfer-encoding").equalsIgnoreCase("chunked");
        var size = chunked ? "" : header("content-length");
        if (!size.matches("\\d{0,18}")) {
            throw notHttp("Content-Length: " + size);
        }
        length = size.isEmpty() ? -1 : Long.parseLong(size);
        left = chunked ? 0 : length;
    }

    int status() {
        return status;
    }

    /** By its name in lower case; empty if there is none. */
    String header(String name) {
        return headers.getOrDefault(name, "");
    }

    /** Of the body; -1 if the server does not say. */
    long length() {
        return length;
    }

    @Override
    public int read(byte[] into, int from, int most) throws IOException {
        if (most == 0) {
            return 0;
        }
        if (chunked && left == 0 && !ended) {
            nextChunk();
        }
        if (left == 0) {
            return -1;
        }
        var count = in.read(into, from, left < 0 ? most : (int) Math.min(most, left));
        if (left > 0) {
            if (count < 0) {
                throw cutOff();
            }
            left -= count;
        }
        return count;
    }

    private void nextChunk() throws IOException {
        if (afterChunk && !line().isEmpty()) {
            throw notHttp("a chunk that is longer than its size");
        }
        var line = line();
        var match = CHUNK.matcher(line);
        if (!match.matches()) {
            throw notHttp(line);
        }
        left = Long.parseLong(match.group(1), 16);
        afterChunk = true;
        ended = left == 0;
    }

    private String line() throws IOException {
        var line = new StringBuilder();
        for (int c = in.read(); c != '\n'; c = in.read()) {
            if (c < 0) {
                throw cutOff();
            }
            if (line.length() == LONGEST_LINE) {
                throw notHttp(line.toString());
            }
            line.append((char) c);
        }
        return line.toString().stripTrailing();
    }

    private static EOFException cutOff() {
        return new EOFException("the answer was cut off");
    }

    private static Failed notHttp(String what) {
        return Failed.lasting("the answer is not HTTP (" + Shown.quoted(what) + "): check the address and its port");
    }
}
