package io.kha.internal.engine;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.Loss;
import io.kha.Plan;
import io.kha.PlannedOp;
import io.kha.PlannedStep;
import io.kha.internal.definition.PrivateDocuments;
import io.kha.internal.document.PlanInternals;
import io.kha.internal.document.PlanOrigin;
import io.kha.internal.document.PlanParts;
import io.kha.internal.document.StepLosses;
import io.kha.internal.model.ReadName;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.remedy.Retry;
import io.kha.internal.step.ErrorCodes;
import io.kha.internal.step.Harmless;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Reviewer;
import io.kha.internal.step.StepSeries;
import io.kha.internal.step.Trait;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Recipe;
import io.kha.step.UnknownRead;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Plans. Reads every host, and lets every step decide on what was read and on what earlier steps will change. Changes nothing. */
final class Planner {
    private static final int ROUNDS = 10; // of reading what a decision found out that it needs

    private final Cluster cluster;
    private final Job job;
    private final Recipe recipe;
    private Graph graph;
    private @Nullable Overlay adopted;
    private final Postponements postponements;
    private final Facts facts;
    private final Survey survey;
    private final Instant now;
    private final UnfitWorkers unfit;
    private final AbsenceProblems absent;
    private final ReadDigests digests;

    private final List<PlannedStep> steps = new ArrayList<>();
    private final Map<String, List<Op>> ops = new HashMap<>();
    private final Set<Diagnostic> problems = new LinkedHashSet<>();
    private final List<Diagnostic> closed = new ArrayList<>();
    private final Map<Op, PlannedOp> writes = new HashMap<>();
    private final DiffText diffs;
    private final UnansweredReads unanswered = new UnansweredReads();
    private final Map<Graph.Node, UnknownRead> asking = new LinkedHashMap<>();
    private final Set<Read<?>> forReviews = new HashSet<>();

    Planner(Cluster cluster, Job job, Facts facts, Survey survey, Instant now, Postponements postponements) {
        this.postponements = postponements;
        this.cluster = cluster;
        this.job = job;
        this.recipe = StepSeries.expanded(job.recipe(), cluster);
        this.graph = new Graph(cluster, this.recipe);
        this.facts = facts;
        this.survey = survey;
        this.now = now;
        this.absent = new AbsenceProblems(cluster, facts, job);
        this.diffs = new DiffText(path -> PrivateDocuments.isAt(path, cluster));
        this.digests = new ReadDigests(facts);
        this.unfit = new UnfitWorkers(cluster, facts, job);
    }

    /** Makes the plan; the executions are counted by the caller. */
    void plan() throws InterruptedException {
        problems.addAll(misplaced());
        if (!problems.isEmpty()) {
            return; // a host that is asked such a thing seems not to answer
        }
        survey.read(graph);
        survey.complete(job.apiReads());
        closed.addAll(survey.closed(graph));
        do {
            pass();
            for (int round = 0; round < ROUNDS && !asking.isEmpty(); round++) {
                survey.read(missing());
                pass();
            }
        } while (revise() || unfit.leaveOut(problems) || unfit.goAround(steps, view(null)));
        problems.addAll(unfit.postponed());
        asking.forEach((node, u) -> problems.add(Diagnostic.error(
                where(node),
                "the Java code of this step still asks for more data from the cluster after " + ROUNDS
                        + " rounds, the last for " + ReadName.of(u.read()) + " of " + u.host(),
                "list all data that the step needs in Step.reads, and ask for the same data each time")));
        problems.addAll(Deadlock.problems(cluster, postponements.agenda().ordered(recipe), steps));
        steps.replaceAll(digests::recorded);
        nameLosses();
        facts.forget(Fleet.API, forReviews); // or an apply would read them again whenever it asks the API
    }

    private boolean revise() {
        if (!postponements.revise()) {
            return false;
        }
        graph = new Graph(cluster, postponements.agenda().ordered(recipe));
        return true;
    }

    private void nameLosses() throws InterruptedException {
        var named = new LossSurvey(job, graph, facts, survey, view(adopted))
                .of(steps, (node, u) -> add(u.code(), unread(node, "kha cannot tell what the step destroys: ", u)));
        steps.clear();
        for (var step : named) {
            var more = unexplained(step);
            steps.add(more.isEmpty() ? step : StepLosses.with(step, Lists.concat(step.losses(), more)));
        }
    }

    private List<Loss> unexplained(PlannedStep planned) {
        var step = graph.at(planned.id()).iterator().next().step();
        return Harmless.unexplained(step, planned.host(), ops(planned).orElseThrow());
    }

    /** Finds reads that are announced for the wrong place. Checks the first host of each step. */
    private List<Diagnostic> misplaced() {
        return recipe.placements().stream()
                .flatMap(p -> graph.at(p.step().id()).stream().limit(1))
                .flatMap(node -> survey.reads(node).stream()
                        .flatMap(read -> PlacementCheck.in(node, node.host(), read).stream()))
                .toList();
    }

