package io.kha.internal.shell;

import io.kha.Diagnostic;
import io.kha.Wording;
import io.kha.internal.remedy.Remedy;
import io.kha.transport.TransportException;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A host has accepted the key, but asks for another user. On cloud images, cloud-init gives root's key a forced command that says so and
 * then sleeps for ten seconds. So whoever waits for a command to start checks its output, and does not wait for its end.
 *
 * @hidden
 */
public final class OtherUserException extends TransportException {
    private static final long serialVersionUID = 1L;

    /** The host's text is untrusted, and users paste the remedy into a shell. So only plain names are repeated. */
    private static final String NAME = "(\\w[\\w.-]{0,31})";

    /** cloud-init writes NONE if the image has no default user. */
    private static final Pattern REQUEST = Pattern.compile(
            "Please login as the user \"(?:NONE|" + NAME + "|[^\"]{0,256})\" rather than the user \"" + NAME + "\"");

    private final @Nullable String user;

    private OtherUserException(String host, String what, @Nullable String user, Wording wording) {
        var remedies =
                Remedy.OTHER_USER.of(Objects.requireNonNullElse(user, "NAME")).on(host);
        super(Kind.AUTHENTICATION, remedies.to(Diagnostic.error(host, what, ""), wording), null);
        this.user = user;
    }

    /** Whether a host's output asks for another user. */
    public static boolean isIn(String output) {
        return REQUEST.matcher(output).find();
    }

    /** Throws this exception if a host's output asks for another user. */
    public static void check(String host, String output, Wording wording) {
        var request = REQUEST.matcher(output);
        if (request.find()) {
            var user = request.group(1);
            var wanted = user == null ? "another SSH user" : "the SSH user " + user;
            throw new OtherUserException(
                    host, "the host asks for " + wanted + " instead of " + request.group(2), user, wording);
        }
    }

    /** Returns the same with its remedy in this wording. */
    public OtherUserException in(Wording wording) {
        return new OtherUserException(host(), reason(), user, wording);
    }
}
