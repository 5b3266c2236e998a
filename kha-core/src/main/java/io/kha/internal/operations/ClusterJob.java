package io.kha.internal.operations;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Highlight;
import io.kha.Host;
import io.kha.KhaException;
import io.kha.Loss;
import io.kha.Plan;
import io.kha.PlannedStep;
import io.kha.Rotation;
import io.kha.internal.checks.KubeletFieldsCheck;
import io.kha.internal.document.Estimate.Timing;
import io.kha.internal.document.PlanInternals;
import io.kha.internal.engine.FailureRemedies;
import io.kha.internal.engine.Job;
import io.kha.internal.logs.Suspects;
import io.kha.internal.model.BuiltWith;
import io.kha.internal.objects.KuredLock;
import io.kha.internal.recipe.Highlights;
import io.kha.internal.recipe.PlanIdentity;
import io.kha.internal.recipe.Reviews;
import io.kha.internal.recipe.StandardRecipe;
import io.kha.internal.recipe.WaitedFor;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.drift.LostEdits;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.identity.Ownership;
import io.kha.internal.recipe.removal.ResetRecipe;
import io.kha.internal.recipe.renewal.FullDisks;
import io.kha.internal.recipe.renewal.MissedRenewal;
import io.kha.internal.recipe.renewal.RenewalRecipe;
import io.kha.internal.recipe.restore.Restore;
import io.kha.internal.recipe.restore.RestoreRecipe;
import io.kha.internal.recipe.restore.RestoreWarnings;
import io.kha.internal.recipe.rotation.RotationAllowed;
import io.kha.internal.recipe.rotation.RotationRecipe;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Inventory;
import io.kha.internal.step.Reviewer.Draft;
import io.kha.internal.step.Reviewer.Review;
import io.kha.internal.step.Reviewer.Topic;
import io.kha.internal.step.StepId;
import io.kha.internal.step.Trait;
import io.kha.internal.util.Shown;
import io.kha.step.Recipe;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The jobs of the engine: to apply a definition, to reset, to rotate and to restore. */
public record ClusterJob(
        List<String> name, Recipe recipe, Inventory inventory, Set<String> absent, Consumer<Fleet> observer)
        implements Job {
    // These words are in saved plans.
    private static final String APPLY = "apply";
    private static final String RESET_CLUSTER = "reset-cluster";
    private static final String RESET_HOSTS = "reset-hosts";
    private static final String RENEW = "renew";
    private static final String ROTATE = "rotate";
    private static final String RESTORE = "restore";

    private ClusterJob(String kind, List<?> arguments, Recipe recipe, Inventory inventory, Set<String> absent) {
        this(name(kind, arguments), recipe, inventory, absent, _ -> {});
    }

    private static List<String> name(String kind, List<?> arguments) {
        return Stream.concat(Stream.of(kind), arguments.stream().map(String::valueOf))
                .toList();
    }

    public static ClusterJob apply(Recipe recipe, Inventory inventory, Set<String> absent) {
        return new ClusterJob(APPLY, List.of(), recipe, inventory, absent);
    }

    public static Job resetCluster(Set<String> absent) {
        return new ClusterJob(RESET_CLUSTER, List.of(), ResetRecipe.ofCluster(), Inventory.EMPTY, absent);
    }

    public static Job resetHosts(List<Host> hosts, Set<String> absent) {
        var names = hosts.stream().map(Host::name).toList();
        return new ClusterJob(RESET_HOSTS, names, ResetRecipe.ofHosts(hosts), Inventory.EMPTY, absent);
    }

    /** See {@link RenewalRecipe#of}. */
    public static Job renew(List<String> leaving, Set<String> absent) {
        var recipe = RenewalRecipe.of(StandardRecipe.placements(null), leaving);
        return new ClusterJob(RENEW, leaving, recipe, Inventory.EMPTY, absent);
    }

    /** A stage of a rotation, which needs all hosts. */
    public static Job rotate(Inventory inventory, Rotation stage, Rotation.Key... keys) {
        var arguments = Stream.concat(Stream.of(stage), Stream.of(keys)).toList();
        return new ClusterJob(ROTATE, arguments, RotationRecipe.of(stage, keys), inventory, Set.of());
    }

    /** See {@link RotationRecipe#hostsAnswer}. */
    public static Job beforeRotation(Rotation stage) {
        return new ClusterJob(ROTATE, List.of(stage), RotationRecipe.hostsAnswer(stage), Inventory.EMPTY, Set.of());
    }

    /** Only for a refusal, which must not offer to leave out a member: an undo cannot do without one. */
    static Job beforeUndo(Recipe recipe, Job apply) {
        return new ClusterJob("undo", List.of(), recipe, apply.inventory(), apply.absent());
    }

    /** Adds the steps of a restore to the job that applies the definition. */
    static Job restore(Job apply, Restore restore) {
        var recipe = RestoreRecipe.of(apply.recipe(), restore);
        return new ClusterJob(RESTORE, restore.arguments(), recipe, apply.inventory(), apply.absent());
    }

    /** The same job, which also shows the hosts that its plan has read. */
    ClusterJob observed(Consumer<Fleet> by) {
        return new ClusterJob(name, recipe, inventory, absent, by);
    }

    @Override
    public Remedies silentAdvice(Host host, List<Host> lostMembers, Fleet fleet, boolean canLeave) {
        var cluster = fleet.cluster();
        if (name.getFirst().equals(APPLY)
                && cluster.etcd().isStacked()
                && !fleet.answering(cluster.masters()).isEmpty()
                && lostMembers.contains(host)
                && 2 * lostMembers.size() > cluster.masters().size()) {
            if (Known.orElse(() -> stillVote(lostMembers, fleet), false)) {
                return Remedies.of(", then ", Remedy.RETRY);
            }
            // No apply could lock enough masters. If these had joined, the quorum's error takes this advice back.
            var leave = Remedies.of(
                    "if " + lostMembers + " are lost for good, move them to ", Remedy.LEAVING.on(lostMembers));
            return Remedies.alternative("; ", leave, " and apply ", Remedy.NEW_PLAN);
        }
        // Only an ordinary plan knows what is left of etcd.
        var lost = canLeave
                ? FailureRemedies.ifLost(host, cluster)
                : Remedies.alternative("; ", "if it is lost for good, ", Remedy.PLAN, " shows how to continue");
        return switch (name.getFirst()) {
            case APPLY ->
                Remedies.alternative(
                        ", ", "or plan without it: ", Remedy.PLAN_WITHOUT.of(List.of(host)), lost.when(canLeave));
            case RENEW ->
                Remedies.alternative("; ", "or continue without it: ", Remedy.RENEW_WITHOUT.of(List.of(host)))
                        .when(canLeave)
                        .and(lost);
            case RESET_CLUSTER ->
                Remedies.alternative(", ", "or leave it as it is: ", Remedy.RESET_WITHOUT.of(List.of(host)));
            case RESTORE ->
                Remedies.alternative(
                        "; ", "or ", Restore.by(recipe).orElseThrow().without(host, lostMembers, cluster, canLeave));
            default -> Remedies.of(", then ", Remedy.RETRY, lost);
        };
    }

    /** A quorum that needs these members proves that some of them are running. */
    private static boolean stillVote(List<Host> silent, Fleet fleet) {
        return EtcdMember.healthyMemberships(fleet)
                .anyMatch(list ->
                        2 * silent.stream().filter(it -> list.votes(it.name())).count()
                                        >= list.voters().size()
                                && list.known());
    }

    @Override
    public Optional<Remedies> keptOff(Host host, Fleet fleet) {
        return Restore.by(recipe).flatMap(restore -> restore.keptOff(host, fleet));
    }

    @Override
    public Map<Host, Diagnostic> goneAround(List<PlannedStep> steps, Fleet fleet) {
        return name.getFirst().equals(RENEW) ? FullDisks.of(steps, fleet) : Map.of();
    }

    @Override
    public Optional<BuiltWith> restored() {
        return Restore.by(recipe).flatMap(Restore::builtWith);
    }

    @Override
    public Remedies onceBack() {
        return name.getFirst().equals(RENEW)
                ? Remedies.of(", as its certificates were neither checked nor renewed, then ", Remedy.RENEW.run())
                : Remedies.of(", then ", Remedy.RETRY);
    }

    /** Only a recipe with the step that finds hosts unfit gives advice about workers. */
    @Override
    public Optional<WorkerAdvice> workerAdvice() {
        // In an apply, the advice for a worker that does not answer has named the call already.
        boolean restores = name.getFirst().equals(RESTORE);
        return Optional.of(new WorkerAdvice(restores ? Remedy.RESTORE_WITHOUT : Remedy.PLAN_WITHOUT, restores))
                .filter(_ -> Trait.JUDGES_HOSTS.isIn(recipe));
    }

    private Optional<Diagnostic> warning(Draft plan) {
        var fleet = plan.fleet();
        return switch (name.getFirst()) {
            case RESTORE -> RestoreWarnings.ofDroppedWorkers(Restore.by(recipe).orElseThrow(), fleet);
            case RENEW -> MissedRenewal.of(plan, absent);
            case RESET_CLUSTER -> new Ownership(fleet).leftRunning();
            case RESET_HOSTS -> ResetRecipe.withoutApi(name.subList(1, name.size()), fleet);
            case ROTATE -> RotationAllowed.nothingToEnd(fleet).filter(_ -> name.contains(Rotation.DISTRUST_OLD.name()));
            default -> Optional.empty();
        };
    }

    /** Gets the definition's files. */
    public interface Files {
        Inventory get() throws InterruptedException;
    }

    /**
     * The job that has made a plan.
     *
     * @param recipe the recipe that applies definitions
     * @param inventory is not asked for a reset or a renewal, which must work without the definition's files
     * @param more the names of hosts that are allowed to be absent, in addition to those of the plan
     */
    public static Job of(Plan plan, Recipe recipe, Files inventory, Set<String> more, Restores restores)
            throws InterruptedException {
        var absent = new HashSet<>(plan.absent());
        absent.addAll(more);
        var name = Optional.of(PlanInternals.origin(plan).job())
                .filter(it -> !it.isEmpty())
                .orElseGet(() -> bySteps(plan));
        var arguments = name.subList(1, name.size());
        Supplier<KhaException> unknown = () -> ErrorCode.INVALID_FILE.exception(
                "the saved plan is for a kind of operation that this kha does not know ("
                        + Shown.plain(String.join(" ", name)) + "): plan again");
        return switch (name.getFirst()) {
            case APPLY -> apply(recipe, inventory.get(), absent);
            case RENEW -> renew(arguments, absent);
            case RESET_CLUSTER -> resetCluster(absent);
            case RESET_HOSTS ->
                resetHosts(
                        arguments.stream()
                                .map(host -> NamedHost.in(plan.cluster(), host))
                                .toList(),
                        absent);
            case ROTATE ->
                rotate(
                        inventory.get(),
                        among(arguments, Rotation.values()).findFirst().orElseThrow(unknown),
                        among(arguments, Rotation.Key.values()).toArray(Rotation.Key[]::new));
            case RESTORE -> {
                var restore = restores.named(arguments, plan.cluster());
                yield restore(apply(recipe, inventory.get(), absent), restore);
            }
            default -> throw unknown.get();
        };
    }

    /** For a plan that does not name its job, which is one from before format 4. */
    private static List<String> bySteps(Plan plan) {
        return ResetRecipe.hosts(plan)
                .map(hosts -> name(RESET_HOSTS, hosts.stream().map(Host::name).toList()))
                .or(() -> RotationRecipe.stageAndKeys(plan).map(it -> name(ROTATE, it)))
                .or(() -> Restore.argumentsIn(plan).map(it -> name(RESTORE, it)))
                .orElse(List.of(Trait.DESTROYS_CLUSTER.isAmong(plan.steps()) ? RESET_CLUSTER : APPLY));
    }

    private static <T> Stream<T> among(List<String> names, T[] all) {
        return Stream.of(all).filter(it -> names.contains(it.toString()));
    }

    /** Backups, renewals, resets and restores must work with the definition that the cluster has. */
    @Override
    public List<Diagnostic> problems(Cluster cluster) {
        return name.getFirst().equals(APPLY) && history().has(StepId.KUBEADM_INIT) // the standard recipe
                ? cluster.warnings().stream().map(KubeletFieldsCheck::strict).toList()
                : cluster.warnings();
    }

    @Override
    public List<Diagnostic> review(Draft plan, boolean refused) {
        observer.accept(plan.fleet());
        var own = new Review(Topic.OPERATION, it -> warning(it).stream().toList());
        return Reviews.of(plan, own, refused);
    }

    @Override
    public List<Read<?>> apiReads() {
        return RenewalRecipe.is(recipe) ? List.of(new Read.Api(KuredLock.DAEMON_SETS)) : List.of();
    }

    @Override
    public boolean restores() {
        return name.getFirst().equals(RESTORE);
    }

    @Override
    public List<Loss> overwritten(PlannedStep step, Seen seen, Fleet fleet) {
        return LostEdits.losses(step, seen, fleet);
    }

    @Override
    public List<Highlight> highlights(Draft plan, boolean refused) {
        return Highlights.of(plan, history().records(), refused);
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

    @Override
    public Read.Command readiness(Host master, Cluster cluster) {
        return Apiservers.readiness(master, cluster);
    }

    private HistoryRules history() {
        return new HistoryRules(recipe, inventory);
    }

    @Override
    public List<Read<?>> recordingReads(Fleet fleet) {
        return InlineValues.reads(fleet);
    }

    @Override
    public List<Read<?>> historyReads() {
        return history().reads();
    }

    @Override
    public Optional<Diagnostic> overtaken(Plan plan, Fleet fleet) {
        return history().overtaken(plan, fleet);
    }

    @Override
    public Optional<Diagnostic> needless(Plan plan, Plan now, Fleet fleet) {
        return history().needless(plan, now, fleet);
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
    public Function<PlannedStep, Timing> timings(List<PlannedStep> steps, Fleet fleet) {
        return history().timings(steps, fleet);
    }

    @Override
    public boolean judgesOwners() {
        return !name.getFirst().equals(APPLY) || history().has(StepId.HOST_CLAIM);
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
    public Optional<Diagnostic> otherCluster(Plan plan, Fleet fleet) {
        return PlanIdentity.otherCluster(plan, fleet);
    }
}
