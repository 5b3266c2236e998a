package io.kha;

import io.kha.internal.util.Shown;
import java.util.List;

/**
 * One statement at the beginning of a plan: what changes in the definition, what is found on the hosts, or what users will feel. It only
 * informs; an apply is bound by the plan's steps. It has no secret, and control characters are escaped. Later versions can add kinds.
 *
 * @param kind one of the constants of this record
 * @param subject what it is about, in the form that its kind describes
 * @param before for an edit, the former value, or the entry that a list loses; empty if there was none. {@code ...} stands for a secret or
 *     a long text
 * @param after for an edit, the new value or entry, in the same form; empty if the default holds
 * @param hosts the names of the hosts with the drift, the work or the effect. An edit of a host names that host, and an edit of a pool names
 *     the pool's hosts. Empty for other kinds, and for the whole cluster
 * @param action what happens: {@code add}, {@code remove} or {@code change} for an edit, and a word such as {@code restart} or {@code
 *     drain} for an effect or for {@link #ALSO}. The manual's page {@code reference/json.md} lists them; later versions may add more. Empty for other kinds, and
 *     in plans that were saved before {@linkplain Plan#format() format} 5
 * @param components what the action is done to, such as {@code kube-apiserver}, {@code etcd} or the name of an add-on. For an edit, the
 *     component or add-on in whose section of the definition it is. Empty if the action is about whole hosts or the whole cluster
 * @param text the statement in one line for a person, such as {@code kubernetes 1.36.8 -> 1.37.4}
 */
public record Highlight(
        String kind,
        String subject,
        String before,
        String after,
        List<String> hosts,
        String action,
        List<String> components,
        String text)
        implements JsonDocument {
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

    /** What an apply does besides its steps. The subject is the {@link #action()}: {@code lock}, {@code record} or {@code serve}. */
    public static final String ALSO = "also";

    public Highlight {
        kind = Shown.visible(kind);
        subject = Shown.visible(subject);
        before = Shown.visible(before);
        after = Shown.visible(after);
        hosts = Shown.allVisible(hosts);
        action = Shown.visible(action);
        components = Shown.allVisible(components);
        text = Shown.visible(text);
    }

    /** Returns a highlight without an action. */
    public static Highlight of(
            String kind, String subject, String before, String after, List<String> hosts, String text) {
        return new Highlight(kind, subject, before, after, hosts, "", List.of(), text);
    }

    /** Returns this highlight with another {@link #action()} and other {@link #components()}. */
    public Highlight withAction(String action, List<String> components) {
        return new Highlight(kind, subject, before, after, hosts, action, components, text);
    }

    /** Returns the {@link #text()}. */
    @Override
    public String toString() {
        return text;
    }
}
