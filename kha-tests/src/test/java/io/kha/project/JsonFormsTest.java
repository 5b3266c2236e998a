package io.kha.project;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.kha.Access;
import io.kha.Backup;
import io.kha.Bundle;
import io.kha.Cancellation;
import io.kha.Cluster;
import io.kha.ClusterStatus;
import io.kha.Definition;
import io.kha.Diagnostic;
import io.kha.DownloadReport;
import io.kha.Drill;
import io.kha.DrillAct;
import io.kha.DrillReport;
import io.kha.ErrorCode;
import io.kha.Event;
import io.kha.Failover;
import io.kha.Images;
import io.kha.InvalidClusterException;
import io.kha.JoinCommand;
import io.kha.JsonDocument;
import io.kha.KeptSnapshot;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Metrics;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.RegistryLogin;
import io.kha.Rehearsal;
import io.kha.Report;
import io.kha.Revision;
import io.kha.Run;
import io.kha.RunEvent;
import io.kha.RunFailedException;
import io.kha.Secret;
import io.kha.UnfinishedWork;
import io.kha.Version;
import io.kha.examples.Simulated;
import io.kha.fixtures.Manual;
import io.kha.fixtures.Plans;
import io.kha.internal.bundle.Index;
import io.kha.step.Recipe;
import io.kha.testing.Fault;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Op;
import io.kha.transport.TransportException;
import io.temporal.common.converter.JacksonJsonPayloadConverter;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;

