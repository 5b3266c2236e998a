package io.kha;

import io.kha.internal.definition.Sources;
import io.kha.internal.document.PlanInternals;
import io.kha.internal.engine.CallLog;
import io.kha.internal.engine.Connections;
import io.kha.internal.engine.Engine;
import io.kha.internal.engine.Heartbeat;
import io.kha.internal.engine.Job;
import io.kha.internal.inventory.InventoryReader;
import io.kha.internal.model.SameCluster;
import io.kha.internal.operations.BackupRun;
import io.kha.internal.operations.ClusterJob;
import io.kha.internal.operations.Credentials;
import io.kha.internal.operations.DiagnosisRun;
import io.kha.internal.operations.Histories;
import io.kha.internal.operations.HostNames;
import io.kha.internal.operations.Inventories;
import io.kha.internal.operations.KeptSnapshots;
import io.kha.internal.operations.RehearsalRun;
import io.kha.internal.operations.Restores;
import io.kha.internal.progress.Meter;
import io.kha.internal.progress.Screen;
import io.kha.internal.recipe.backup.SnapshotName;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.identity.Ownership;
import io.kha.internal.step.Inventory;
import io.kha.internal.step.Providers;
import io.kha.internal.step.Source;
import io.kha.internal.step.StatusPart;
import io.kha.internal.util.DaemonThreads;
import io.kha.step.Check;
import io.kha.step.ClusterApi;
import io.kha.step.Recipe;
import io.kha.transport.Transport;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What one call at a time works with: connections, its own threads, unpacked archives. */
final class Resources implements AutoCloseable {
    private static final int KEPT_FAILURES = 100;

    final Semaphore turn = new Semaphore(1, true);
    private final ListenerGuard guard = new ListenerGuard();
    private final HostLookup lookup;
    private final String author;
    private final Duration reconnectTimeout;
    private final Engine engine;
    private final Restores restores;
    final Consumer<RunEvent> listener;
    private final Inventories inventories;
    private final @Nullable Function<String, List<String>> resolver;
    private final @Nullable ExecutorService own;

    /** Why the last apply of a cluster failed, by its name. Hosts keep only the output of detached commands. */
    private final Map<String, Map.Entry<Cluster, Diagnostic>> failures = new LinkedHashMap<>();

    /** What all resources of a {@link Kha} have in common. */
    record Shared(
            Source source,
            String id,
            Consumer<RunEvent> listener,
            List<Consumer<? super String>> logs,
            InventoryReader reader) {}

    Resources(Transport transport, KhaOptions options, @Nullable ClusterApi api, Shared shared) {
        this.lookup = new HostLookup(transport, options.resolver);
        this.author = options.author;
        this.reconnectTimeout = options.reconnectTimeout;
        var log = new CallLog(shared.logs().stream()
                .<Consumer<? super String>>map(guard::around)
                .toList());
        this.listener = guard.around(shared.listener()).andThen(log::event);
        this.resolver = options.resolver;
        var executor = options.executor;
        if (executor == null) {
            own = DaemonThreads.create(options.parallelism);
            executor = own;
        } else {
            own = null;
        }
        var holder = "kha " + ProcessHandle.current().pid() + "-" + shared.id();
        var connections = new Connections(lookup, executor, options.parallelism, holder, log);
        this.engine = new Engine(connections, shared.source(), api, shared.id());
        this.restores = new Restores(engine, transport);
        this.inventories = new Inventories(shared.reader(), engine, transport, listener, options.downloadCache);
    }

    static @Nullable ClusterApi chosenApi(@Nullable ClusterApi given, @Nullable Recipe recipe) {
        if (given != null) {
            return given;
        }
        return recipe != null && recipe.api().isPresent() ? recipe.api().get() : Providers.clusterApi();
    }

    void beginCall(String cluster, String run, Calls.Kind kind) {
        guard.reset();
        lookup.beginCall();
        engine.beginCall(run, kind.owners(), kind == Calls.Kind.PLANNING || kind == Calls.Kind.FINDING);
        if (kind == Calls.Kind.REPORTING) {
            engine.giveUpDeadHostsEarly();
        }
        if (kind == Calls.Kind.PLANNING) {
            engine.reportWaits(cluster, listener, Heartbeat.EVERY, () -> {});
        }
    }

    /** See {@link HostLookup#resolved}. */
    Cluster resolved(Cluster cluster) throws InterruptedException {
        return lookup.resolved(cluster, engine);
    }

    /** The same for a call that may write the address of any host. */
    private Cluster addressed(Cluster cluster) throws InterruptedException {
        var resolved = resolved(cluster);
        return HostLookup.requireAddresses(resolved, resolved.hosts());
    }

