package io.kha.internal.operations;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.Plan;
import io.kha.PlannedOp;
import io.kha.PlannedStep;
import io.kha.internal.definition.NormalForm;
import io.kha.internal.document.Estimate.Timing;
import io.kha.internal.document.PlanInternals;
import io.kha.internal.engine.Job;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.identity.History;
import io.kha.internal.recipe.kubeadm.InitDocument;
import io.kha.internal.recipe.restore.LeftWork;
import io.kha.internal.recipe.restore.Restore;
import io.kha.internal.recipe.rotation.RotationAllowed;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.remedy.Retry;
import io.kha.internal.step.Failures;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Inventory;
import io.kha.internal.step.Rewrite;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Build;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import io.kha.step.Recipe;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** What a job has to do with the cluster's history. */
record HistoryRules(Recipe recipe, Inventory inventory) {
    private static final String BUILD = "build";
    private static final String APPLY = "apply";
    private static final Set<String> SENDS = Set.of("write", "images", "api");
    private static final Set<String> WAITS = Set.of("await", "condition");

    /** The history begins with a definition that the hosts already had, so no plan is older for it. */
    private static final String RECORD = "record";

    /** Whether the recipe applies definitions. One of a user's own steps alone does not, and claims no hosts that could keep a history. */
    boolean records() {
        return has(StepId.HOST_IDENTITY);
    }

    /** Whether plans belong to a revision. Resets and rotations apply no definition, but an old plan of theirs does harm too. */
    boolean binds() {
        return records()
                || has(StepId.DESTROY_CLUSTER)
                || has(StepId.RESET_HOST)
                || recipe.placements().stream().anyMatch(it -> it.step() instanceof RotationAllowed);
    }

    /** See {@link Job#historyReads}. */
    List<Read<?>> reads() {
        return records() ? Lists.concat(History.READS, InitDocument.READS) : binds() ? History.READS : List.of();
    }

    boolean has(StepId id) {
        return recipe.placements().stream().anyMatch(it -> it.step().id().equals(id.id()));
    }

    /** Gives a plan the revision that it builds on. */
    Plan bound(Plan plan, Fleet fleet) {
        if (!binds()) {
            return plan;
        }
        var newest = history(fleet).newest();
        return PlanInternals.changed(plan, parts -> {
            parts.revision =
                    newest.map(it -> it.ended() ? it.number() : it.number() - 1).orElse(0);
            parts.updatesHistory = records() && (!plan.isEmpty() || !isRecorded(fleet));
        });
    }

    /**
     * Refuses a plan once a later apply has ended, or once one of another definition has begun after the plan's own. A plan in memory may be
     * applied twice, and one of an earlier release cannot tell which applies are later, so for these only other definitions count.
     */
    Optional<Diagnostic> overtaken(Plan plan, Fleet fleet) {
        if (!binds()) {
            return Optional.empty();
        }
        var form = form(fleet);
        return History.of(fleet).entries().stream()
                .filter(later ->
                        later.number() > plan.revision() && !later.operation().equals(RECORD))
                // A plan of an earlier release is taken to be older than the history, but not than the cluster or its
                // data.
                .filter(later -> plan.format() > 2 || later.operation().equals(APPLY))
                .filter(later -> later.ended() || later.number() > plan.revision() + 1)
                .filter(later -> (later.ended() && plan.saved() && plan.format() > 2)
                        || !later.form().matches(form))
                .findFirst()
                .map(later -> Failures.of(
                        ErrorCode.STALE_PLAN,
                        History.keepers(fleet).getFirst().name(),
                        "plan",
                        Shown.visible("the cluster has changed since the plan was "
                                + (plan.saved() ? "saved" : "made")
                                + ": revision " + later.number()
                                + (isRunOf(plan, later) ? ", the plan's own run, was " : " was ")
                                + (later.ended() ? "applied" : "begun")
                                + " by " + later.author() + " at " + later.began()),
                        Remedies.of(
                                Remedy.RETRY,
                                " with the current definition, review the difference, then apply the new plan"),
                        plan.cluster().wording()));
    }

