package io.kha.internal.engine;

import io.kha.Cancellation;
import io.kha.Cluster;
import io.kha.ClusterStatus;
import io.kha.Event;
import io.kha.Host;
import io.kha.KhaException;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.Report;
import io.kha.RunEvent;
import io.kha.Secret;
import io.kha.internal.recipe.JoinToken;
import io.kha.internal.recipe.Leaving;
import io.kha.internal.recipe.MaintenanceStep;
import io.kha.internal.recipe.Ownership;
import io.kha.internal.recipe.PlanIdentity;
import io.kha.internal.recipe.Safeguard;
import io.kha.internal.render.Kubeconfig;
import io.kha.step.Check;
import io.kha.step.ClusterApi;
import io.kha.step.Fleet;
import io.kha.step.Inventory;
import io.kha.step.Placement;
import io.kha.step.Recipe;
import io.kha.step.Source;
import io.kha.step.StatusPart;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Plans, applies and verifies, one call at a time. */
public final class Engine implements AutoCloseable {
    private final Connections connections;
    private final Source source;

    @Nullable
    private final ClusterApi api;

    private final String id;
    private int runs;

    /** Creates an engine. The names of its runs begin with {@code id}. */
    public Engine(Connections connections, Source source, @Nullable ClusterApi api, String id) {
        this.id = id;
        this.connections = connections;
        this.source = source;
        this.api = api;
    }

    /** Plans without the hosts in {@code absent}, unless they answer and are fit. */
    public Plan plan(Cluster cluster, Recipe recipe, Inventory inventory, Set<String> absent)
            throws InterruptedException {
        var before = connections.executions();
        var facts = new Facts(source::now);
        var plan = planner(cluster, recipe, inventory, absent, facts).result(connections.executions() - before);
        return PlanIdentity.identified(plan, recipe, view(cluster, facts));
    }

    private Planner planner(Cluster cluster, Recipe recipe, Inventory inventory, Set<String> absent, Facts facts)
            throws InterruptedException {
        connections.tasks().begin();
        var survey = new Survey(cluster, connections, facts, inventory, api);
        var planner = new Planner(cluster, recipe, facts, survey, inventory, source.now(), absent);
        planner.plan();
        return planner;
    }

    /**
     * Applies a plan. For a saved plan, applies what remains to be done.
     *
     * @param idle runs in every second without an event
     */
    public Outcome apply(
            Plan given,
            Recipe recipe,
            Inventory inventory,
            Set<String> absent,
            Consumer<RunEvent> listener,
            Runnable idle,
            Cancellation cancellation)
            throws InterruptedException {
        var plan = given;
        var reporter = new EventReporter(given.cluster().name(), id + "-" + ++runs, source::now, listener);
        if (given.saved()) {
            var before = connections.executions();
            var facts = UnfitWorkers.asIn(given, new Facts(source::now));
            var planner = planner(
                    given.cluster(),
                    given.format() == 1 ? Safeguard.without(recipe) : recipe,
                    inventory,
                    absent,
                    facts);
            var fresh = planner.result(connections.executions() - before);
            var fleet = view(given.cluster(), facts);
            plan = given.with(fresh.steps(), fresh.problems(), fresh.executions());
            var stale =
                    PlanIdentity.otherCluster(given, fleet).or(() -> SavedPlanCheck.stale(given, fresh, planner::ops));
            if (stale.isPresent()) {
                var failure = stale.get();
                reporter.accept(new Event.Failed(failure.host(), failure.step(), failure.said()));
                return new Outcome.Failed(failure, 0, given);
            }
        }
        if (plan.isEmpty()) {
            return new Outcome.Applied(0, 0);
        }
        connections.tasks().begin(idle);
        var facts = UnfitWorkers.asIn(plan, new Facts(source::now));
        var survey = new Survey(plan.cluster(), connections, facts, inventory, api);
        try {
            var runner = new Runner(
                    plan,
                    new Graph(plan.cluster(), MaintenanceStep.onlyPlanned(recipe, plan)),
                    connections,
                    facts,
                    survey,
                    inventory,
                    new CellBox(source),
                    source::now,
                    reporter,
                    cancellation);
            return runner.run(absent);
        } finally {
            connections.release();
        }
    }

    /**
     * Stops other runs that write to the cluster's hosts.
     *
     * @return the hosts where this failed, with the reasons
     */
    public List<String> takeOver(Cluster cluster) throws InterruptedException {
        connections.tasks().begin();
        var refused = new ArrayList<String>();
        try {
            for (var host : withLeaving(cluster)) {
                connections.tasks().submit(host, connections.takenOver(host), (epoch, trouble) -> {
                    if (trouble != null) {
                        refused.add(host.name() + " (" + trouble.getMessage() + ")");
                    }
                });
            }
            connections.tasks().drain();
        } finally {
            connections.release();
        }
        return refused;
    }

