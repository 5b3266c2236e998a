package io.kha;

import io.kha.internal.util.Shown;

/**
 * A problem that {@link Kha#verify} found. Control characters in the texts are escaped.
 *
 * @param severity how bad the problem is
 * @param check the id of the check that found the problem
 * @param host the name of the affected host; empty if the whole cluster is affected
 * @param what the problem in words
 * @param remedy what to do about the problem
 */
public record Finding(Severity severity, String check, String host, String what, String remedy) {
    public Finding {
        check = Shown.visible(check);
        host = Shown.visible(host);
        what = Shown.visible(what);
        remedy = Shown.visible(remedy);
    }

    /** How bad a problem is. The order is the opposite of {@link Problem.Severity}, so convert by name. */
    public enum Severity {
        /** The cluster works, but something differs from what is expected. */
        WARNING,
        /** Something does not work, or would not survive the next failure. */
        ERROR
    }

    @Override
    public String toString() {
        return severity + " " + check + (host.isEmpty() ? "" : " " + host) + ": " + what + ": " + remedy;
    }
}
