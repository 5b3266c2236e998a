package io.kha.internal.operations;

import io.kha.Cluster;
import io.kha.Failure;
import io.kha.Host;
import io.kha.Plan;
import io.kha.PlannedStep;
import io.kha.Problem;
import io.kha.internal.engine.Job;
import io.kha.internal.logs.Suspects;
import io.kha.internal.recipe.MissingFiles;
import io.kha.internal.recipe.NeededFiles;
import io.kha.internal.recipe.Outages;
import io.kha.internal.recipe.PlanIdentity;
import io.kha.internal.recipe.WaitedFor;
import io.kha.internal.recipe.addons.Purge;
import io.kha.internal.recipe.etcd.StackedEtcdFollows;
import io.kha.internal.recipe.foreign.ExistingEtcdLimits;
import io.kha.internal.recipe.foreign.OtherInstallers;
import io.kha.internal.recipe.host.ClosedPorts;
import io.kha.internal.recipe.identity.FoundingAllowed;
import io.kha.internal.recipe.identity.Ownership;
import io.kha.internal.recipe.kubeadm.NodeAdopted;
import io.kha.internal.recipe.node.NoWorkers;
import io.kha.internal.recipe.node.NodesMarked;
import io.kha.internal.recipe.node.PulledImages;
import io.kha.internal.recipe.node.SandboxImage;
import io.kha.internal.recipe.node.SigningKeys;
import io.kha.internal.recipe.node.WorkersBehind;
import io.kha.internal.recipe.removal.NodeMarks;
import io.kha.internal.recipe.removal.RemovedHosts;
import io.kha.internal.recipe.removal.ResetRecipe;
import io.kha.internal.recipe.restore.Restore;
import io.kha.internal.recipe.restore.RestoreRecipe;
import io.kha.internal.recipe.rotation.RotationRecipe;
import io.kha.internal.recipe.settings.AddonsSet;
import io.kha.internal.recipe.state.ResetScope;
import io.kha.internal.recipe.state.RotationNote;
import io.kha.internal.recipe.upgrade.AddonsSpared;
import io.kha.internal.recipe.upgrade.RemovedApis;
import io.kha.internal.recipe.workloads.Webhooks;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Destructive;
import io.kha.internal.step.StepId;
import io.kha.step.Fleet;
import io.kha.step.Inventory;
import io.kha.step.Placement;
import io.kha.step.Recipe;
import io.kha.step.Step;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The jobs of the engine: to apply a definition, to reset, to rotate and to restore. */
public record ClusterJob(
        Recipe recipe,
        Inventory inventory,
        Set<String> absent,
        BiFunction<Host, Cluster, String> silentAdvice,
        Optional<WorkerAdvice> workerAdvice,
        Function<Fleet, Optional<Problem>> warning)
        implements Job {
    public static Job apply(Recipe recipe, Inventory inventory, Set<String> absent) {
        BiFunction<Host, Cluster, String> advice =
                (host, cluster) -> ", or plan without it: " + Remedy.PLAN_WITHOUT.in(cluster, List.of(host));
        // For a worker that does not answer, that advice has named the call already.
        return new ClusterJob(
                recipe,
                inventory,
                absent,
                advice,
                workers(recipe, Remedy.PLAN_WITHOUT, false),
                fleet -> Optional.empty());
    }

    public static Job resetCluster(Set<String> absent) {
        BiFunction<Host, Cluster, String> advice =
                (host, cluster) -> ", or leave it as it is: " + Remedy.RESET_WITHOUT.in(cluster, host);
        return new ClusterJob(
                ResetRecipe.ofCluster(), Inventory.EMPTY, absent, advice, Optional.empty(), fleet -> new Ownership(
                                fleet)
                        .leftRunning());
    }

    public static Job resetHosts(List<Host> hosts, Set<String> absent) {
        BiFunction<Host, Cluster, String> advice = (host, cluster) -> ", or name it in " + Remedy.LEAVING.in(cluster);
        return new ClusterJob(
                ResetRecipe.ofHosts(hosts),
                Inventory.EMPTY,
                absent,
                advice,
                Optional.empty(),
                ResetRecipe::duringRotation);
    }

    /** A stage of a rotation, which needs all hosts. */
    public static Job rotate(Recipe stage, Inventory inventory) {
        return new ClusterJob(
                stage,
                inventory,
                Set.of(),
                (host, cluster) -> ", then plan again",
                Optional.empty(),
                fleet -> Optional.empty());
    }

    /** Adds the steps of a restore to the job that applies the definition. */
    static Job restore(Job apply, Restore restore) {
        var recipe = RestoreRecipe.of(apply.recipe(), restore);
        BiFunction<Host, Cluster, String> advice = (host, cluster) ->
                "; or switch the host off, and define a bare host in its place or none; a worker can be left out by its name, as the call's last argument";
        var workers = workers(recipe, Remedy.RESTORE_WITHOUT, true);
        return new ClusterJob(recipe, apply.inventory(), apply.absent(), advice, workers, fleet -> Optional.empty());
    }

    /** Only a recipe with the step that finds hosts unfit gives advice about workers. */
    private static Optional<WorkerAdvice> workers(Recipe recipe, Remedy call, boolean alsoSilent) {
        return has(recipe, StepId.HOST_FACTS.id()) ? Optional.of(new WorkerAdvice(call, alsoSilent)) : Optional.empty();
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
        return restore.isPresent() ? restore(apply, restore.get()) : apply;
    }

    private static boolean has(Recipe recipe, String id) {
        return recipe.placements().stream()
                .anyMatch(placement -> placement.step().id().equals(id));
    }

    @Override
    public List<Problem> review(
            Fleet fleet, List<PlannedStep> steps, Function<PlannedStep, List<Op>> ops, boolean refused) {
        var problems = new ArrayList<>(NeededFiles.problems(fleet, steps, ops));
        if (has(recipe, StepId.PKI_SERVICE_ACCOUNTS.id())) { // that step reads the note
            problems.addAll(RotationNote.problems(fleet, steps));
        }
        if (has(recipe, StepId.HOST_FACTS.id())
                && has(recipe, StepId.SETTINGS_FILES.id())) { // the first reads the files
            problems.addAll(MissingFiles.problems(fleet, steps, ops));
        }
        problems.addAll(OtherInstallers.problems(fleet, steps));
        // An error may say the same in other words.
        if (!refused && problems.stream().allMatch(p -> p.severity() == Problem.Severity.WARNING)) {
            problems.addAll(RemovedHosts.warnings(fleet, steps));
            problems.addAll(PulledImages.warnings(fleet));
            if (has(recipe, StepId.IMAGES_LOADED.id())) {
                problems.addAll(SandboxImage.warnings(fleet));
            }
            problems.addAll(RemovedApis.warnings(fleet));
            if (has(recipe, StepId.STACKED_NEXT_ETCD.id())) {
                problems.addAll(StackedEtcdFollows.warnings(fleet));
            }
            problems.addAll(AddonsSpared.warnings(fleet));
            problems.addAll(AddonsSet.warnings(fleet, steps));
            problems.addAll(WorkersBehind.warnings(fleet));
            problems.addAll(Outages.warnings(recipe, fleet, steps, ops));
            problems.addAll(Webhooks.warnings(fleet, drained(steps)));
            problems.addAll(NodeMarks.warnings(recipe, fleet));
            problems.addAll(NoWorkers.warnings(fleet, steps));
            problems.addAll(NodesMarked.warnings(fleet, steps));
            problems.addAll(NodeAdopted.warnings(fleet, steps));
            problems.addAll(ResetScope.warnings(fleet, steps));
            problems.addAll(ExistingEtcdLimits.warnings(fleet.cluster(), steps));
            if (has(recipe, StepId.KUBERNETES_PACKAGES.id())) {
                problems.addAll(SigningKeys.warnings(fleet));
            }
            if (has(recipe, StepId.ADDONS_OBJECTS_REMOVED.id())) {
                problems.addAll(Purge.warnings(fleet));
            }
            warning.apply(fleet).ifPresent(problems::add);
        }
        problems.addAll(ClosedPorts.warnings(fleet));
        return problems;
    }

    /** The names of the hosts that a plan drains. */
    private Set<String> drained(List<PlannedStep> steps) {
        var ids = recipe.placements().stream()
                .map(Placement::step)
                .filter(step -> step instanceof Destructive destructive && destructive.drains())
                .map(Step::id)
                .toList();
        return steps.stream()
                .filter(step -> ids.contains(step.id()))
                .map(PlannedStep::host)
                .collect(Collectors.toSet());
    }

    @Override
    public boolean needsAllWorkers(Problem error) {
        return error.where().equals(FoundingAllowed.WHERE); // a worker may be all that shows the earlier cluster
    }

    @Override
    public Suspects suspects(Op op, Cluster cluster) {
        return WaitedFor.by(op, cluster);
    }

    @Override
    public List<Read<?>> identityReads() {
        return Ownership.READS;
    }

    @Override
    public Plan identified(Plan plan, Fleet fleet) {
        return PlanIdentity.identified(plan, recipe, fleet);
    }

    @Override
    public Optional<Failure> otherCluster(Plan plan, Fleet fleet) {
        return PlanIdentity.otherCluster(plan, fleet);
    }
}
