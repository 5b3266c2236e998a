package io.kha;

import com.fasterxml.jackson.annotation.JsonCreator;
import io.kha.internal.util.Shown;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * One way to solve a problem: actions to take in order. See {@link Diagnostic#remedies()}.
 *
 * @param text the fix in words, with the conditions under which it applies
 * @param lines the text for display; by default one line. A command or a setting to type is indented by two spaces. Equality ignores this
 * @param actions what to do, in order; by default the one action {@code manual}
 */
public record Fix(String text, @OptionalKey List<String> lines, List<Action> actions) implements JsonDocument {
    public Fix {
        text = Shown.visible(text);
        lines = lines.isEmpty() ? List.of(text) : Shown.allVisible(lines);
        actions = actions.isEmpty()
                ? List.of(Action.of(Action.MANUAL, "manual", List.of(), Map.of()))
                : List.copyOf(actions);
    }

    /** Returns a fix of one line. */
    public static Fix of(String text, List<Action> actions) {
        return new Fix(text, List.of(), actions);
    }

    /**
     * Reads the result of {@link #toMap()}, and ignores unknown keys. Jackson calls this.
     *
     * @throws KhaException if the map is not a fix
     */
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public static Fix fromMap(Map<String, ?> map) {
        return StoredJson.of("fix", map).as(Fix.class);
    }

    /** Returns this fix with other {@link #lines()}. Without any, its text is the only line. */
    public Fix withLines(List<String> lines) {
        return new Fix(text, lines, actions);
    }

    /** Gives hosts to advice that begins with work for a person. */
    Fix about(List<String> hosts) {
        var work = Action.of(Action.MANUAL, "manual", hosts, Map.of());
        var all = new ArrayList<>(actions);
        return all.set(0, work).equals(of(text, List.of()).actions.getFirst())
                ? of(text, all).withLines(lines())
                : this;
    }

    Fix redacted(UnaryOperator<String> mask) {
        var masked = mask.apply(text);
        // Some secrets are known only by the words before them, which an argument lacks.
        Predicate<String> secret = it -> !mask.apply(it).equals(it) || (text.contains(it) && !masked.contains(it));
        return new Fix(
                masked,
                masked.equals(text) ? lines : List.of(masked),
                actions.stream().map(it -> it.without(secret)).toList());
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Fix it && text.equals(it.text) && actions.equals(it.actions);
    }

    @Override
    public int hashCode() {
        return Objects.hash(text, actions);
    }

    /** Returns the {@link #text()}. */
    @Override
    public String toString() {
        return text;
    }

    /**
     * One thing to do. It is the same for each {@link Wording}. Later versions may add kinds, ids and arguments.
     *
     * @param kind {@link #CALL}, {@link #EDIT}, {@link #COMMAND} or {@link #MANUAL}
     * @param id which action this is. Ids are stable; the manual's reference of JSON lists them with their arguments
     * @param hosts the names of the hosts that the action takes, such as those to reset or to leave out
     * @param arguments the arguments by name. One that only the user can choose is missing
     */
    public record Action(String kind, String id, List<String> hosts, Map<String, String> arguments)
            implements JsonDocument {
        /** The kind of a call of kha, such as {@code apply} or {@code restore}. */
        public static final String CALL = "call";

        /** The kind of an edit of the definition, such as {@code set} with the arguments {@code path} and {@code value}. */
        public static final String EDIT = "edit";

        /** The kind of a shell command to run as root on each of the hosts or, without hosts, wherever kubectl reaches the cluster. It is in the argument {@code command}. */
        public static final String COMMAND = "command";

        /** The kind of work for a person. */
        public static final String MANUAL = "manual";

        public Action {
            Objects.requireNonNull(kind, "kind");
            Objects.requireNonNull(id, "id");
            hosts = List.copyOf(hosts);
            arguments = Collections.unmodifiableMap(new TreeMap<>(arguments));
        }

        /** Returns an action. */
        public static Action of(String kind, String id, List<String> hosts, Map<String, String> arguments) {
            return new Action(kind, id, hosts, arguments);
        }

        /**
         * Reads the result of {@link #toMap()}, and ignores unknown keys. Jackson calls this.
         *
         * @throws KhaException if the map is not an action
         */
        @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
        public static Action fromMap(Map<String, ?> map) {
            return StoredJson.of("action", map).as(Action.class);
        }

        /** An argument with a secret is dropped, so that no program writes asterisks into a definition. */
        private Action without(Predicate<String> secret) {
            var kept = new TreeMap<>(arguments);
            kept.values().removeIf(it -> secret.test(it) || secret.test(it.replaceAll("^\"|\"$", "")));
            return new Action(kind, id, hosts, kept);
        }

        /** Returns the kind, the id, the hosts and the arguments in one line. */
        @Override
        public String toString() {
            return Shown.visible(kind + " " + id + (hosts.isEmpty() ? "" : " " + hosts)
                    + (arguments.isEmpty() ? "" : " " + arguments));
        }
    }
}
