package io.kha;

import com.fasterxml.jackson.annotation.JsonCreator;
import io.kha.internal.document.Stored;
import io.kha.internal.util.Shown;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** One way to solve a problem: actions to take in order. See {@link Diagnostic#remedies()}. Immutable. */
public final class Fix implements JsonDocument {
    private final String text;
    private final List<String> lines;
    private final List<Action> actions;

    private Fix(String text, List<String> lines, List<Action> actions) {
        this.lines = lines.stream().map(Shown::visible).toList();
        this.text = Shown.visible(text);
        this.actions = List.copyOf(actions);
    }

    /** Returns a fix with these actions. Without any, it gets the one action {@code manual}. */
    public static Fix of(String text, List<Action> actions) {
        return new Fix(
                text,
                List.of(text),
                actions.isEmpty() ? List.of(Action.of(Action.MANUAL, "manual", List.of(), Map.of())) : actions);
    }

    /**
     * Reads the result of {@link #toMap()}, and ignores unknown keys. Jackson calls this.
     *
     * @throws KhaException if the map is not a fix
     */
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public static Fix fromMap(Map<String, ?> map) {
        return from(Stored.of("fix", map));
    }

    static Fix from(Stored json) {
        return of(json.at("text").text(), json.at("actions").list(Action::from))
                .withLines(json.at("lines").listOrEmpty(Stored::text));
    }

    /** Returns this fix with other {@link #lines()}. Without any, its text is the only line. */
    public Fix withLines(List<String> lines) {
        return new Fix(text, lines.isEmpty() ? List.of(text) : lines, actions);
    }

    /** The {@link #text()} for display. A line that is a command or a setting to type is indented by two spaces. Equality ignores this. */
    public List<String> lines() {
        return lines;
    }

    /** The fix in words, with the conditions under which it applies. */
    public String text() {
        return text;
    }

    /** What to do, in order; at least one action. */
    public List<Action> actions() {
        return actions;
    }

    /** Gives hosts to advice that is only text. */
    Fix about(List<String> hosts) {
        var work = Action.of(Action.MANUAL, "manual", hosts, Map.of());
        return actions.equals(of(text, List.of()).actions)
                ? of(text, List.of(work)).withLines(lines())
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

    /** One thing to do. It is the same for each {@link Wording}. Later versions may add kinds, ids and arguments. Immutable. */
    public static final class Action implements JsonDocument {
        /** The kind of a call of kha, such as {@code apply} or {@code restore}. */
        public static final String CALL = "call";

        /** The kind of an edit of the definition, such as {@code set} with the arguments {@code path} and {@code value}. */
        public static final String EDIT = "edit";

        /** The kind of a shell command to run as root on each of the hosts or, without hosts, wherever kubectl reaches the cluster. It is in the argument {@code command}. */
        public static final String COMMAND = "command";

        /** The kind of work for a person. */
        public static final String MANUAL = "manual";

        private final String kind;
        private final String id;
        private final List<String> hosts;
        private final Map<String, String> arguments;

        private Action(String kind, String id, List<String> hosts, Map<String, String> arguments) {
            this.kind = Objects.requireNonNull(kind, "kind");
            this.id = Objects.requireNonNull(id, "id");
            this.hosts = List.copyOf(hosts);
            this.arguments = Collections.unmodifiableMap(new TreeMap<>(arguments));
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
            return from(Stored.of("action", map));
        }

        private static Action from(Stored json) {
            return of(
                    json.at("kind").text(),
                    json.at("id").text(),
                    json.at("hosts").list(Stored::text),
                    json.at("arguments").map(Stored::text));
        }

        /** {@link #CALL}, {@link #EDIT}, {@link #COMMAND} or {@link #MANUAL}. */
        public String kind() {
            return kind;
        }

        /** Which action this is. Ids are stable; the manual's reference of JSON lists them with their arguments. */
        public String id() {
            return id;
        }

        /** The names of the hosts that the action takes, such as those to reset or to leave out. */
        public List<String> hosts() {
            return hosts;
        }

        /** The arguments by name. One that only the user can choose is missing. */
        public Map<String, String> arguments() {
            return arguments;
        }

        /** An argument with a secret is dropped, so that no program writes asterisks into a definition. */
        private Action without(Predicate<String> secret) {
            var kept = new TreeMap<>(arguments);
            kept.values().removeIf(it -> secret.test(it) || secret.test(it.replaceAll("^\"|\"$", "")));
            return new Action(kind, id, hosts, kept);
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Action it
                    && kind.equals(it.kind)
                    && id.equals(it.id)
                    && hosts.equals(it.hosts)
                    && arguments.equals(it.arguments);
        }

        @Override
        public int hashCode() {
            return Objects.hash(kind, id, hosts, arguments);
        }

        /** Returns the kind, the id, the hosts and the arguments in one line. */
        @Override
        public String toString() {
            return Shown.visible(kind + " " + id + (hosts.isEmpty() ? "" : " " + hosts)
                    + (arguments.isEmpty() ? "" : " " + arguments));
        }
    }
}
