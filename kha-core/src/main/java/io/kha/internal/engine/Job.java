package io.kha.internal.engine;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Event;
import io.kha.Highlight;
import io.kha.Host;
import io.kha.Loss;
import io.kha.Plan;
import io.kha.PlannedStep;
import io.kha.internal.document.Estimate.Timing;
import io.kha.internal.logs.Suspects;
import io.kha.internal.model.BuiltWith;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Inventory;
import io.kha.internal.step.Reviewer;
import io.kha.step.Recipe;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** A recipe to plan or apply, with all that the engine must be told about it. */
public interface Job {
    /** The kind and the arguments by which a plan names this job. */
    List<String> name();

    Recipe recipe();

    Inventory inventory();

    /** The names of the hosts that are allowed to be absent. */
    Set<String> absent();

    /** The definition's warnings, some of which may be errors for this job. */
    default List<Diagnostic> problems(Cluster cluster) {
        return cluster.warnings();
    }

    /** What the cluster of the backup that this job restores was built with. */
    default Optional<BuiltWith> restored() {
        return Optional.empty();
    }

    /** The hosts that are out for repair and that the job does not touch. */
    List<Host> leftAlone(Cluster cluster);

    /** The hosts that answer, but on which these steps would fail and hold up the others. Each is left out, and has the warning that postpones its work. */
    default Map<Host, Diagnostic> goneAround(List<PlannedStep> steps, Fleet fleet) {
        return Map.of();
    }

    /** What a recipe without a step on the API reads there to take turns with kured. An API that nobody has asked counts as silent. */
    List<Read<?>> apiReads();

    /**
     * The refusals and warnings that come from a plan as a whole.
     *
     * @param refused whether the plan has an error already
     */
    List<Diagnostic> review(Reviewer.Draft plan, boolean refused);

    /**
     * How the remedy for a host that does not answer ends; it begins with making the host reachable.
     *
     * @param lostMembers the members of etcd that do not answer
     * @param canLeave whether enough masters and members answer to go on without it, and to remove it
     */
    Remedies silentAdvice(Host host, List<Host> lostMembers, Fleet fleet, boolean canLeave);

    /** The whole remedy for a host that does not answer, if it must not come back as it is. */
    Optional<Remedies> keptOff(Host host, Fleet fleet);

    /** How the remedy for a host that the caller has named as absent ends; it begins with bringing the host back. */
    Remedies onceBack();

    /** How a caller leaves out workers that cause errors; empty if plans do not advise that. */
    Optional<WorkerAdvice> workerAdvice();

    /**
     * The advice to leave out workers.
     *
     * @param call the call that takes the workers' names
     * @param alsoSilent whether the advice is also given for workers that do not answer
     */
    record WorkerAdvice(Remedy call, boolean alsoSilent) {}

    /** Whether it gives the cluster the state of a backup, or the state from before a restore. */
    boolean restores();

    /** The edits by hand that a step's operations overwrite on its host. */
    List<Loss> overwritten(PlannedStep step, Seen seen, Fleet fleet);

    /** The programs that an operation waits for. */
    Suspects suspects(Op op, Cluster cluster);

    /** The command that succeeds on a master whose API server is ready. */
    Read.Command readiness(Host master, Cluster cluster);

    /** What is read of the masters to tell which cluster they have. */
    List<Read<?>> identityReads();

    /** Whether its steps decide about hosts of other clusters, as those of a reset do. Otherwise the engine refuses such hosts. */
    boolean judgesOwners();

    /** What is read of the masters for the cluster's history; empty if the job has nothing to do with it. */
    List<Read<?>> historyReads();

    /** What a {@link Recording} wants of the API. It records less without an answer. */
    List<Read<?>> recordingReads(Fleet fleet);

    /** Refuses a plan that another apply has overtaken. */
    Optional<Diagnostic> overtaken(Plan plan, Fleet fleet);

    /** Refuses a saved plan whose apply would report success for work that it leaves out. */
    Optional<Diagnostic> needless(Plan plan, Plan now, Fleet fleet);

    /** Whether what a plan has brought about still holds, as far as the history tells. */
    boolean isInForce(Plan plan, Fleet fleet);

    /**
     * Begins the record of a run; empty if the job keeps none, or if the history has nothing to learn.
     *
     * @param fleet the masters, read while they are locked
     * @param changes whether the run has anything to do
     */
    Optional<Recording> recording(Fleet fleet, boolean changes, Origin origin);

    /** The plan as it was given to a run, and by whom. */
    record Origin(Plan plan, String author) {}

    /** What a run leaves in the cluster's history. */
    interface Recording {
        /**
         * The writes for each master that can keep the history by now.
         *
         * @param operations those that have ended, with their times
         */
        Map<Host, List<Op.WriteFile>> writes(Fleet fleet, boolean ended, List<Event.Ended> operations);
    }

    /** Predicts the times of each of these steps, without a tail. */
    Function<PlannedStep, Timing> timings(List<PlannedStep> steps, Fleet fleet);

    /** Binds a plan to the cluster that the hosts have. */
    Plan identified(Plan plan, Fleet fleet);

    /** What a plan begins with. The parameters are those of {@link #review}. */
    List<Highlight> highlights(Reviewer.Draft plan, boolean refused);

    /** Refuses a plan that was made for another cluster than the hosts have now. */
    Optional<Diagnostic> otherCluster(Plan plan, Fleet fleet);
}
