package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.*;

import io.kha.Absent;
import io.kha.Backup;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Endpoint;
import io.kha.ErrorCode;
import io.kha.Etcd;
import io.kha.Host;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.Programs;
import io.kha.fixtures.TakesTurns;
import io.kha.testing.Fault;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Connection;
import io.kha.transport.ForwardingTransport;
import io.kha.transport.Op;
import java.io.ByteArrayOutputStream;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Hosts whose DNS names no longer resolve. */
class LostDnsRecordTest {
    private static final Cluster CLUSTER = Cluster.of(
            "prod",
            c -> c.kubernetes("1.34.2")
                    .masters(named("m1"), named("m2"), named("m3"))
                    .workers(named("w1"), named("w2"))
                    .endpoint(Endpoint.nodeProxy())
                    .etcd(Etcd.stacked())
                    .network(Cni.bridge("10.244.0.0/16"))
                    .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s"))));

    private final SimulatedFleet fleet = Built.fleet(CLUSTER);
    private final Set<String> lost = new HashSet<>();
    private final Set<String> dialled = new HashSet<>();
    private final Kha kha = Kha.over(
            new ForwardingTransport(fleet) {
                @Override
                public List<String> resolve(String name) {
                    return lost.contains(name.substring(0, 2)) ? List.of() : super.resolve(name);
                }

                @Override
                public Connection connect(Host host, Cluster cluster) throws InterruptedException {
                    dialled.add(host.name());
                    return super.connect(host, cluster);
                }
            },
            o -> o.executor(Runnable::run));

    private static Host named(String name) {
        return Host.of(name, name + ".lan.example.org");
    }

    @AfterEach
    void noSuchHostIsDialled() {
        kha.close();
        dialled.retainAll(lost);
        assertEquals(Set.of(), dialled);
    }

    private static void unreachable(Executable call) {
        var e = assertThrows(KhaException.class, call);
        assertEquals(ErrorCode.HOST_UNREACHABLE, e.code(), e::getMessage);
        assertTrue(e.diagnostics().toString().contains("does not resolve"), e::getMessage);
    }

    private Outcome applySaved(Cluster cluster, String... absent) {
        return kha.apply(confirmed(Plan.read(
                cluster, kha.plan(cluster, Absent.hosts(absent)).orThrow().toJson())));
    }

    private void nightlyCallsWork(Cluster cluster, String host) {
        assertFalse(kha.status(cluster).host(host).reachable());
        var report = kha.verify(cluster);
        unreachable(report::orThrow);
        assertFalse(report.findings().toString().contains("Exception"), report::toString);
        assertFalse(kha.history(cluster).isEmpty());
        assertTrue(kha.backup(cluster, Backup.to(new ByteArrayOutputStream()).unencrypted()) > 0);
        assertEquals(List.of(), kha.planRenewal(cluster, Absent.hosts(host)).errors());
        unreachable(() -> kha.plan(cluster).orThrow());
    }

    @Test
    void mastersThatKeepTheQuorumAreNotAdvisedToLeave() {
        lost.addAll(List.of("m1", "m2"));
        var errors = kha.plan(CLUSTER).errors().toString();
        assertTrue(errors.contains("correct its DNS record"), errors);
        assertFalse(errors.contains("leaving"), errors);
    }

    @ParameterizedTest
    @ValueSource(strings = {"w2", "m1"})
    @TakesTurns
    void theHostIsUnreachableAndKeepsItsAddress(String host) {
        lost.add(host);
        nightlyCallsWork(CLUSTER, host);
        assertEquals(List.of(), kha.plan(CLUSTER, Absent.hosts(host)).steps());
        assertEquals(
                List.of(), kha.plan(CLUSTER.with(c -> c.outForRepair(host))).errors());
        fleet.host("w1").write("/etc/hosts", "");
        applySaved(CLUSTER, host).orThrow();
        assertTrue(fleet.host("w1").text("/etc/hosts").contains(fleet.host(host).address() + " " + host + "\n"));
        assertFalse(dialled.contains(host));
        lost.clear();
        Converged.check(kha, CLUSTER);
    }

    @ParameterizedTest
    @ValueSource(strings = {"w2", "m1"})
    void theHostLeavesAlsoIfTheApplyIsInterrupted(String host) {
        lost.add(host);
        fleet.crash(fleet.host(host));
        Predicate<Host> stays = it -> !it.name().equals(host);
        var smaller = CLUSTER.with(
                c -> c.masters(CLUSTER.masters().stream().filter(stays).toList())
                        .workers(CLUSTER.workers().stream().filter(stays).toList())
                        .leaving(List.of(named(host))));
        fleet.failAt(point -> point.op() instanceof Op.Api, Fault.exit(1, "no"));
        assertInstanceOf(Outcome.Failed.class, applySaved(smaller));
        assertFalse(fleet.host("m2").text("/etc/hosts").contains(" " + host + "\n"));
        applySaved(smaller).orThrow();
        assertEquals(404, fleet.ask("GET", "/api/v1/nodes/" + host, "", "").status());
        assertTrue(kha.plan(smaller).isUpToDate());
    }

    @Test
    void aHostThatTheClusterNeverHadGetsNoAddress() {
        lost.add("w3");
        var grown = CLUSTER.with(c -> c.workers(named("w1"), named("w2"), named("w3")));
        nightlyCallsWork(grown, "w3");
        unreachable(() -> kha.plan(grown, Absent.hosts("w3")).orThrow());
        unreachable(kha.checkHosts(grown)::orThrow);
        assertEquals(
                0,
                applySaved(CLUSTER.with(c -> c.leaving(List.of(named("w3")))))
                        .orThrow()
                        .changes());
    }

    @Test
    void withoutAnyDnsEveryCallCanBeRetried() {
        CLUSTER.hosts().forEach(host -> lost.add(host.name()));
        assertFalse(kha.status(CLUSTER).host("m1").reachable());
        unreachable(kha.verify(CLUSTER)::orThrow);
        unreachable(() -> kha.access(CLUSTER));
        unreachable(() -> kha.planRenewal(CLUSTER).orThrow());
        unreachable(() -> kha.planReset(CLUSTER).orThrow());
        unreachable(() -> kha.stages(CLUSTER.with(c -> c.kubernetes("1.36.2"))));
    }
}
