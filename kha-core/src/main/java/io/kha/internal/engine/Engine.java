package io.kha.internal.engine;

import io.kha.Cancellation;
import io.kha.Cluster;
import io.kha.ClusterStatus;
import io.kha.ErrorCode;
import io.kha.Event;
import io.kha.Highlight;
import io.kha.Host;
import io.kha.KhaException;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.Report;
import io.kha.RunEvent;
import io.kha.internal.document.PlanInternals;
import io.kha.internal.engine.OwnerCheck.Foreign;
import io.kha.internal.handover.Handover;
import io.kha.internal.step.Finding;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.HealthPart;
import io.kha.internal.step.Inventory;
import io.kha.internal.step.Source;
import io.kha.internal.step.StatusPart;
import io.kha.internal.util.Diagnostics;
import io.kha.step.Check;
import io.kha.step.ClusterApi;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Plans, applies and verifies, one call at a time. */
public final class Engine implements AutoCloseable {
    /** Small jobs have no listener to tell what they wait for. */
    private static final Duration SHORT_OUTAGE = Duration.ofSeconds(5);

    private final Connections connections;
    private final Source source;
    private final LocalWork local;

    @Nullable
    private final ClusterApi api;

    private String id;
    private Owners owners = new Owners() {};
    private Foreign whenReading = Foreign.LEFT_TO_STEPS;
    private @Nullable Outages outages;

    /** Creates an engine. Its events have this id until a call begins. */
    public Engine(Connections connections, Source source, @Nullable ClusterApi api, String id) {
        this.id = id;
        this.connections = connections;
        this.local = new LocalWork(connections.tasks());
        this.source = source;
        this.api = api;
    }

    /**
     * Begins a call, whose events have this id.
     *
     * @param seesAll whether plain reads show hosts of other clusters too, because a plan decides about them
     */
    public void beginCall(String id, Owners owners, boolean seesAll) {
        this.id = id;
        this.owners = owners;
        this.outages = null;
        this.whenReading = seesAll ? Foreign.LEFT_TO_STEPS : Foreign.LEFT_OUT;
    }

    /**
     * Makes the rest of this call, which applies a plan, wait for hosts that are unreachable.
     *
     * @param absent hosts that the apply can do without, in addition to the plan's
     */
    public void waitOutOutages(Plan plan, Set<String> absent, Duration limit, Consumer<RunEvent> listener) {
        var optional = new HashSet<>(absent);
        optional.addAll(plan.absent());
        plan.steps().forEach(step -> optional.remove(step.host()));
        outages = outages(plan.cluster(), limit, listener, host -> !optional.contains(host.name()));
    }

    /** The same for a call that plans. It does not wait for hosts that are absent, leaving or out for repair. */
    public void waitOutOutages(Cluster cluster, Set<String> absent, Duration limit, Consumer<RunEvent> listener) {
        var needed = new HashSet<>(cluster.hosts());
        needed.removeIf(host -> absent.contains(host.name()));
        cluster.outForRepair().forEach(needed::remove);
        outages = outages(cluster, limit, listener, needed::contains);
    }

    /**
     * Makes the rest of this call say what it waits for.
     *
     * @param first how long the call may be silent at its beginning
     * @param everySecond runs while the call waits
     * @return the listener for the call's other events, which tell what is running
     */
    public Consumer<RunEvent> reportWaits(
            String cluster, Consumer<RunEvent> listener, Duration first, Runnable everySecond) {
        var heartbeat = new Heartbeat(
                it -> listener.accept(RunEvent.of(cluster, id, source.now(), Duration.ZERO, it)),
                first,
                Heartbeat.EVERY);
        connections.tasks().whileWaiting(running -> {
            everySecond.run();
            heartbeat.tick(running);
        });
        return listener.andThen(heartbeat::heard);
    }

    /** Makes the rest of this call, which changes nothing, wait for a dead host briefly, and once. */
    public void giveUpDeadHostsEarly() {
        connections.heed(new RollCall());
    }

