package io.kha.internal.step;

import io.kha.Diagnostic;
import io.kha.step.Check;
import io.kha.transport.Read;
import java.util.List;

/** One of kha's own checks. It gets the internal {@link Scope} and {@link Fleet}, also when a user's check wraps it. */
public interface BuiltInCheck extends Check {
    List<Read<?>> reads(Scope scope);

    default List<Read<?>> furtherReads(Fleet fleet) {
        return List.of();
    }

    List<Diagnostic> findings(Fleet fleet);

    @Override
    default List<Read<?>> reads(io.kha.step.Scope scope) {
        return reads(FromEngine.as(Scope.class, scope));
    }

    @Override
    default List<Read<?>> furtherReads(io.kha.step.Fleet fleet) {
        return furtherReads(FromEngine.as(Fleet.class, fleet));
    }

    @Override
    default List<Diagnostic> findings(io.kha.step.Fleet fleet) {
        return findings(FromEngine.as(Fleet.class, fleet));
    }
}
