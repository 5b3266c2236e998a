package io.kha.internal.recipe.drift;

import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;

/** One way to find drift. {@link DriftCheck} lists them all. */
interface Comparison {
    List<Read<?>> reads(Scope scope);

    /** Only asked of a host that answers and has joined. */
    List<Drift> drift(Seen seen, Fleet fleet);
}