/** Checks every type that a call can give, as toJson() and both Jacksons write it. Writes the manual's list of keys with -Dkha.schema=write. */
class JsonFormsTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String PASSWORD = "swordfish";
    private static final String DEFINITION =
            "{name: prod, kubernetes: 1.36.2, masters: [10.0.0.11], network: {bridge: 10.244.0.0/16}}";
    private static final Set<Class<?>> NO_RESULTS = Set.of(
            Kha.class, Run.class, Recipe.class, Drill.Power.class, DrillReport.Request.class, DrillReport.Term.class);
    private static final Set<Class<?>> TEXTS = Set.of(Secret.class, Version.class, ErrorCode.class);
    private static final List<Object> SAMPLES = new ArrayList<>();

    @BeforeAll
    static void collect(@TempDir Path folder) throws Exception {
        var cluster = Definition.parse(DEFINITION)
                .with(c -> c.images(Images.pulled().login("registry.example.org", "ada", Secret.of(PASSWORD))));
        var fleet = SimulatedFleet.of(cluster);
        var all = new ArrayList<Object>(madeUp());
        try (var kha = Kha.over(fleet, options -> options.listener(all::add))) {
            var plan = kha.plan(cluster);
            var cancellation = Cancellation.create();
            cancellation.cancel();
            all.add(kha.apply(plan, _ -> {}, cancellation));
            var closed = Diagnostic.warning("maintenance window", "it is closed", "wait");
            all.add(new Outcome.Postponed(closed.withCode(ErrorCode.WINDOW_CLOSED), 0, plan, List.of(), List.of()));
            fleet.failAlways(point -> point.op() instanceof Op.Exec, Fault.exit(1, "broken"));
            all.add(assertThrows(RunFailedException.class, kha.apply(plan)::orThrow));
            fleet.clearFailures();
            all.add(kha.apply(kha.plan(cluster)).orThrow());
            var backup = Backup.at(folder.resolve("backup"));
            kha.backup(cluster, backup);
            var status = kha.status(cluster);
            all.addAll(List.of(status, Metrics.of(status), kha.history(cluster), kha.rehearse(cluster, backup)));
            all.addAll(List.of(kha.access(cluster), kha.joinCommand(cluster, Duration.ofHours(1))));
            all.addAll(List.of(kha.diagnose(cluster, folder.resolve("ticket.zip")), kha.planReset(cluster)));
            kha.apply(kha.planRestore(cluster, backup)).orThrow();
            all.add(kha.snapshots(cluster));
        }
        var byName = Definition.parse(DEFINITION.replace("10.0.0.11", "m1.example.org"));
        var empty = Plans.of(cluster, List.of(), List.of(), 0, List.of()).toJson();
        all.add(Plan.read(byName, empty.replaceFirst("\\{", "{\"addresses\": {\"m1.example.org\": \"10.0.0.11\"},")));
        var ofDrill = Drill.class.getDeclaredMethod("of", Cluster.class, Consumer.class);
        ofDrill.setAccessible(true);
        all.add(ofDrill.invoke(null, Simulated.cluster(), (Consumer<Object>) _ -> {}));
        var warnings = List.of(Diagnostic.warning("images", "some are unknown", "name them"));
        all.add(new DownloadReport(
                List.of("kubeadm"), List.of(), List.of(warnings.getFirst().withCode(ErrorCode.ADDON_PROBLEM))));
        var index = new Index(cluster.kubernetes(), List.of(), List.of(), List.of(), Map.of(), warnings);
        all.add(constructed(Bundle.class, folder, index));
        addWithParts(all, Collections.newSetFromMap(new IdentityHashMap<>()));
    }

    private static List<Object> madeUp() {
        var at = Instant.EPOCH;
        var took = Duration.ofNanos(1_234_567_891);
        var down = Diagnostic.finding(Diagnostic.Severity.ERROR, "etcd", "m1", "down", "look");
        return List.of(
                RunEvent.of("prod", "1", at, took, new Event.Warned("m1", "backup", "an alarm")),
                new Event.Ended("m1", "step", "run", 0, took),
                new Event.Sent("m1", "step", 1, 2),
                new Event.Waiting("m1", "step", "run", took, List.of("m2"), "a pod crashes"),
                new Event.Downloading("kubeadm"),
                new Event.Serving("m1", "step", 10222),
                new Event.Reconnected("m1", "step", "a reset"),
                new Report(
                        List.of("etcd"),
                        List.of(down),
                        Optional.empty(),
                        Optional.of(down),
                        List.of(new Report.Group(List.of(down), 1)),
                        ""),
                new UnfinishedWork("apply", List.of("m1"), "it stopped", "apply"),
                new Rehearsal(
                        Optional.empty(), Optional.empty(), at, took, 0, 0, Map.of(), false, List.of(), List.of()),
                drill(took),
                new Access(Secret.of(PASSWORD)),
                new KhaException(ErrorCode.LOCAL_IO, "two\nlines", new IllegalStateException(PASSWORD)),
                new TransportException(TransportException.Kind.UNREACHABLE, "m1", "no route"),
                assertThrows(InvalidClusterException.class, () -> Definition.parse("name: prod")));
    }

    private static DrillReport drill(Duration took) {
        var at = Instant.EPOCH;
        var ended = at.plusSeconds(9);
        var sent = List.of(new DrillReport.Request(at, took, true), new DrillReport.Request(at.plus(took), took, true));
        var failovers = List.of(
                new Failover("m1", at, Optional.of("m2"), Optional.of(took)),
                new Failover("m2", at, Optional.empty(), Optional.empty()));
        var error = Diagnostic.error("etcd", "nobody took over", "").withCode(ErrorCode.CONTROL_PLANE_PROBLEM);
        var act = new DrillAct("etcd", at, ended, failovers, List.of(error), sent);
        return new DrillReport(
                "prod", at, ended, 2, 1, List.of(act), Map.of(), Optional.empty(), false, List.of(), sent, List.of());
    }

    private static Object constructed(Class<?> type, Object... arguments) throws ReflectiveOperationException {
        var constructor = type.getDeclaredConstructors()[0];
        constructor.setAccessible(true);
        return constructor.newInstance(arguments);
    }

    private static void addWithParts(Object value, Set<Object> seen) throws ReflectiveOperationException {
        if (value instanceof Optional<?> optional) {
            addWithParts(optional.stream().toList(), seen);
        } else if (value instanceof Collection<?> items) {
            for (var item : items) {
                addWithParts(item, seen);
            }
        } else if (isResult(value.getClass()) && seen.add(value)) {
            SAMPLES.add(value);
            for (var accessor : accessors(value.getClass())) {
                addWithParts(accessor.invoke(value), seen);
            }
        }
    }

    private static boolean isResult(Class<?> type) {
        return type.getName().matches("io\\.kha\\.(?!internal).*")
                && !type.isEnum()
                && !NO_RESULTS.contains(type)
                && !TEXTS.contains(type);
    }

    /** A cluster's settings are no results. */
    private static List<Method> accessors(Class<?> type) {
        return Stream.of(type.getMethods())
                .filter(it -> type != Cluster.class && it.getParameterCount() == 0)
                .filter(it -> it.getReturnType() != type && !it.getName().equals("orThrow"))
                .filter(it -> it.getGenericReturnType().getTypeName().contains("io.kha."))
                .toList();
    }

    private static void reach(Type type, Set<Class<?>> found) {
        if (type instanceof ParameterizedType generic) {
            Stream.of(generic.getActualTypeArguments()).forEach(it -> reach(it, found));
        } else if (type instanceof Class<?> plain && isResult(plain) && found.add(plain)) {
            accessors(plain).forEach(it -> reach(it.getGenericReturnType(), found));
            Stream.of(plain.getClasses()).filter(plain::isAssignableFrom).forEach(it -> reach(it, found));
        }
    }

    private static Set<Class<?>> resultTypes() {
        var found = new HashSet<Class<?>>();
        Stream.of(Kha.class, Bundle.class, Metrics.class, RunEvent.class)
                .flatMap(type -> Stream.of(type.getMethods()))
                .forEach(method -> reach(method.getGenericReturnType(), found));
        Stream.of(KhaException.class, TransportException.class, RunFailedException.class)
                .forEach(type -> reach(type, found));
        return found;
    }

    private static String name(Class<?> type) {
        return type.getCanonicalName().substring(type.getPackageName().length() + 1);
    }

    @Test
    void thePageHasEveryResultWithItsKeys() throws Exception {
        var types = resultTypes();
        var rows = new TreeMap<String, String>();
        for (var type : types) {
            assertTrue(SAMPLES.stream().anyMatch(type::isInstance), "no sample of " + type);
            assertTrue(type.isRecord() || JsonDocument.class.isAssignableFrom(type), type + " is no JsonDocument");
            var optional = optionalKeys(type, types);
            var keys = commonKeys(type);
            keys.removeAll(optional);
            var parents = types.stream()
                    .filter(other -> other != type && other.isAssignableFrom(type))
                    .toList();
            parents.forEach(parent -> keys.removeAll(commonKeys(parent)));
            var inherited = parents.stream()
                    .map(parent -> "those of `" + name(parent) + "`")
                    .sorted();
            var all = Stream.concat(inherited, keys.stream().map(key -> "`" + key + "`"));
            rows.put(
                    name(type),
                    Manual.row(
                            "`" + name(type) + "`" + kind(type),
                            all.collect(Collectors.joining(", ")),
                            Manual.code(optional)));
        }
        var table = Manual.table("document", "keys", "optional keys") + String.join("", rows.values());
        Manual.check(getClass(), "reference/json.md", "keys", table);
    }

    private static List<String> keys(Object sample) {
        return List.copyOf(JSON.valueToTree(sample).propertyNames());
    }

    /** The keys that all samples of a type have, in the order of the first. */
    private static Set<String> commonKeys(Class<?> type) {
        var all = SAMPLES.stream()
                .filter(type::isInstance)
                .map(JsonFormsTest::keys)
                .toList();
        var common = new LinkedHashSet<>(all.getFirst());
        all.forEach(common::retainAll);
        return common;
    }

    /** The keys that are declared as optional, and those that only some samples have. */
    private static Set<String> optionalKeys(Class<?> type, Set<Class<?>> types) {
        var optional = new TreeSet<String>();
        SAMPLES.stream()
                .filter(type::isInstance)
                .filter(it -> types.stream()
                        .noneMatch(other -> other != type && type.isAssignableFrom(other) && other.isInstance(it)))
                .forEach(it -> optional.addAll(keys(it)));
        optional.removeAll(commonKeys(type));
        for (var method : type.getDeclaredMethods()) {
            if (Stream.of(method.getAnnotations())
                    .anyMatch(it -> it.annotationType().getSimpleName().equals("OptionalKey"))) {
                var named = method.getAnnotation(JsonProperty.class);
                optional.add(named == null || named.value().isEmpty() ? method.getName() : named.value());
            }
        }
        return optional;
    }

    /** The value by which a script tells this event or outcome from the others. */
    private static String kind(Class<?> type) {
        var key = Event.class.isAssignableFrom(type) ? "type" : "outcome";
        var json = JSON.valueToTree(
                SAMPLES.stream().filter(type::isInstance).findFirst().orElseThrow());
        return type.isInterface() || !json.has(key)
                ? ""
                : " with the " + key + " `" + json.get(key).asString() + "`";
    }

    @Test
    void bothJacksonsWriteTheOneFormWithoutSecrets() throws Exception {
        for (var jackson : Jackson.both()) {
            for (var sample : SAMPLES) {
                var text = jackson.write(sample);
                var own = sample instanceof JsonDocument it ? it.toJson() : JSON.writeValueAsString(sample);
                assertEquals(JSON.readTree(own), JSON.readTree(text));
                Stream.of(PASSWORD, "PRIVATE KEY", "client-key-data")
                        .forEach(secret -> assertFalse(text.contains(secret), secret + " in " + sample.getClass()));
                if (sample instanceof JoinCommand) {
                    assertEquals("******", JSON.readTree(text).get("text").asString());
                } else if (sample instanceof Plan plan) {
                    assertEquals(plan.steps(), Plan.read(plan.cluster(), text).steps());
                } else if (sample instanceof RunEvent || sample instanceof Outcome || sample instanceof KhaException) {
                    assertEquals(1, own.lines().count());
                }
            }
        }
    }

    @Test
    void aMaskIsNeverReadAsASecret() throws Exception {
        var secret = Secret.of(PASSWORD);
        for (var jackson : Jackson.both()) {
            for (var value : List.of(secret, new Access(secret), new RegistryLogin("ada", secret))) {
                var text = jackson.write(value);
                assertTrue(text.contains("\"******\""), text);
                assertThrows(InvocationTargetException.class, () -> jackson.read(text, value.getClass()));
            }
        }
    }

    @Test
    void timesAreTextsAndDurationsAreSeconds() throws Exception {
        assertEquals(JSON.readTree("""
                {"cluster": "prod", "run": "1", "time": "1970-01-01T00:00:00Z", "took": 1.234567891, "event":
                 {"type": "warned", "host": "m1", "step": "backup", "what": "an alarm", "text": "m1: backup: WARNING: an alarm"}}
                """), JSON.valueToTree(madeUp().getFirst()));
    }

    @Test
    void aDrillHasMillisecondsAndCodes() {
        var json = JSON.valueToTree(drill(Duration.ofNanos(1_234_567_891)));
        Stream.of("/p99", "/longestOutage", "/acts/0/longestOutage", "/acts/0/slowest", "/acts/0/failovers/0/after")
                .forEach(key -> assertEquals("1.234", json.at(key).asString(), key));
        assertTrue(json.at("/acts/0/failovers/1/after").isNull());
        assertEquals(List.of("etcd-problem", "control-plane-problem"), json.findValuesAsString("code"));
    }

    public static final class Audited implements Event {
        @JsonProperty("machine")
        @Override
        public String host() {
            return "m1";
        }

        @Override
        public String step() {
            return "";
        }
    }

    record LoggedIn(String host, String step, @JsonIgnore String password) implements Event {}

    @JsonIgnoreProperties("token")
    public static final class QuotaException extends KhaException {
        private static final long serialVersionUID = 1L;
        public final String token = PASSWORD;

        QuotaException() {
            super("too many hosts", new IllegalStateException(PASSWORD));
        }

        public int getLimit() {
            return 3;
        }

        @JsonIgnore
        public String getPassword() {
            return PASSWORD;
        }
    }

    @Test
    void aProgramsOwnTypesKeepTheirPropertiesAndHideWhatTheyHid() throws Exception {
        for (var jackson : Jackson.both()) {
            assertEquals("{\"machine\":\"m1\"}", jackson.write(new Audited()));
            assertEquals("{\"host\":\"m1\",\"step\":\"s\"}", jackson.write(new LoggedIn("m1", "s", PASSWORD)));
            var error = jackson.write(new QuotaException());
            assertTrue(
                    error.contains("\"limit\":3") && error.contains("retryable") && !error.contains(PASSWORD), error);
        }
    }

    record Own(String host, String step, String text, ErrorCode code, Version version) implements Event {}

    @Test
    void recordsAreReadBack() throws Exception {
        var records = new ArrayList<>(SAMPLES);
        records.add(new Own("m1", "step", "its own", ErrorCode.LOCKED, Version.parse("1.36.2")));
        // Their JSON masks a secret, or lacks a component.
        var partial = List.of(
                Access.class,
                JoinCommand.class,
                Outcome.Stopped.class,
                RunEvent.class,
                DrillReport.class,
                DrillAct.class,
                Revision.class,
                KeptSnapshot.class);
        records.removeIf(it -> !(it instanceof Record) || partial.stream().anyMatch(type -> type.isInstance(it)));
        var temporal = new Jackson(JacksonJsonPayloadConverter.newDefaultObjectMapper());
        for (var jackson : List.of(temporal, Jackson.of("tools.jackson"))) {
            for (var each : records) {
                assertEquals(each, jackson.read(jackson.write(each), each.getClass()));
            }
            var stored = "{\"host\":\"m1\",\"step\":\"s\",\"operation\":\"o\",\"exit\":0,\"took\":\"PT2S\"}";
            assertEquals(
                    new Event.Ended("m1", "s", "o", 0, Duration.ofSeconds(2)), jackson.read(stored, Event.Ended.class));
        }
    }

    @Test
    void theModulePathNeedsNoOpenPackage() throws Exception {
        var classes = System.getProperty("java.class.path");
        var needed = Pattern.compile(
                "/(kha-core|jackson-(core|databind|annotations|dataformat-yaml)|slf4j-api|jspecify"
                        + "|freemarker|httpclient5|httpcore5|httpcore5-h2|commons-\\w+|ipaddress|java-diff-utils|resilience4j-core|semver4j|bouncycastle|snakeyaml)/");
        var modules = Stream.of(classes.split(":")).filter(needed.asPredicate()).collect(Collectors.joining(":"));
        var process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "--module-path=" + modules,
                        "--add-modules=io.kha.core,com.fasterxml.jackson.databind",
                        "--class-path=" + classes,
                        InModules.class.getName())
                .redirectErrorStream(true)
                .start();
        var said = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertEquals(0, process.waitFor(), said);
    }

    static final class InModules {
        private InModules() {}

        public static void main(String[] args) throws Exception {
            var began = new Event.Began("m1", "step", "run");
            var values = new ArrayList<>(madeUp());
            values.add(Definition.parse(DEFINITION));
            for (var jackson : Jackson.both()) {
                assertTrue(Kha.class.getModule().isNamed()
                        && jackson.mapper().getClass().getModule().isNamed());
                for (var value : values) {
                    var own = value instanceof JsonDocument it ? it.toJson() : JSON.writeValueAsString(value);
                    assertEquals(JSON.readTree(own), JSON.readTree(jackson.write(value)));
                }
                assertEquals(began, jackson.read(jackson.write(began), Event.Began.class));
                var status = ClusterStatus.read("""
                        {"format": 1, "cluster": "prod", "at": "1970-01-01T00:00:00Z", "hosts": [], "otherNodes": [], "etcd": [],
                         "leaders": {"etcd": {"known": false, "hosts": [], "reason": ""}}, "certificates": [], "unknown": [],
                         "unfinished": [{"kind": "apply", "hosts": [], "what": "it stopped", "remedy": "apply"}]}
                        """);
                var warning = status.diagnostics().getFirst();
                var failure = warning.withFailure("a/b", "run", 1, "no room");
                var report = new Report(
                        List.of(),
                        List.of(failure),
                        Optional.empty(),
                        Optional.of(failure),
                        List.of(new Report.Group(List.of(failure), 0)),
                        "");
                var fix = warning.remedies().getFirst();
                for (var value : List.of(status, warning, fix, fix.actions().getFirst(), report)) {
                    assertEquals(value, jackson.read(jackson.write(value), value.getClass()));
                }
                assertEquals("\"******\"", jackson.write(Secret.of(PASSWORD)));
            }
        }
    }
}
