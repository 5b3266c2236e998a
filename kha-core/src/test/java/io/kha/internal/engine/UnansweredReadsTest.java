package io.kha.internal.engine;

import static io.kha.internal.engine.Bench.everywhere;
import static io.kha.internal.engine.Bench.step;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.Host;
import io.kha.Kha;
import io.kha.step.Decision;
import io.kha.step.Placement;
import io.kha.step.Recipe;
import io.kha.transport.Batch;
import io.kha.transport.Connection;
import io.kha.transport.Lease;
import io.kha.transport.Read;
import io.kha.transport.Reply;
import io.kha.transport.Transport;
import io.kha.transport.Tunnel;
import io.kha.transport.Watch;
import java.util.HashMap;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** What many hosts do not answer for one reason is one problem of the plan. */
class UnansweredReadsTest {
    private final Bench bench = new Bench();

    private static Placement reading(String path) {
        var read = Read.text(path);
        return everywhere(step("read" + path, List.of(read), (seen, _) -> {
            seen.get(read);
            return Decision.satisfied();
        }));
    }

    /** Hosts that leave some reads unanswered. */
    private record Mute(Connection inner, Predicate<Read<?>> mute) implements Connection {
        @Override
        public Reply execute(Batch batch, Watch watch) throws InterruptedException {
            var reply = inner.execute(batch, watch);
            var answers = new HashMap<>(reply.answers());
            answers.keySet().stream().filter(mute).forEach(read -> watch.unanswered(read, "stat: no such option"));
            answers.keySet().removeIf(mute);
            return new Reply(reply.results(), answers);
        }

        @Override
        public Lease lease(String holder, boolean breaking) throws InterruptedException {
            return inner.lease(holder, breaking);
        }

        @Override
        public Lease leaseAgain(String holder) throws InterruptedException {
            return inner.leaseAgain(holder);
        }

        @Override
        public Tunnel tunnel(String address, int port) throws InterruptedException {
            return inner.tunnel(address, port);
        }

        @Override
        public void close() {
            inner.close();
        }
    }

    @Test
    void aProblemForAll() {
        Transport transport = (Host host) -> new Mute(
                bench.fleet.connect(host),
                read -> !read.equals(Read.text("/e")) || host.name().equals("m2"));
        var steps = List.of(reading("/a"), reading("/b"), reading("/c"), reading("/d"), reading("/e"));
        try (var kha = Kha.over(transport, o -> o.executor(Runnable::run).recipe(Recipe.of(steps)))) {
            var problems = kha.plan(bench.cluster).problems();
            assertEquals(2, problems.size(), problems::toString);
            assertEquals("m1, m2, m3", problems.get(0).where());
            assertEquals(
                    "cannot read /a, /b, /c and 1 more: stat: no such option",
                    problems.get(0).what());
            assertEquals("m2", problems.get(1).where());
        }
    }
}
