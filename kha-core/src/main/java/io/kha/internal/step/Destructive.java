package io.kha.internal.step;

import io.kha.Host;
import io.kha.Loss;
import io.kha.PlannedStep;
import io.kha.step.Seen;
import java.util.List;

/** A step that can destroy something, and tells the plan what. */
public interface Destructive extends BuiltInStep {
    /**
     * What the step destroys. Only asked if the step has something to do on the host. The answers are those from before the apply, without
     * the changes of earlier steps.
     */
    List<Loss> losses(Seen seen, Fleet fleet);

    /** What another step overwrites in the objects that this one restores. That step cannot tell, because a plan cannot read them. */
    default List<Loss> overwrittenBy(PlannedStep other, Fleet fleet) {
        return List.of();
    }

    /** Whether the step evicts pods, which may then move to a node that is drained later. */
    default boolean drains() {
        return false;
    }

    /** The nodes that such a step drains when it runs on a host. */
    default List<Host> drained(Host host, Fleet fleet) {
        return List.of(host);
    }
}
