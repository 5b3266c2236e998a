package io.kha.internal.step;

import io.kha.step.ClusterApi;
import io.kha.step.Placement;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The steps of the standard recipe. They are a service, so that the interfaces of steps do not depend on their implementations. */
public interface StandardSteps {
    /** The steps in order, with those of the API's client if there is one. */
    List<Placement> placements(@Nullable ClusterApi api);

    /** Adapts a user's selection of steps, some of which wait for the missing ids. */
    List<Placement> selected(List<Placement> kept, Set<String> missing);

    /**
     * Adapts what is kept of a whole recipe. It drops the optional waits for the missing steps, so that programs keep working when kha gets
     * further steps or waits.
     */
    List<Placement> without(List<Placement> kept, Set<String> missing, List<Placement> whole);
}
