package io.kha.internal.operations;

import io.kha.Cluster;
import io.kha.Failure;
import io.kha.Highlight;
import io.kha.Host;
import io.kha.Plan;
import io.kha.PlannedStep;
import io.kha.Problem;
import io.kha.internal.engine.Job;
import io.kha.internal.logs.Suspects;
import io.kha.internal.recipe.Highlights;
import io.kha.internal.recipe.PlanIdentity;
import io.kha.internal.recipe.Reviews;
import io.kha.internal.recipe.WaitedFor;
import io.kha.internal.recipe.identity.History;
import io.kha.internal.recipe.identity.Ownership;
import io.kha.internal.recipe.removal.ResetRecipe;
import io.kha.internal.recipe.restore.Restore;
import io.kha.internal.recipe.restore.RestoreAddons;
import io.kha.internal.recipe.rotation.RotationRecipe;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Reviewer.Draft;
import io.kha.internal.step.Reviewer.Review;
import io.kha.internal.step.Reviewer.Topic;
import io.kha.internal.step.Trait;
import io.kha.step.Fleet;
import io.kha.step.Inventory;
import io.kha.step.Recipe;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/** The jobs of the engine: to apply a definition, to reset, to rotate and to restore. */
public record ClusterJob(
        Recipe recipe,
        Inventory inventory,
        Set<String> absent,
        BiFunction<Host, Cluster, String> silentAdvice,
        Optional<WorkerAdvice> workerAdvice,
        Function<Fleet, Optional<Problem>> warning,
        Consumer<Fleet> observer)
        implements Job {
    public static ClusterJob apply(Recipe recipe, Inventory inventory, Set<String> absent) {
        BiFunction<Host, Cluster, String> advice =
                (host, cluster) -> ", or plan without it: " + Remedy.PLAN_WITHOUT.in(cluster, List.of(host));
        // For a worker that does not answer, that advice has named the call already.
        return new ClusterJob(
                recipe,
                inventory,
                absent,
                advice,
                workers(recipe, Remedy.PLAN_WITHOUT, false),
                fleet -> Optional.empty(),
                fleet -> {});
    }

    public static Job resetCluster(Set<String> absent) {
        BiFunction<Host, Cluster, String> advice =
                (host, cluster) -> ", or leave it as it is: " + Remedy.RESET_WITHOUT.in(cluster, host);
        return new ClusterJob(
                ResetRecipe.ofCluster(),
                Inventory.EMPTY,
                absent,
                advice,
                Optional.empty(),
                fleet -> new Ownership(fleet).leftRunning(),
                fleet -> {});
    }

    public static Job resetHosts(List<Host> hosts, Set<String> absent) {
        BiFunction<Host, Cluster, String> advice = (host, cluster) -> ", or name it in " + Remedy.LEAVING.in(cluster);
        return new ClusterJob(
                ResetRecipe.ofHosts(hosts),
                Inventory.EMPTY,
                absent,
                advice,
                Optional.empty(),
                ResetRecipe::duringRotation,
                fleet -> {});
    }

    /** A stage of a rotation, which needs all hosts. */
    public static Job rotate(Recipe stage, Inventory inventory) {
        return new ClusterJob(
                stage,
                inventory,
                Set.of(),
                (host, cluster) -> ", then plan again",
                Optional.empty(),
                fleet -> Optional.empty(),
                fleet -> {});
    }

    /** The same job, which also shows the hosts that its plan has read. */
    ClusterJob observed(Consumer<Fleet> by) {
        return new ClusterJob(recipe, inventory, absent, silentAdvice, workerAdvice, warning, by);
    }

    /** Adds the steps of a restore to the job that applies the definition. */
    static Job restore(Job apply, Restore restore) {
        return restore(apply, RestoreAddons.recipe(apply.recipe(), restore));
    }

    private static Job restore(Job apply, Recipe recipe) {
        BiFunction<Host, Cluster, String> advice = (host, cluster) ->
                "; or keep it switched off, and delete it from the definition or put a bare host in its place";
        var workers = workers(recipe, Remedy.RESTORE_WITHOUT, true);
        return new ClusterJob(
                recipe, apply.inventory(), apply.absent(), advice, workers, fleet -> Optional.empty(), fleet -> {});
    }

    /** Only a recipe with the step that finds hosts unfit gives advice about workers. */
    private static Optional<WorkerAdvice> workers(Recipe recipe, Remedy call, boolean alsoSilent) {
        return Trait.JUDGES_HOSTS.isIn(recipe) ? Optional.of(new WorkerAdvice(call, alsoSilent)) : Optional.empty();
    }

    /** Gets the definition's files. */
    public interface Files {
        Inventory get() throws InterruptedException;
    }

    /**
     * The job that has made a plan. Saved plans do not name their job, so the ids of their steps tell.
     *
     * @param recipe the recipe that applies definitions
     * @param inventory is not asked for a reset, which must work without the definition's files
     * @param more the names of hosts that are allowed to be absent, in addition to those of the plan
     */
    public static Job of(Plan plan, Recipe recipe, Files inventory, Set<String> more, Restores restores)
            throws InterruptedException {
        var absent = new HashSet<>(plan.absent());
        absent.addAll(more);
        if (ResetRecipe.isOfCluster(plan)) {
            return resetCluster(absent);
        }
        var reset = ResetRecipe.hosts(plan);
        if (reset.isPresent()) {
            return resetHosts(reset.get(), absent);
        }
        var stage = RotationRecipe.of(plan);
        if (stage.isPresent()) {
            return rotate(stage.get(), inventory.get());
        }
        var restore = restores.in(plan);
        var apply = apply(recipe, inventory.get(), absent);
        return restore.isPresent() ? restore(apply, RestoreAddons.recipe(apply.recipe(), restore.get(), plan)) : apply;
    }

    @Override
    public List<Problem> review(
            Fleet fleet, List<PlannedStep> steps, Function<PlannedStep, List<Op>> ops, boolean refused) {
        observer.accept(fleet);
        var own = new Review(
                Topic.OPERATION, plan -> warning.apply(fleet).stream().toList());
        return Reviews.of(new Draft(recipe, fleet, steps, ops), own, refused);
    }

    @Override
    public List<Highlight> highlights(
            Fleet fleet, List<PlannedStep> steps, Function<PlannedStep, List<Op>> ops, boolean refused) {
        return Highlights.of(new Draft(recipe, fleet, steps, ops), history().records(), refused);
    }

    /** A reset is meant for its hosts, which would otherwise keep the cluster's keys. */
    @Override
    public List<Host> leftAlone(Cluster cluster) {
        return cluster.outForRepair().stream()
                .filter(host -> recipe.placements().stream()
                        .noneMatch(it -> Trait.RESETS_HOST.isOf(it.step().id())
                                && it.where().apply(cluster).contains(host)))
                .toList();
    }

    @Override
    public Suspects suspects(Op op, Cluster cluster) {
        return WaitedFor.by(op, cluster);
    }

    private HistoryRules history() {
        return new HistoryRules(recipe, inventory);
    }

    @Override
    public List<Read<?>> historyReads() {
        return history().binds() ? History.READS : List.of();
    }

    @Override
    public Optional<Failure> overtaken(Plan plan, Fleet fleet) {
        return history().overtaken(plan, fleet);
    }

    @Override
    public boolean isInForce(Plan plan, Fleet fleet) {
        return history().isInForce(plan, fleet);
    }

    @Override
    public Optional<Recording> recording(Fleet fleet, boolean changes, Origin origin) {
        var missed = new HashSet<>(absent);
        leftAlone(fleet.cluster()).forEach(host -> missed.add(host.name()));
        return history().recording(fleet, changes, origin, missed);
    }

    @Override
    public List<Read<?>> identityReads() {
        return Ownership.READS;
    }

    @Override
    public Plan identified(Plan plan, Fleet fleet) {
        return history().bound(PlanIdentity.identified(plan, recipe, fleet), fleet);
    }

    @Override
    public Optional<Failure> otherCluster(Plan plan, Fleet fleet) {
        return PlanIdentity.otherCluster(plan, fleet);
    }
}
