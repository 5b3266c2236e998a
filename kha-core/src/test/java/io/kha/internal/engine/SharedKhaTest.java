package io.kha.internal.engine;

import static io.kha.internal.engine.Bench.*;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cancellation;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.ErrorCode;
import io.kha.Event;
import io.kha.Host;
import io.kha.InterruptedRunException;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.Progress;
import io.kha.step.Decision;
import io.kha.step.Recipe;
import io.kha.testing.Fault;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Connection;
import io.kha.transport.Read;
import io.kha.transport.Transport;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.MDC;
import org.slf4j.helpers.BasicMDCAdapter;
import org.slf4j.spi.MDCAdapter;

/** One {@link Kha} serves many clusters and threads. */
@Isolated("counts threads, and replaces the MDC")
@Timeout(60)
class SharedKhaTest {
    private final Map<Cluster, SimulatedFleet> sites = new ConcurrentHashMap<>();
    private final AtomicInteger opened = new AtomicInteger();
    private final AtomicInteger open = new AtomicInteger();
    private final AtomicInteger most = new AtomicInteger();
    private final Recipe recipe = Recipe.of(List.of(
            everywhere(step(
                    "own/mark",
                    List.of(Read.text("/opt/mark")),
                    (seen, fleet) -> seen.text("/opt/mark").equals(mark(fleet.cluster()))
                            ? Decision.satisfied()
                            : Decision.change("other text", write("/opt/mark", mark(fleet.cluster()))))),
            everywhere(file("/opt/b", "b")).after("own/mark")));

    private final Transport transport = new Transport() {
        @Override
        public Connection connect(Host host) {
            throw new AssertionError("no cluster was named");
        }

        @Override
        public Connection connect(Host host, Cluster cluster) throws InterruptedException {
            var connection = sites.get(cluster).connect(host);
            opened.incrementAndGet();
            most.accumulateAndGet(open.incrementAndGet(), Math::max);
            return (Connection) Proxy.newProxyInstance(
                    Connection.class.getClassLoader(), new Class<?>[] {Connection.class}, (_, method, args) -> {
                        open.addAndGet(method.getName().equals("close") ? -1 : 0);
                        try {
                            return method.invoke(connection, args);
                        } catch (InvocationTargetException e) {
                            throw e.getCause();
                        }
                    });
        }

        @Override
        public boolean needsDownloads() {
            return false;
        }
    };

    private static String mark(Cluster cluster) {
        return cluster.name() + " " + cluster.network().podSubnet();
    }

