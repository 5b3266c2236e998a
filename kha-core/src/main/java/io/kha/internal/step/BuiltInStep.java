package io.kha.internal.step;

import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.Step;
import io.kha.step.UnknownRead;
import io.kha.transport.Read;
import java.util.List;

/** One of kha's own steps. It gets the internal {@link Scope} and {@link Fleet}, also when a user's step wraps it. */
public interface BuiltInStep extends Step {
    List<Read<?>> reads(Scope scope);

    Decision decide(Seen seen, Fleet fleet);

    default Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return Step.super.bound(seen, fleet, unknown);
    }

    @Override
    default List<Read<?>> reads(io.kha.step.Scope scope) {
        return reads(FromEngine.as(Scope.class, scope));
    }

    @Override
    default Decision decide(Seen seen, io.kha.step.Fleet fleet) {
        return decide(seen, FromEngine.as(Fleet.class, fleet));
    }

    @Override
    default Decision bound(Seen seen, io.kha.step.Fleet fleet, UnknownRead unknown) {
        return bound(seen, FromEngine.as(Fleet.class, fleet), unknown);
    }
}
