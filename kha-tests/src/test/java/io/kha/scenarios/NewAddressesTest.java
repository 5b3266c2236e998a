package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static io.kha.fixtures.Texts.lacks;
import static io.kha.fixtures.Texts.says;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Backup;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.Host;
import io.kha.KhaException;
import io.kha.Outcome;
import io.kha.fixtures.TakesTurns;
import io.kha.testing.Fault;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Masters and etcd members cannot follow their hosts to new addresses. kha says so, and each way that it names leads there. */
class NewAddressesTest extends WithSeededHosts {
    private static final String DATA = "/api/v1/namespaces/default/configmaps";

    private static Host moved(Host host) {
        return Host.of(host.name(), host.address().replace("10.0.0.", "10.0.7."));
    }

    private static List<Host> moved(List<Host> hosts) {
        return hosts.stream().map(NewAddressesTest::moved).toList();
    }

    private void running(String layout) {
        running(c -> c.masters(layout.equals("one") ? List.of(m1) : List.of(m1, m2, m3))
                .etcd(layout.equals("external") ? Etcd.external() : Etcd.stacked())
                .endpoint(layout.equals("one") ? Endpoint.existing(m1.address(), 6443) : Endpoint.nodeProxy()));
    }

    private void giveBoth(Host host) {
        fleet.host(host.name()).moveTo(moved(host).address());
        fleet.host(host.name()).addAddress(host.address());
    }

    private void move(Host host) {
        var simulated = fleet.host(host.name());
        simulated.moveTo(moved(host).address());
        fleet.crash(simulated);
        fleet.boot(simulated);
    }

    @ParameterizedTest
    @ValueSource(strings = {"one", "three", "external"})
    @TakesTurns
    void verifyNamesTheAddressesAndItsRemedyKeepsTheData(String layout) {
        running(layout);
        fleet.ask("POST", DATA, "application/json", """
            {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "kept"}}""");
        cluster.hosts().forEach(this::move);
        var next = cluster.with(c -> c.masters(moved(cluster.masters()))
                .workers(moved(w1))
                .endpoint(layout.equals("one") ? Endpoint.existing(moved(m1).address(), 6443) : Endpoint.nodeProxy()));

        var report = kha.verify(next);
        says(
                report.toString()
                        .lines()
                        .filter(line -> line.strip().startsWith("cause:"))
                        .toList(),
                "address has changed");
        lacks(report, "start stopped members");
        var errors = kha.plan(next).errors();
        says(errors, "cannot change its address", "kha.backup(cluster, backup, ", "planReset", "planRestore");

        var backup = Backup.at(folder.resolve("backup"));
        if (layout.equals("one")) {
            kha.backup(next, backup, "m1");
        } else { // m1 has moved first, and missed writes
            says(assertThrows(KhaException.class, () -> kha.backup(next, backup, "m1")), "backup, \"m3\"");
            kha.backup(next, backup, "m3");
        }
        says(kha.planRestore(next, backup).errors(), "cannot change its address");
        lacks(kha.planReset(next).problems(), "keep running");
        kha.apply(confirmed(kha.planReset(next))).orThrow();
        kha.apply(confirmed(kha.planRestore(next, backup))).orThrow();

        Converged.to(kha, next);
        assertTrue(fleet.ask("GET", DATA + "/kept", "", "").found());
    }

    @Test
    void theRemedyNamesTheMemberWithTheNewestData() {
        running("external");
        cluster.hosts().forEach(this::move);
        var next = cluster.with(c -> c.masters(moved(cluster.masters())).workers(moved(w1)));
        for (var member : cluster.etcdMembers()) { // m1 stops first, and misses writes
            fleet.host(member.name()).stop("kha-etcd.service");
            kha.status(next);
        }
        for (var said : List.of(kha.plan(next).errors(), kha.verify(next).findings())) {
            says(said, "backup, \"m2\"");
            lacks(said, "backup, \"m1\"");
        }
        kha.backup(next, Backup.at(folder.resolve("backup")), "m2");
    }

    @Test
    @TakesTurns
    void mastersWithBothAddressesAreRefusedAndReplacedInTurn() {
        running("three");
        cluster.masters().forEach(this::giveBoth);
        var errors = planWith(c -> c.masters(moved(cluster.masters()))).errors();
        says(errors, "was 10.0.0.1 and is now 10.0.7.1", "was 10.0.0.3 and is now 10.0.7.3", "replace one at a time");

        running("three");
        for (var master : List.of(m1, m2, m3)) {
            replace(master);
        }
        Converged.to(kha, cluster);
    }

    @Test
    void oneMasterThatHasLostItsAddressIsReplaced() {
        running("three");
        move(m3);
        var next = cluster.with(c -> c.masters(m1, m2, moved(m3)));
        var report = kha.verify(next);
        says(report, "address has changed", "replace the host");
        lacks(report, "planReset");
        fleet.host("m3").stop("kubelet.service");
        fleet.advance(Duration.ofMinutes(2));
        kha.apply(confirmed(planWith(c -> c.masters(m1, m2).leaving(List.of(m3)))))
                .orThrow();
        kha.apply(confirmed(planWith(c -> c.masters(m1, m2).leaving(List.of(moved(m3))))))
                .orThrow();
        Converged.to(kha, next);
    }

    private void replace(Host master) {
        var staying =
                cluster.masters().stream().filter(it -> !it.equals(master)).toList();
        kha.apply(confirmed(planWith(c -> c.masters(staying).leaving(List.of(master)))))
                .orThrow();
        fleet.host(master.name()).moveTo(moved(master).address());
        given(c -> c.masters(staying).addMasters(moved(master)));
    }

    @Test
    void anEtcdHostWithANewAddressIsRefused() {
        running(c -> c.etcd(Etcd.external().members(m1, m2, m3)));
        giveBoth(m2);
        says(
                planWith(c -> c.etcd(Etcd.external().members(m1, moved(m2), m3)))
                        .errors(),
                "the etcd member's address was 10.0.0.2 and is now 10.0.7.2",
                "add a spare host");
    }

    @ParameterizedTest
    @ValueSource(strings = {"missing", "moved", "interrupted"})
    void aResetDoesNotTakeItsOwnWorkForAnotherCluster(String worker) {
        running("three");
        if (worker.equals("moved")) {
            move(w1);
        }
        var next = cluster.with(c -> c.workers(worker.equals("moved") ? List.of(moved(w1)) : List.of()));
        if (worker.equals("interrupted")) {
            fleet.failAt(
                    point -> point.host().equals("m3")
                            && point.op() != null
                            && point.op().describe().contains("/var/lib/kha/identity"),
                    Fault.exit(1, "no"));
            assertFalse(kha.apply(confirmed(kha.planReset(next))) instanceof Outcome.Applied);
        }
        kha.apply(confirmed(kha.planReset(next))).orThrow();
        assertEquals(
                worker.equals("moved") ? List.of() : List.of(fleet.host("w1")),
                fleet.hosts().stream()
                        .filter(it -> it.file("/var/lib/kha/cluster").exists())
                        .toList());
    }
}
