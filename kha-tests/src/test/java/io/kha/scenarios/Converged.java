package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Kha;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.Rotation;
import io.kha.fixtures.HistoryWrites;
import io.kha.fixtures.Sample;
import io.kha.step.Fleet;
import io.kha.testing.Fault;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Op;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Asserts that a cluster is as its definition says. */
final class Converged {
    private Converged() {}

    /** Applies a definition by a saved plan, and returns the plan. */
    static Plan to(Kha kha, Cluster wanted) {
        var plan = kha.plan(wanted);
        kha.apply(confirmed(Plan.read(wanted, plan.toJson()))).orThrow();
        check(kha, wanted);
        return plan;
    }

    /** The same as {@link #check} once the timer has run again: verify warns of a snapshot that failed during an outage. */
    static void afterAnOutage(Kha kha, SimulatedFleet fleet, Cluster wanted) {
        var report = kha.verify(wanted);
        if (report.findings().stream().anyMatch(Converged::isOfTwoMembers)) { // never healthy
            assertEquals(
                    List.of(),
                    report.findings().stream().filter(Diagnostic::isError).toList());
        } else {
            report.orThrow();
        }
        fleet.advance(Duration.ofHours(12));
        check(kha, wanted);
    }

    /** Nothing is left to do or to find. */
    static void check(Kha kha, Cluster wanted) {
        var again = kha.plan(wanted);
        assertTrue(again.isUpToDate(), again::diff);
        assertEquals(List.of(), found(kha, wanted));
    }

    /** The findings, without the one that every etcd of two members has. */
    static List<Diagnostic> found(Kha kha, Cluster cluster) {
        return kha.verify(cluster).findings().stream()
                .filter(it -> !isOfTwoMembers(it))
                .toList();
    }

    private static boolean isOfTwoMembers(Diagnostic finding) {
        return finding.what().startsWith("etcd has two members");
    }

    /** Applies a saved plan again and again, while some operations fail at their first attempt; all with {@code -Dkha.stride=1}. Runs a check after every failure. */
    static void stumbling(Kha kha, SimulatedFleet fleet, Plan plan, Runnable check) {
        var all = plan.steps().stream()
                .filter(step -> !step.host().equals(Fleet.API.name()))
                .flatMap(step -> step.ops().stream().map(op -> step.host() + op.what()))
                .toList();
        int stride = Sample.stride(all.size() / 6 + 1);
        var due = IntStream.range(0, all.size())
                .filter(i -> (i + 1) % stride == Sample.offset(stride))
                .mapToObj(all::get)
                .collect(Collectors.toCollection(HashSet::new));
        fleet.failAlways(
                point -> point.op() != null
                        && !point.host().equals(Fleet.API.name())
                        && due.remove(point.host() + point.op().describe()),
                Fault.exit(1, "stumbled"));
        again(kha, plan, check);
        due.clear();
    }

    /** The same while each of these operations that changes something fails once, on hosts and on the API. */
    static void stumblingEverywhere(Kha kha, SimulatedFleet fleet, Plan plan, Predicate<Op> which) {
        var failed = new HashSet<String>();
        fleet.failAlways(
                point -> point.op() != null
                        && point.op().changes()
                        && !HistoryWrites.is(point.op())
                        && which.test(point.op())
                        && failed.add(point.host() + point.op().describe()),
                Fault.exit(1, "stumbled"));
        again(kha, plan, () -> {});
    }

    static void postponed(Plan plan, String words) {
        assertEquals(List.of(), plan.errors());
        assertTrue(plan.postponed().toString().contains(words), plan::summary);
    }

    private static void again(Kha kha, Plan plan, Runnable check) {
        var saved = Plan.read(plan.cluster(), plan.toJson());
        int failures = 0;
        while (kha.apply(confirmed(saved)) instanceof Outcome.Failed failed) {
            assertTrue(failed.toString().contains("stumbled"), failed::toString);
            check.run();
            failures++;
        }
        assertTrue(failures > 0);
    }

    /** Rotates all keys in that way. Afterwards only the key for Secrets is as it was, and no file is added. */
    static void rotated(Kha kha, SimulatedFleet fleet, Cluster cluster) {
        var before = keys(fleet);
        for (var stage : Rotation.values()) {
            stumbling(kha, fleet, kha.planRotation(cluster, stage, Rotation.Key.values()), () -> {});
            var again = kha.plan(cluster);
            assertTrue(again.isUpToDate(), again::diff);
            assertEquals(
                    stage == Rotation.DISTRUST_OLD ? List.of() : List.of("pki/rotation"),
                    kha.verify(cluster).findings().stream()
                            .map(Diagnostic::check)
                            .toList());
        }
        var after = keys(fleet);
        assertEquals(before.keySet(), after.keySet());
        before.forEach((path, text) ->
                assertEquals(path.contains("kha-encryption"), after.get(path).contains(text), path));
    }

    private static Map<String, String> keys(SimulatedFleet fleet) {
        var files = new TreeMap<String, String>();
        fleet.hosts()
                .forEach(host -> host.below("/etc/kubernetes/pki").stream()
                        .filter(path -> path.matches(".*([cs]a\\.key|\\.crt|\\.pub|/rotation/.+)"))
                        .forEach(path -> files.put(host.name() + path, host.text(path))));
        return files;
    }
}
