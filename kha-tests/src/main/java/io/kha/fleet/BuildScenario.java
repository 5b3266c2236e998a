package io.kha.fleet;

import static io.kha.fleet.Testbed.require;

import io.kha.Plan;
import io.kha.examples.temporal.ClusterState.Phase;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Builds all simulated clusters while workers are killed, measures that, and checks what the hosts have seen. */
final class BuildScenario {
    /** How many clusters are between their definition and health: enough to keep the workers busy while some wait for a timeout. */
    private static final int UNDER_WAY = 20;

    private static final int REPORT_SECONDS = 10;

    private final Testbed testbed;
    private final Workflows workflows;
    private final List<String> names;
    private final Map<String, Plan> approved = new ConcurrentHashMap<>();
    private final AtomicInteger healthy = new AtomicInteger();

    /** The workers' CPU time whenever another cluster has become healthy. */
    private final List<Duration> cpuAtHealthy = new ArrayList<>();

    BuildScenario(Testbed testbed, List<String> names) {
        this.testbed = testbed;
        this.workflows = testbed.workflows();
        this.names = names;
    }

    void run(int killEvery) throws InterruptedException, ExecutionException, IOException {
        var workers = testbed.workers();
        var began = Instant.now();
        var cpuBefore = workers.cpu();
        buildAll(killEvery, began);
        var took = Duration.between(began, Instant.now());
        var cpu = workers.cpu().minus(cpuBefore);
        System.out.printf(
                Locale.ROOT,
                "%d clusters in %d s, %d workers killed: %.1f clusters a minute for each worker%n",
                names.size(),
                took.toSeconds(),
                workers.kills(),
                names.size() * 60_000.0 / took.toMillis() / WorkerPool.SIZE);
        System.out.printf(
                Locale.ROOT,
                "workers: %d ms of CPU for each cluster, %d ms in the steady state; largest live heap %.1f MiB%n",
                cpu.toMillis() / names.size(),
                steadyCpu().toMillis(),
                workers.largestLiveHeap() / 1048576.0);
        checkHistories();
        checkHosts();
    }

    /** Leaves out the first fifth of the clusters, in which all JVMs are new, and the last, in which workers run out of work. */
    private Duration steadyCpu() {
        int from = names.size() / 5;
        int to = names.size() - from;
        return cpuAtHealthy.get(to).minus(cpuAtHealthy.get(from)).dividedBy(to - from);
    }

    private void buildAll(int killEvery, Instant began) throws InterruptedException, ExecutionException, IOException {
        var operators = Executors.newFixedThreadPool(UNDER_WAY);
        try {
            var builds = new ExecutorCompletionService<Integer>(operators);
            var pending = names.stream()
                    .map(name -> builds.submit(() -> build(name)))
                    .toList()
                    .size();
            long nextKill = killEvery == 0 ? Long.MAX_VALUE : killEvery;
            long nextReport = REPORT_SECONDS;
            while (pending > 0) {
                for (var done = builds.poll(100, TimeUnit.MILLISECONDS); done != null; done = builds.poll()) {
                    done.get();
                    pending--;
                }
                var seconds = Duration.between(began, Instant.now()).toSeconds();
                if (seconds >= nextReport) {
                    nextReport = seconds + REPORT_SECONDS;
                    System.out.printf(
                            "%4d s  %d approved, %d healthy, %d workers killed%n",
                            seconds,
                            approved.size(),
                            healthy.get(),
                            testbed.workers().kills());
                }
                if (seconds >= nextKill && pending > 0) {
                    nextKill = seconds + killEvery;
                    testbed.workers().killOldest();
                }
            }
        } finally {
            operators.shutdownNow();
        }
    }

    private int build(String name) throws InterruptedException {
        workflows.fleet().define(Definitions.spec(name));
        workflows.await(name, Phase.WAITING);
        require(testbed.journal(name).entries().isEmpty(), name + " was changed before the approval");
        approved.put(name, workflows.approve(name));
        workflows.await(name, Phase.HEALTHY);
        synchronized (cpuAtHealthy) {
            cpuAtHealthy.add(testbed.workers().cpu());
        }
        return healthy.incrementAndGet();
    }

    private void checkHistories() {
        double events = 0;
        double bytes = 0;
        for (var name : names) {
            var history = History.of(workflows.temporal(), name);
            require(!history.hasSecret(), "the history of " + name + " has a key or a token");
            events += history.events();
            bytes += history.bytes();
        }
        System.out.printf(
                Locale.ROOT,
                "history: %.1f events and %.1f KiB for each cluster, no key and no token%n",
                events / names.size(),
                bytes / names.size() / 1024);
    }

    private void checkHosts() {
        var repeated = new TreeMap<String, Integer>();
        int changes = 0;
        int resumed = 0;
        for (var plan : approved.values()) {
            var name = plan.cluster().name();
            var journal = testbed.journal(name);
            require(!journal.overlaps(), name + " had two writers at once");
            var unapproved = journal.unapproved(plan);
            require(unapproved.isEmpty(), name + " has changes that nobody approved: " + unapproved);
            testbed.requireAsDefined(plan.cluster());
            for (var entry : journal.repeated(plan)) {
                require(
                        (journal.inInterruptedStep(entry, plan) || journal.isIdentityBeforeKeys(entry))
                                && !entry.what().startsWith("run kubeadm"),
                        name + " has a change that was made twice: " + entry);
                repeated.merge(entry.what(), 1, Integer::sum);
            }
            changes += journal.entries().size();
            resumed += journal.writers() > 1 ? 1 : 0;
        }
        System.out.printf(
                "hosts: all as defined, never two writers at once, %d changes, all approved; %d half-done applies were taken up%n",
                changes, resumed);
        System.out.println("repeated after a kill: " + (repeated.isEmpty() ? "nothing" : repeated));
    }
}
