package io.kha.internal.engine;

import static io.kha.internal.engine.Bench.*;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.Event;
import io.kha.Kha;
import io.kha.RunEvent;
import io.kha.fixtures.Hooks;
import io.kha.internal.step.Source;
import io.kha.step.Decision;
import io.kha.step.Recipe;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Read;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Events that a listener of {@link Kha} receives have their time, cluster and run. */
class RunEventTest {
    private static final Duration WORK = Duration.ofSeconds(5);

    private final Bench bench = new Bench();

    /** One seed. */
    private record Seeded(Source source) implements Source {
        @Override
        public Instant now() {
            return source.now();
        }

        @Override
        public SecureRandom random() {
            return new SecureRandom() {
                @Override
                public void nextBytes(byte[] bytes) {
                    java.util.Arrays.fill(bytes, (byte) 7);
                }
            };
        }

        @Override
        public KeyPair rsa() {
            return source.rsa();
        }
    }

    @Test
    void eachHasItsTimeItsClusterAndItsRun() {
        var told = new ArrayList<RunEvent>();
        var events = new ArrayList<Event>();
        bench.fleet.program("work", (_, _, _) -> {
            bench.fleet.advance(WORK);
            return new CommandAnswer(0, "", "");
        });
        var step = step(
                "a/step",
                List.of(Read.text("/opt/a")),
                (seen, _) -> seen.text("/opt/a").equals("a")
                        ? Decision.satisfied()
                        : Decision.change("other text", run(Map.of(), "work"), write("/opt/a", "a")));
        var recipe = Recipe.of(List.of(on("m1", step)));
        var source = new Seeded(new SystemSource(bench.fleet));
        try (var kha = Kha.over(
                bench.fleet,
                o -> Hooks.source(o.executor(Runnable::run).recipe(recipe), source)
                        .listener(told::add))) {
            kha.apply(kha.plan(bench.cluster), events::add).orThrow();
            bench.fleet.host("m1").delete("/opt/a");
            kha.apply(kha.plan(bench.cluster), events::add).orThrow();
        }
        assertEquals(
                List.of("1 plan started", "1 plan done in 0 ms", "2 apply started", "2 apply done in 5000 ms"),
                Stream.of(0, 1, 2, 8)
                        .map(i -> told.get(i).toString().replace("prod 707070707070707-", ""))
                        .toList());
        told.removeIf(it -> it.event() instanceof Event.CallStarted || it.event() instanceof Event.CallEnded);
        assertEquals(events, told.stream().map(RunEvent::event).toList());
        var first = told.subList(0, told.size() / 2);
        var begin = first.get(0).time();
        assertEquals(
                List.of(
                        "prod 707070707070707-2 m1: a/step: run work",
                        "prod 707070707070707-2 m1: a/step: run work done in 5000 ms",
                        "prod 707070707070707-2 m1: a/step: write /opt/a 0644",
                        "prod 707070707070707-2 m1: a/step: write /opt/a 0644 done in 0 ms",
                        "prod 707070707070707-2 m1: a/step: done (1 of 1)"),
                first.stream().map(RunEvent::toString).toList());
        assertEquals(
                List.of(begin, begin.plus(WORK), begin.plus(WORK), begin.plus(WORK), begin.plus(WORK)),
                first.stream().map(RunEvent::time).toList());
        assertEquals(WORK, first.get(4).took());
        assertEquals("707070707070707-4", told.getLast().run());
    }
}