    /** Notes a read that a step needs but has not announced. */
    private void ask(Graph.Node node, UnknownRead u) {
        PlacementCheck.in(node, u.host(), u.read()).ifPresentOrElse(problems::add, () -> asking.put(node, u));
    }

    private Map<Host, Set<Read<?>>> missing() {
        var missing = new LinkedHashMap<Host, Set<Read<?>>>();
        asking.values()
                .forEach(u -> missing.computeIfAbsent(u.host(), _ -> new LinkedHashSet<>())
                        .addAll(u.reads()));
        return missing;
    }

    private static String where(Graph.Node node) {
        return node.step().id() + " on " + node.host();
    }

    private void add(ErrorCode code, Diagnostic problem) {
        problems.add(Diagnostics.coded(code, problem));
    }

    private static Diagnostic unread(Graph.Node node, String intro, UnknownRead u) {
        return Retry.after(
                Diagnostic.error(where(node), intro + u.getMessage(), FailureRemedies.of(u) + ", then plan again"));
    }

    private List<Diagnostic> diagnostics() {
        return absent.diagnostics(unfit.advised(problems), graph.hosts());
    }

    private FleetView view(@Nullable Overlay overlay) {
        return new FleetView(cluster, facts, overlay, job.inventory(), CellBox.PLANNED, now)
                .postponing(postponements::has);
    }

    private void pass() throws InterruptedException {
        steps.clear();
        ops.clear();
        unanswered.clear();
        problems.clear();
        asking.clear();
        postponements.beginPass();
        job.problems(cluster).forEach(it -> add(ErrorCode.INVALID_DEFINITION, it));
        var overlay = new Overlay(facts);
        var fleet = view(overlay);
        fleet.follow(digests);
        graph.hosts().forEach(host -> absent.problem(host, fleet).ifPresent(it -> add(ErrorCode.HOST_LEFT_OUT, it)));
        boolean api = !fleet.answering(cluster.masters()).isEmpty(); // there is none without a master
        boolean unadopted = false;
        for (var node : graph.nodes()) {
            boolean adopts = Trait.ADOPTS.isOf(node.step().id());
            if (node.isGate() || (unadopted && !adopts)) {
                continue; // the other steps would take a node that is not adopted for the remains of a cluster
            }
            long errors = adopts ? errors() : 0;
            if (node.host().equals(Fleet.API) ? api : fleet.answers(node.host())) {
                decide(node, fleet, overlay);
            }
            unadopted |= adopts && errors() > errors;
        }
        adopted = overlay.adopted();
        problems.addAll(unanswered.problems(unfit));
        problems.addAll(postponements.warnings());
        if (!unadopted) {
            problems.addAll(review(errors() > 0));
        }
        closed.forEach(it -> add(ErrorCode.HOST_REFUSED, it));
    }

    private long errors() {
        return problems.stream().filter(Diagnostic::isError).count();
    }

    /** A review may ask for what no step has read. Each round gets an answer or a silence, so this ends. */
    private List<Diagnostic> review(boolean refused) throws InterruptedException {
        while (true) {
            try {
                return job.review(draft(), refused);
            } catch (UnknownRead u) {
                if (u.why() != UnknownRead.Why.UNASKED) {
                    throw u;
                }
                survey.read(Map.of(u.host(), u.reads()));
                forReviews.addAll(u.reads());
            }
        }
    }

    Reviewer.Draft draft() {
        return new Reviewer.Draft(
                job.recipe(), view(adopted), steps, step -> ops(step).orElseThrow(), postponements.requests());
    }

    private void decide(Graph.Node node, FleetView fleet, Overlay overlay) {
        digests.begin();
        try {
            if (!postponements.leaves(node, fleet)) {
                plan(node, node.decide(fleet), false, overlay);
            }
        } catch (UnknownRead u) {
            if (u.why() == UnknownRead.Why.UNASKED) {
                ask(node, u);
            } else if (u.why() == UnknownRead.Why.TOO_LARGE) { // what nobody has read whole is not written either
                problems.add(unfit.about(u.host(), Diagnostics.coded(u.code(), unread(node, "", u))));
            } else {
                bound(node, fleet, u, overlay);
            }
        }
    }

    /** Plans the most that the step may do. If that cannot be known either, the plan gets an error. */
    private void bound(Graph.Node node, FleetView fleet, UnknownRead unknown, Overlay overlay) {
        if (unknown.why() == UnknownRead.Why.UNANSWERED && refused(unknown.host())) {
            return; // the host has said why
        }
        try {
            var most = DefaultBound.of(node, fleet, unknown);
            if (unknown.why() == UnknownRead.Why.UNANSWERED && most instanceof Decision.Blocked) {
                unanswered.add(unknown);
                return;
            }
            if (most instanceof Decision.Refused(var why)
                    && why.where().equals(node.step().id())) { // as by default
                most = new Decision.Refused(Diagnostics.coded(unknown.code(), why));
            }
            plan(node, most, true, overlay);
        } catch (UnknownRead u) {
            if (u.why() == UnknownRead.Why.UNASKED) {
                ask(node, u);
            } else if (u.why() == UnknownRead.Why.UNANSWERED) {
                unanswered.add(u);
            } else {
                add(
                        u.code(),
                        Retry.after(Diagnostic.error(
                                where(node),
                                "the step cannot be planned: " + u.getMessage(),
                                u.why() == UnknownRead.Why.UNSETTLED
                                        ? "change the step's Java method bound(..), which lists what the step may do: it must not need data that is only known after an apply"
                                        : FailureRemedies.of(u) + ", then plan again")));
            }
        }
    }