    public void endCall() {
        connections.heed(null);
        connections.cancelWhen(() -> false);
        connections.tasks().whileWaiting(_ -> {});
    }

    public LocalWork local() {
        return local;
    }

    public LocalRetries localRetries(Cluster cluster, Duration limit, Consumer<RunEvent> listener) {
        return new LocalRetries(connections, limit, source::now, event -> tell(cluster, listener, event));
    }

    private Outages outages(Cluster cluster, Duration limit, Consumer<RunEvent> listener, Predicate<Host> needed) {
        return new Outages(
                cluster,
                connections,
                limit,
                source::now,
                event -> tell(cluster, listener, event),
                needed,
                host -> owners.foreign().containsKey(host));
    }

    private Outages outages(Cluster cluster) {
        return outages != null ? outages : outages(cluster, Duration.ZERO, _ -> {}, _ -> false);
    }

    /** For a call that cannot do without a host: throws if it has reached one of another cluster. */
    public void requireOwnHosts() {
        owners.foreign().values().stream().findFirst().ifPresent(why -> {
            throw new KhaException(ErrorCode.OTHER_CLUSTER, why.toString());
        });
    }

    /** Plans without the job's absent hosts, unless they answer and are fit. */
    public Plan plan(Cluster cluster, Job job) throws InterruptedException {
        var before = connections.executions();
        var facts = facts(cluster, job.leftAlone(cluster));
        var planner = planner(cluster, job, facts);
        var plan = planner.result(connections.executions() - before, connections.parallelism());
        var highlights = highlights(job, planner, facts, !plan.errors().isEmpty());
        return job.identified(
                PlanInternals.changed(plan, parts -> parts.highlights = highlights),
                view(cluster, facts, Inventory.EMPTY));
    }

    private static List<Highlight> highlights(Job job, Planner planner, Facts facts, boolean refused) {
        return job.highlights(planner.draft(), refused).stream()
                .map(facts.redactor()::clean)
                .toList();
    }

    private Planner planner(Cluster cluster, Job job, Facts facts) throws InterruptedException {
        return planner(cluster, job, facts, new Postponements());
    }

    private Planner planner(Cluster cluster, Job job, Facts facts, Postponements postponements)
            throws InterruptedException {
        connections.tasks().begin();
        var planner = new Planner(cluster, job, facts, survey(cluster, facts, job), source.now(), postponements);
        planner.plan();
        return planner;
    }

