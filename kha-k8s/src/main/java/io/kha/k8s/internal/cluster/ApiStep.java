package io.kha.k8s.internal.cluster;

import io.kha.internal.objects.UnexpectedAnswer;
import io.kha.internal.step.ErrorCodes;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;

/** A step on the cluster's API; it refuses to decide on an answer that says nothing. */
abstract class ApiStep extends NamedStep {
    /** The reason of what a plan has as the most that may be done. */
    static final String OPEN = "decided during the apply";

    private final List<Read<?>> reads;

    ApiStep(StepId id, String title, Read.Api... reads) {
        super(id, title);
        this.reads = List.of(reads);
    }

    ApiStep(StepId id, String addon, String title, Read.Api... reads) {
        super(id, addon, title);
        this.reads = List.of(reads);
    }

    /** Override this if the reads depend on the cluster. */
    @Override
    public List<Read<?>> reads(Scope scope) {
        return reads;
    }

    /** The decision, called when every answer is an object or its absence. */
    abstract Decision decideOnAnswers(Seen seen, Fleet fleet);

    @Override
    public final Decision decide(Seen seen, Fleet fleet) {
        try {
            return decideOnAnswers(seen, fleet);
        } catch (UnexpectedAnswer e) {
            return ErrorCodes.refused(ErrorCodes.ofStatus(e.status()), Fleet.API.name(), e.what(), e.remedy());
        }
    }
}
