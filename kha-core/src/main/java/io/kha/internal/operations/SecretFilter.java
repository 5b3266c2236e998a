package io.kha.internal.operations;

import io.kha.Cluster;
import io.kha.Secret;
import io.kha.internal.engine.Redactor;
import io.kha.internal.util.Logins;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Masks the secrets in files and logs that go to other people. Beyond what a {@link Redactor} knows, these are the secrets that kha was
 * never told of, which their names or their form give away.
 */
final class SecretFilter {
    private static final String MASK = "******";

    /** How the name of a secret ends. Paths, {@code --token-auth-file} and {@code --anonymous-auth} do not, and etcd's cluster token is only a name. */
    private static final String NAME = "(?=[-_ackpstACKPST][aceopruACEOPRU])" // only for speed
            + "(?<!/)(?i:passw(?:or)?d|passphrase|[_-]pass|(?<=,)pass(?==)|secret|(?<!cluster[_-])token|authorization"
            + "|(?:certificate|private|secret|access|api)[_-]?key|key-data|(?<![\\w-])auth)";

    private static final String IS = "\\\\{0,7}[\"']?[ \\t]*+[=:][ \\t]*+";

    /** Switches, the beginnings of blocks, the references of a definition, and empty values. */
    private static final String PUBLIC =
            "(?!(?:true|false|null|nil)\\b|[{|>][-+]?\\n|\\{(?:}|file: )|\\[?\\\\*(?:\"\\\\*\"|''))";

    /** Errors say "cannot fetch token: unexpected status", and "may require authorization: server message: ..". */
    private static final String SENTENCE = "(?<=token: |secret: )[A-Za-z][a-z]*+[: \\n]|server message:";

    /** What comes before the secret in an HTTP header. */
    private static final String SCHEME = "(?i:Basic |Bearer |Token )";

    /** The last group of each is a secret, in any text. */
    private static final List<Pattern> NAMED = List.of(
            Pattern.compile("[?&](?i:sig|(?:x-amz-|x-goog-)?signature)=([^\\s\"]++)"),
            Pattern.compile(NAME + IS + PUBLIC + "\\[?(\\\\{0,7}[\"'])(.{1,4096}?)(?<!\\\\)\\1"),
            Pattern.compile(NAME + IS + PUBLIC + "(?!" + SENTENCE + ")\\[?+" + SCHEME
                    + "?+([^\\s\"'\\\\](?:\\S*[^\\s\"'\\\\,\\]}])?)"),
            // Go and curl take a proxy without http:// too.
            Pattern.compile(
                    "(?<!no_|NO_|no|No)(?:proxy|Proxy|PROXY)" + IS + "[\"']?+[^\\s\"'/:@]{1,80}+:([^\\s\"'/]{1,200})@"),
            Pattern.compile(
                    "(?=[aB-])(?:auth_pass|--certificate-key|--password|--token|Bearer)[ \\t]++(?!token\\b)([^\\s\"\\\\]++)"),
            Pattern.compile(
                    "name: [\"']?(?i:[\\w.-]{0,80}?(?:pass|secret|token|key))[\\w.-]{0,80}+[\"']?,?\\s++value: [\"']?+([^\\s/](?:.*[^\\s\"'])?)"));

    /** In a file with settings, a value without quotes goes to the end of its line, and a block as far as it is indented. */
    private static final List<Pattern> SETTINGS = List.of(
            Pattern.compile("(?m)^[ \\t-]*+[\\w.-]{0,80}?" + NAME + IS + PUBLIC + "([^\\s\"'\\[].*)"),
            Pattern.compile("(?m)^( *+)[\\w.-]{0,80}?" + NAME + ": [|>][-+]?\\n\\1 ++(.*+(?:\\n\\1 .*+)*+)"));

    /** A signed token; a line of a key, or other base64 of that length; the short last line of a key in a log. */
    private static final List<Pattern> FORMS = List.of(
            Pattern.compile("eyJ(?<![\\w-]eyJ)([\\w-]{8,}+\\.[\\w-]++\\.[\\w-]*+)"),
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
        Logins.IN_ADDRESS
                .matcher(settings)
                .results()
                .flatMap(login -> Logins.passwords("://" + login.group() + "@").stream())
                .forEach(password -> redactor.learn(Secret.of(password)));
        NAMED.forEach(form -> form.matcher(settings).results().forEach(this::learn));
        SETTINGS.forEach(form -> form.matcher(settings).results().forEach(this::learn));
    }

    private void learn(MatchResult found) {
        var secret = found.group(found.groupCount()).replaceFirst("^" + SCHEME, "");
        redactor.learn(Secret.of(secret));
        if (secret.length() % 4 == 0
                && BASE64.matcher(secret).matches()) { // a registry's login is USER:PASSWORD in base64
            var login = new String(Base64.getDecoder().decode(secret), StandardCharsets.UTF_8);
            redactor.learn(Secret.of(login.substring(login.indexOf(':') + 1)));
        }
    }

    /** Returns a file with settings without its secrets. */
    String settings(String text) {
        return masked(text(text), SETTINGS);
    }

    /** Returns any text without its secrets. */
    String text(String text) {
        return masked(masked(redactor.clean(text), NAMED), FORMS);
    }

    private static String masked(String text, List<Pattern> forms) {
        var result = text;
        for (var form : forms) {
            result = masked(result, form);
        }
        return result;
    }

    private static String masked(String text, Pattern form) {
        var result = new StringBuilder(text.length());
        int done = 0;
        for (var found = form.matcher(text); found.find(); done = found.end(found.groupCount())) {
            result.append(text, done, found.start(found.groupCount())).append(MASK);
        }
        return result.append(text, done, text.length()).toString();
    }
}
