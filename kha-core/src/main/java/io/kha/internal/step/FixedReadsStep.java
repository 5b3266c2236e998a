package io.kha.internal.step;

import io.kha.step.Scope;
import io.kha.transport.Read;
import java.util.List;

/** A step that reads the same on every host of every cluster, and states that when it is made. */
public abstract class FixedReadsStep extends NamedStep {
    private final List<Read<?>> reads;

    protected FixedReadsStep(StepId id, String title, List<Read<?>> reads) {
        super(id, title);
        this.reads = reads;
    }

    /** A step of the add-on with this name. */
    protected FixedReadsStep(StepId id, String addon, String title, List<Read<?>> reads) {
        super(id, addon, title);
        this.reads = reads;
    }

    @Override
    public final List<Read<?>> reads(Scope scope) {
        return reads;
    }
}
