package io.kha.k8s.internal.client;

import io.kha.transport.ApiAnswer;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.zip.GZIPInputStream;

/**
 * HTTP/1.1 (RFC 9112) on one open connection, a request at a time, as far as an apiserver needs it. The JDK's own clients take no socket
 * that is a tunnel, or know no PATCH.
 */
final class Http {
    private static final int LONGEST_LINE = 1 << 16;

    private final InputStream in;
    private final OutputStream out;
    private boolean lasting = true;

    Http(InputStream in, OutputStream out) {
        this.in = new BufferedInputStream(in, 1 << 14);
        this.out = out;
    }

    /**
     * Sends a request and reads its answer.
     *
     * @param path with the query
     * @param headers besides those that say what the body is
     * @throws TooLarge when the answer has more than is read of one
     */
    ApiAnswer ask(Request request, String path, Map<String, String> headers) throws IOException {
        var bytes = new ByteArrayOutputStream();
        bytes.writeBytes(head(request, path, headers).getBytes(StandardCharsets.ISO_8859_1));
        bytes.writeBytes(request.body());
        request.sending();
        bytes.writeTo(out);
        out.flush();

        int status = status();
        var fields = fields();
        while (status / 100 == 1) { // says only that more will follow
            status = status();
            fields = fields();
        }
        request.answered(fields.get("retry-after"));
        lasting &= !fields.getOrDefault("connection", "").equalsIgnoreCase("close");
        return new ApiAnswer(status, text(status, fields, path));
    }

    /** Whether another request may follow on this connection. */
    boolean lasting() {
        return lasting;
    }

    private static String head(Request request, String path, Map<String, String> headers) {
        var head = new StringBuilder(request.method() + " " + path + " HTTP/1.1\r\n");
        headers.forEach(
                (name, value) -> head.append(name).append(": ").append(value).append("\r\n"));
        head.append("Accept: application/json\r\nAccept-Encoding: gzip\r\n");
        if (request.contentType() != null) {
            head.append("Content-Type: ").append(request.contentType()).append("\r\n");
        }
        if (!request.isRead()) {
            head.append("Content-Length: ").append(request.body().length).append("\r\n");
        }
        return head.append("\r\n").toString();
    }

    private int status() throws IOException {
        var line = line(in);
        if (!line.matches("HTTP/1\\.[01] [1-9]\\d\\d( .*)?")) {
            throw new IOException("the server does not speak HTTP/1.1");
        }
        lasting &= line.startsWith("HTTP/1.1");
        return Integer.parseInt(line.substring(9, 12));
    }

    /** The fields of an answer's head by their names in lower case. */
    private Map<String, String> fields() throws IOException {
        var fields = new HashMap<String, String>();
        for (var line = line(in); !line.isEmpty(); line = line(in)) {
            int colon = line.indexOf(':');
            if (colon <= 0 || fields.size() > 1000) {
                throw new IOException("the server does not speak HTTP: a head that is none");
            }
            fields.put(
                    line.substring(0, colon).toLowerCase(Locale.ROOT),
                    line.substring(colon + 1).strip());
        }
        return fields;
    }

    private String text(int status, Map<String, String> fields, String path) throws IOException {
        var body = body(status, fields);
        var packed = fields.getOrDefault("content-encoding", "").equalsIgnoreCase("gzip");
        var bytes = (packed ? new GZIPInputStream(body) : body).readNBytes((int) TooLarge.LIMIT + 1);
        if (bytes.length > TooLarge.LIMIT) {
            throw new TooLarge(path);
        }
        body.skip(Long.MAX_VALUE); // to where the next answer begins
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private InputStream body(int status, Map<String, String> fields) throws IOException {
        if (status == 204 || status == 304) {
            return InputStream.nullInputStream();
        }
        if (fields.getOrDefault("transfer-encoding", "").equalsIgnoreCase("chunked")) {
            return Body.inChunks(in);
        }
        var length = fields.get("content-length");
        if (length != null) {
            return Body.ofLength(in, Body.length(length, 10));
        }
        lasting = false; // ends with the connection
        return in;
    }

    /** A line without its end. */
    static String line(InputStream in) throws IOException {
        var line = new ByteArrayOutputStream();
        for (int b = in.read(); b != '\n'; b = in.read()) {
            if (b < 0) {
                throw new EOFException("the server ended the connection without an answer");
            }
            if (line.size() > LONGEST_LINE) {
                throw new IOException("the server does not speak HTTP: a line without an end");
            }
            line.write(b);
        }
        return line.toString(StandardCharsets.ISO_8859_1).replaceFirst("\r$", "");
    }
}
