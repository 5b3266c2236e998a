package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.kha.Backup;
import io.kha.Cancellation;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Definition;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Event;
import io.kha.Gate;
import io.kha.Host;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.MaintenanceWindow;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.Rotation;
import io.kha.RunFailedException;
import io.kha.Secret;
import io.kha.internal.render.EtcdUnit;
import io.kha.internal.step.ErrorCodes;
import io.kha.internal.step.Finding;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Placement;
import io.kha.step.Recipe;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.step.Step;
import io.kha.testing.Fault;
import io.kha.transport.Connection;
import io.kha.transport.Op;
import io.kha.transport.Read;
import io.kha.transport.Transport;
import io.kha.transport.TransportException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A program can tell errors apart without reading their messages. */
class ErrorCodesTest extends WithSeededHosts {
    private static KhaException thrown(ErrorCode code, Executable call) {
        var e = assertThrows(KhaException.class, call);
        assertEquals(code, e.code(), () -> e.diagnostics().toString());
        return e;
    }

    private Kha failing(Function<Host, TransportException.Kind> kind) {
        return Kha.over(new Transport() {
            @Override
            public Connection connect(Host host) {
                throw new TransportException(kind.apply(host), host.name(), "the transport's reason");
            }

            @Override
            public void pause(Duration time) {
                fleet.pause(time);
            }

            @Override
            public boolean needsDownloads() {
                return false;
            }
        });
    }

    private Plan sysctl(String value) {
        return planWith(c -> c.system(s -> s.sysctl(Map.of("vm.max_map_count", value))));
    }

    @ParameterizedTest
    @CsvSource({
        "UNREACHABLE, host-unreachable, true",
        "HOST_KEY, host-key, false",
        "AUTHENTICATION, authentication-failed, false",
        "TIMEOUT, host-timeout, true",
        "REFUSED, host-refused, false",
        "HELD, locked, true",
        "BUSY, host-busy, true",
        "PROTOCOL, protocol-error, false"
    })
    void everyCallTellsWhyItsHostsCannotBeUsed(TransportException.Kind kind, String id, boolean retryable) {
        var code = ErrorCode.of(id);
        assertEquals(id, code.id());
        var plan = kha.plan(cluster);
        try (var other = failing(_ -> kind)) {
            var refused = other.plan(cluster);
            assertEquals(retryable, thrown(code, () -> other.apply(refused)).retryable());
            thrown(retryable ? ErrorCode.STALE_PLAN : code, () -> other.apply(Plan.read(cluster, refused.toJson())));
            assertEquals(
                    refused.diagnostics(), Plan.read(cluster, refused.toJson()).diagnostics());
            for (var each : List.of(plan, Plan.read(cluster, plan.toJson()))) {
                var failed = assertInstanceOf(Outcome.Failed.class, other.apply(each));
                assertEquals(code, failed.code());
                assertSame(
                        failed,
                        ((RunFailedException) thrown(code, failed::orThrow))
                                .outcome()
                                .orElseThrow());
            }
            thrown(code, other.verify(cluster)::orThrow);
            thrown(code, other.checkHosts(cluster)::orThrow);
            thrown(code, () -> other.history(cluster));
            for (var call : List.<Executable>of(
                    () -> other.access(cluster),
                    () -> other.certificates(cluster),
                    () -> other.snapshots(cluster),
                    () -> other.takeOver(cluster),
                    () -> other.backup(cluster, Backup.at(folder.resolve("backup"))))) {
                var e = thrown(code, call);
                assertEquals(
                        kind,
                        assertInstanceOf(TransportException.class, e.getCause()).kind());
                assertTrue(e.getMessage().contains("the transport's reason"), e::getMessage);
            }
        }
    }

    @Test
    void aChangedKeyIsNotRetriedBesideAHostThatIsOff() {
        try (var other = failing(
                host -> host.equals(m1) ? TransportException.Kind.UNREACHABLE : TransportException.Kind.HOST_KEY)) {
            thrown(ErrorCode.HOST_KEY, other.plan(cluster)::orThrow);
        }
    }

