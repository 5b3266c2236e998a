package io.kha.k8s.internal.cluster;

import io.kha.k8s.internal.json.UnexpectedAnswer;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Seen;
import io.kha.step.Step;

/** A step on the cluster's API; it refuses to decide on an answer that says nothing. */
abstract class ApiStep implements Step {
    /** The reason of what a plan has as the most that may be done. */
    static final String OPEN = "decided during the apply";

    private final String id;
    private final String title;

    ApiStep(String id, String title) {
        this.id = id;
        this.title = title;
    }

    @Override
    public final String id() {
        return id;
    }

    @Override
    public final String title() {
        return title;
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
