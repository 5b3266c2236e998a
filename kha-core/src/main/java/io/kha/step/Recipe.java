package io.kha.step;

import io.kha.Cluster;
import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.KhaException;
import io.kha.internal.step.Anchored;
import io.kha.internal.step.Providers;
import io.kha.internal.util.CheckReturnValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The steps that build a cluster, in order. Immutable: every change returns a new recipe. */
@CheckReturnValue
public final class Recipe {
    private final List<Placement> placements;

    @Nullable
    private final ClusterApi api;

    private Recipe(List<Placement> placements, @Nullable ClusterApi api) {
        this.api = api;
        this.placements = List.copyOf(placements);
        var ids = this.placements.stream().map(p -> p.step().id()).toList();
        var places = new HashMap<String, Integer>();
        for (var id : ids) {
            if (places.put(id, places.size()) != null) {
                throw new IllegalArgumentException("two steps have the id " + id);
            }
        }
        for (int place = 0; place < ids.size(); place++) {
            var p = this.placements.get(place);
            for (var id : p.after()) {
                if (places.getOrDefault(id, place) >= place) {
                    throw new IllegalArgumentException(p.step().id() + " waits for " + id
                            + ", which is not an earlier step; the steps are " + ids);
                }
            }
            if (!p.gate().isEmpty() && places.getOrDefault(p.gate(), place) <= place) {
                throw new IllegalArgumentException(p.step().id() + " is set to wait (Placement.rolling) for " + p.gate()
                        + ", which is not a later step; the steps are " + ids);
            }
        }
    }

    /**
     * Returns the recipe for highly available clusters.
     *
     * @param api provides the steps that use the Kubernetes API; null for a recipe without them
     */
    public static Recipe standard(@Nullable ClusterApi api) {
        return new Recipe(Providers.standardSteps().placements(api), api);
    }

    /**
     * Returns the recipe that a {@code Kha} has by default.
     *
     * @throws KhaException if the program does not have kha-k8s
     */
    public static Recipe standard() {
        var api = Providers.clusterApi();
        if (api == null) {
            throw ErrorCode.MISSING_DEPENDENCY.exception("no Kubernetes API client found", "add the module kha-k8s");
        }
        return standard(api);
    }

    /** Returns a recipe with these steps, in this order. Waits for missing standard steps are treated as by {@link #without}. */
    public static Recipe of(List<Placement> placements) {
        var missing = new HashSet<String>();
        placements.forEach(p -> missing.addAll(p.after()));
        placements.forEach(p -> missing.remove(p.step().id()));
        return new Recipe(
                missing.isEmpty() ? placements : Providers.standardSteps().selected(placements, missing), null);
    }

    /** The client for the Kubernetes API that this recipe was created with. */
    public Optional<ClusterApi> api() {
        return Optional.ofNullable(api);
    }

    /** The steps, in order. */
    public List<Placement> placements() {
        return placements;
    }

    /**
     * Returns this recipe with a further step, directly before the step with the given id. The new step waits for the earlier steps on all
     * hosts, and ends on all of its hosts before the named step starts on any. For rolling steps, see {@link #after(String, Step, Function)}.
     *
     * @throws NoSuchElementException if the recipe has no such step; the message lists all steps
     */
    public Recipe before(String id, Step step, Function<Cluster, ? extends Collection<Host>> where) {
        return insert(Placement.on(where, step), new Anchored(where, id, true, false));
    }

    /** Like {@link #before(String, Step, Function)}, also for a rolling step. An order that cannot be kept is an error of the plan. */
    public Recipe before(String id, Placement placement) {
        return insert(placement, new Anchored(placement.where(), id, true, true));
    }

    /**
     * Returns this recipe with a further step, directly after the step with the given id. The new step starts when that step and the earlier
     * ones have ended on all hosts.
     *
     * <p>After a rolling step, and between such a step and a gate on the same hosts, a host that has the named step too does not wait for the
     * other hosts. If the order cannot be kept across the hosts of a cluster, it holds on each host, and the plan has a warning.
     *
     * @throws NoSuchElementException if the recipe has no such step; the message lists all steps
     */
    public Recipe after(String id, Step step, Function<Cluster, ? extends Collection<Host>> where) {
        return insert(Placement.on(where, step), new Anchored(where, id, false, false));
    }

    /** Like {@link #after(String, Step, Function)}, also for a rolling step. An order that cannot be kept is an error of the plan. */
    public Recipe after(String id, Placement placement) {
        return insert(placement, new Anchored(placement.where(), id, false, true));
    }

    /**
     * Returns this recipe without a step.
     *
     * @throws NoSuchElementException if the recipe has no such step; the message lists all steps
     * @throws IllegalArgumentException if another step waits for this one
     */
    public Recipe without(String id) {
        var next = new ArrayList<>(placements);
        next.remove(index(id));
        return new Recipe(Providers.standardSteps().without(next, Set.of(id), placements), api);
    }

    private Recipe insert(Placement p, Anchored where) {
        int at = index(where.anchor()) + (where.before() ? 0 : 1);
        var next = new ArrayList<>(placements);
        next.add(at, new Placement(p.step(), where, p.after(), p.rolling(), p.gate()));
        return new Recipe(next, api);
    }

    private int index(String id) {
        var ids = placements.stream().map(p -> p.step().id()).toList();
        if (!ids.contains(id)) {
            throw new NoSuchElementException("the recipe has no step " + id + "; its steps are " + ids);
        }
        return ids.indexOf(id);
    }

    @Override
    public String toString() {
        return "recipe with " + placements.size() + (placements.size() == 1 ? " step" : " steps");
    }
}
