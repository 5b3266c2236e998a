package io.kha.internal.util;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.function.UnaryOperator;

/** The HTTP header Retry-After (RFC 9110, 10.2.3). */
public final class RetryAfter {
    /** A download fails rather than wait longer. */
    public static final Duration LONGEST = Duration.ofMinutes(5);

    private RetryAfter() {}

    /** The wait that a response's headers ask for; zero for none. A date counts from the response's own, because clocks differ. */
    public static Duration of(UnaryOperator<String> headers) {
        var after = headers.apply("retry-after");
        if (after.matches("\\d{1,9}")) {
            return Duration.ofSeconds(Long.parseLong(after));
        }
        try {
            var wait = Duration.between(date(headers.apply("date")), date(after));
            return wait.isNegative() ? Duration.ZERO : wait;
        } catch (DateTimeParseException _) {
            return Duration.ZERO;
        }
    }

    private static Instant date(String text) {
        return DateTimeFormatter.RFC_1123_DATE_TIME.parse(text, Instant::from);
    }

    /** Announces a wait. Leaves out the URL's login and query, which may be secret. */
    public static String notice(Duration wait, URI url) {
        var server = String.valueOf(url.getRawAuthority()).replaceFirst(".*@", "");
        var shown = Shown.visible(url.getScheme() + "://" + server + url.getRawPath());
        return "waiting " + wait.toSeconds() + " s to download " + shown + ", as the server asks";
    }
}
