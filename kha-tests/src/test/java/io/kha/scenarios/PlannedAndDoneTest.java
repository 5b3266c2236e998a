package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Backup;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.Highlight;
import io.kha.Kha;
import io.kha.Plan;
import io.kha.PlannedOp;
import io.kha.Programs;
import io.kha.Rotation;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.simulation.host.Copies;
import io.kha.testing.Fault;
import io.kha.testing.Point;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Op;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Holds all that reaches the hosts and the API during an apply against the plan's JSON and text. */
class PlannedAndDoneTest {
    private static final Cluster CLUSTER = Cluster.of(
            "prod",
            c -> c.kubernetes("1.36.2")
                    .masters("10.0.0.11", "10.0.0.12", "10.0.0.13")
                    .workers("10.0.0.21")
                    .etcd(Etcd.stacked())
                    .endpoint(Endpoint.nodeProxy())
                    .network(Cni.flannel("10.244.0.0/16")));

    private SimulatedFleet fleet = SimulatedFleet.of(CLUSTER);
    private Kha kha = Built.kha(fleet);

    @AfterEach
    void close() {
        kha.close();
    }

    private void built() {
        kha.close();
        fleet = Built.fleet(CLUSTER);
        kha = Built.kha(fleet);
    }

    /** Applies the plan as it was saved, and returns the actions that it took besides its steps. */
    private List<String> applied(Plan plan) {
        var saved = Plan.read(plan.cluster(), plan.toJson());
        var also = saved.highlights().stream()
                .filter(it -> it.kind().equals(Highlight.ALSO))
                .collect(Collectors.toMap(Highlight::action, it -> it));
        for (var it : also.values()) {
            assertTrue(plan.summary().contains(it.text()) && plan.diff().contains(it.text()), plan::summary);
            assertTrue(plan.toJson().contains(it.text()), it::text);
        }
        var points = new ArrayList<Point>();
        var serving = new TreeSet<String>();
        fleet.failAlways(
                point -> {
                    fleet.hosts().stream().filter(Copies::listens).forEach(host -> serving.add(host.name()));
                    return !points.add(point);
                },
                Fault.lostBefore());
        kha.apply(confirmed(saved)).orThrow();
        fleet.clearFailures();

        var done = new TreeSet<String>();
        for (var point : points) {
            var op = point.op();
            if (point.kind() == Point.Kind.LEASE) {
                done.add("lock");
            } else if (op instanceof Op.WriteFile write && covers(also, "record", point.host(), write.path())) {
                done.add("record");
            } else if (op != null && op.changes()) {
                assertTrue(isStep(saved, point.host(), op), () -> point.host() + ": not shown: " + op.describe());
            }
        }
        for (var host : serving) {
            assertTrue(covers(also, "serve", host, "10222"), () -> host + " has run an sshd: " + plan.summary());
            done.add("serve");
        }
        assertEquals(also.keySet(), done, plan::summary);
        return List.copyOf(done);
    }

    private static boolean covers(Map<String, Highlight> also, String action, String host, String component) {
        var it = also.get(action);
        return it != null && it.hosts().contains(host) && it.components().contains(component);
    }

    private static boolean isStep(Plan plan, String host, Op op) {
        return plan.steps().stream()
                .filter(step -> step.host().equals(host))
                .flatMap(step -> step.ops().stream())
                .map(PlannedOp::what)
                .anyMatch(op.describe()::equals);
    }

    @Test
    void aBuildWhoseHostsPassBinariesOn(@TempDir Path folder) throws IOException {
        for (var name : List.of("kubeadm", "kubectl", "kubelet")) {
            Files.writeString(folder.resolve(name), "#!/bin/sh\n#" + name + " ".repeat(300_000));
        }
        Files.createDirectory(folder.resolve("cni"));
        for (var name : List.of("bridge", "host-local", "loopback", "portmap")) {
            Files.writeString(folder.resolve("cni").resolve(name), "#!/bin/sh\n");
        }
        var plan = kha.plan(CLUSTER.with(c -> c.programs(Programs.folder(folder))));
        assertTrue(plan.summary().contains("""
                Also:     keeps locks and logs in /var/lib/kha; saves history and config on the masters
                          may run an sshd on port 10222 of 4 hosts to pass files on, unless you use Ssh.withoutHandover()
                """), plan::summary);
        assertEquals(List.of("lock", "record", "serve"), applied(plan));
    }

    @Test
    void aPlanWithoutStepsSaysWhetherItWrites() {
        built();
        assertEquals(List.of(), applied(kha.plan(CLUSTER)));
        assertFalse(kha.plan(CLUSTER).summary().contains("Also:"));
        for (Runnable loss :
                List.<Runnable>of(() -> Built.withoutInitCopies(fleet), () -> Built.withoutHistory(fleet))) {
            loss.run();
            var plan = kha.plan(CLUSTER);
            assertTrue(plan.isUpToDate(), plan::summary);
            assertEquals(List.of("lock", "record"), applied(plan));
        }
        assertEquals(List.of(), applied(kha.plan(CLUSTER)));
    }

    @Test
    @TakesTurns
    void anUpgradeAndARestore(@TempDir Path folder) {
        built();
        var upgraded = CLUSTER.with(c -> c.kubernetes("1.36.3"));
        assertEquals(List.of("lock", "record"), applied(kha.plan(upgraded)));
        var backup = Backup.at(folder.resolve("backup"));
        kha.backup(upgraded, backup);
        assertEquals(List.of("lock", "record"), applied(kha.planRestore(upgraded, backup)));
    }

    @Test
    @TakesTurns
    void aRotationAndAResetKeepNoHistory() {
        built();
        assertEquals(List.of("lock"), applied(kha.planRotation(CLUSTER, Rotation.TRUST_BOTH, Rotation.Key.values())));
        assertEquals(List.of("lock"), applied(kha.planReset(CLUSTER)));
    }

    @Test
    void aRefusedPlanPromisesNothing() {
        built();
        var plan = kha.plan(CLUSTER.with(c -> c.dnsDomain("example.local")));
        assertFalse(plan.errors().isEmpty());
        assertTrue(plan.highlights().stream().noneMatch(it -> it.kind().equals(Highlight.ALSO)));
    }
}
