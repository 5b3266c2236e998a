package io.kha.k8s.internal.client;

import io.kha.transport.Read;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A request to the API. Knows whether any of its bytes may have reached a server. */
public final class Request {
    private static final Pattern WORDS = Pattern.compile("[ -~]*");
    private static final Pattern NOT_IN_A_URL = Pattern.compile("[^!-~]+|[\"<>\\\\^`{|}]");

    private final String method;
    private final String target;
    private final @Nullable String contentType;
    private final byte[] body;
    private boolean dryRun;
    private volatile boolean sent;
    private volatile Duration later = Duration.ZERO;

    private Request(String method, String target, @Nullable String contentType, byte[] body) {
        if (!WORDS.matcher(method + contentType).matches()) {
            throw new IllegalArgumentException("the HTTP method or content type is not valid");
        }
        this.method = method;
        this.target = NOT_IN_A_URL.matcher(target).replaceAll(found -> encoded(found.group()));
        this.contentType = contentType;
        this.body = body;
    }

    /** A GET of a path, which any apiserver may answer, or of a whole URL. */
    public static Request get(String target) {
        return new Request("GET", target, null, new byte[0]);
    }

    /** A request with a body; no body when there are no bytes. */
    static Request of(String method, String target, String contentType, byte @Nullable [] body) {
        return body == null || body.length == 0
                ? new Request(method, target, null, new byte[0])
                : new Request(method, target, contentType, body);
    }

    static Request of(Read.Api read) {
        var patch = read.dryRun();
        if (patch == null) {
            return get(read.path());
        }
        var request = new Request(
                "PATCH", read.path(), patch.contentType(), patch.body().getBytes(StandardCharsets.UTF_8));
        request.dryRun = true;
        return request;
    }

    private static String encoded(String text) {
        var url = new StringBuilder();
        for (byte b : text.getBytes(StandardCharsets.UTF_8)) {
            url.append("%%%02X".formatted(b));
        }
        return url.toString();
    }

    String method() {
        return method;
    }

    /** A path with its query, or a whole URL; what a URL may not have is encoded. */
    String target() {
        return target;
    }

    /** Whether any apiserver may answer it; else the one that its URL names. */
    boolean anywhere() {
        return target.startsWith("/");
    }

    /** The path with its query. */
    String pathAndQuery() {
        var path =
                anywhere() ? target : target.replaceFirst("^[^/]*//[^/?#]*", "").replaceFirst("^(?!/)", "/");
        return path.replaceFirst("#.*", "");
    }

    /** The path alone. */
    String path() {
        return pathAndQuery().replaceFirst("\\?.*", "");
    }

    /** Null when there is no body. */
    @Nullable
    String contentType() {
        return contentType;
    }

    byte[] body() {
        return body;
    }

    boolean isDryRun() {
        return dryRun;
    }

    /** Whether it changes nothing. */
    boolean isRead() {
        return method.equals("GET") || dryRun;
    }

    /** Whether nothing can happen twice when it is sent again. */
    boolean repeatable() {
        return isRead() || !sent;
    }

    /** Said before the first byte goes out. */
    void sending() {
        sent = true;
    }

    /** Said when the server has refused it for the moment: nothing has happened, and it can be sent again by any way. */
    void refused() {
        sent = false;
    }

    /** Said with each answer, and what its field {@code Retry-After} has: of an apiserver seconds, 32 at most. */
    void answered(@Nullable String retryAfter) {
        later = Duration.ofSeconds(
                retryAfter != null && retryAfter.matches("\\d{1,9}") ? Math.min(Long.parseLong(retryAfter), 32) : 0);
    }

    /** How long the server that answered last wants to be left alone. */
    Duration later() {
        return later;
    }
}