    @Test
    void aPlanWithoutCodesOrWithLaterOnesIsRead() {
        var json = kha.plan(cluster).toJson();
        for (var text : List.of(
                json.replace("\"format\" : 5", "\"format\" : 4").replaceAll(",\\s+\"(code|retryable)\" : [^,\\s]+", ""),
                json.replace("invalid-definition", "of-a-later-version"))) {
            assertEquals(
                    ErrorCode.UNKNOWN,
                    Plan.read(cluster, text).diagnostics().getFirst().code());
        }
    }

    @Test
    void bareHostsAreNotBuilt() {
        thrown(ErrorCode.NOT_BUILT, () -> kha.access(cluster));
        thrown(ErrorCode.NOT_BUILT, kha.planRenewal(cluster)::orThrow);
        for (var stage : Rotation.values()) {
            thrown(ErrorCode.NOT_BUILT, kha.planRotation(cluster, stage, Rotation.Key.CLUSTER_CA)::orThrow);
        }
        thrown(ErrorCode.NOT_BUILT, kha.verify(cluster)::orThrow);
        assertEquals(
                "API DOWN: the cluster has not been built",
                kha.status(cluster).health().toString());
    }

    @Test
    void aClusterThatLostAllItsDataIsNotCalledUnbuilt() {
        running(_ -> {});
        for (var member : cluster.etcdMembers()) {
            fleet.host(member.name()).stop(EtcdUnit.NAME);
            fleet.host(member.name()).delete("/var/lib/etcd");
        }
        assertEquals("etcd has no quorum", kha.status(cluster).health().reason());
    }

    @Test
    void refusedPlans() {
        running(_ -> {});
        thrown(ErrorCode.VERSION_SKEW, planWith(c -> c.kubernetes("1.37.0"))::orThrow);
        thrown(ErrorCode.UNSUPPORTED, planWith(c -> c.dnsDomain("other.local"))::orThrow);
        var namesake = Definition.parse(Definition.toYaml(cluster).replaceFirst("prod", "test"));
        thrown(ErrorCode.OTHER_CLUSTER, () -> kha.plan(namesake).orThrow());
        var old = sysctl("262144");
        thrown(
                ErrorCode.OTHER_DEFINITION,
                () -> kha.apply(Plan.read(cluster, old.toJson())).orThrow());
        thrown(ErrorCode.INVALID_FILE, () -> Plan.read(cluster, "{"));
        kha.apply(sysctl("524288")).orThrow();
        thrown(ErrorCode.STALE_PLAN, kha.apply(old)::orThrow);
        thrown(ErrorCode.STALE_PLAN, kha.apply(Plan.read(old.cluster(), old.toJson()))::orThrow);
    }

    @Test
    void theRestOfAFailedApplyEndsForItsOwnReason() {
        running(_ -> {});
        fleet.failAt(point -> point.op() instanceof Op.Sysctl, Fault.exit(1, "no"));
        var failed = assertInstanceOf(Outcome.Failed.class, kha.apply(sysctl("262144")));
        assertFalse(thrown(ErrorCode.OPERATION_FAILED, failed::orThrow).retryable());
        var cancellation = Cancellation.create();
        cancellation.cancel();
        thrown(ErrorCode.CANCELLED, kha.apply(failed.remaining(), _ -> {}, cancellation)::orThrow);
    }

    @ParameterizedTest
    @CsvSource({"503, api-unavailable", "403, api-rejected"})
    void anOverloadedApiIsRetried(int status, String id) {
        running(_ -> {});
        fleet.failAt(point -> point.op() instanceof Op.Api, Fault.exit(1, "HTTP " + status + ": no"));
        thrown(ErrorCode.of(id), () -> kha.joinCommand(cluster, Duration.ofHours(1)));
    }

