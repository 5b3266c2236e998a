package io.kha.internal.step;

import io.kha.step.Step;

/** For a record, which cannot extend {@link NamedStep}, and has its id as a component. */
public interface StepWithId extends Step {
    StepId stepId();

    @Override
    default String id() {
        return stepId().id();
    }
}
