package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Fix;
import io.kha.Kha;
import io.kha.Outcome;
import io.kha.Rotation;
import io.kha.fixtures.SlowAfterFirstCase;
import io.kha.fixtures.TakesTurns;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Clusters at the end of their CAs' ten years. Each test follows the first remedy. */
class ExpiringCaTest {
    private static final Rotation.Key[] CAS = {
        Rotation.Key.CLUSTER_CA, Rotation.Key.FRONT_PROXY_CA, Rotation.Key.ETCD_CA
    };
    private static final String SECTION = "When a CA has expired";

    @TempDir
    static Path programs;

    @TempDir
    Path disks;

    private Cluster cluster;
    private SimulatedFleet fleet;
    private Kha kha;

    private void build(Cluster wanted, int days) {
        cluster = wanted;
        fleet = Built.fleet(cluster);
        kha = Built.kha(fleet);
        fleet.advance(Duration.ofDays(days));
    }

    @AfterEach
    void close() {
        kha.close();
    }

    private static List<String> actions(Diagnostic problem) {
        return problem.remedies().getFirst().actions().stream()
                .map(Fix.Action::id)
                .toList();
    }

    private void rotate(Rotation... stages) {
        for (var stage : stages) {
            kha.apply(kha.planRotation(cluster, stage, CAS)).orThrow();
        }
    }

    @SlowAfterFirstCase
    @ParameterizedTest
    @EnumSource(names = {"STACKED", "EXTERNAL", "BINARIES"})
    @TakesTurns
    void aRotationIsTheRemedyBeforeTheyExpire(Layout layout) {
        build(layout.withDefaults(programs), 3645);
        var findings = kha.verify(cluster).findings();
        assertEquals(1, findings.size(), findings::toString);
        var cause = findings.getFirst();
        assertTrue(cause.what().startsWith("3 CAs expire at "), cause::toString);
        assertEquals(List.of("rotate"), actions(cause));

        var renewal = kha.planRenewal(cluster);
        assertEquals(List.of(), renewal.steps());
        assertEquals(
                List.of(cause.remedy()),
                renewal.postponed().stream().map(Diagnostic::remedy).toList());
        assertInstanceOf(Outcome.Postponed.class, kha.apply(renewal));
        assertEquals(List.of(), kha.plan(cluster).steps());

        rotate(Rotation.TRUST_BOTH);
        var next = kha.verify(cluster).findings().getFirst();
        assertTrue(next.remedy().contains("Rotation.ISSUE_NEW"), next::toString);
        rotate(Rotation.ISSUE_NEW, Rotation.DISTRUST_OLD);
        fleet.advance(Duration.ofDays(10));
        Converged.check(kha, cluster);
    }

    @Tag("slow")
    @Test
    @TakesTurns
    void expiredLeavesAreRenewedOnceAndThenTheCasRotated() {
        build(Layout.STACKED.cluster(programs), 3645);
        assertEquals(List.of("renew"), actions(kha.verify(cluster).findings().getFirst()));
        assertInstanceOf(Outcome.Postponed.class, kha.apply(kha.planRenewal(cluster)));
        assertEquals(List.of(), kha.planRenewal(cluster).steps());
        var errors = kha.verify(cluster).findings().stream().filter(Diagnostic::isError);
        assertEquals(
                List.of(List.of("rotate")), errors.map(ExpiringCaTest::actions).toList());
        rotate(Rotation.values());
        Converged.afterAnOutage(kha, fleet, cluster);
    }

    @SlowAfterFirstCase
    @ParameterizedTest
    @EnumSource(names = {"STACKED", "EXTERNAL", "BINARIES"})
    @TakesTurns
    void theManualIsTheRemedyAfterwards(Layout layout) throws Exception {
        build(layout.withDefaults(programs), 3655);
        followTheRemedy();
        rotate(Rotation.values());
        Converged.afterAnOutage(kha, fleet, cluster);
    }