    /**
     * Applies a plan. For a saved plan, applies what remains to be done.
     *
     * @param author who applies, for the cluster's history
     * @param begins gets the plan of what remains, before its first step
     */
    public Outcome apply(
            Plan given,
            Job job,
            String author,
            Consumer<Plan> begins,
            Consumer<RunEvent> listener,
            Cancellation cancellation)
            throws InterruptedException {
        var plan = given;
        connections.use(given.cluster());
        var reporter = new EventReporter(given.cluster(), id, source::now, listener);
        reporter.planned(given.steps());
        if (given.saved()) {
            var before = connections.executions();
            var facts = UnfitWorkers.asIn(given, facts(given.cluster(), job.leftAlone(given.cluster())));
            facts.approved = new PlanBounds(given);
            var planner = planner(given.cluster(), job, facts, Postponements.resuming(given));
            var fresh = planner.result(connections.executions() - before, connections.parallelism());
            var fleet = view(given.cluster(), facts, Inventory.EMPTY);
            var overtaken = job.overtaken(given, fleet);
            var parts = PlanInternals.parts(given);
            parts.updatesHistory = parts.records() && overtaken.isEmpty();
            parts.origin = PlanInternals.origin(fresh);
            parts.replaceSteps(fresh.steps(), List.of(), fresh.executions());
            parts.problems = fresh.diagnostics();
            parts.estimate = PlanInternals.parts(fresh).estimate;
            plan = PlanInternals.plan(parts);
            var stale = job.otherCluster(given, fleet)
                    .or(() -> overtaken.filter(
                            _ -> SavedPlanCheck.hasWork(fresh, planner) || !job.isInForce(given, fleet)))
                    .map(List::of)
                    .orElseGet(() ->
                            SavedPlanCheck.stale(given, fresh, planner, () -> highlights(job, planner, facts, true)));
            var refusal =
                    stale.isEmpty() ? job.needless(given, fresh, fleet).stream().toList() : stale;
            if (!refusal.isEmpty()) {
                var first = refusal.getFirst();
                reporter.accept(new Event.Failed(first.host(), first.step(), first.output()));
                return Outcomes.failed(refusal, 0, given, new SentChanges());
            }
        }
        if (plan.isEmpty() && !plan.postponed().isEmpty()) {
            return Outcomes.stopped(0, plan, new SentChanges());
        }
        boolean idle = plan.isEmpty() && !PlanInternals.touchesKured(plan);
        if (idle && !plan.updatesHistory()) {
            return new Outcome.Applied(0, 0);
        }
        var closing = new ClosingTime(cancellation, source::now);
        if (!plan.isEmpty() && closing.holdsAll(plan, job.recipe())) {
            return Outcomes.stopped(0, closing.explained(plan, job.recipe()), new SentChanges());
        }
        begins.accept(plan);
        connections.tasks().begin();
        connections.use(new Handover(plan.cluster(), plan.steps()));
        var facts = UnfitWorkers.forRun(plan, facts(plan.cluster(), job.leftAlone(plan.cluster())));
        var survey = survey(plan.cluster(), facts, job);
        var origin = new Job.Origin(given, author);
        var recorder = new Recorder(
                plan, job, connections, survey, view(plan.cluster(), facts, job.inventory()), origin, reporter);
        try {
            if (idle) {
                return recorder.alone(facts);
            }
            var cells = new CellBox(source);
            facts.applied = given; // a fresh plan may name fewer losses
            var runner = new Runner(
                    plan, job, connections, facts, survey, cells, source::now, reporter, cancellation, closing);
            return runner.run(recorder);
        } finally {
            connections.release();
        }
    }

    /**
     * Plans and applies a small job in one go.
     *
     * @param otherwise how the exception's message begins if the plan has errors
     */
    public void carryOut(Cluster cluster, Job job, String otherwise) throws InterruptedException {
        var plan = plan(cluster, job);
        if (!plan.errors().isEmpty()) {
            throw KhaException.listing(otherwise, Diagnostics.errors(plan.diagnostics()));
        }
        var before = outages;
        outages = outages(cluster, SHORT_OUTAGE, _ -> {}, _ -> false);
        try {
            apply(plan, job, "", _ -> {}, _ -> {}, Cancellation.create()).orThrow();
        } finally {
            outages = before;
        }
    }

    /** Gives a listener an event that belongs to the running call. */
    public void tell(Cluster cluster, Consumer<RunEvent> listener, Event event) {
        new EventReporter(cluster, id, source::now, listener).accept(event);
    }

    /** Reads some hosts once. */
    public Fleet read(Cluster cluster, List<Host> hosts, Function<Host, List<Read<?>>> reads)
            throws InterruptedException {
        return read(cluster, Inventory.EMPTY, hosts, reads);
    }

    /** The same, for questions whose commands depend on the programs that kha has sent. */
    public Fleet read(Cluster cluster, Inventory inventory, List<Host> hosts, Function<Host, List<Read<?>>> reads)
            throws InterruptedException {
        var facts = begin(cluster);
        survey(cluster, facts, Inventory.EMPTY).read(wanted(hosts, reads));
        return view(cluster, facts, inventory);
    }

    /** Reads some hosts, and then those again whose answers lead to further reads. */
    public Fleet read(
            Cluster cluster,
            List<Host> hosts,
            Function<Host, List<Read<?>>> reads,
            Function<Seen, List<Read<?>>> further)
            throws InterruptedException {
        var facts = begin(cluster);
        var survey = survey(cluster, facts, Inventory.EMPTY);
        var fleet = view(cluster, facts, Inventory.EMPTY);
        survey.read(wanted(hosts, reads));
        var more = wanted(fleet.answering(hosts), host -> further.apply(fleet.seen(host)));
        more.values().removeIf(List::isEmpty);
        survey.read(more);
        return view(cluster, facts, Inventory.EMPTY);
    }