    /** Whether a host has problems of its own. */
    private boolean refused(Host host) {
        return problems.stream().anyMatch(p -> p.isError() && p.where().equals(host.name()));
    }

    /** An error if the gate between two hosts cannot run: the next host must not be changed unless the host before is well. */
    private Optional<Diagnostic> ungated(Graph.Node node) {
        var gates = graph.remoteGates(node);
        var hosts = gates.stream()
                .map(Graph.Node::host)
                .flatMap(h -> h.equals(Fleet.API) ? cluster.masters().stream() : Stream.of(h));
        return gates.isEmpty() || hosts.anyMatch(h -> facts.silence(h) == null)
                ? Optional.empty()
                : Optional.of(Reported.error(
                                view(null),
                                where(node),
                                gates.getFirst()
                                        + " (a health check, named as step@host) must run before the next host is changed, but its host "
                                        + (facts.refuses(gates.getFirst().host())
                                                ? "denies access"
                                                : "does not answer"),
                                FailureRemedies.reach(gates.getFirst().host()).and(", then ", Remedy.RETRY)))
                        .map(it -> Diagnostics.coded(
                                facts.trouble(gates.getFirst().host()).code(), it));
    }

    private void plan(Graph.Node node, Decision decision, boolean open, Overlay overlay) {
        var gated = graph.rollingStepsOf(node.step().id());
        if (postponements.holds(
                node.step().id(),
                node.step().title(),
                decision,
                () -> !gated.isEmpty() && steps.stream().anyMatch(it -> gated.contains(it.id())))) {
            return;
        }
        switch (decision) {
            case Decision.Satisfied _, Decision.Postponed _ -> {}
            case Decision.Refused(var why) ->
                problems.add(unfit.refusal(
                        node, Diagnostics.coded(ErrorCodes.ofStep(node.step().id()), why)));
            case Decision.Change c -> {
                PlacementCheck.in(node, c.ops()).ifPresent(problems::add);
                ungated(node).ifPresent(problems::add);
                var diff = diffs.of(c.ops(), read -> {
                    var planned = overlay.get(node.host(), read);
                    return planned != null ? planned : facts.find(node.host(), read);
                });
                steps.add(new PlannedStep(
                        node.step().id(),
                        node.step().title(),
                        node.host().name(),
                        facts.redactor().masked(c.reason()),
                        c.ops().stream().map(this::shown).toList(),
                        open,
                        diff,
                        "",
                        List.of()));
                digests.end(node.step().id(), node.host(), Overlay.touched(facts, node.host(), c.ops()));
                ops.put(node.step().id() + "@" + node.host().name(), c.ops());
                c.ops().forEach(op -> overlay.lay(node.host(), op));
                if (Trait.ADOPTS.isOf(node.step().id())) {
                    overlay.adopt(node.host(), c.ops());
                }
            }
        }
    }

    /** Many hosts get the same text, whose digest is computed once. */
    private PlannedOp shown(Op op) {
        return op instanceof Op.WriteFile write && write.content() instanceof Content.Text
                ? writes.computeIfAbsent(write, PlannedOps::of)
                : PlannedOps.of(op);
    }

    /** The operations that a step needs now, none if it is done; empty if the recipe does not have the step. */
    Optional<List<Op>> ops(PlannedStep step) {
        return graph.has(step.id())
                ? Optional.of(ops.getOrDefault(step.id() + "@" + step.host(), List.of()))
                : Optional.empty();
    }

    ReadDigests digests() {
        return digests;
    }

    Plan result(int executions, int parallelism) {
        // A leaving host may be absent, unless the plan shows that it is drained and reset.
        var accepted = new HashSet<>(job.absent());
        cluster.leaving().stream()
                .map(Host::name)
                .filter(name -> steps.stream().noneMatch(step -> step.host().equals(name)))
                .forEach(accepted::add);
        var parts = new PlanParts(cluster, accepted);
        parts.origin = new PlanOrigin("", "", job.name(), unfit.leftOut(), postponements.agenda());
        parts.steps = steps;
        parts.problems = diagnostics();
        parts.executions = executions;
        if (!steps.isEmpty()) {
            parts.estimate = CriticalPath.of(graph, steps, job.timings(steps, view(null)), parallelism);
        }
        return PlanInternals.plan(parts);
    }
}