    @Test
    void aRunThatIsTakenOverIsNotRetried() {
        running(_ -> {});
        var taken = new AtomicBoolean();
        var outcome = kha.apply(planWith(c -> c.kubernetes("1.36.2")), event -> {
            if (event instanceof Event.Proven && !taken.getAndSet(true)) {
                try (var other = Kha.over(fleet)) {
                    other.takeOver(cluster);
                }
            }
        });
        assertFalse(thrown(ErrorCode.TAKEN_OVER, outcome::orThrow).retryable());
    }

    @ParameterizedTest
    @CsvSource({"137, wait-timed-out", "256, taken-over"})
    void aWaitThatFails(int exit, String id) {
        fleet.failAlways(point -> point.op() instanceof Op.Await, Fault.exit(exit, "no"));
        thrown(ErrorCode.of(id), kha.apply(kha.plan(cluster))::orThrow);
    }

    @Test
    void theResetOfOneEtcdMemberIsUnsafe() {
        running(_ -> {});
        var plan = kha.planHostReset(cluster, cluster.etcdMembers().getFirst().name());
        assertEquals(ErrorCode.UNSAFE_CHANGE, ErrorCode.likelyCause(plan.diagnostics()));
    }

    @Test
    void aDrainIsHeldByTheWindowAGateOrAPdb() {
        running(_ -> {});
        var upgrade = planWith(c -> c.kubernetes("1.36.2"));
        var now = LocalTime.ofInstant(fleet.clock().instant(), ZoneOffset.UTC);
        var closed = Cancellation.outside(new MaintenanceWindow(now.plusHours(2), now.plusHours(3), ZoneOffset.UTC));
        thrown(ErrorCode.WINDOW_CLOSED, kha.apply(upgrade, _ -> {}, closed)::orThrow);
        var gate = Gate.code("never", _ -> {
                    throw new IllegalStateException("not yet");
                })
                .timeout(Duration.ofSeconds(5));
        var gated = planWith(c -> c.kubernetes("1.36.2").maintenance(m -> m.beforeDrain(gate)));
        thrown(ErrorCode.GATE_FAILED, kha.apply(gated)::orThrow);
        fleet.failAt(
                point -> point.op() instanceof Op.Exec exec && exec.describe().contains("drain"),
                Fault.exit(1, "Cannot evict pod as it would violate the pod's disruption budget."));
        thrown(ErrorCode.DRAIN_BLOCKED, kha.apply(kha.plan(upgrade.cluster()))::orThrow);
    }

    @ParameterizedTest
    @CsvSource({"503, download-failed", "404, download-refused", "200, invalid-definition"})
    void aManifestWhoseSiteIsDownIsRetried(int status, String id) throws IOException {
        var site = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        site.createContext("/", exchange -> {
            exchange.sendResponseHeaders(status, -1);
            exchange.close();
        });
        site.start();
        try {
            var url = URI.create("http://127.0.0.1:" + site.getAddress().getPort() + "/network.yaml");
            thrown(ErrorCode.of(id), () -> planWith(c -> c.network(Cni.manifest(PODS, url))));
        } finally {
            site.stop(0);
        }
    }

    private record Own(String id, String title, Supplier<Decision> decision) implements Step {
        @Override
        public List<Read<?>> reads(Scope scope) {
            return List.of();
        }

        @Override
        public Decision decide(Seen seen, Fleet all) {
            return decision.get();
        }
    }

    private Plan planOf(Supplier<Decision> decision) {
        use(Recipe.of(List.of(Placement.on(Cluster::workers, new Own("host/gpu", "has a GPU", decision)))));
        return kha.plan(cluster);
    }

    @Test
    void aUsersStepMayChooseItsCode() {
        thrown(ErrorCode.CUSTOM, planOf(() -> Decision.refused("w1", "no GPU", "add one"))::orThrow);
        var plan = planOf(() -> {
            throw ErrorCode.HOST_UNFIT.exception("no GPU");
        });
        assertFalse(thrown(ErrorCode.HOST_UNFIT, plan::orThrow).getMessage().contains("report a bug"));
    }

