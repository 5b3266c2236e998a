package io.kha;

import io.kha.internal.util.Shown;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One statement at the beginning of a plan: what changes in the definition, what is found on the hosts, or what users will feel. It only
 * informs; an apply is bound by the plan's steps. Immutable. It has no secret, and control characters are escaped. Later versions can add
 * kinds.
 */
public final class Highlight implements JsonDocument {
    /** What the plan is for, unless it changes a running cluster: the subject is build, adopt, reset, rotate or restore. */
    public static final String PURPOSE = "purpose";

    /** A setting differs from the last apply. The subject is its path in the definition, such as {@code dns.replicas}; for an entry of a list it ends with that: {@code workers.10.0.0.23}. */
    public static final String EDIT = "edit";

    /** The definition reverts what an earlier apply has changed. The subject is the number of that apply. */
    public static final String REVERT = "revert";

    /** What there is to know of the last apply. The subject is unfinished, unrecorded, unchanged, pending for edits around a restore, or kha if another version made it. */
    public static final String HISTORY = "history";

    /** Hosts are no longer as the last apply left them. The subject is the id of the step that repairs them. */
    public static final String DRIFT = "drift";

    /** Work for which kha knows neither an edit nor drift as the cause, such as a renewal. The subject is the id of its step. */
    public static final String DUE = "due";

    /**
     * What users can feel. The subject is a verb, with what it is about: {@code drain}, {@code reboot}, {@code wipe}, {@code restart
     * kubelet}, {@code helm-upgrade shop}; or {@code outage}, {@code unknown} for a step that is not kha's, or {@code none}.
     * {@link #action()} and {@link #components()} have its parts.
     */
    public static final String EFFECT = "effect";

    private final String kind;
    private final String subject;
    private final String before;
    private final String after;
    private final List<String> hosts;
    private final String text;
    private final String action;
    private final List<String> components;

    private Highlight(
            String kind,
            String subject,
            String before,
            String after,
            List<String> hosts,
            String text,
            String action,
            List<String> components) {
        this.kind = Shown.visible(kind);
        this.subject = Shown.visible(subject);
        this.before = Shown.visible(before);
        this.after = Shown.visible(after);
        this.hosts = hosts.stream().map(Shown::visible).toList();
        this.text = Shown.visible(text);
        this.action = Shown.visible(action);
        this.components = components.stream().map(Shown::visible).toList();
    }

    /** Creates a highlight from its parts, which the methods of the same names describe. */
    public static Highlight of(
            String kind, String subject, String before, String after, List<String> hosts, String text) {
        return new Highlight(kind, subject, before, after, hosts, text, "", List.of());
    }

    /** Returns this highlight with another {@link #action()} and other {@link #components()}. */
    public Highlight withAction(String action, List<String> components) {
        return new Highlight(kind, subject, before, after, hosts, text, action, components);
    }

    /** One of the constants of this class. */
    public String kind() {
        return kind;
    }

    /** What it is about, in the form that its kind describes. */
    public String subject() {
        return subject;
    }

    /** For an edit, the former value, or the entry that a list loses; empty if there was none. {@code ...} stands for a secret or a long text. */
    public String before() {
        return before;
    }

    /** For an edit, the new value or entry, in the same form; empty if the default holds. */
    public String after() {
        return after;
    }

    /**
     * The names of the hosts with the drift, the work or the effect. An edit of a host names that host, and an edit of a pool names the
     * pool's hosts. Empty for other kinds, and for the whole cluster.
     */
    public List<String> hosts() {
        return hosts;
    }

    /**
     * What happens: {@code add}, {@code remove} or {@code change} for an edit, and a word such as {@code restart} or {@code drain} for an
     * effect. The manual's page {@code reference/json.md} lists them; later versions may add more. Empty for other kinds, and in plans that
     * were saved before {@linkplain Plan#format() format} 5.
     */
    public String action() {
        return action;
    }

    /**
     * What the {@link #action()} is done to, such as {@code kube-apiserver}, {@code etcd} or the name of an add-on. For an edit, the
     * component or add-on in whose section of the definition it is. Empty if the action is about whole hosts or the whole cluster.
     */
    public List<String> components() {
        return components;
    }

    private List<Object> parts() {
        return List.of(kind, subject, before, after, hosts, text, action, components);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Highlight highlight && parts().equals(highlight.parts());
    }

    @Override
    public int hashCode() {
        return parts().hashCode();
    }

    /** Returns the statement in one line for a person, such as {@code kubernetes 1.35.8 -> 1.36.4}. */
    @Override
    public String toString() {
        return text;
    }
}