    private static Map<Host, List<Read<?>>> wanted(List<Host> hosts, Function<Host, List<Read<?>>> reads) {
        var wanted = new LinkedHashMap<Host, List<Read<?>>>();
        hosts.forEach(host -> wanted.put(host, reads.apply(host)));
        return wanted;
    }

    /** Verifies a cluster. The report names the leaders that the parts find. */
    public Report verify(
            Cluster cluster,
            Inventory inventory,
            List<Check> checks,
            List<StatusPart> parts,
            UnaryOperator<List<Finding>> explain)
            throws InterruptedException {
        var ofHealth = parts.stream().filter(HealthPart::is).toList();
        return examine(cluster, inventory, checks, ofHealth, explain).report();
    }

    /** The findings and the status of the same moment. */
    public record Examined(Report report, ClusterStatus status) {}

    /** Verifies a cluster and reads its status, with the executions of a verification. */
    public Examined examine(
            Cluster cluster,
            Inventory inventory,
            List<Check> checks,
            List<StatusPart> parts,
            UnaryOperator<List<Finding>> explain)
            throws InterruptedException {
        var facts = begin(cluster);
        // Only a new connection finds out at once that etcd is gone. On a kept one, requests would wait for their
        // limits.
        connections.drop(Fleet.API);
        return new Verifier(cluster, facts, survey(cluster, facts, inventory), inventory, source.now())
                .verify(checks, parts, explain);
    }

    /** Reads the status of a cluster without asking hosts that are known to be off. */
    public ClusterStatus status(Cluster cluster, Inventory inventory, List<StatusPart> parts, Set<Host> off)
            throws InterruptedException {
        var facts = begin(cluster);
        return new StatusReader(cluster, inventory, parts).read(survey(cluster, facts, inventory), facts, off);
    }

    /** Begins the work on a cluster, of which nothing is known yet. */
    private Facts begin(Cluster cluster) throws InterruptedException {
        connections.tasks().begin();
        return facts(cluster, cluster.outForRepair());
    }

    private Facts facts(Cluster cluster, List<Host> leftAlone) throws InterruptedException {
        connections.use(cluster);
        var facts = new Facts(source::now, Redactor.of(cluster));
        leftAlone.forEach(host -> facts.leaveOut(host, AbsentHosts.outForRepair(host, cluster)));
        return facts;
    }

    private Survey survey(Cluster cluster, Facts facts, Job job) {
        facts.masters.restoring(job.restored());
        var treatment = job.judgesOwners() ? Foreign.LEFT_TO_STEPS : Foreign.REFUSED;
        var check = new OwnerCheck(owners, treatment, view(cluster, facts, Inventory.EMPTY), facts);
        return new Survey(
                cluster,
                connections,
                facts,
                job.inventory(),
                job.identityReads(),
                job.historyReads(),
                check,
                outages(cluster),
                api);
    }

    private Survey survey(Cluster cluster, Facts facts, Inventory inventory) {
        var check = new OwnerCheck(owners, whenReading, view(cluster, facts, Inventory.EMPTY), facts);
        return new Survey(cluster, connections, facts, inventory, List.of(), List.of(), check, outages(cluster), api);
    }

    private Fleet view(Cluster cluster, Facts facts, Inventory inventory) {
        return new FleetView(cluster, facts, null, inventory, CellBox.PLANNED, source.now());
    }

    public Source source() {
        return source;
    }

    public Connections connections() {
        return connections;
    }

    /** The client for the Kubernetes API. */
    public Optional<ClusterApi> api() {
        return Optional.ofNullable(api);
    }

    @Override
    public void close() {
        connections.close();
    }
}