    /** The way into a cluster that is adopted. Without a resolver the transport gets the name, which may be known only to a jump host. */
    Cluster entry(Host master, Wording wording) {
        // Not validated: it only serves to reach the master, whose address may lie in any network.
        var draft = Cluster.builder("unknown")
                .kubernetes("1.22.0")
                .network(Cni.bridge("10.244.0.0/16"))
                .masters(Objects.requireNonNull(master, "master"))
                .draft();
        var entry = new Cluster(draft, List.of(), Map.of(), Objects.requireNonNull(wording, "wording"), Sources.NONE);
        return resolver != null ? Resolution.entry(entry, resolver) : entry;
    }

    /** Gets the files that a plan needs, and applies it. */
    private Outcome apply(
            Plan plan,
            Recipe recipe,
            Set<String> absent,
            Consumer<? super Event> progress,
            Meter meter,
            Cancellation cancellation)
            throws InterruptedException {
        Consumer<Event> guarded = guard.around(progress);
        var events = engine.reportWaits(
                plan.cluster().name(),
                listener.andThen(event -> meter.andThen(guarded).accept(event.event())),
                Heartbeat.SOON,
                progress instanceof Screen screen ? () -> guard.run(screen::redraw) : () -> {});
        lookup.beforeApply(plan, engine);
        engine.waitOutOutages(plan, absent, reconnectTimeout, events);
        Job job;
        try {
            job = ClusterJob.of(
                    plan, recipe, () -> inventories.fetched(plan.cluster(), guarded, cancellation), absent, restores);
        } catch (KhaException e) {
            if (cancellation.isCancelled()) { // during a download
                return cancellation.beforeStart(plan);
            }
            throw e;
        }
        return engine.apply(plan, job, author, meter::begin, events, cancellation);
    }

    /** Applies a plan with the display of its progress, and keeps a failure for a diagnosis. */
    Outcome shown(
            Plan plan,
            Recipe recipe,
            Set<String> absent,
            Consumer<? super Event> progress,
            Meter meter,
            Cancellation cancellation)
            throws InterruptedException {
        if (plan.isUpToDate() && !plan.saved() && !plan.updatesHistory() && !PlanInternals.touchesKured(plan)) {
            return new Outcome.Applied(0, 0);
        }
        var cluster = plan.cluster();
        failures.remove(cluster.name());
        meter.begin(plan);
        Consumer<? super Event> display = progress instanceof Screen screen ? screen.following(meter) : progress;
        Screen.Apply apply = () -> apply(plan, recipe, absent, display, meter, cancellation);
        var outcome = display instanceof Screen screen ? screen.during(plan, apply) : apply.get();
        if (outcome instanceof Outcome.Failed failed) {
            failures.put(cluster.name(), Map.entry(cluster, failed.failure()));
        }
        if (failures.size() > KEPT_FAILURES) {
            failures.remove(failures.keySet().iterator().next());
        }
        return outcome instanceof Outcome.Applied(var changes, var executions, var _)
                ? new Outcome.Applied(
                        changes, executions, guard.warning().stream().toList())
                : outcome;
    }

    Credentials credentials(Cluster cluster) throws InterruptedException {
        return new Credentials(engine, resolved(cluster));
    }

    List<Path> requests(Cluster cluster, String... absent) throws InterruptedException {
        return new Credentials(engine, addressed(cluster)).requests(absent);
    }

    Plan resetCluster(Cluster cluster, String... absent) throws InterruptedException {
        var resolved = resolved(cluster);
        return engine.plan(resolved, ClusterJob.resetCluster(HostNames.of(resolved, absent)));
    }

    Plan resetHosts(Cluster cluster, String... names) throws InterruptedException {
        var resolved = resolved(cluster);
        return engine.plan(
                resolved,
                ClusterJob.resetHosts(Stream.of(names).map(resolved::host).toList(), Set.of()));
    }

    Plan rotate(Cluster cluster, Rotation stage, Rotation.Key... keys) throws InterruptedException {
        var resolved = resolved(cluster);
        var reached = engine.plan(resolved, ClusterJob.beforeRotation(stage));
        if (!reached.errors().isEmpty()) {
            return reached;
        }
        return engine.plan(resolved, ClusterJob.rotate(inventories.fetched(resolved), stage, keys));
    }

    Plan renew(Cluster cluster, String... absent) throws InterruptedException {
        var resolved = resolved(cluster);
        HostLookup.requireAddresses(resolved, Where.mastersAndEtcd(resolved)); // for certificates
        var asked = Where.whileLeaving(Where::withLeaving).apply(resolved);
        var fleet = engine.read(resolved, asked, _ -> Ownership.READS);
        var leaving = resolved.leaving().stream()
                .filter(host -> Known.orElse(() -> Ownership.isOurs(host, fleet), true))
                .map(Host::name)
                .toList();
        return engine.plan(resolved, ClusterJob.renew(leaving, HostNames.of(resolved, absent)));
    }

    /** The job that applies a definition. */
    private Job job(Cluster cluster, Recipe recipe, Set<String> absent) throws InterruptedException {
        return ClusterJob.apply(recipe, inventories.fetched(cluster), absent);
    }

