package io.kha.internal.recipe;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.step.StepId;
import io.kha.step.Placement;
import io.kha.step.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the steps of a recipe. Only a step that was added can be waited for, so a wait for a later step does not compile. */
final class Sequence {
    /** Steps that were added. To wait for them is to wait until they are finished on all of their hosts. */
    interface Done {
        Stream<String> ids();

        static Done all(Done... parts) {
            return () -> Stream.of(parts).flatMap(Done::ids);
        }
    }

    /** One step that was added. */
    static final class Added implements Done {
        private Placement placement;

        private Added(Placement placement) {
            this.placement = placement;
        }

        @Override
        public Stream<String> ids() {
            return Stream.of(placement.step().id());
        }

        Added after(Done... earlier) {
            placement = placement.after(Done.all(earlier).ids().toArray(String[]::new));
            return this;
        }

        /** Changes one host at a time, with the gate of {@link Placement#rolling} if there is one. */
        Added rolling(@Nullable StepId gate) {
            placement = placement.rolling(gate == null ? "" : gate.id());
            return this;
        }
    }

    private final List<Added> all;

    /** What the next step waits for; null unless steps go in turn. */
    private @Nullable Done before;

    Sequence() {
        this(new ArrayList<>(), null);
    }

    private Sequence(List<Added> all, @Nullable Done before) {
        this.all = all;
        this.before = before;
    }

    /** Adds to the same recipe steps that wait for the given ones, and for each other. A gate runs in between, so it waits for none. */
    Sequence inTurn(Done... first) {
        return new Sequence(all, Done.all(first));
    }

    Added add(Placement placement) {
        var added = new Added(placement);
        if (before != null) {
            if (all.stream()
                    .noneMatch(step ->
                            step.placement.gate().equals(placement.step().id()))) {
                added.after(before);
            }
            before = Done.all(before, added);
        }
        all.add(added);
        return added;
    }

    Added on(Function<Cluster, List<Host>> hosts, Step step) {
        return add(Placement.on(hosts, step));
    }

    Added oneAtATime(Function<Cluster, List<Host>> hosts, Step step) {
        return on(hosts, step).rolling(null);
    }

    List<Placement> placements() {
        return all.stream().map(step -> step.placement).toList();
    }
}