    /** The cluster's hosts, and those leaving hosts that answer and still belong to it. Refuses hosts of other clusters. */
    private List<Host> withLeaving(Cluster cluster) throws InterruptedException {
        var fleet = read(cluster, Leaving.withOthers(cluster), host -> Ownership.READS);
        var others = cluster.hosts().stream()
                .flatMap(host -> Ownership.refusal(host, fleet).stream())
                .distinct()
                .toList();
        if (!others.isEmpty()) {
            throw new KhaException(others.stream()
                    .map(problem -> "\n  - " + problem)
                    .collect(Collectors.joining("", "no host was taken over:", "")));
        }
        return Leaving.withOthers(cluster).stream()
                .filter(host -> !cluster.leaving().contains(host) || Ownership.isOurs(host, fleet))
                .toList();
    }

    /** Reads some hosts once. */
    Fleet read(Cluster cluster, List<Host> hosts, Function<Host, List<Read<?>>> reads) throws InterruptedException {
        return read(cluster, Inventory.EMPTY, hosts, reads);
    }

    /** The same, for questions whose commands depend on the programs that kha has sent. */
    Fleet read(Cluster cluster, Inventory inventory, List<Host> hosts, Function<Host, List<Read<?>>> reads)
            throws InterruptedException {
        connections.tasks().begin();
        var facts = new Facts(source::now);
        var wanted = new LinkedHashMap<Host, List<Read<?>>>();
        hosts.forEach(host -> wanted.put(host, reads.apply(host)));
        new Survey(cluster, connections, facts, Inventory.EMPTY, api).read(wanted);
        return new FleetView(cluster, facts, null, inventory, CellBox.PLANNED, source.now());
    }

    private Fleet view(Cluster cluster, Facts facts) {
        return new FleetView(cluster, facts, null, Inventory.EMPTY, CellBox.PLANNED, source.now());
    }

    Source source() {
        return source;
    }

    /** Verifies a cluster. The report names the leaders that the parts find. */
    public Report verify(Cluster cluster, Inventory inventory, List<Check> checks, List<StatusPart> parts)
            throws InterruptedException {
        connections.tasks().begin();
        var facts = new Facts(source::now);
        var survey = new Survey(cluster, connections, facts, inventory, api);
        return new Verifier(cluster, facts, survey, inventory, source.now())
                .verify(checks, parts.stream().filter(StatusPart::findsLeaders).toList());
    }

    /** Reads the status of a cluster. */
    public ClusterStatus status(Cluster cluster, Inventory inventory, List<StatusPart> parts)
            throws InterruptedException {
        return status(cluster, inventory, parts, Set.of());
    }

    /** Reads the status of a cluster without asking hosts that are known to be off. */
    ClusterStatus status(Cluster cluster, Inventory inventory, List<StatusPart> parts, Set<Host> off)
            throws InterruptedException {
        connections.tasks().begin();
        var facts = new Facts(source::now);
        var survey = new Survey(cluster, connections, facts, inventory, api);
        return new StatusReader(cluster, inventory, parts).read(survey, facts, off);
    }

    /** Returns a cluster for a drill. */
    public DrillTarget drillTarget(Cluster cluster, Inventory inventory, List<Check> checks, List<StatusPart> parts) {
        return new DrillTarget(this, connections, source, api, cluster, inventory, checks, parts);
    }

    /** Creates a token for joining. Masters that do not answer are left out. */
    public JoinToken joinToken(Cluster cluster, Duration life) throws InterruptedException {
        if (cluster.binaries().isPresent()) {
            throw new KhaException(
                    "a cluster from binaries has no kubeadm to join with: add the host to the definition's workers");
        }
        var token = JoinToken.create(source, life);
        var recipe = Recipe.of(List.of(Placement.onApi(token)));
        var masters = cluster.masters().stream().map(Host::name).collect(Collectors.toSet());
        carryOut(cluster, recipe, Inventory.EMPTY, masters, "no token was created");
        return token;
    }

    /** Plans and applies a small recipe in one go. */
    void carryOut(Cluster cluster, Recipe recipe, Inventory inventory, Set<String> absent, String otherwise)
            throws InterruptedException {
        var plan = plan(cluster, recipe, inventory, absent);
        if (!plan.errors().isEmpty()) {
            throw new KhaException(otherwise + ": "
                    + plan.errors().stream().map(Object::toString).collect(Collectors.joining("; ")));
        }
        apply(plan, recipe, inventory, absent, event -> {}, () -> {}, Cancellation.create())
                .orThrow();
    }

    /** Returns an administrator's kubeconfig from any master that answers and has one. */
    public Optional<Secret> kubeconfig(Cluster cluster) throws InterruptedException {
        connections.tasks().begin();
        var facts = new Facts(source::now);
        var survey = new Survey(cluster, connections, facts, Inventory.EMPTY, api);
        var wanted = new LinkedHashMap<Host, List<Read<?>>>();
        var reads =
                Stream.concat(Ownership.READS.stream(), Stream.of(Survey.ADMIN)).toList();
        cluster.masters().forEach(m -> wanted.put(m, reads));
        survey.read(wanted);
        Ownership.requireOneCluster(view(cluster, facts));
        return survey.kubeconfigs().stream().findFirst().map(k -> Kubeconfig.atEndpoint(k, cluster));
    }

    @Override
    public void close() {
        connections.close();
    }
}
