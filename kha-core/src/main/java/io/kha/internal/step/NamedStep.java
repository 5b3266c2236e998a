package io.kha.internal.step;

import io.kha.step.Step;

/** A step that states its id and its title when it is made. */
public abstract class NamedStep implements BuiltInStep {
    private final String id;
    private final String title;

    protected NamedStep(StepId id, String title) {
        this.id = id.id();
        this.title = title;
    }

    /** A step of the add-on with this name. */
    protected NamedStep(StepId id, String addon, String title) {
        this.id = id.ofAddon(addon);
        this.title = title;
    }

    /** A step that has another form in a restore. */
    public interface Restoring {
        Step inRestore();
    }

    @Override
    public final String id() {
        return id;
    }

    @Override
    public final String title() {
        return title;
    }
}