    @Tag("slow")
    @Test
    @TakesTurns
    void alsoAfterTheFirstStageOfARotation() throws Exception {
        build(Layout.STACKED.withDefaults(programs), 3645);
        rotate(Rotation.TRUST_BOTH);
        fleet.advance(Duration.ofDays(10));
        followTheRemedy();
        rotate(Rotation.ISSUE_NEW, Rotation.DISTRUST_OLD);
        Converged.afterAnOutage(kha, fleet, cluster);
    }

    @Tag("slow")
    @Test
    @TakesTurns
    void aCaThatNoLongerSignsStopsNothing() {
        build(Layout.STACKED.withDefaults(programs), 3645);
        rotate(Rotation.TRUST_BOTH, Rotation.ISSUE_NEW);
        fleet.advance(Duration.ofDays(10));
        var first = kha.verify(cluster).findings().getFirst();
        assertTrue(first.remedy().contains("Rotation.DISTRUST_OLD"), first::toString);
        rotate(Rotation.DISTRUST_OLD);
        Converged.check(kha, cluster);
    }

    private void followTheRemedy() throws Exception {
        var cause = kha.verify(cluster).findings().getFirst();
        assertTrue(cause.what().startsWith("3 CAs expired at "), cause::toString);
        assertEquals(List.of("manual", "renew"), actions(cause));
        assertTrue(cause.remedy().contains(SECTION), cause::toString);
        for (var plan : List.of(
                kha.planRenewal(cluster), kha.plan(cluster), kha.planRotation(cluster, Rotation.TRUST_BOTH, CAS))) {
            assertEquals(1, plan.errors().size(), plan::summary);
            var error = plan.errors().getFirst();
            assertEquals(ErrorCode.CERTIFICATE_PROBLEM, error.code());
            assertEquals(cause.remedy(), error.remedy());
        }

        var page = Files.readString(Path.of("../docs/guides/operate/certificates.md"));
        var blocks = Pattern.compile("(?s)```sh\n(.*?)```")
                .matcher(page.substring(page.indexOf("### " + SECTION)))
                .results()
                .map(it -> it.group(1))
                .toList();
        // openssl counts from the real time, and not from the simulated one.
        long days =
                365 + Duration.between(Instant.now(), fleet.clock().instant()).toDays();
        var master = fleet.host(cluster.masters().getFirst().name());
        run(master, blocks.get(0).replace("-days 365", "-days " + days));
        for (var host : fleet.hosts()) {
            run(host, blocks.get(1));
            run(host, blocks.get(1));
        }
        var ca = master.text("/etc/kubernetes/pki/ca.crt");
        assertTrue(ca.startsWith(Files.readString(disks.resolve("extended/ca.new"))));
        assertTrue(master.text("/etc/kubernetes/admin.conf")
                .contains(Base64.getEncoder().encodeToString(ca.getBytes(StandardCharsets.UTF_8))));
        run(master, "cd /etc/kubernetes/pki; openssl verify -no_check_time -CAfile ca.crt apiserver.crt");
        fleet.hosts().forEach(fleet::crash);
        fleet.hosts().forEach(fleet::boot);

        assertEquals(List.of("renew"), actions(kha.verify(cluster).findings().getFirst()));
        kha.apply(kha.planRenewal(cluster)).orThrow();
        kha.verify(cluster).orThrow();
    }

    /** Runs commands of the manual on a copy of a host's files, and gives the host the result. */
    private void run(SimulatedHost host, String commands) throws IOException, InterruptedException {
        var root = disks.resolve(host.name());
        var files = host.below("/etc/kubernetes").stream()
                .filter(path -> host.file(path).isFile())
                .toList();
        for (var path : files) {
            var copy = Path.of(root + path);
            Files.createDirectories(copy.getParent());
            Files.writeString(copy, host.text(path));
        }
        var script = commands.replace("/etc/kubernetes", root + "/etc/kubernetes")
                .replace("/root/extended", disks + "/extended");
        var bash = new ProcessBuilder("bash", "-ec", script)
                .redirectErrorStream(true)
                .start();
        var said = new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, bash.waitFor(), said);
        for (var path : files) {
            var file = host.file(path);
            host.write(path, file.mode(), file.owner(), Files.readAllBytes(Path.of(root + path)));
        }
    }
}
