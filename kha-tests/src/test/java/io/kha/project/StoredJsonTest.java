package io.kha.project;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.CertificateStatus;
import io.kha.Cluster;
import io.kha.ClusterStatus;
import io.kha.Definition;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Fix;
import io.kha.Health;
import io.kha.Host;
import io.kha.InvalidClusterException;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Leader;
import io.kha.Metrics;
import io.kha.Plan;
import io.kha.examples.Simulated;
import io.kha.internal.engine.Statuses;
import io.kha.testing.Fault;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Op;
import io.temporal.common.converter.JacksonJsonPayloadConverter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** A status or a diagnostic that was stored as JSON is read back. */
class StoredJsonTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Cluster CLUSTER = Simulated.cluster();
    private static final Cluster IN_MAINTENANCE = CLUSTER.with(c -> c.outForRepair("master-3")
            .leaving(List.of(Host.of("gone", "192.168.60.82")))
            .maintenance(m -> m.holdWorkers(true)));
    private static final List<String> PIECES =
            List.of("a", "etcd", " ", ": ", "\"", "\\", "\n", "\u001b[2J", "\u00e4", "\ud83d\ude00", "null", "/");

    /** With the keys of the first release that had a status. */
    private static final String EARLIER = """
            {"format": 1, "cluster": "prod", "at": "2026-12-24T10:00:00Z", "complete": true, "apiVersion": "v1.36.2",
             "leaders": {"etcd": {"known": true, "hosts": ["m1"], "since": null, "reason": "", "changes": null}},
             "hosts": [{"name": "m1", "address": "10.0.0.11", "roles": ["master", "etcd"], "reachable": true,
               "unreachableReason": "", "os": "Debian 13", "node": "m1", "ready": true, "cordoned": false,
               "kubelet": "v1.36.2", "runtime": null, "apiserver": true, "apiserverVersion": "v1.36.2"}],
             "otherNodes": [],
             "etcd": [{"name": "m1", "healthy": true, "leader": true, "learner": false, "version": "3.6.4",
               "size": 4096, "alarms": []}],
             "certificates": [{"host": "m1", "file": "/ca.crt", "subject": "CN=ca", "issuer": "CN=ca",
               "end": "2036-12-24T10:00:00Z"}],
             "unknown": []}
            """;

    private static List<Jackson> mappers() throws ReflectiveOperationException {
        var all = new ArrayList<>(Jackson.both());
        all.add(new Jackson(JacksonJsonPayloadConverter.newDefaultObjectMapper()));
        return all;
    }

    private static void isReadBack(ClusterStatus status, List<Jackson> mappers) throws Exception {
        var copies =
                new ArrayList<>(List.of(ClusterStatus.read(status.toJson()), ClusterStatus.fromMap(status.toMap())));
        for (var jackson : mappers) {
            copies.add((ClusterStatus) jackson.read(jackson.write(status), ClusterStatus.class));
        }
        for (var copy : copies) {
            assertEquals(status.toJson(), copy.toJson());
            assertEquals(status.toString(), copy.toString());
            assertEquals(status.diagnostics(), copy.diagnostics());
            assertEquals(Metrics.of(status).toString(), Metrics.of(copy).toString());
            assertEquals(status, copy);
            assertEquals(status.hashCode(), copy.hashCode());
        }
    }

    private static void isReadBack(Diagnostic it, List<Jackson> mappers) throws Exception {
        assertEquals(it, Diagnostic.read(it.toJson()));
        assertEquals(it.toJson(), Diagnostic.fromMap(it.toMap()).toJson());
        for (var jackson : mappers) {
            assertEquals(it, jackson.read(jackson.write(it), Diagnostic.class));
            for (var fix : it.remedies()) {
                assertEquals(fix, jackson.read(jackson.write(fix), Fix.class));
                var action = fix.actions().getFirst();
                assertEquals(action, jackson.read(jackson.write(action), Fix.Action.class));
            }
        }
    }

    private static List<X509Certificate> certificates(ClusterStatus status) {
        return status.certificates().stream()
                .map(CertificateStatus::certificate)
                .toList();
    }

    @Test
    void aHealthyAndADamagedCluster(@TempDir Path folder) throws Exception {
        var mappers = mappers();
        var fleet = SimulatedFleet.of(CLUSTER);
        try (var kha = Kha.over(fleet)) {
            kha.apply(kha.plan(CLUSTER)).orThrow();
            var healthy = kha.status(CLUSTER);
            assertEquals(Health.State.HEALTHY, healthy.health().state());
            assertTrue(
                    healthy.certificates().stream().anyMatch(it -> !it.names().isEmpty()));
            isReadBack(healthy, mappers);
            assertEquals(certificates(healthy), certificates(ClusterStatus.read(healthy.toJson())));
            try (var zip = new ZipFile(
                    kha.diagnose(CLUSTER, folder.resolve("zip")).file().toFile())) {
                var entry = zip.stream().filter(it -> it.getName().endsWith("status.json"));
                var bytes = zip.getInputStream(entry.findFirst().orElseThrow()).readAllBytes();
                var archived = ClusterStatus.read(new String(bytes, UTF_8));
                assertEquals(
                        healthy.certificates().size(), archived.certificates().size());
            }

            var upgraded = CLUSTER.with(c -> c.kubernetes("1.36.4"));
            var plan = kha.plan(upgraded);
            fleet.failAlways(point -> point.op() instanceof Op.Exec, Fault.exit(1, "broken"));
            var diagnostics = new ArrayList<>(kha.apply(plan).diagnostics());
            fleet.clearFailures();
            fleet.crash(fleet.host("master-2"));
            var damaged = kha.status(upgraded);
            assertEquals(Health.State.DEGRADED, damaged.health().state());
            assertNotEquals(healthy, damaged);
            isReadBack(damaged, mappers);

            diagnostics.addAll(kha.verify(upgraded).diagnostics());
            diagnostics.addAll(kha.plan(upgraded).diagnostics());
            assertTrue(diagnostics.stream().anyMatch(it -> it.remedies().size() > 1), diagnostics::toString);
            for (var each : diagnostics) {
                isReadBack(each, mappers);
            }
        }
    }

    @Test
    void aMistakeInADefinitionKeepsItsPosition() throws Exception {
        var mistakes = assertThrows(InvalidClusterException.class, () -> Definition.parse("name: prod\nwokers: []"));
        assertTrue(mistakes.diagnostics().stream().anyMatch(it -> it.line().orElse(0) == 2));
        for (var each : mistakes.diagnostics()) {
            isReadBack(each, mappers());
        }
    }

    @Test
    void randomValues() throws Exception {
        var mappers = mappers();
        for (int seed = 0; seed < 200; seed++) {
            var dice = new Dice(new Random(seed));
            isReadBack(dice.status(), mappers);
            isReadBack(dice.diagnostic(), mappers);
        }
    }

    /** Whatever a value is replaced with, there is a status that can be shown, or kha's own error. */
    @Test
    void randomDamage() throws Exception {
        var junk = JSON.readTree("""
                [null, 1.5, -1, 99999999999999999999, "\\u001b", "+1000000000-01-01T00:00:00Z", true, [], [null], {}]
                """);
        int refused = 0;
        for (int seed = 0; seed < 1000; seed++) {
            var random = new Random(seed);
            var tree = JSON.readTree(
                    seed % 4 == 0 ? EARLIER : new Dice(random).status().toJson());
            var parents = containers(tree).toList();
            var parent = parents.get(random.nextInt(parents.size()));
            int at = random.nextInt(parent.size());
            var value = junk.get(random.nextInt(junk.size()));
            if (parent instanceof ArrayNode list) {
                list.set(at, value);
            } else {
                List.copyOf(parent.properties()).get(at).setValue(value);
            }
            try {
                assertFalse(ClusterStatus.read(tree.toString()).toString().contains("\u001b"), tree::toString);
            } catch (KhaException e) {
                assertTrue(e.getMessage().startsWith("the status cannot be read: /"), e::getMessage);
                refused++;
            }
        }
        assertTrue(refused > 500 && refused < 1000, refused + " were refused");
    }

    private static Stream<JsonNode> containers(JsonNode node) {
        return node.isEmpty()
                ? Stream.of()
                : Stream.concat(Stream.of(node), node.valueStream().flatMap(StoredJsonTest::containers));
    }

    @Test
    void whatEarlierReleasesWrote() {
        var status = ClusterStatus.read(EARLIER);
        assertTrue(
                status.toString()
                        .startsWith(
                                "state UNKNOWN: the version of kha that stored this did not record it\nprod: 1 of 1 hosts reachable, 1 of 1 nodes Ready"),
                status::toString);
        assertEquals(List.of("m1"), status.leader(Leader.ETCD).hosts());
        assertEquals(Health.State.UNKNOWN, status.health().state());
        assertEquals("CN=ca", status.certificates().getFirst().subject());
        assertThrows(IllegalStateException.class, status.certificates().getFirst()::certificate);

        var unfinished = ClusterStatus.read(EARLIER.replace("\"unknown\"", """
                "unfinished": [{"kind": "upgrade", "hosts": ["m1"], "what": "half done", "remedy": "apply"}], "unknown"
                """));
        assertEquals("[upgrade: half done: apply]", unfinished.diagnostics().toString());

        assertEquals(Diagnostic.error("m1", "it is locked", "wait").withCode(ErrorCode.LOCKED), Diagnostic.read("""
                {"code": "locked", "retryable": true, "severity": "ERROR", "where": "m1", "what": "it is locked",
                 "remedy": "wait", "source": null, "line": null, "column": null}
                """));
    }

    @Test
    void anEarlierPlanKeepsItsHighlightsAsTheyWere() throws Exception {
        var saved = Files.readString(Path.of("src/test/resources/released/80b5873d/upgrade.json"));
        var plan = Plan.read(Definition.parse("""
                {name: prod, kubernetes: 1.36.2, masters: [10.0.0.11], network: {bridge: 10.244.0.0/16}}
                """), saved);
        assertEquals("", plan.highlights().getFirst().action());
        assertEquals(
                JSON.readTree(saved).get("highlights"),
                JSON.readTree(plan.toJson()).get("highlights"));
    }

    @Test
    void whatALaterReleaseOrADatabaseMayChange() throws Exception {
        var status = Statuses.of(
                CLUSTER,
                Instant.EPOCH,
                it -> it.unfinished("apply", List.of(), "half", "apply", List.of(Fix.of("apply", List.of()))));
        var tree = JSON.readTree(status.toJson());
        var leaders = (ObjectNode) tree.get("leaders");
        leaders.set(Leader.SCHEDULER, leaders.remove(Leader.SCHEDULER));
        containers(tree).toList().stream()
                .filter(it -> it.isObject() && !it.equals(leaders))
                .forEach(it -> ((ObjectNode) it).putArray("novel"));
        assertEquals(status.toJson(), ClusterStatus.read("\ufeff" + tree).toJson());

        var novel = ((ObjectNode) tree.at("/diagnostics/0")).put("code", "novel");
        assertEquals(status.diagnostics().getFirst().withCode(ErrorCode.UNKNOWN), Diagnostic.read(novel.toString()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ' '                                              | the text is empty
            {"format": 1                                     | the text is cut off (line 1)
            swordfish                                        | the text is not one JSON document (line 1)
            {} {}                                            | the text is not one JSON document (line 1)
            []                                               | the text is not an object
            null                                             | the text is not an object
            {"outcome": "error"}                             | /format is missing
            {"format": 5}                                    | /format is not 1, so this is another kind of document
            {"format": 1, "cluster": "a", "at": "swordfish"} | /at is not a time such as
            """)
    void badInput(String text, String said) {
        var e = assertThrows(KhaException.class, () -> ClusterStatus.read(text));
        assertEquals(ErrorCode.INVALID_FILE, e.code());
        assertTrue(e.getMessage().startsWith("the status cannot be read: " + said), e::getMessage);
        assertFalse(e.getMessage().contains("swordfish"), e::getMessage);
    }

    @Test
    void anErrorNamesThePlace() {
        assertEquals(
                "the status cannot be read: /hosts/0/ready is not true or false: pass the JSON of one status, as kha wrote it",
                assertThrows(KhaException.class, () -> ClusterStatus.read(EARLIER.replace("dy\": true", "dy\": 1")))
                        .getMessage());
        for (var pem : List.of("", "swordfish", "-----BEGIN CERTIFICATE-----\\nAAAA\\n-----END CERTIFICATE-----")) {
            var damaged = EARLIER.replace("\"issuer\"", "\"pem\": \"" + pem + "\", \"issuer\"");
            var said = assertThrows(KhaException.class, () -> ClusterStatus.read(damaged))
                    .getMessage();
            assertTrue(said.contains("/certificates/0/pem is not a certificate in PEM"), said);
        }
        var e = assertThrows(KhaException.class, () -> Diagnostic.read("{\"outcome\": \"error\"}"));
        assertTrue(e.getMessage().startsWith("the diagnostic cannot be read: /severity is missing"), e::getMessage);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /hosts/0/name         | null        | is missing
            /hosts/0/name         | 1           | is not a string
            /hosts/0/roles        | "master"    | is not a list
            /etcd/0/size          | true        | is not a whole number
            /etcd/0/size          | 1.5         | is not a whole number
            /leaders/etcd/changes | 99999999999 | is too large
            /leaders/etcd         | []          | is not an object
            """)
    void anErrorNamesTheExpectedType(String pointer, String value, String fault) {
        var tree = JSON.readTree(EARLIER);
        int key = pointer.lastIndexOf('/');
        ((ObjectNode) tree.at(pointer.substring(0, key))).set(pointer.substring(key + 1), JSON.readTree(value));
        var e = assertThrows(KhaException.class, () -> ClusterStatus.read(tree.toString()));
        assertTrue(e.getMessage().contains(pointer + " " + fault), e::getMessage);
    }

    private record Dice(Random random) {
        <T> T among(List<T> some) {
            return some.get(random.nextInt(some.size()));
        }

        <T> List<T> some(Supplier<T> each) {
            return Stream.generate(each).limit(random.nextInt(4)).toList();
        }

        void maybe(Runnable... settings) {
            Stream.of(settings).filter(_ -> random.nextBoolean()).forEach(Runnable::run);
        }

        String text() {
            return String.join("", some(() -> among(PIECES)));
        }

        Optional<Boolean> flag() {
            return Optional.of(random.nextBoolean());
        }

        Instant time() {
            return Instant.ofEpochSecond(random.nextInt(), random.nextInt(1_000_000_000));
        }

        Fix fix() {
            var actions = some(() -> Fix.Action.of(text(), text(), some(this::text), Map.of(text(), text())));
            return Fix.of(text(), actions).withLines(some(this::text));
        }

        Diagnostic diagnostic() {
            var problem = Diagnostic.of(among(List.of(Diagnostic.Severity.values())), text(), text(), text());
            return problem.withCode(among(ErrorCode.values()))
                    .at(text(), random.nextInt(3), random.nextInt(3))
                    .withText(text(), text(), some(this::text))
                    .withHosts(some(this::text))
                    .withRemedies(text(), some(this::fix));
        }

        ClusterStatus status() {
            var cluster = random.nextBoolean() ? CLUSTER : IN_MAINTENANCE;
            return Statuses.of(cluster, time(), it -> {
                for (var name : List.of("master-1", "master-2", "master-3", "worker-1", "gone", text())) {
                    var host = it.host(name);
                    var member = it.member(name);
                    var component = among(List.of(Leader.CONTROLLER_MANAGER, Leader.ETCD, Leader.VIP, "novel"));
                    maybe(
                            () -> host.unreachable = Optional.of(text()),
                            () -> host.os = text(),
                            () -> host.kubelet = text(),
                            () -> host.runtime = text(),
                            () -> host.node = Optional.of(text()),
                            () -> host.ready = flag(),
                            () -> host.cordoned = flag(),
                            () -> host.pressure = some(this::text),
                            () -> host.apiserver = flag(),
                            () -> host.apiserverVersion = text(),
                            () -> member.healthy = flag(),
                            () -> member.leader = flag(),
                            () -> member.learner = flag(),
                            () -> member.version = text(),
                            () -> member.size = random.nextLong(),
                            () -> member.alarms.add(text()),
                            () -> member.snapshot = Optional.of(time()),
                            () -> it.nobodyLeads(component, text()),
                            () -> it.leads(component, name, time()),
                            () -> it.leaderChanged(component, random.nextInt(9)),
                            () -> it.instance("apiserver", name, random.nextBoolean()),
                            () -> it.unfinished(text(), some(this::text), text(), text(), some(this::fix)),
                            () -> it.unknown(text()));
                }
            });
        }
    }
}
