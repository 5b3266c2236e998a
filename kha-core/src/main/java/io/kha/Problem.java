package io.kha;

import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * A problem in the definition of a cluster, or one that affects a plan. Immutable. Control characters in the texts are escaped.
 *
 * @param severity whether the problem prevents the cluster from being built
 * @param where the setting, such as {@code masters[1]}
 * @param what the problem in words
 * @param remedy what to do about the problem
 */
public record Problem(Severity severity, String where, String what, String remedy) {

    /** Whether a problem prevents the cluster from being built. */
    public enum Severity {
        /** The cluster cannot be built. */
        ERROR,
        /** The cluster can be built; see {@link Cluster#warnings()}. */
        WARNING
    }

    public Problem {
        Objects.requireNonNull(severity, "severity");
        where = Shown.visible(Objects.requireNonNull(where, "where"));
        what = Shown.visible(Objects.requireNonNull(what, "what"));
        remedy = Shown.visible(Objects.requireNonNull(remedy, "remedy"));
    }

    /** Returns a problem that prevents the cluster from being built. */
    public static Problem error(String where, String what, String remedy) {
        return new Problem(Severity.ERROR, where, what, remedy);
    }

    /** Returns a problem that does not prevent the cluster from being built. */
    public static Problem warning(String where, String what, String remedy) {
        return new Problem(Severity.WARNING, where, what, remedy);
    }

    /** Merges problems that several hosts have alike into one that names them all, for a person to read. */
    static List<Problem> merged(List<Problem> problems) {
        var places = new LinkedHashMap<Problem, Set<String>>();
        problems.forEach(
                p -> places.computeIfAbsent(new Problem(p.severity, "", p.what, p.remedy), _ -> new LinkedHashSet<>())
                        .add(p.where));
        return places.entrySet().stream()
                .map(e -> new Problem(
                        e.getKey().severity, String.join(", ", e.getValue()), e.getKey().what, e.getKey().remedy))
                .toList();
    }

    /** Throws an exception with the errors of a plan, if there are any. */
    static void requireNone(List<Diagnostic> found, boolean saved) {
        var stale = Diagnostics.error(
                ErrorCode.STALE_PLAN,
                "plan",
                "the plan had errors when it was saved, and a saved plan keeps its errors even if their cause is gone",
                "plan again");
        var errors = saved && Diagnostics.code(found).retryable() ? Lists.concat(List.of(stale), found) : found;
        if (!errors.isEmpty()) {
            throw KhaException.listing("the plan has errors, so nothing was changed", errors);
        }
    }

    /** Returns where, what and remedy in one line. */
    @Override
    public String toString() {
        return where + ": " + what + ": " + remedy;
    }
}