    @Test
    @SuppressWarnings("NullAway") // a user's mistake
    void aStepThatReturnsNullIsNotSkipped() {
        thrown(ErrorCode.INVALID_RECIPE, planOf(() -> null)::orThrow);
    }

    @Test
    void unreachableMastersAreNotTakenForBareOnes() {
        try (var other = failing(_ -> TransportException.Kind.UNREACHABLE)) {
            for (var call : List.<Executable>of(
                    () -> other.access(cluster),
                    () -> other.access(cluster, "ann", Duration.ofHours(1)),
                    () -> other.backup(cluster, Backup.at(folder.resolve("backup"))))) {
                var message = thrown(ErrorCode.HOST_UNREACHABLE, call).getMessage();
                assertTrue(message.startsWith("no master of prod answers"), message);
            }
        }
    }

    @Test
    void aStepThatIsNeverSatisfiedIsNotBlamedOnTheHost() {
        var plan = planOf(() -> Decision.change("always", List.of(new Op.Remove("/opt/gpu"))));
        var failed = assertInstanceOf(Outcome.Failed.class, kha.apply(plan));
        assertTrue(failed.failure().remedy().startsWith("correct the step"), failed::toString);
    }

    @Test
    void theCausesOfATransportAreMasked() {
        var secret = "hunter2-of-the-registry";
        var defined = cluster.with(c -> c.images(i -> i.login("registry.example.org", "ann", Secret.of(secret))));
        Transport leaking = host -> {
            var cause = new IOException("no tunnel", new IOException("tried " + secret));
            throw new TransportException(TransportException.Kind.UNREACHABLE, host.name(), "down", cause);
        };
        try (var other = Kha.over(leaking)) {
            for (var call : List.<Executable>of(() -> other.access(defined), () -> other.takeOver(defined))) {
                var trace = new StringWriter();
                thrown(ErrorCode.HOST_UNREACHABLE, call).printStackTrace(new PrintWriter(trace));
                assertTrue(trace.toString().contains("tried "), trace::toString);
                assertFalse(trace.toString().contains(secret), trace::toString);
            }
        }
    }

    @Test
    void allStepsAndChecksOfKhaHaveACode() {
        assertTrue(Stream.of(StepId.values())
                .map(step -> step.declared().code())
                .noneMatch(Set.of(ErrorCode.CUSTOM, ErrorCode.UNKNOWN)::contains));
        var checks = Stream.of(kha.verify(cluster), kha.checkHosts(cluster)).flatMap(it -> it.checks().stream());
        var without = checks.filter(id -> Set.of(ErrorCode.CUSTOM, ErrorCode.UNKNOWN)
                        .contains(new Finding(Diagnostic.finding(Diagnostic.Severity.ERROR, id, "", "", "")).code()))
                .toList();
        assertEquals(List.of(), without, "add these to codes.properties");
        assertEquals(ErrorCode.CUSTOM, ErrorCodes.ofStep("etcd/of-a-user"));
    }

    @Test
    void allExceptionsOfKhaHaveACode() throws IOException {
        var bare = Pattern.compile("new KhaException\\((?![^\";]*([cC]ode|[dD]iagnostics|errors,|, message,))");
        var without = new ArrayList<Path>();
        for (var module : List.of("kha-core", "kha-ssh", "kha-k8s", "kha-cli")) {
            try (var files = Files.walk(Path.of("..", module, "src/main/java"))) {
                for (var file : files.filter(Files::isRegularFile).toList()) {
                    if (!file.endsWith("ErrorCode.java")
                            && bare.matcher(Files.readString(file)).find()) {
                        without.add(file.getFileName());
                    }
                }
            }
        }
        assertEquals(List.of(), without, "use ErrorCode.exception");
    }
}