    List<Cluster> stages(Cluster cluster) throws InterruptedException {
        try {
            return UpgradeStages.of(engine, cluster, resolved(cluster));
        } catch (KhaException e) {
            if (e.code().equals(ErrorCode.OTHER_CLUSTER)) {
                return List.of(cluster); // whose plan names all such hosts
            }
            throw e;
        }
    }

    List<Revision> history(Cluster cluster) throws InterruptedException {
        return Histories.revisions(Histories.of(engine, resolved(cluster)));
    }

    List<Revision> history(Host master, Wording wording) throws InterruptedException {
        return Histories.revisions(Histories.ofMaster(engine, master, host -> entry(host, wording), listener));
    }

    Plan plan(Cluster cluster, Recipe recipe, Consumer<? super Event> progress, String... absent)
            throws InterruptedException {
        engine.reportWaits(
                cluster.name(), listener.andThen(event -> progress.accept(event.event())), Heartbeat.EVERY, () -> {});
        if (cluster.leaving().isEmpty()) { // a leaving host that seems dead is removed without a drain or a reset
            engine.giveUpDeadHostsEarly();
        }
        var resolved = addressed(cluster);
        var names = HostNames.of(resolved, absent);
        return inventories.plan(resolved, progress, files -> ordinary(resolved, recipe, files, names));
    }

    Plan planStage(Cluster stage, Recipe recipe, String... absent) throws InterruptedException {
        var retries = engine.localRetries(stage, reconnectTimeout, listener);
        var resolved = retries.run(
                () -> {
                    var found = addressed(stage);
                    lookup.requireRecords(found, HostNames.of(found, absent));
                    return found;
                },
                KhaException::retryable);
        var names = HostNames.of(resolved, absent);
        engine.waitOutOutages(resolved, names, reconnectTimeout, listener);
        return retries.run(
                () -> inventories.plan(resolved, _ -> {}, files -> ordinary(resolved, recipe, files, names)),
                e -> e.code().equals(ErrorCode.DOWNLOAD_FAILED));
    }

    Plan ordinary(Cluster cluster, Recipe recipe, Inventory files, Set<String> absent) throws InterruptedException {
        return restores.ordinary(cluster, ClusterJob.apply(recipe, files, absent));
    }

    DiagnosisRun diagnosis(Cluster cluster, Recipe recipe, List<Check> checks, List<StatusPart> parts) {
        var failure = Optional.ofNullable(failures.get(cluster.name()))
                .filter(last -> SameCluster.is(last.getKey(), cluster))
                .map(Map.Entry::getValue);
        return new DiagnosisRun(
                engine,
                cluster,
                checks,
                parts,
                () -> inventories.read(cluster),
                () -> ordinary(
                        HostLookup.requireAddresses(cluster, cluster.hosts()),
                        recipe,
                        inventories.atHand(cluster),
                        Set.of()),
                failure);
    }

    BackupRun backup(Cluster cluster, Backup backup) throws InterruptedException {
        backup.requireProtection(cluster.wording());
        var resolved = resolved(cluster);
        return new BackupRun(engine, resolved, inventories.read(resolved), backup);
    }

    long copy(Cluster cluster, KeptSnapshot snapshot, Backup backup) throws InterruptedException {
        backup.requireProtection(cluster.wording());
        return new BackupRun(engine, resolved(cluster), Inventory.EMPTY, backup)
                .copy(snapshot.master(), SnapshotName.of(snapshot));
    }

    Plan undoRestore(Cluster cluster, Recipe recipe, String... absent) throws InterruptedException {
        var resolved = addressed(cluster);
        return restores.undo(resolved, job(resolved, recipe, HostNames.ofWorkers(resolved, absent)));
    }

    Plan restore(Cluster cluster, Recipe recipe, Backup backup, String... absent) throws InterruptedException {
        var resolved = addressed(cluster);
        return restores.plan(resolved, job(resolved, recipe, HostNames.ofWorkers(resolved, absent)), backup);
    }

    Plan restore(Cluster cluster, Recipe recipe, KeptSnapshot snapshot, String... absent) throws InterruptedException {
        var resolved = addressed(cluster);
        var apply = job(resolved, recipe, HostNames.of(resolved, absent));
        return new KeptSnapshots(engine, resolved)
                .restore(snapshot.master(), SnapshotName.of(snapshot), restores, apply);
    }

    RehearsalRun rehearsal(Cluster cluster) throws InterruptedException {
        return new RehearsalRun(engine, resolved(cluster), inventories);
    }

    /** The newest first. */
    List<KeptSnapshot> snapshots(Cluster cluster) throws InterruptedException {
        return new KeptSnapshots(engine, resolved(cluster))
                .list(listener).stream()
                        .sorted(Comparator.comparing(KeptSnapshot::taken).reversed())
                        .toList();
    }

    Engine engine() {
        return engine;
    }

    Inventories inventories() {
        return inventories;
    }

    /** Closes what is left once the engine and the transport are closed. */
    @Override
    public void close() {
        try (inventories;
                restores) {
            if (own != null) {
                DaemonThreads.end(own);
            }
        }
    }
}