    /**
     * See {@link Job#needless}. Earlier formats have no digest of the definition, and no digest has secrets or local files. But if those
     * differ, a step that would send them is needless although the plan has never run.
     */
    Optional<Diagnostic> needless(Plan plan, Plan now, Fleet fleet) {
        if (!records() || (plan.format() > 2 && !plan.updatesHistory())) {
            return Optional.empty();
        }
        // Without a history nothing tells whether it has run, and a first run can change hosts before there is one.
        boolean noHistory = History.of(fleet).newest().isEmpty();
        boolean hasDigest = !PlanInternals.origin(plan).definition().isEmpty();
        // A build is recorded only after its last step, so its controller can die with all done and nothing recorded.
        boolean builds = plan.steps().stream().anyMatch(step -> step.id().equals(StepId.HOST_IDENTITY.id()));
        if (now.isEmpty() ? noHistory && hasDigest && builds : noHistory || plan.revision() == 0) {
            return Optional.empty();
        }
        var form = form(fleet);
        boolean hasRun = History.of(fleet).entries().stream()
                .filter(run -> run.number() > plan.revision())
                .anyMatch(run -> (isRunOf(plan, run) && (hasDigest || run.ended()))
                        || (!run.ended() && run.form().matches(form)));
        if (hasRun || (hasDigest && form.needs().isEmpty())) {
            return Optional.empty();
        }
        var needed = now.steps().stream()
                .flatMap(step -> step.ops().stream().map(op -> List.of(step.id(), Rewrite.comparable(op))))
                .collect(Collectors.toSet());
        return plan.steps().stream()
                .filter(step -> !now.absent().contains(step.host()))
                .filter(step -> step.ops().stream()
                        .filter(op -> hasDigest ? SENDS.contains(op.kind()) : !WAITS.contains(op.kind()))
                        .anyMatch(op -> !needed.contains(List.of(step.id(), Rewrite.comparable(op)))))
                .findFirst()
                .map(step -> Retry.after(Failures.of(
                        ErrorCode.STALE_PLAN,
                        step.host(),
                        step.id(),
                        "the plan has never run, but one of this step's changes is not needed in the cluster's current state. The plan may be for another definition, or for other secrets or files",
                        "apply it with the definition that it was made for, or plan again with this one")));
    }

    /** See {@link Job#isInForce}. A saved plan does not have its definition, but the record of its run does. */
    boolean isInForce(Plan plan, Fleet fleet) {
        var history = History.of(fleet);
        var last = history.applied();
        var own = history.entries().stream().filter(entry -> isRunOf(plan, entry));
        return !records()
                || plan.isEmpty()
                || own.anyMatch(run -> last.filter(it -> repeats(it, run)).isPresent());
    }

    /** The history has no secrets, so only a definition that needs nothing else is known to be the same. */
    private static boolean repeats(History.Entry later, History.Entry run) {
        return later.equals(run)
                || (later.form().matches(run.form()) && run.needs().isEmpty());
    }

    private static boolean isRunOf(Plan plan, History.Entry entry) {
        return entry.number() > plan.revision() && entry.plan().equals(digest(plan));
    }

    /** Step by step, because the text of a large plan needs much memory. */
    private static String digest(Plan plan) {
        var digest = "";
        for (var step : plan.steps()) {
            var files = step.ops().stream().map(PlannedOp::sha256).toList();
            digest = Content.of(digest + step.id() + step.host() + step.diff() + files)
                    .sha256();
        }
        return digest;
    }

    /** Bare masters take the history of the backup that is restored. */
    private History history(Fleet fleet) {
        return Optional.of(History.of(fleet))
                .filter(own -> own.newest().isPresent())
                .or(() -> Restore.by(recipe).flatMap(Restore::history))
                .orElse(History.NONE);
    }

    /** See {@link Job#timings}. */
    Function<PlannedStep, Timing> timings(List<PlannedStep> steps, Fleet fleet) {
        return new Durations(steps, fleet).predicted(binds() ? History.of(fleet) : History.NONE);
    }

