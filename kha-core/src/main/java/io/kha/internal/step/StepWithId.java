package io.kha.internal.step;

/** For a record, which cannot extend {@link NamedStep}, and has its id as a component. */
public interface StepWithId extends BuiltInStep {
    StepId stepId();

    @Override
    default String id() {
        return stepId().id();
    }
}
