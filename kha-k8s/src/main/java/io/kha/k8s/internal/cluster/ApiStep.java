package io.kha.k8s.internal.cluster;

import io.kha.internal.step.NamedStep;
import io.kha.internal.step.StepId;
import io.kha.k8s.internal.json.UnexpectedAnswer;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Seen;

/** A step on the cluster's API; it refuses to decide on an answer that says nothing. */
abstract class ApiStep extends NamedStep {
    /** The reason of what a plan has as the most that may be done. */
    static final String OPEN = "decided during the apply";

    ApiStep(StepId id, String title) {
        super(id, title);
    }

    ApiStep(StepId id, String addon, String title) {
        super(id, addon, title);
    }

    /** The decision, called when every answer is an object or its absence. */
    abstract Decision decideOnAnswers(Seen seen, Fleet fleet);

    @Override
    public final Decision decide(Seen seen, Fleet fleet) {
        try {
            return decideOnAnswers(seen, fleet);
        } catch (UnexpectedAnswer e) {
            return Decision.refused(Fleet.API.name(), e.what(), e.remedy());
        }
    }
}