    /** See {@link Job#recording}. */
    Optional<Job.Recording> recording(Fleet fleet, boolean changes, Job.Origin origin, Set<String> absent) {
        if (!records() || (!changes && isRecorded(fleet))) {
            return Optional.empty();
        }
        var history = history(fleet);
        if (!changes && current(history, fleet).isPresent()) { // a master has missed it
            return Optional.of((now, _, _) -> writes(history, now, true));
        }
        boolean builds = history.newest()
                .map(last -> last.operation().equals(BUILD) && !last.ended())
                .orElseGet(() -> fleet.answering(fleet.cluster().masters()).stream()
                        .map(fleet::seen)
                        .noneMatch(it -> Known.orElse(() -> Roles.isNode(it) || Roles.isUnadopted(it), true)));
        var operation = Restore.by(recipe).map(Restore::operation).orElse(builds ? BUILD : APPLY);
        var form = NormalForm.withValues(fleet.cluster(), inventory);
        var build = Build.current();
        var entry = new History.Entry(
                history.newest().map(History.Entry::number).orElse(0) + 1,
                fleet.now().truncatedTo(ChronoUnit.SECONDS).toString(),
                origin.author(),
                build.version(),
                build.commit(),
                build.committed(),
                !changes && history.newest().isEmpty() ? RECORD : operation,
                false,
                form.yaml(),
                form.contents(),
                form.needs(),
                digest(origin.plan()),
                absent.stream().sorted().toList(),
                RecordedAddresses.toRecord(fleet.cluster()),
                Map.of(),
                Restore.by(recipe).isPresent() ? LeftWork.isNone(origin.plan(), fleet) : null);
        var durations = new Durations(origin.plan().steps(), fleet);
        // A run that continues another finds some work half done.
        boolean typical = history.newest().map(History.Entry::ended).orElse(true);
        return Optional.of((now, ended, operations) -> {
            var seconds = durations.measured(ended && typical ? operations : List.of());
            var secret = InlineValues.inSecrets(now);
            // A value may have moved into a Secret, and earlier releases did not look.
            var earlier = history.entries().stream()
                    .map(it -> it.with(it.ended(), it.seconds(), text -> !secret.getOrDefault(text, false)));
            return writes(
                    new History(earlier.toList())
                            .with(entry.with(ended, seconds, text -> !secret.getOrDefault(text, true))),
                    now,
                    // A restore may rebuild the first master, and its plan did not count on copies.
                    ended || Restore.by(recipe).isEmpty());
        });
    }

    private static Map<Host, List<Op.WriteFile>> writes(History history, Fleet fleet, boolean copies) {
        var write = NeededOps.written(Notes.HISTORY, "0600", Content.of(history.packed()));
        var writes = new LinkedHashMap<Host, List<Op.WriteFile>>();
        for (var master : History.keepers(fleet)) {
            // The history comes first, because a failed write ends the batch.
            writes.put(master, Lists.concat(List.of(write), copies ? initCopy(master, fleet) : List.of()));
        }
        return writes;
    }

    private static List<Op.WriteFile> initCopy(Host master, Fleet fleet) {
        return Known.orEmpty(() -> InitDocument.copyTo(fleet.seen(master), fleet)).stream()
                .toList();
    }

    private NormalForm form(Fleet fleet) {
        return NormalForm.of(fleet.cluster(), inventory);
    }

    /** A restore's entry also has the edits that it left out, so an apply records these even if they change no host. */
    private Optional<History.Entry> current(History history, Fleet fleet) {
        return history.newest()
                .filter(it -> it.ended() && it.form().matches(form(fleet)))
                .filter(it -> !History.isRestore(it)
                        || Restore.by(recipe).isPresent()
                        || history.pendingEdits(fleet).isEmpty());
    }

    /** Whether each master has this definition as the newest, from an apply that has ended, and the {@link InitDocument}. */
    private boolean isRecorded(Fleet fleet) {
        var newest = current(History.of(fleet), fleet);
        return newest.isPresent()
                && History.keepers(fleet).stream()
                        .allMatch(master ->
                                History.on(fleet.seen(master)).newest().equals(newest)
                                        && initCopy(master, fleet).isEmpty());
    }
}
