package io.kha.internal.engine;

import static io.kha.internal.engine.Bench.*;
import static org.junit.jupiter.api.Assertions.*;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.kha.Cancellation;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.ErrorCode;
import io.kha.Event;
import io.kha.Host;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Plan;
import io.kha.Progress;
import io.kha.RunEvent;
import io.kha.internal.download.DownloadCache;
import io.kha.internal.download.Network;
import io.kha.internal.download.Watcher;
import io.kha.internal.progress.DownloadEvents;
import io.kha.step.Recipe;
import io.kha.transport.Batch;
import io.kha.transport.Connection;
import io.kha.transport.ForwardingConnection;
import io.kha.transport.ForwardingTransport;
import io.kha.transport.Lease;
import io.kha.transport.Reply;
import io.kha.transport.Transport;
import io.kha.transport.TransportException;
import io.kha.transport.Watch;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HeartbeatTest {
    /** The cases run side by side, because each takes one real interval. */
    @Tag("slow")
    @Test
    void anApplyNamesTheHostThatItWaitsFor() throws Exception {
        var cases = new HashMap<String, FutureTask<String>>();
        Map.of(
                        "lock", "m2: still waiting for the lock (",
                        "read", "m2: still waiting for an answer (",
                        "write", "m2: still running: write /opt/a")
                .forEach((where, line) -> cases.put(line, new FutureTask<>(() -> outputWhenStalledAt(where))));
        cases.put("still waiting for this machine to", new FutureTask<>(() -> waitOfStalled("files")));
        cases.put("still waiting for the DNS lookup of m1.test", new FutureTask<>(() -> waitOfStalled("dns")));
        cases.put("still waiting for an earlier call", new FutureTask<>(HeartbeatTest::waitOfQueuedApply));
        cases.values().forEach(task -> new Thread(task).start());
        for (var each : cases.entrySet()) {
            var output = each.getValue().get();
            assertTrue(output.contains(each.getKey()), output);
        }
    }

    private static String waitOfQueuedApply() throws Exception {
        var bench = new Bench();
        var heard = new CompletableFuture<Event>();
        Consumer<RunEvent> listener = told -> {
            if (told.event() instanceof Event.Waiting it) {
                heard.complete(it);
            }
        };
        var recipe = Recipe.of(List.of(on("m1", file("/opt/a", "x"))));
        try (var kha = Kha.over(bench.fleet, o -> o.recipe(recipe).listener(listener))) {
            var plan = kha.plan(bench.cluster);
            var queued = new FutureTask<>(() -> kha.apply(plan, it -> assertFalse(it instanceof Event.Waiting)));
            kha.apply(plan, _ -> {
                if (!heard.isDone()) {
                    new Thread(queued).start();
                    assertDoesNotThrow(() -> heard.get(30, TimeUnit.SECONDS));
                }
            });
            queued.get().orThrow();
        }
        return heard.get().toString();
    }

    /** Neither the lookup nor the preparation of the files knows of the listener, whose error ends them. */
    private static String waitOfStalled(String where) {
        var cluster = Cluster.builder("prod")
                .kubernetes("1.36.2")
                .network(Cni.bridge("10.244.0.0/16"))
                .masters(Host.of("m1", "m1.test"))
                .downloads(it -> it)
                .build();
        var planned = new AtomicBoolean();
        var stalling = new ForwardingTransport(new Bench().fleet) {
            private void stall(String at) {
                if (planned.get() && at.equals(where)) {
                    assertThrows(InterruptedException.class, () -> Thread.sleep(30_000), "silent for 30 s");
                }
            }

            @Override
            public List<String> resolve(String name) {
                stall("dns");
                return List.of("10.0.0.1");
            }

            @Override
            public boolean needsDownloads() {
                stall("files");
                return false;
            }
        };
        var caller = Thread.currentThread();
        Consumer<Event> listener = event -> {
            assertSame(caller, Thread.currentThread());
            if (event instanceof Event.Waiting it) {
                throw new Error(it.toString());
            }
        };
        var recipe = Recipe.of(List.of(everywhere(file("/opt/a", "x"))));
        try (var kha = Kha.over(stalling, o -> o.recipe(recipe))) {
            var plan = kha.plan(cluster);
            planned.set(true);
            Supplier<?> call = () -> where.equals("dns") ? kha.plan(cluster, listener) : kha.apply(plan, listener);
            return assertThrows(Error.class, call::get).toString();
        }
    }

    @Test
    void localWorkTellsOnTheCallingThreadAndEndsWithACancellation() {
        var tasks = new Tasks(Runnable::run, 1);
        var local = new LocalWork(tasks);
        var threads = new ArrayList<Thread>();
        tasks.cancelWhen(() -> !threads.isEmpty());
        assertThrows(
                CancelledException.class,
                () -> local.run("a file", () -> {
                    var worker = Thread.currentThread();
                    local.tell(() -> threads.addAll(List.of(Thread.currentThread(), worker)));
                    return new CountDownLatch(1).await(30, TimeUnit.SECONDS);
                }));
        assertSame(Thread.currentThread(), threads.get(0));
        assertFalse(threads.get(1).isAlive());
    }

    private static String outputWhenStalledAt(String where) {
        var bench = new Bench();
        var step = on("m2", file("/opt/a", "x"));
        var told = new CountDownLatch(1);
        Transport stalling = host -> new ForwardingConnection(bench.fleet.connect(host)) {
            private void stall(String at) throws InterruptedException {
                assertTrue(!at.equals(where) || told.await(30, TimeUnit.SECONDS), "silent for 30 s");
            }

            @Override
            public Lease lease(String holder, boolean breaking) throws InterruptedException {
                stall("lock");
                return super.lease(holder, breaking);
            }

            @Override
            public Reply execute(Batch batch, Watch watch) throws InterruptedException {
                if (!batch.ops().isEmpty()) {
                    watch.begin(0);
                }
                stall(batch.ops().isEmpty() ? "read" : "write");
                return super.execute(batch, watch);
            }
        };
        var out = new ByteArrayOutputStream();
        var listener = Progress.to(new PrintStream(out, true, StandardCharsets.UTF_8))
                .andThen(event -> {
                    if (event instanceof Event.Waiting) {
                        told.countDown();
                    }
                });
        try (var planner = bench.kha(step);
                var kha = Kha.over(stalling, o -> o.recipe(planner.recipe()))) {
            kha.apply(Plan.read(bench.cluster, planner.plan(bench.cluster).toJson()), listener)
                    .orThrow();
        }
        return out.toString(StandardCharsets.UTF_8);
    }

    @Test
    void unpackingAsksItsWatcherAllAlong(@TempDir Path folder) {
        var cancellation = Cancellation.create();
        var events = new DownloadEvents(_ -> cancellation.cancel(), cancellation, Watcher.NONE.wording());
        var cache = new DownloadCache(folder, Network.direct(), events);
        var stopped = assertThrows(
                KhaException.class,
                () -> cache.take("a", "0".repeat(64), 1, out -> {
                    out.write(new byte[1]);
                    return true;
                }));
        assertEquals(ErrorCode.CANCELLED, stopped.code());
    }

    @Test
    void anOutageIsReportedWithoutTheNoiseOfSsh() {
        var bench = new Bench();
        var down = new ForwardingTransport(bench.fleet) {
            @Override
            protected Connection wrap(Host host, Connection connection) {
                throw new TransportException(
                        TransportException.Kind.UNREACHABLE,
                        host.name(),
                        "ssh_dispatch_run_fatal: Connection to UNKNOWN port 65535 timed out\r\n");
            }
        };
        var events = new ArrayList<Event>();
        try (var planner = bench.kha(on("m2", file("/opt/a", "x")));
                var kha = Kha.over(down, o -> o.recipe(planner.recipe()))) {
            kha.apply(planner.plan(bench.cluster), events::add);
        }
        assertTrue(events.getFirst().toString().endsWith("for a connection: Connection timed out"), events::toString);
    }
}
