package io.kha.internal.step;

import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.Step;
import io.kha.transport.Read;
import java.util.List;

/** The place at which masters take a step ahead of the other hosts. Only an {@link Agenda} has this id: plans and events show the step's. */
public record MastersPart(Step whole) implements BuiltInStep {
    public static String idOf(String step) {
        return step + "@masters";
    }

    public static Step unwrapped(Step step) {
        return step instanceof MastersPart part ? part.whole : step;
    }

    @Override
    public String id() {
        return idOf(whole.id());
    }

    @Override
    public String title() {
        return whole.title();
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return whole.reads(scope);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        return whole.decide(seen, fleet);
    }
}
