package io.kha;

import io.kha.internal.util.Shown;
import java.util.List;
import java.util.Objects;

/**
 * The changes that one step will make on one host. Control characters in the texts are escaped, except tabs in the diff, so no text can
 * disturb a terminal or the lines next to it.
 *
 * @param id the id of the step
 * @param title the title of the step
 * @param host the name of the host
 * @param reason why the step is needed
 * @param ops the operations, in order
 * @param open whether the step may turn out to need less: part of it is known only after earlier steps have been applied
 * @param diff the changes as lines for a person
 * @param seen which reads bind the step, with a digest of each host's answers; an opaque text. A saved plan is refused if these answers
 *     change. They do not include what the operations change, the status and resourceVersion of Kubernetes objects, or times and health
 * @param losses what the operations destroy
 */
public record PlannedStep(
        String id,
        String title,
        String host,
        String reason,
        List<PlannedOp> ops,
        boolean open,
        List<String> diff,
        String seen,
        List<Loss> losses) {
    public PlannedStep {
        id = Shown.visible(id);
        title = Shown.visible(title);
        host = Shown.visible(host);
        reason = Shown.visible(reason);
        ops = List.copyOf(ops);
        diff = diff.stream().map(Shown::line).toList();
        losses = List.copyOf(Objects.requireNonNullElse(losses, List.of())); // JSON of earlier versions lacks the key
    }

    /** Returns whether this step has {@link #losses()}. */
    public boolean destroys() {
        return !losses.isEmpty();
    }

    /** Returns the step, its host and the reason in one line. */
    @Override
    public String toString() {
        return id + " on " + host + ": " + reason;
    }
}