    /** All have the same addresses, and each two the same name. */
    private Cluster site(int number) {
        var cluster = Cluster.of(
                "site-" + number / 2,
                c -> c.kubernetes("1.35.6")
                        .masters(Host.of("m1", "10.0.0.1"))
                        .workers(Host.of("w1", "10.0.0.2"))
                        .network(Cni.bridge("10." + (200 + number % 2) + ".0.0/16")));
        sites.put(cluster, SimulatedFleet.of(cluster));
        return cluster;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 50})
    void fiftyClustersWithTheSameAddressesStayApart(int atOnce) throws Exception {
        var before = ThreadsTest.ours();
        var callers = Executors.newFixedThreadPool(atOnce);
        try (var kha = Kha.over(transport, o -> o.recipe(recipe).parallelism(2))) {
            var work = IntStream.range(0, 50).mapToObj(this::site).<Callable<Cluster>>map(cluster -> () -> {
                var key = "key: " + mark(cluster);
                sites.get(cluster).host("m1").write("/etc/kubernetes/admin.conf", key);
                kha.apply(kha.plan(cluster)).orThrow();
                assertEquals(key, kha.access(cluster).kubeconfig().revealText());
                return cluster;
            });
            for (var done : callers.invokeAll(work.toList())) {
                var fleet = sites.get(done.get());
                assertEquals(4, fleet.log().size());
                for (var host : fleet.hosts()) {
                    assertEquals(mark(done.get()), host.text("/opt/mark"));
                }
            }
            assertTrue(ThreadsTest.left(before).size() <= 4);
        } finally {
            callers.shutdown();
        }
        assertTrue(most.get() <= 4, most::toString);
        assertEquals(0, open.get());
        assertEquals(Set.of(), ThreadsTest.left(before));
    }

    @Test
    void callsForOneDefinitionShareItsConnections() {
        var cluster = site(0);
        try (var kha = Kha.over(transport, o -> o.recipe(recipe))) {
            kha.apply(Plan.read(cluster.with(_ -> {}), kha.plan(cluster).toJson()))
                    .orThrow();
            assertTrue(kha.status(cluster).host("w1").reachable());
        }
        assertEquals(2, opened.get());
    }

    @Test
    void ownStepsDoNotRunOnAHostOfAnotherCluster() {
        var cluster = site(0);
        try (var kha = Kha.over(transport, o -> o.recipe(recipe))) {
            var plan = kha.plan(cluster);
            sites.get(cluster).host("w1").write("/var/lib/kha/cluster", "other\n");
            assertEquals(
                    ErrorCode.OTHER_CLUSTER,
                    assertThrows(KhaException.class, () -> kha.apply(plan)).code());
        }
        assertEquals(List.of(), sites.get(cluster).log());
    }

    @Test
    void aFailureIsOnlyInTheDiagnosisOfItsCluster(@TempDir Path folder) throws IOException {
        var failing = site(0);
        sites.get(failing).failAt(point -> point.op() != null, Fault.exit(1, "disk full"));
        try (var kha = Kha.over(transport, o -> o.recipe(recipe))) {
            assertInstanceOf(Outcome.Failed.class, kha.apply(kha.plan(failing)));
            for (var cluster : List.of(site(1), failing)) {
                var file = kha.diagnose(cluster, folder.resolve("zip")).file();
                try (var zip = new ZipFile(file.toFile())) {
                    assertEquals(
                            cluster.equals(failing),
                            zip.stream().anyMatch(it -> it.getName().endsWith("failure.txt")));
                }
                Files.delete(file);
            }
        }
    }

    private static <T> FutureTask<T> started(Callable<T> work) {
        var task = new FutureTask<>(work);
        new Thread(task).start();
        return task;
    }

    @Test
    void duringAnApplyReadsGoOn_waitsCanEnd_andClosingCancels() throws Exception {
        var cluster = site(0);
        var callers = new LinkedBlockingQueue<Thread>();
        var ends = new ArrayList<String>();
        var kha = Kha.over(
                transport,
                o -> o.recipe(recipe).listener(it -> {
                    if (it.event() instanceof Event.CallStarted) {
                        callers.add(Thread.currentThread());
                    } else if (it.event() instanceof Event.CallEnded ended) {
                        ends.add(ended.call() + " " + ended.result());
                    }
                }));
        var plan = kha.plan(cluster);
        var running = new CountDownLatch(1);
        var goOn = new CompletableFuture<Boolean>();
        var token = Cancellation.create();
        var apply = started(() -> kha.apply(
                plan,
                _ -> {
                    running.countDown();
                    goOn.join();
                },
                token));
        running.await();
        assertTrue(kha.status(cluster).host("w1").reachable());
        assertTrue(kha.toString().endsWith("(1 call)"), kha::toString);

        callers.clear();
        var interrupted = started(() -> assertThrows(InterruptedRunException.class, () -> kha.plan(cluster)));
        callers.take().interrupt();
        interrupted.get();
        var late = kha.apply(plan, Progress.none(), Cancellation.after(Duration.ofMillis(50)));
        assertInstanceOf(Outcome.Cancelled.class, late);

        callers.clear();
        var waiting = started(() -> assertThrows(KhaException.class, () -> kha.plan(cluster)));
        callers.take();
        var closing = started(Executors.callable(kha::close));
        assertEquals(ErrorCode.CANCELLED, waiting.get().code());
        goOn.complete(true);
        closing.get();
        assertInstanceOf(Outcome.Cancelled.class, apply.get());
        assertFalse(token.isCancelled(), "the caller may share it with other applies");
        assertEquals(0, open.get());
        assertEquals(
                "[plan done, status done, plan cancelled, apply cancelled, plan cancelled, apply cancelled]",
                ends.toString());
    }

    @Test
    void aBlockedListenerHoldsUpNoStatus_andGetsItsEventsLater() {
        var cluster = site(0);
        var self = new CompletableFuture<Kha>();
        var told = new ArrayList<String>();
        try (var kha = Kha.over(
                transport,
                o -> o.recipe(recipe).listener(it -> {
                    if (it.event() instanceof Event.CallEnded ended) {
                        told.add(ended.call());
                    } else if (it.event() instanceof Event.Began && told.size() == 1) {
                        var status = CompletableFuture.supplyAsync(
                                () -> self.join().status(cluster), Thread.ofPlatform()::start);
                        assertTrue(status.orTimeout(20, TimeUnit.SECONDS)
                                .join()
                                .host("w1")
                                .reachable());
                        told.add("unblocked");
                    }
                }))) {
            self.complete(kha);
            kha.apply(kha.plan(cluster)).orThrow();
        }
        assertEquals(List.of("plan", "unblocked", "status", "apply"), told);
    }

    @Test
    void theLogHasTheCallersMdc() throws Exception {
        var usual = MDC.getMDCAdapter(); // that of slf4j-simple keeps nothing
        var replace = MDC.class.getDeclaredMethod("setMDCAdapter", MDCAdapter.class);
        replace.setAccessible(true);
        replace.invoke(null, new BasicMDCAdapter());
        var seen = new HashSet<String>();
        var pool = Executors.newSingleThreadExecutor();
        pool.submit(() -> MDC.put("request", "the pool's")).get();
        try (var kha =
                Kha.over(transport, o -> o.recipe(recipe).executor(pool).log(_ -> seen.add(MDC.get("request"))))) {
            MDC.put("request", "17");
            kha.apply(kha.plan(site(0))).orThrow();
            assertEquals(Set.of("17"), seen);
            assertEquals("the pool's", pool.submit(() -> MDC.get("request")).get());
        } finally {
            pool.shutdown();
            replace.invoke(null, usual);
        }
    }
}
