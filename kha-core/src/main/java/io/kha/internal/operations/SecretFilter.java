package io.kha.internal.operations;

import io.kha.Cluster;
import io.kha.Secret;
import io.kha.internal.engine.Redactor;
import io.kha.internal.util.Base64Text;
import io.kha.internal.util.SecretRule;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Masks the secrets in files and logs that go to other people. Beyond what a {@link Redactor} knows, these are the secrets that kha was
 * never told of, which their names or their form give away.
 */
final class SecretFilter {
    /** A line of a key, or other base64 of that length; the short last line of a key in a log. Plans show these: most are certificates. */
    private static final List<Pattern> FORMS = List.of(
            Pattern.compile(
                    "(?<![A-Za-z0-9+/])(?=[A-Za-z0-9+/]{60})(?=[a-z0-9+/]*+[A-Z])(?=[A-Za-z+/]*+[0-9])([A-Za-z0-9+/]{60,}+=*+)"),
            Pattern.compile("(?<![^ \\n])([A-Za-z0-9+/=]++)\\n.{0,80}-----END [A-Z ]*PRIVATE KEY"));

    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/]{8,}={0,2}");

    private final Redactor redactor;

    SecretFilter(Cluster cluster) {
        this.redactor = Redactor.of(cluster);
    }

    /** Remembers the secrets in a file with settings, because a log may have them without their names. */
    void learn(String settings) {
        SecretRule.inText(settings).forEach(this::remember);
    }

    private void remember(String found) {
        var secret = found.replaceFirst("^" + SecretRule.SCHEME, "");
        redactor.learn(Secret.of(secret));
        if (secret.length() % 4 == 0
                && BASE64.matcher(secret).matches()) { // a registry's login is USER:PASSWORD in base64
            var login = Base64Text.decode(secret);
            redactor.learn(Secret.of(login.substring(login.indexOf(':') + 1)));
        }
    }

    /** Returns a file with settings without its secrets. */
    String settings(String text) {
        return SecretRule.masked(text(text));
    }

    /** Returns any text without its secrets. */
    String text(String text) {
        var clean = SecretRule.maskedLog(redactor.output(text));
        return SecretRule.masked(clean, SecretRule.places(clean, FORMS));
    }
}
