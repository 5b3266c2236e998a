package io.kha.internal.engine;

import static io.kha.internal.engine.Bench.*;
import static org.junit.jupiter.api.Assertions.*;

import io.kha.Host;
import io.kha.Kha;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Placement;
import io.kha.step.Recipe;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.step.Step;
import io.kha.step.UnknownRead;
import io.kha.testing.Program;
import io.kha.transport.Batch;
import io.kha.transport.Connection;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An answer of the API that was under way while a host changed the API tells of the time before, and decides nothing. */
class LateAnswerTest {
    private static final Read.Api NODE = new Read.Api("/node");

    private final Bench bench = new Bench();
    private final GivenApi api = new GivenApi();
    private final Map<String, String> objects =
            api.objects.computeIfAbsent(bench.cluster.name(), _ -> new ConcurrentHashMap<>());
    private final CountDownLatch answerTaken = new CountDownLatch(1);
    private final CountDownLatch changeSeen = new CountDownLatch(1);

    private record Late() implements Step {
        @Override
        public String id() {
            return "late";
        }

        @Override
        public String title() {
            return id();
        }

        @Override
        public List<Read<?>> reads(Scope scope) {
            return List.of(NODE);
        }

        @Override
        public Decision decide(Seen seen, Fleet fleet) {
            return seen.get(NODE).body().equals("old")
                    ? Decision.refused("node", "the node is old", "upgrade it")
                    : Decision.satisfied();
        }

        @Override
        public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
            return Decision.satisfied();
        }
    }

    private static void await(CountDownLatch latch) {
        try {
            assertTrue(latch.await(20, TimeUnit.SECONDS));
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private Step running(String name, Map<Read<?>, Object> makes, Runnable program) {
        bench.fleet.program(name, (_, _, _) -> {
            program.run();
            return Program.ok("");
        });
        var done = "/opt/" + name;
        return step(
                name,
                List.of(Read.text(done)),
                (seen, _) -> seen.text(done).isEmpty()
                        ? Decision.change("not done", run(makes, name), write(done, "done"))
                        : Decision.satisfied());
    }

    /** m2 works only when the API has taken its answer. It waits outside of the fleet, whose programs run one at a time. */
    private Connection connect(Host host) throws InterruptedException {
        var real = bench.fleet.connect(host);
        return (Connection) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Connection.class}, (_, method, arguments) -> {
                    if (host.name().equals("m2")
                            && method.getName().equals("execute")
                            && !((Batch) arguments[0]).ops().isEmpty()) {
                        await(answerTaken);
                    }
                    return method.invoke(real, arguments);
                });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStepAfterTheChangeSeesIt(boolean answersAWrite) {
        bench.fleet.host("m1").write("/etc/kubernetes/admin.conf", "conf");
        Map<Read<?>, Object> changesNode = Map.of(NODE, Op.Unsettled.UNSETTLED);
        Runnable holdBack = () -> {
            answerTaken.countDown();
            await(changeSeen);
        };
        var written = new Read.Api("/written");
        var early = step(
                "early",
                List.of(NODE, written),
                (seen, _) -> seen.get(written).body().isEmpty()
                        ? Decision.change("not written", GivenApi.put(written.path(), "yes"))
                        : Decision.satisfied());
        if (answersAWrite) {
            api.before = _ -> api.answering = holdBack;
        }
        var recipe = Recipe.of(List.of(
                on("m1", running("first", changesNode, () -> {
                    objects.put(NODE.path(), "old");
                    api.answering = answersAWrite ? () -> {} : holdBack;
                })),
                Placement.onApi(early).after("first"),
                on("m2", running("second", changesNode, () -> objects.put(NODE.path(), "new")))
                        .after("first"),
                on("m1", running("third", Map.of(), changeSeen::countDown)).after("second"),
                Placement.onApi(new Late()).after("second")));
        try (var kha = Kha.over(this::connect, o -> o.api(api).recipe(recipe))) {
            kha.apply(kha.plan(bench.cluster)).orThrow();
        }
    }
}
