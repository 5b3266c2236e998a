package io.kha.internal.engine;

import static io.kha.internal.engine.Bench.everywhere;
import static io.kha.internal.engine.Bench.file;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cancellation;
import io.kha.ErrorCode;
import io.kha.Event;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Outcome;
import io.kha.Run;
import io.kha.step.Decision;
import io.kha.step.Recipe;
import io.kha.testing.Program;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The handle of an apply in the background. Its recipe writes a file on each host, and then runs a program on m1 until it is released. */
@Timeout(60)
class RunTest {
    private final Bench bench = new Bench();
    private final CompletableFuture<Boolean> running = new CompletableFuture<>();
    private final CompletableFuture<Boolean> released = new CompletableFuture<>();
    private final Kha kha = Kha.over(bench.fleet, o -> o.recipe(recipe()));

    private Recipe recipe() {
        bench.fleet.program("slow", (host, _, _) -> {
            running.complete(true);
            released.join();
            host.write("/opt/slow", "x");
            return Program.ok("");
        });
        var slow = Bench.step(
                "slow",
                List.of(Read.file("/opt/slow")),
                (seen, _) -> seen.file("/opt/slow").exists()
                        ? Decision.satisfied()
                        : Decision.change("absent", Bench.run(Map.of(), "slow")));
        return Recipe.of(
                List.of(everywhere(file("/opt/a", "x")), Bench.on("m1", slow).after("file/opt/a")));
    }

    @AfterEach
    void close() {
        released.complete(true);
        kha.close();
    }

    private Run started() {
        var run = kha.start(kha.plan(bench.cluster));
        running.join();
        return run;
    }

    @Test
    void aListenersErrorEndsIt_andIsNamed() {
        var run = kha.start(
                kha.plan(bench.cluster),
                _ -> {
                    throw new AssertionError("boom");
                },
                Cancellation.create());
        assertThrows(AssertionError.class, run::await);
        assertEquals("ended with java.lang.AssertionError: boom", run.toString());
    }

    @Test
    void itsProgressReachesOneOnlyWithTheSuccess() {
        var run = started();
        assertEquals(Optional.empty(), run.await(Duration.ofMillis(10)));
        assertTrue(run.progress() > 0 && run.progress() < 1, run::toString);
        assertTrue(run.timeLeft().orElseThrow().isPositive());
        released.complete(true);
        assertEquals(4, run.await().orThrow().changes());
        assertEquals(1, run.progress());
        assertEquals(Optional.of(Duration.ZERO), run.timeLeft());
    }

    @Test
    void anInterruptCancelsIt_andLosesNoOutcome() {
        var run = started();
        Thread.currentThread().interrupt();
        var outcome = run.await();
        assertTrue(Thread.interrupted());
        assertEquals(
                List.of("m1", "m2", "m3"),
                assertInstanceOf(Outcome.Cancelled.class, outcome).changedHosts());
        assertSame(outcome, run.await());
        assertTrue(run.progress() < 1);
    }

    @Test
    void cancellingItLeavesTheCallersTokenAlone() {
        var token = Cancellation.create();
        var run = kha.start(kha.plan(bench.cluster), _ -> {}, token);
        run.cancel();
        assertInstanceOf(Outcome.Cancelled.class, run.await());
        assertEquals(false, token.isCancelled());
    }

    @Test
    void closingTheKhaCancelsIt_evenAtOnce() {
        var plan = kha.plan(bench.cluster);
        var run = kha.start(plan);
        kha.close();
        assertInstanceOf(Outcome.Cancelled.class, run.await());
        assertEquals(
                ErrorCode.INVALID_CALL,
                assertThrows(KhaException.class, () -> kha.start(plan)).code());
    }

    @Test
    void aPlanWithErrorsIsRefusedAtOnce() {
        bench.fleet.crash(bench.fleet.host("m2"));
        var plan = kha.plan(bench.cluster);
        assertThrows(KhaException.class, () -> kha.start(plan));
    }

    @Test
    void aListenerCannotWaitForItsOwnRun() {
        var handle = new CompletableFuture<Run>();
        handle.complete(kha.start(
                kha.plan(bench.cluster),
                event -> {
                    if (event instanceof Event.Proven) {
                        try {
                            handle.join().await();
                        } finally {
                            released.complete(true);
                        }
                    }
                },
                Cancellation.create()));
        assertEquals(
                ErrorCode.INVALID_CALL,
                handle.join().await().orThrow().diagnostics().getFirst().code());
        assertTrue(handle.join().toString().contains("called kha during a run"), handle.join()::toString);
    }
}
