package io.kha.internal.util;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An answer in HTTP/1.1 (RFC 9112) to any request but HEAD. As a stream it is the body. What is cut off fails with an {@link EOFException},
 * and what is not HTTP with a {@link ProtocolException}.
 */
public final class HttpAnswer extends BulkStream {
    private static final int LONGEST_LINE = 64 << 10;
    private static final int MOST_LINES = 256;
    private static final int LONGEST_SHOWN = 80;
    private static final Pattern STATUS = Pattern.compile("HTTP/1\\.(\\d) ([1-9]\\d\\d)(?: .*)?", Pattern.DOTALL);
    private static final Pattern CHUNK = Pattern.compile("(\\p{XDigit}{1,15})[ \t]*(?:;.*)?", Pattern.DOTALL);

    private final InputStream in;
    private final Map<String, String> headers = new HashMap<>();
    private final int status;
    private final boolean oldVersion;
    private final boolean chunked;
    private final long length;

    /** Of the body or the chunk; -1 if the body ends with the connection. */
    private long left;

    private int lines;
    private boolean afterChunk;
    private boolean ended;

    /** Reads the head, and no byte more. */
    public HttpAnswer(InputStream in) throws IOException {
        this.in = in;
        Matcher match;
        do {
            var first = line();
            match = STATUS.matcher(first);
            if (!match.matches()) {
                throw notHttp(first);
            }
            headers.clear();
            readFields(headers);
        } while (match.group(2).startsWith("1")); // says only that more will follow
        status = Integer.parseInt(match.group(2));
        oldVersion = match.group(1).equals("0");
        boolean empty = status == 204 || status == 304;
        chunked = !empty && header("transfer-encoding").equalsIgnoreCase("chunked");
        var size = empty ? "0" : chunked ? "" : header("content-length");
        if (!size.matches("\\d{0,18}")) {
            throw notHttp("Content-Length: " + size);
        }
        length = size.isEmpty() ? -1 : Long.parseLong(size);
        left = chunked ? 0 : length;
    }

    public int status() {
        return status;
    }

    /** By its name in lower case; empty if there is none. */
    public String header(String name) {
        return headers.getOrDefault(name, "");
    }

    /** Whether another request may follow on the connection, after {@link #skipRest}. */
    public boolean keepsConnection() {
        return !oldVersion && (chunked || length >= 0) && !header("connection").equalsIgnoreCase("close");
    }

    /** Reads up to where the next answer begins. */
    public void skipRest() throws IOException {
        skip(Long.MAX_VALUE);
        if (chunked) {
            readFields(new HashMap<>());
        }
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

    private void readFields(Map<String, String> into) throws IOException {
        while (++lines <= MOST_LINES) {
            var line = line();
            if (line.isEmpty()) {
                return;
            }
            int colon = line.indexOf(':');
            if (colon > 0) {
                var name = line.substring(0, colon).toLowerCase(Locale.ROOT);
                into.merge( // a proxy offers each authentication scheme in a line of its own
                        name,
                        line.substring(colon + 1).strip(),
                        (first, next) -> name.equals("proxy-authenticate") ? first + ", " + next : next);
            } else if (!Character.isWhitespace(line.charAt(0))) { // old servers fold long fields
                throw notHttp(line);
            }
        }
        throw notHttp("more than " + MOST_LINES + " headers");
    }

    private void nextChunk() throws IOException {
        if (afterChunk && !line().isEmpty()) {
            throw notHttp("an HTTP chunk is longer than its declared size");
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

    private EOFException cutOff() {
        return new EOFException(
                lines == 0 ? "the server closed the connection without an answer" : "the answer was cut off");
    }

    private static ProtocolException notHttp(String what) {
        var shown = what.substring(0, Math.min(what.length(), LONGEST_SHOWN)).replaceAll("[^ -~]", "?");
        return new ProtocolException("the server does not speak HTTP (\"" + shown + "\")");
    }
}
