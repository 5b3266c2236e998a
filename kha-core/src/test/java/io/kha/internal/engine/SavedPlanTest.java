package io.kha.internal.engine;

import static io.kha.internal.engine.Bench.*;
import static org.junit.jupiter.api.Assertions.*;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Event;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.fixtures.Plans;
import io.kha.internal.document.PlanInternals;
import io.kha.internal.util.Build;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Placement;
import io.kha.testing.Fault;
import io.kha.testing.Program;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.IntNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** A plan that is saved, reviewed, and applied by another process. */
class SavedPlanTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Bench bench = new Bench();

    private static final Read.Command ASK = Read.command("ask");
    private static final Read.Command CLOCK = Read.passing("clock");

    /** A step that looks at a file, a command and a clock before it writes. */
    private static final Placement CURIOUS =
            on("m1", step("curious", List.of(Read.text("/opt/in"), ASK, CLOCK, Read.text("/opt/a")), (seen, _) -> {
                seen.text("/opt/in");
                seen.get(ASK);
                seen.get(CLOCK);
                return written(seen, "/opt/a", "x");
            }));

    private final List<String> answers = new ArrayList<>(List.of("one", "12:00"));

    private String saved(Placement... placements) {
        bench.fleet.program("ask", (_, _, _) -> Program.ok(answers.get(0)));
        bench.fleet.program("clock", (_, _, _) -> Program.ok(answers.get(1)));
        try (var kha = bench.kha(placements)) {
            return kha.plan(bench.cluster).toJson();
        }
    }

    private Outcome apply(String json, Consumer<Event> listener, Placement... placements) {
        try (var kha = bench.kha(placements)) {
            return kha.apply(Plan.read(bench.cluster, json), listener);
        }
    }

    @Test
    void itSaysTheSameAfterTheWay() {
        var json = saved(CURIOUS, on("m2", file("/opt/b", "y")));
        var plan = Plan.read(bench.cluster, json);
        assertTrue(plan.saved());
        assertEquals(json, plan.toJson());
        assertEquals(2, plan.changes());
        assertTrue(plan.diff().contains("/opt/b"), plan.diff());
    }

    @Test
    void anotherProcessAppliesIt() {
        var json = saved(CURIOUS);
        answers.set(1, "12:01"); // a clock that moves changes nothing
        assertEquals(1, apply(json, _ -> {}, CURIOUS).orThrow().changes());
        assertEquals("x", bench.fleet.host("m1").text("/opt/a"));
    }

    @Test
    void itIsNotAppliedWhereNothingTalksToTheApi() {
        var json = saved(CURIOUS); // where something did, perhaps
        try (var kha = Kha.over(bench.fleet)) {
            var thrown = assertThrows(KhaException.class, () -> kha.apply(Plan.read(bench.cluster, json)));
            assertTrue(thrown.getMessage().contains("add the module kha-k8s"), thrown.getMessage());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "true, the state that this step was planned for has changed",
        "false, the state that this step was planned for has changed"
    })
    void itIsRefusedWhenAnythingThatWasReadHasChanged(boolean file, String why) {
        var json = saved(CURIOUS);
        if (file) {
            bench.fleet.host("m1").write("/opt/in", "another");
        } else {
            answers.set(0, "two");
        }
        refused(json, "curious", why, CURIOUS);
        assertFalse(bench.fleet.host("m1").file("/opt/a").exists());
    }

    @Test
    void whatWasDoneMeanwhileIsNotDoneAgain() {
        var json = saved(CURIOUS);
        bench.fleet.host("m1").write("/opt/a", "x");
        assertEquals(0, apply(json, _ -> {}, CURIOUS).orThrow().changes());
    }

    /** The first release told what it had seen in one digest, and every release has words of its own. */
    @ParameterizedTest
    @CsvSource(
            nullValues = "-",
            value = {"x, -", "z, the saved plan comes from an earlier version of kha"})
    void oneOfAnEarlierKhaIsAppliedWhereTheSameIsDone(String text, String refusal) {
        var json = saved(CURIOUS)
                .replace("\"format\" : 5", "\"format\" : 3")
                .replaceFirst("(?s)\"origin\" : \\{.*?\n  },", "")
                .replaceAll("\"seen\" : \"[^\"]*\"", "\"seen\" : \"" + "0".repeat(64) + "\"")
                .replace("write /opt/a 0644", "puts /opt/a there")
                .replace("\"title\" : \"curious\"", "\"title\" : \"another\"");
        assertTrue(json.contains("puts /opt/a there"), json);
        if (refusal == null) {
            assertEquals(1, apply(json, _ -> {}, CURIOUS).orThrow().changes());
        } else {
            var other =
                    on("m1", step("curious", List.of(Read.text("/opt/a")), (seen, _) -> written(seen, "/opt/a", text)));
            refused(json, "curious", refusal, other);
        }
    }

    private static final Placement[] TWO_HOSTS = {
        everywhere(file("/opt/first", "1")), CURIOUS, everywhere(file("/opt/second", "2"))
    };

    /** A run that failed half way: the plan that was approved does the rest, and so does what the run says remains. */
    @ParameterizedTest
    @CsvSource({"false", "true"})
    void whatWasHalfAppliedGoesOn(boolean remaining) {
        var json = saved(TWO_HOSTS);
        bench.fleet.failAt(p -> p.host().equals("m1") && p.index() == 2, Fault.exit(1, "no"));
        var failed = assertInstanceOf(Outcome.Failed.class, apply(json, _ -> {}, TWO_HOSTS));
        var rest = remaining ? failed.remaining().toJson() : json;
        apply(rest, _ -> {}, TWO_HOSTS).orThrow();
        assertEquals("x", bench.fleet.host("m1").text("/opt/a"));
        assertEquals("2", bench.fleet.host("m3").text("/opt/second"));
    }

    /** What changed on a host that no run has touched is another matter. */
    @Test
    void aHalfAppliedPlanIsRefusedWhereAnUntouchedHostHasChanged() {
        var other = on("m2", file("/opt/b", "y"));
        var json = saved(other, CURIOUS);
        bench.fleet.host("m2").write("/opt/b", "y");
        bench.fleet.host("m1").write("/opt/in", "another");
        refused(json, "curious", "the state that this step was planned for has changed", other, CURIOUS);
    }

    /** A step on m1 that makes some of its reads only before m2 has got its file, or only afterwards. */
    private static Placement following(boolean afterwards) {
        var reads = IntStream.range(0, 8)
                .<Read<?>>mapToObj(i -> Read.text("/opt/" + i))
                .toList();
        return on("m1", step("following", Lists.with(reads, Read.text("/opt/a")), (seen, fleet) -> {
            var done = fleet.seen(fleet.cluster().host("m2")).text("/opt/b").equals("y");
            (done == afterwards ? reads.subList(0, 7) : List.of(reads.get(0), reads.get(7))).forEach(seen::get);
            return written(seen, "/opt/a", "x");
        }));
    }

    @ParameterizedTest
    @CsvSource({"true, /opt/7", "false, /opt/3"})
    void aStepMayAskItsHostOtherThingsOnceOthersHaveGotFurther(boolean afterwards, String askedBefore) {
        Placement[] steps = {following(afterwards), on("m2", file("/opt/b", "y"))};
        var json = saved(steps);
        bench.fleet.host("m2").write("/opt/b", "y");
        for (var path : List.of("/opt/0", askedBefore)) {
            bench.fleet.host("m1").write(path, "another");
            refused(json, "following", "the state that this step was planned for has changed", steps);
            bench.fleet.host("m1").delete(path);
        }
        assertEquals(1, apply(json, _ -> {}, steps).orThrow().changes());
    }

    /** However many of its reads a step drops or adds, exactly those that it recorded count. */
    @Test
    void theRecordedReadsBindAStep_andNoOthers() {
        var random = new Random(7);
        var reads =
                IntStream.range(0, 100).mapToObj(i -> Read.text("/opt/" + i)).toList();
        var used = new ArrayList<>(reads);
        var step = on("m1", step("fickle", Lists.concat(reads, List.of(Read.text("/opt/a"))), (seen, _) -> {
            used.subList(0, 50).forEach(seen::get);
            return written(seen, "/opt/a", "x");
        }));
        for (int turn = 0; turn < 10; turn++) {
            var json = saved(step);
            var recorded = used.get(random.nextInt(50)).path();
            var other = used.get(50 + random.nextInt(50)).path();
            Collections.shuffle(used, random);
            bench.fleet.host("m1").write(recorded, "another");
            refused(json, "fickle", "has changed since the plan was saved, on m1", step);
            bench.fleet.host("m1").delete(recorded);
            bench.fleet.host("m1").write(other, "another");
            assertEquals(1, apply(json, _ -> {}, step).orThrow().changes());
            List.of(other, "/opt/a").forEach(bench.fleet.host("m1")::delete);
        }
    }

    @Test
    void aReadBeforeThePlanBindsIt_andAnAdvisoryOneDoesNot() {
        var step = on("m1", step("both", List.of(Read.text("/opt/a")), (seen, fleet) -> {
            var other = fleet.cluster().host("m2");
            fleet.beforePlan().seen(other).text("/opt/binds");
            fleet.advisory().seen(other).text("/opt/advises");
            return written(seen, "/opt/a", "x");
        }));
        var asksOther = on("m2", file("/opt/b", "y"));
        var json = saved(step, asksOther);
        bench.fleet.host("m2").write("/opt/binds", "another");
        refused(json, "both", "has changed since the plan was saved, on m2", step, asksOther);
        bench.fleet.host("m2").delete("/opt/binds");
        bench.fleet.host("m2").write("/opt/advises", "another");
        assertEquals(2, apply(json, _ -> {}, step, asksOther).orThrow().changes());
    }

    @Test
    void itKeepsItsDefinitionWhenItIsReadWithAnotherAndSavedAgain() {
        var other = bench.cluster.with(c -> c.system(s -> s.modules("dm_crypt")));
        try (var kha = bench.kha(on("m1", file("/opt/a", "x")))) {
            var json = kha.plan(other).toJson();
            assertEquals(json, Plan.read(bench.cluster, json).toJson());
            refused(json, "plan", "saved for another definition", on("m1", file("/opt/a", "x")));
        }
    }

    @Test
    void anotherBuildsDigestOfTheDefinitionCallsForANewPlan() {
        var step = on("m1", file("/opt/a", "x"));
        try (var kha = bench.kha(step)) {
            var json = kha.plan(bench.cluster.with(c -> c.system(s -> s.modules("dm_crypt"))))
                    .toJson()
                    .replace(Build.current().toString(), "0.1.0 (0123abcd, 2026-01-02)");
            var failure = assertInstanceOf(Outcome.Failed.class, apply(json, _ -> {}, step))
                    .failure();
            assertTrue(failure.output().contains("comes from kha 0.1.0 (0123abcd"), failure::output);
            assertTrue(failure.remedy().startsWith("plan again"), failure::remedy);
        }
    }

    @Test
    void aRefusalNamesAnotherBuildThatSavedIt() {
        var json = saved(CURIOUS).replace(Build.current().toString(), "0.1.0 (0123abcd, 2026-01-02)");
        answers.set(0, "two");
        refused(
                json,
                "curious",
                "comes from kha 0.1.0 (0123abcd, 2026-01-02), and this is kha " + Build.current(),
                CURIOUS);
    }

    @Test
    void aCommandThatFailedHalfWayGoesOn() {
        var paths = List.of("/opt/x", "/opt/y");
        bench.fleet.program("make", (host, argv, _) -> {
            host.write(argv.get(1), "made");
            return argv.size() == 2 ? Program.ok("") : new CommandAnswer(1, "", "no room for the second");
        });
        var step = on("m1", step("make", List.of(Read.text("/opt/x"), Read.text("/opt/y")), (seen, _) -> {
            var left = paths.stream().filter(path -> seen.text(path).isEmpty()).toList();
            var whole = run(Map.of(), "make", "/opt/x", "/opt/y");
            var part = run(Map.of(), Lists.concat(List.of("make"), left).toArray(String[]::new));
            return left.isEmpty() ? Decision.satisfied() : Decision.change("not made", part.partOf(whole));
        }));
        var json = saved(step);
        assertInstanceOf(Outcome.Failed.class, apply(json, _ -> {}, step));
        apply(json, _ -> {}, step).orThrow();
        assertEquals("made", bench.fleet.host("m1").text("/opt/y"));
    }

    @Test
    void itIsRefusedWhenMoreHasBecomeNecessary() {
        bench.fleet.host("m2").write("/opt/b", "y");
        var json = saved(CURIOUS, on("m2", file("/opt/b", "y")));
        bench.fleet.host("m2").write("/opt/b", "z");
        refused(json, "file/opt/b", "does not show this", CURIOUS, on("m2", file("/opt/b", "y")));
    }

    /** The step would be left out without a word. */
    @ParameterizedTest
    @CsvSource({"false", "true"})
    void itIsRefusedWhereTheRecipeLacksOneOfItsSteps(boolean saved) {
        var own = on("m2", file("/opt/b", "y"));
        var json = saved(CURIOUS, own);
        if (saved) {
            refused(
                    json,
                    "file/opt/b",
                    "the plan has steps that the recipe (the list of steps that this kha can run) does not have: file/opt/b",
                    CURIOUS);
            return;
        }
        try (var kha = bench.kha(CURIOUS, own);
                var other = bench.kha(CURIOUS)) {
            var failed = assertInstanceOf(Outcome.Failed.class, other.apply(kha.plan(bench.cluster)));
            assertEquals("file/opt/b", failed.failure().step());
            assertEquals(List.of(), bench.log());
            assertEquals(2, failed.remaining().changes());
        }
    }

    @Test
    void oneThatShowedNothingIsRefusedToo() {
        var step = on("m2", file("/opt/b", "y"));
        bench.fleet.host("m2").write("/opt/b", "y");
        var json = saved(step);
        assertTrue(Plan.read(bench.cluster, json).isEmpty());
        assertEquals(0, apply(json, _ -> {}, step).orThrow().changes());
        bench.fleet.host("m2").write("/opt/b", "z");
        refused(json, "file/opt/b", "does not show this", step);
    }

    @Test
    void itIsRefusedWhenItSaysSomethingElse() {
        var json = saved(CURIOUS);
        var forged = json.replaceAll("\"sha256\" : \"[0-9a-f]{64}\"", "\"sha256\" : \"" + "0".repeat(64) + "\"");
        assertNotEquals(json, forged);
        refused(forged, "curious", "shows other changes", CURIOUS);
    }

    @Test
    void itIsRefusedWhenAReaderWasShownSomethingElse() {
        var json = saved(CURIOUS);
        var forged = json.replace("  + x", "  + y");
        assertNotEquals(json, forged);
        refused(forged, "curious", "shows other changes", CURIOUS);
    }

    private void refused(String json, String step, String why, Placement... placements) {
        var events = new ArrayList<Event>();
        var before = bench.log();
        var failed = assertInstanceOf(Outcome.Failed.class, apply(json, events::add, placements));
        assertEquals(step, failed.failure().step());
        assertTrue(failed.failure().output().contains(why), failed.failure().message());
        assertTrue(events.stream().anyMatch(Event.Failed.class::isInstance), events.toString());
        assertEquals(before, bench.log(), "nothing was done");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            no JSON at all  | the plan cannot be read (line 1)
            {}              | the text is not a saved plan
            {"format": 6}   | the plan has format 6, but this version of kha reads formats 1 to 5
            {"format": 1}   | the plan cannot be read
            """)
    void whatIsNoPlanIsRefused(String json, String said) {
        var e = assertThrows(KhaException.class, () -> Plan.read(bench.cluster, json));
        assertTrue(e.getMessage().contains(said), e.getMessage());
    }

    @Test
    void whatIsDamagedIsRefused() {
        var json = saved(CURIOUS);
        for (int cut = 0; cut < json.length() - 2; cut += 7) {
            var part = json.substring(0, cut);
            assertThrows(KhaException.class, () -> Plan.read(bench.cluster, part));
        }
        var more = json.replaceFirst("\"id\"", "\"sudo\" : true, \"id\"");
        assertThrows(KhaException.class, () -> Plan.read(bench.cluster, more));
        var e = assertThrows(KhaException.class, () -> Plan.read(bench.cluster, json.replace("\"prod\"", "\"test\"")));
        assertTrue(e.getMessage().contains("for cluster \"test\", not for"), e.getMessage());
    }

    @Test
    void theIdentityIsSavedAndCopied() {
        var plan = Plan.read(bench.cluster, saved(CURIOUS));
        assertEquals(Optional.empty(), plan.identity());
        var read = Plan.read(
                bench.cluster,
                PlanInternals.changed(plan, parts -> parts.identity = "4f2a").toJson());
        assertEquals(Optional.of("4f2a"), read.identity());
        assertEquals(
                Optional.of("4f2a"), Plans.with(read, List.of(), List.of(), 0).identity());
        assertEquals(5, read.format());
    }

    @Test
    void aPlanOfFormatOneIsReadAndKeepsItsFormat() throws Exception {
        var tree = (ObjectNode) JSON.readTree(saved(CURIOUS));
        tree.put("format", 1).remove(List.of("digest", "estimate"));
        assertThrows(KhaException.class, () -> Plan.read(bench.cluster, tree.toString()));
        tree.remove(List.of("identity", "destroys", "revision", "updatesHistory", "highlights", "origin"));
        var read = Plan.read(bench.cluster, tree.toString());
        assertEquals(tree, JSON.readTree(read.toJson()));
        var copy = Plans.with(read, read.steps(), List.of(), 0);
        assertEquals(1, Plan.read(bench.cluster, copy.toJson()).format());
    }

    @ParameterizedTest
    @CsvSource({"3, unknown", "4, host-left-out"})
    void anEarlierFormatKeepsItsCodesAndPostponementsAndGainsNoField(int format, String code) throws Exception {
        var tree = ((ObjectNode) JSON.readTree(saved(CURIOUS))).put("format", format);
        tree.remove(List.of("digest", "estimate"));
        var problems = tree.putArray("problems");
        for (var place : List.of("m3", "postponed")) {
            var problem = problems.addObject().put("severity", "WARNING").put("where", place);
            problem.put("what", "m3 is off").put("remedy", "start it");
            if (format == 4) {
                var its = ErrorCode.of(place.equals("m3") ? code : place);
                problem.put("code", its.id()).put("retryable", its.retryable());
            }
        }
        if (format == 3) {
            tree.remove("origin");
        }
        tree.withArray("highlights").removeIf(it -> it.get("kind").asString().equals("also"));
        tree.get("highlights").forEach(it -> ((ObjectNode) it).remove(List.of("action", "components")));
        var read = Plan.read(bench.cluster, tree.toString());
        assertEquals(code, read.diagnostics().getFirst().code().id());
        assertEquals(List.of(read.problems().get(1)), read.postponed());
        assertEquals(tree, JSON.readTree(read.toJson()));
        var incomplete = tree.put("format", 5).toString();
        assertThrows(KhaException.class, () -> Plan.read(bench.cluster, incomplete));
    }

    @ParameterizedTest
    @CsvSource({"one, keep, ''", "two, keep, has changed since", "one, other, shows other changes"})
    void format4LacksTheArgumentsOfScripts(String answer, String argument, String refusal) throws Exception {
        bench.fleet.program("bash", (host, _, _) -> {
            host.write("/opt/a", "x");
            return Program.ok("");
        });
        var script = on("m1", step("script", List.of(ASK, Read.text("/opt/a")), (seen, _) -> {
            seen.get(ASK);
            return seen.text("/opt/a").isEmpty()
                    ? Decision.change("due", run(Map.of(), "bash", "-s", "set-kubelet", "keep"))
                    : Decision.satisfied();
        }));
        var tree = ((ObjectNode) JSON.readTree(saved(script))).put("format", 4);
        ((ObjectNode) tree.at("/steps/0/ops/0/with")).retain("argv", "unit");
        answers.set(0, answer);
        var outcome = apply(tree.toString().replace("keep", argument), _ -> {}, script);
        assertEquals(refusal.isEmpty(), outcome instanceof Outcome.Applied, outcome::toString);
        assertTrue(outcome.toString().contains(refusal), outcome::toString);
    }

    /** A plan with something in every part. */
    private String full() {
        var read = Plan.read(bench.cluster, saved(CURIOUS, on("m2", file("/opt/b", "y"))));
        var problems = List.of(Diagnostic.warning("m3", "is left out", "bring it back"));
        return Plans.of(bench.cluster, read.steps(), problems, read.executions(), Set.of("m3"))
                .toJson();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /steps/0               | the plan cannot be read: /steps/0 is null: save it again with Plan.toJson
            /steps/1/host          | the plan cannot be read: /steps/1/host is null: save it again with Plan.toJson
            /steps/0/ops/0         | the plan cannot be read: /steps/0/ops/0 is null: save it again with Plan.toJson
            /steps/0/ops/0/with/path | the plan cannot be read: /steps/0/ops/0/with/path is null: save it again with Plan.toJson
            /problems/0            | the plan cannot be read: /problems/0 is null: save it again with Plan.toJson
            /absent/0              | the plan cannot be read: /absent/0 is null: save it again with Plan.toJson
            """)
    void whatIsNullIsNamed(String at, String said) throws Exception {
        var tree = JSON.readTree(full());
        put(tree, at, NullNode.instance);
        var e = assertThrows(KhaException.class, () -> Plan.read(bench.cluster, tree.toString()));
        assertEquals(said, e.getMessage());
    }

    @Test
    void whatIsThereTwiceIsNamed() throws Exception {
        var tree = JSON.readTree(full());
        var twice = tree.at("/steps/1").deepCopy();
        ((ArrayNode) tree.at("/steps")).add(twice);
        var e = assertThrows(KhaException.class, () -> Plan.read(bench.cluster, tree.toString()));
        assertEquals(
                "the plan cannot be read: the step \"file/opt/b\" on \"m2\" appears twice: save it again with Plan.toJson",
                e.getMessage());
        var json = full();
        var field = json.replaceFirst("\"steps\"", "\"steps\" : [], \"steps\"");
        assertThrows(KhaException.class, () -> Plan.read(bench.cluster, field), "which of the two is shown?");
    }

    /** Whatever one thing in it is replaced by: it is refused as documented, or it is a plan like another. */
    @Test
    void noDamageIsAnotherException() throws Exception {
        var tree = JSON.readTree(full());
        var places = new ArrayList<String>();
        places(tree, "", places);
        assertTrue(places.size() > 40, places::toString);
        var damages = List.<JsonNode>of(
                NullNode.instance,
                MissingNode.getInstance(),
                StringNode.valueOf("m1"),
                StringNode.valueOf(""),
                IntNode.valueOf(-1),
                JSON.readTree("1e400"),
                JSON.createArrayNode(),
                JSON.readTree("[null]"),
                JSON.readTree("[\"m1\", \"m1\"]"),
                JSON.createObjectNode(),
                JSON.readTree("{\"\": null}"));
        for (var place : places) {
            for (var damage : damages) {
                var damaged = tree.deepCopy();
                put(damaged, place, damage);
                assertDoesNotThrow(
                        () -> refusedOrAPlan(damaged.toString(), damage.isNull()), () -> place + " is " + damage);
            }
        }
    }

    private void refusedOrAPlan(String json, boolean isNull) {
        try {
            var plan = Plan.read(bench.cluster, json);
            assertFalse(isNull, "what is null is no plan");
            assertEquals(plan.diff(), Plan.read(bench.cluster, plan.toJson()).diff());
            assertInstanceOf(Outcome.class, apply(json, _ -> {}, CURIOUS, on("m2", file("/opt/b", "y"))));
        } catch (KhaException e) {
            assertFalse(String.valueOf(e.getMessage()).isEmpty());
        }
    }

    /** The pointers of all that is in a tree. */
    private static void places(JsonNode node, String at, List<String> places) {
        node.properties().forEach(field -> {
            places.add(at + "/" + field.getKey());
            places(field.getValue(), at + "/" + field.getKey(), places);
        });
        for (int i = 0; node.isArray() && i < node.size(); i++) {
            places.add(at + "/" + i);
            places(node.get(i), at + "/" + i, places);
        }
    }

    /** Puts a value at a pointer; a missing one takes away what is there. */
    private static void put(JsonNode tree, String at, JsonNode value) {
        int last = at.lastIndexOf('/');
        var name = at.substring(last + 1);
        if (tree.at(at.substring(0, last)) instanceof ArrayNode list) {
            list.remove(Integer.parseInt(name));
            if (!value.isMissingNode()) {
                list.insert(Integer.parseInt(name), value);
            }
        } else {
            var object = (ObjectNode) tree.at(at.substring(0, last));
            object.remove(name);
            if (!value.isMissingNode()) {
                object.set(name, value);
            }
        }
    }
}
