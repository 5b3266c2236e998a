package io.kha.step;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.util.CheckReturnValue;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Where and when a recipe runs a step. On each host, steps run in the order of the recipe. Hosts do not wait for each other, except as
 * stated here, and for a step that was inserted by {@link Recipe#before} or {@link Recipe#after}. If steps would wait for each other forever, the plan has an error.
 *
 * @param step the step
 * @param where selects the hosts of a cluster
 * @param after the ids of earlier steps. They must be finished on <em>all</em> of their hosts before this step starts on any host
 * @param rolling whether the step changes one host at a time. The next host starts when this step, and the step named by {@code gate}, are
 *     finished on the host before
 * @param gate the id of a later step that must be finished before the next host starts; empty for none. If the gate does not run on the
 *     host before (a step on the API never does), it runs again on all of its hosts, with fresh reads, before the next host is changed
 */
@CheckReturnValue
public record Placement(
        Step step,
        Function<Cluster, ? extends Collection<Host>> where,
        Set<String> after,
        boolean rolling,
        String gate) {
    public Placement {
        Objects.requireNonNull(step);
        Objects.requireNonNull(where);
        after = Set.copyOf(after);
    }

    /** Places a step on hosts, without waiting for other hosts. */
    public static Placement on(Function<Cluster, ? extends Collection<Host>> where, Step step) {
        return new Placement(step, where, Set.of(), false, "");
    }

    /** Places a step on the Kubernetes API. */
    public static Placement onApi(Step step) {
        return on(_ -> List.of(Fleet.API), step);
    }

    /**
     * Returns this placement with further steps to wait for: they must be finished on all of their hosts before this step starts on any
     * host.
     */
    public Placement after(String... ids) {
        var all = new TreeSet<>(after);
        all.addAll(List.of(ids));
        return new Placement(step, where, all, rolling, gate);
    }

    /**
     * Returns this placement, changing one host at a time.
     *
     * @param gate the id of a later step that must be finished before the next host starts, such as {@code "nodes/ready"}; empty for none.
     *     The plan has an error if the cluster does not have this step, or if it waits for the hosts that wait for it
     */
    public Placement rolling(String gate) {
        return new Placement(step, where, after, true, gate);
    }
}
