package io.kha.internal.step;

import io.kha.transport.Read;
import java.util.List;
import java.util.function.Function;

/** A step that states its reads when it is made: as a list, or as a function of the host and the cluster. */
public abstract class FixedReadsStep extends NamedStep {
    private final Function<Scope, List<Read<?>>> reads;

    protected FixedReadsStep(StepId id, String title, List<Read<?>> reads) {
        this(id, title, _ -> reads);
    }

    protected FixedReadsStep(StepId id, String title, Function<Scope, List<Read<?>>> reads) {
        super(id, title);
        this.reads = reads;
    }

    /** A step of the add-on with this name. */
    protected FixedReadsStep(StepId id, String addon, String title, List<Read<?>> reads) {
        super(id, addon, title);
        this.reads = _ -> reads;
    }

    @Override
    public final List<Read<?>> reads(Scope scope) {
        return reads.apply(scope);
    }
}
