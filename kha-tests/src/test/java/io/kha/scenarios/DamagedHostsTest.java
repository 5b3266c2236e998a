package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Absent;
import io.kha.Backup;
import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Etcd;
import io.kha.Fix;
import io.kha.Host;
import io.kha.HttpProxy;
import io.kha.Kha;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.PlannedStep;
import io.kha.Report;
import io.kha.Rotation;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.simulation.etcd.EtcdClusters;
import io.kha.internal.simulation.host.Disks;
import io.kha.internal.simulation.host.FleetParts;
import io.kha.internal.simulation.host.HostParts;
import io.kha.internal.simulation.host.Restarts;
import io.kha.testing.Fault;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.ApiAnswer;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Connection;
import io.kha.transport.ForwardingTransport;
import io.kha.transport.Op;
import io.kha.transport.Read;
import io.kha.transport.TransportException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Hosts that are neither fine nor dead: what verify, status and plans say of them. */
class DamagedHostsTest {
    private static final List<Host> HOSTS = IntStream.rangeClosed(1, 6)
            .mapToObj(i -> Host.of("h" + i, "10.0.0." + i))
            .toList();
    private static final Cluster CLUSTER = Cluster.of(
            "prod",
            c -> InitLayout.set(c.kubernetes("1.35.6")
                    .pki(Yearly::certificates)
                    .masters(hosts(1, 2, 3))
                    .workers(hosts(4))));
    private static final Cluster WITH_FLAG =
            CLUSTER.with(c -> c.etcd(Etcd.stacked().extraArgs(Map.of("heartbeat-interval", "150"))));
    private static final Cluster WITH_PROXY =
            CLUSTER.with(c -> c.system(s -> s.proxy(HttpProxy.at("http://proxy.example.org:3128"))));

    private final SimulatedFleet fleet = Built.fleet(CLUSTER, HOSTS);
    private Kha kha = Built.kha(fleet);

    @AfterEach
    void close() {
        kha.close();
    }

    @Test
    void anApiserverOfUnknownStateIsNotHealthy() {
        try (var other = AlteredAnswers.kha(
                fleet,
                (_, read, answer) -> read instanceof Read.Api it && it.path().startsWith("https://10.0.0.3:")
                        ? new ApiAnswer(401, "")
                        : answer)) {
            says(other.status(CLUSTER).health(), "UNKNOWN", "2 of 3 apiservers are known to work");
        }
    }

    @Test
    void unreachableMembersMayStillHaveTheData() {
        Stream.of("h1", "h2", "h3").forEach(it -> fleet.crash(fleet.host(it)));
        var replaced = CLUSTER.with(c -> c.masters(hosts(1, 2, 5)));
        says(
                kha.verify(replaced).findings() + " " + kha.plan(replaced).problems(),
                "only if the disks of the unreachable members are lost");
    }

    @Test
    void mastersThatCannotWriteAreNoSpares() {
        Disks.makeReadOnly(fleet.host("h2"), "/var/lib/kubelet");
        verified(CLUSTER, "DEGRADED, can take 1 failure: h2 cannot write", "cause: h2: the file system");
        Stream.of("h1", "h3").forEach(it -> Disks.makeReadOnly(fleet.host(it), "/var/lib/kubelet"));
        verified(CLUSTER, "DEGRADED, can take no failure");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/var/lib/kubelet", "/var/lib/etcd"})
    void aRenewalSkipsOnlyTheMasterThatCannotWrite(String directory) {
        Disks.makeReadOnly(fleet.host("h3"), directory);
        assertEquals(List.of(), kha.planRenewal(CLUSTER).postponed());
        fleet.advance(Duration.ofDays(364));
        var plan = kha.planRenewal(CLUSTER);
        says(plan.postponed(), "the certificates of h3 are not renewed");
        assertEquals(
                List.of("h1", "h2"),
                assertInstanceOf(Outcome.Postponed.class, kha.apply(plan)).changedHosts());
        run("h3", "mount -o remount,rw " + directory);
        assertEquals(
                List.of("h3"),
                kha.planRenewal(CLUSTER).steps().stream()
                        .map(PlannedStep::host)
                        .distinct()
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({"manifest, renew", "manifest, apply", "kubelet, renew", "containerd, renew"})
    @TakesTurns
    void aMasterThatIsDownDoesNotKeepTheOthersFromRenewing(String broken, String command) {
        var path = HandEdit.manifest("kube-apiserver");
        var host = fleet.host("h1");
        var manifest = host.text(path);
        fleet.advance(Duration.ofDays(350));
        if (broken.equals("manifest")) {
            host.write(path, manifest + "  oops: [\n");
        } else {
            host.stop(broken + ".service");
        }
        fleet.advance(Duration.ofMinutes(2));
        var plan = command.equals("renew") ? kha.planRenewal(CLUSTER) : kha.plan(CLUSTER);
        says(plan.postponed(), "the certificates of h1 are not renewed");
        var outcome = kha.apply(confirmed(Plan.read(CLUSTER, plan.toJson())));
        // An apply also waits for the whole control plane at its end.
        assertEquals(command.equals("renew") ? Outcome.Postponed.class : Outcome.Failed.class, outcome.getClass());
        if (broken.equals("manifest")) {
            host.write(path, manifest);
        } else {
            says(plan.postponed(), "systemctl start " + broken);
            host.start(broken + ".service");
        }
        fleet.advance(Duration.ofMinutes(2));
        var rest = kha.planRenewal(CLUSTER);
        assertEquals(
                List.of("h1"),
                rest.steps().stream().map(PlannedStep::host).distinct().toList());
        kha.apply(rest).orThrow();
    }

    @Test
    void aRestoreRepairsAWorkerWithoutTheApiThatItStops() {
        var backup = new ByteArrayOutputStream();
        kha.backup(CLUSTER, Backup.to(backup).unencrypted());
        fleet.host("h2").delete(HandEdit.manifest("etcd"));
        fleet.host("h4").delete(HandEdit.CONFIG);
        Supplier<Plan> restore =
                () -> kha.planRestore(CLUSTER, Backup.from(new ByteArrayInputStream(backup.toByteArray())));
        // Hosts work in parallel, so the API may be gone by the time of the worker's turn.
        var asked = new AtomicBoolean();
        try (var other = AlteredAnswers.kha(fleet, (_, read, answer) -> {
            asked.compareAndSet(
                    false,
                    read instanceof Read.Api it
                            && it.path().contains("kubelet-config")
                            && fleet.host("h2").file(Notes.REBUILT).exists()
                            && !fleet.host("h4").file(HandEdit.CONFIG).exists());
            return answer;
        })) {
            other.apply(other.planRestore(CLUSTER, Backup.from(new ByteArrayInputStream(backup.toByteArray()))))
                    .orThrow();
        }
        assertFalse(asked.get());
        assertEquals(List.of(), kha.verify(CLUSTER).findings());
        says(kha.planUndoRestore(CLUSTER).errors(), "cannot be undone");
        lacks(restore.get().problems(), "planUndoRestore");
    }

    @Test
    void aLockThatLacksItsMajorityNamesTheLoginsToFix() {
        Stream.of("h2", "h3").forEach(this::refuseLogin);
        var outcome = kha.apply(kha.planHostReset(CLUSTER, "h4"));
        says(outcome.diagnostics().getFirst().remedies().getFirst().actions(), "fix-login [h2]", "fix-login [h3]");
    }

    @Test
    void theRootCauseIsTheFirstDiagnostic() {
        fleet.host("h2").delete(HandEdit.manifest("etcd"));
        fleet.advance(Duration.ofMinutes(2));
        says(verified(CLUSTER).diagnostics().getFirst().headline(), "etcd.yaml is missing or damaged");
    }

    @Test
    void anApplyRenewsTheMastersThatCanWrite() {
        fleet.advance(Duration.ofDays(350));
        Disks.makeReadOnly(fleet.host("h1"), "/var/lib/etcd");
        var plan = kha.plan(CLUSTER);
        says(plan.summary(), "the certificates of h1 are not renewed", "the API stays available");
        assertEquals(
                List.of("h2", "h3"),
                assertInstanceOf(Outcome.Postponed.class, kha.apply(plan)).changedHosts());
    }

    @Test
    void workThatCannotWaitForADiskIsRefused() {
        var backup = new ByteArrayOutputStream();
        kha.backup(CLUSTER, Backup.to(backup).unencrypted());
        Internals.fillEtcd(fleet, 2048L << 20, 1024L << 20, true);
        Disks.makeReadOnly(fleet.host("h2"), "/var/lib/etcd");
        says(kha.plan(CLUSTER).errors(), "is read-only", "outForRepair");
        assertEquals(
                List.of(), kha.plan(CLUSTER.with(c -> c.outForRepair("h2"))).errors());
        for (var plan : List.of(
                kha.planRotation(CLUSTER, Rotation.TRUST_BOTH, Rotation.Key.ETCD_CA),
                kha.planRestore(CLUSTER, Backup.from(new ByteArrayInputStream(backup.toByteArray()))))) {
            says(plan.errors(), "is read-only");
            lacks(plan.errors(), "outForRepair");
        }
    }

    @ParameterizedTest
    @CsvSource({"out for repair, 1", "leaving, 1", "stalled, 0"})
    @TakesTurns
    void aFullEtcdIsRepairedBesideAMemberWhoseHostIsLeftOut(String state, int defragmentations) {
        Internals.fillEtcd(fleet, 2048L << 20, 1024L << 20, true);
        if (state.equals("stalled")) {
            Disks.stall(fleet.host("h1"));
        }
        var cluster = state.equals("leaving")
                ? CLUSTER.with(c -> c.masters(hosts(2, 3)).leaving(hosts(1)))
                : CLUSTER.with(c -> c.outForRepair("h1"));
        var plan = kha.plan(cluster);
        if (state.equals("out for repair")) {
            says(plan.summary(), "defragments etcd on h1");
        }
        kha.apply(Plan.read(cluster, plan.toJson())).orThrow();
        assertEquals(
                defragmentations,
                fleet.log("h2").stream()
                        .filter(it -> String.valueOf(it).contains("database of etcd's member h1"))
                        .count());
        assertTrue(kha.plan(cluster).isUpToDate());
    }

    @ParameterizedTest
    @CsvSource({"true, keep h1 in the cluster", "false, remove h1 from .outForRepair"})
    @TakesTurns
    void aLargerQuotaIsRefusedWhileAFullMemberWouldKeepItsOldOne(boolean leaving, String remedy) {
        Internals.fillEtcd(fleet, 2048L << 20, 2048L << 20, true);
        var larger = CLUSTER.with(c -> c.etcd(Etcd.stacked().extraArgs(Map.of("quota-backend-bytes", "4294967296"))));
        var without = leaving
                ? larger.with(c -> c.masters(hosts(2, 3)).leaving(hosts(1)))
                : larger.with(c -> c.outForRepair("h1"));
        says(kha.plan(without).errors(), "would keep its old quota", remedy);
        kha.apply(kha.plan(larger)).orThrow();
        kha.apply(kha.plan(without)).orThrow();
        assertTrue(kha.plan(without).isUpToDate());
    }

    @Test
    void soItIsAfterTheOtherMembersGotIt() {
        Internals.fillEtcd(fleet, 2048L << 20, 2048L << 20, true);
        var larger = CLUSTER.with(c -> c.etcd(Etcd.stacked().extraArgs(Map.of("quota-backend-bytes", "4294967296"))));
        fleet.failAt(
                point -> point.host().equals("h3")
                        && point.op() != null
                        && fleet.host("h2").text(HandEdit.manifest("etcd")).contains("4294967296"),
                Fault.exit(1, "ended"));
        assertInstanceOf(Outcome.Failed.class, kha.apply(confirmed(kha.plan(larger))));
        fleet.clearFailures();
        lacks(fleet.host("h3").text(HandEdit.manifest("etcd")), "4294967296");
        says(kha.plan(larger.with(c -> c.outForRepair("h3"))).errors(), "would keep its old quota");
        kha.apply(confirmed(kha.plan(larger))).orThrow();
    }

    @Test
    void aDefragmentationIsPostponedUntilTheMembersHaveChanged() {
        Internals.fillEtcd(fleet, 400L << 20, 100L << 20, false);
        says(kha.plan(CLUSTER.with(c -> c.masters(hosts(5, 1, 2, 3)))).postponed(), "(waiting: etcd)");
        fleet.crash(fleet.host("h1"));
        says(kha.plan(CLUSTER.with(c -> c.outForRepair("h1"))).postponed(), "defragmenting etcd needs all members");
        takesTwoApplies(CLUSTER.with(c -> c.masters(hosts(2, 3)).leaving(hosts(1))), "etcd is not defragmented");
    }

    @Test
    void aRuntimeRestartDoesNotWaitForANewMaster() {
        var grown = WITH_PROXY.with(c -> c.masters(hosts(1, 2, 3, 5)));
        kha.apply(kha.plan(grown)).orThrow();
        says(fleet.log("h1"), "the other etcd members are healthy");
        assertTrue(kha.plan(grown).isUpToDate());
    }

    @Test
    void aRuntimeRestartIsPostponedUntilAReinstalledMasterHasJoined() {
        var host = fleet.host("h2");
        fleet.crash(host);
        List.of("/etc/kubernetes", "/var/lib/etcd", "/var/lib/kha", "/var/lib/kubelet")
                .forEach(host::delete);
        fleet.boot(host);
        fleet.advance(Duration.ofMinutes(2));
        takesTwoApplies(WITH_PROXY, "until h2 has joined again");
    }

    @Test
    void aRuntimeRestartIsPostponedUntilExpiredMembersAreBack() {
        fleet.advance(Duration.ofDays(370));
        var plan = kha.plan(WITH_PROXY);
        says(plan.postponed(), "the etcd member on h1 is down");
        says(plan.steps(), "kubeadm/expired");
    }

    @Test
    void aRuntimeRestartIsPostponedUntilAKubeletHasStartedItsMember() {
        fleet.host("h2").stop("kubelet.service");
        takesTwoApplies(WITH_PROXY, "the etcd member on h2 is down");
    }

    private Cluster withLearner() {
        var grown = CLUSTER.with(c -> c.masters(hosts(1, 2, 3, 5)));
        var cut = new Effects(
                fleet,
                _ -> EtcdClusters.in(fleet).running().stream()
                        .filter(it -> it.host().name().equals("h5"))
                        .forEach(it -> {
                            it.member().learner = true;
                            fleet.crash(it.host());
                        }));
        try (var first = Kha.over(cut, o -> o.executor(Runnable::run))) {
            assertInstanceOf(Outcome.Failed.class, first.apply(confirmed(first.plan(grown))));
        }
        fleet.boot(fleet.host("h5"));
        return grown;
    }

    @Test
    @TakesTurns
    void aFullEtcdGetsALargerQuotaBesideALearner() {
        var grown = withLearner();
        Internals.fillEtcd(fleet, 2048L << 20, 1024L << 20, true);
        says(kha.plan(grown).errors(), "its join never finished", "quota-backend-bytes");
        var larger = grown.with(c -> c.etcd(Etcd.stacked().extraArgs(Map.of("quota-backend-bytes", "4294967296"))));
        var outcome = kha.apply(kha.plan(larger));
        assertEquals(Map.of(), EtcdClusters.in(fleet).running().getFirst().cluster().alarms, outcome::toString);
    }

    @Test
    void aFullEtcdGetsItsFlagsWhileALearnerLeaves() {
        withLearner();
        Internals.fillEtcd(fleet, 2048L << 20, 1024L << 20, true);
        kha.apply(kha.plan(WITH_FLAG.with(c -> c.leaving(hosts(5))))).orThrow();
        assertTrue(kha.plan(WITH_FLAG).isUpToDate());
    }

    @Test
    void anExpiredAdminConfIsRenewedWithoutARestart() {
        var path = "/etc/kubernetes/admin.conf";
        var old = fleet.host("h1").text(path);
        fleet.advance(Duration.ofDays(350));
        kha.apply(kha.planRenewal(CLUSTER)).orThrow();
        fleet.advance(Duration.ofDays(20));
        Stream.of("h1", "h2", "h3").forEach(it -> fleet.host(it).write(path, old));
        lacks(kha.planRenewal(CLUSTER).diff(), "restart");
        fleet.host("h2").delete("/var/lib/kubelet/kubeadm-flags.env");
        var plan = kha.plan(CLUSTER);
        lacks(plan.diff(), "restart the control plane");
        kha.apply(plan).orThrow();
        assertTrue(kha.planRenewal(CLUSTER).isUpToDate());
    }

    @Test
    @TakesTurns
    void etcdFlagsArePostponedUntilALearnerHasJoinedOrLeft() {
        var grown = withLearner();
        says(kha.plan(grown.with(c -> c.etcd(WITH_FLAG.etcd()))).postponed(), "etcd has a learner");
        takesTwoApplies(WITH_FLAG.with(c -> c.leaving(hosts(5))), "etcd has a learner");
    }

    @Test
    void etcdFlagsAreStoredOnceTheApiIsBack() {
        fleet.advance(Duration.ofDays(370));
        takesTwoApplies(WITH_FLAG, "kubeadm-config");
    }

    @Test
    void theOutcomeNamesTheDiskThatHoldsUpADefragmentation() {
        Internals.fillEtcd(fleet, 400L << 20, 100L << 20, false);
        Disks.stall(fleet.host("h3"));
        says(kha.apply(kha.plan(CLUSTER)), "the disk is stalled on h3");
    }

    private void takesTwoApplies(Cluster cluster, String cause) {
        var plan = kha.plan(cluster);
        var outcome = kha.apply(confirmed(plan));
        assertInstanceOf(Outcome.Postponed.class, outcome, outcome::toString);
        says(plan.postponed(), cause);
        kha.apply(confirmed(kha.plan(cluster))).orThrow();
        assertTrue(kha.plan(cluster).isUpToDate());
    }

    @Test
    void aHungVolumeIsOnlyAWarning() {
        answer("h4", "disk-faults", new CommandAnswer(0, "blocked\tetcd\nblocked\tkubelet\n", ""));
        assertTrue(verified(CLUSTER, "I/O hangs in kubelet").healthy());
        lacks(kha.plan(WITH_FLAG).problems(), "stalled");
        answer("h4", "disk-faults", new CommandAnswer(0, "blocked\tkubelet\nstalled\t/var/lib/kubelet\n", ""));
        verified(CLUSTER, "cause: h4: the disk is stalled");
    }

    @ParameterizedTest
    @CsvSource({"disk-faults, 137", "disk-faults, 127", "stale-processes, 137"})
    void aProbeThatFailsIsNotHealthy(String probe, int exit) {
        answer("h2", probe, new CommandAnswer(exit, "", ""));
        lacks(verified(CLUSTER, "NOT healthy", "cannot read", probe), "/proc");
        var status = kha.status(CLUSTER);
        says(status.health(), "UNKNOWN, can take 1 failure: kha could not check h2");
        says(status.unknown(), probe);
    }

    @Test
    void aChangedHostKeyIsNoWrongLogin() {
        giveAddressesAway(hosts(1, 2));
        var findings = verified(CLUSTER).findings();
        says(findings, "which machine answers as h1", "reinstallation");
        lacks(findings, "SSH login");
    }

    @Test
    void aLostMasterLeavesAlthoughAnotherMachineHasItsAddress() {
        giveAddressesAway(hosts(1));
        fleet.advance(Duration.ofMinutes(2));
        var replaced = CLUSTER.with(c -> c.masters(hosts(2, 3, 5)).leaving(hosts(1)));
        says(
                kha.plan(replaced).errors(),
                "another machine has its address, plan without it: plan(cluster, Absent.hosts(\"h1\"))");
        kha.apply(kha.plan(replaced, Absent.hosts("h1"))).orThrow();
        assertEquals(
                List.of(),
                kha.verify(replaced.with(c -> c.leaving(List.<Host>of()))).findings());
    }

    private void giveAddressesAway(List<Host> lost) {
        lost.forEach(it -> fleet.crash(fleet.host(it.name())));
        kha.close();
        kha = Kha.over(new ForwardingTransport(fleet) {
            @Override
            public Connection connect(Host host, Cluster of) throws InterruptedException {
                if (lost.contains(host)) {
                    throw new TransportException(TransportException.Kind.HOST_KEY, host.name(), "another host key");
                }
                return super.connect(host, of);
            }
        });
    }

    @Test
    void aReadOnlyDirectory() {
        Disks.makeReadOnly(fleet.host("h4"), "/var/lib/kubelet");
        var report =
                verified(CLUSTER, "DEGRADED, can take 1 failure", "cause: h4: the file system of /var/lib/kubelet");
        says(kha.status(CLUSTER).health(), "DEGRADED", "h4 cannot write");
        says(kha.plan(CLUSTER).problems(), "is read-only");
        var action = firstAction(report);
        action.hosts().forEach(host -> run(host, action.arguments().getOrDefault("command", "")));
        assertEquals(List.of(), kha.verify(CLUSTER).findings());
    }

    @Test
    void aStalledDiskPostponesRestarts() {
        Disks.stall(fleet.host("h3"));
        var report = verified(CLUSTER, "can take no failure: 2 of 3 etcd members", "cause: h3: the disk is stalled");
        assertEquals("manual repair-disk [h3]", firstAction(report).toString());
        var plan = kha.plan(WITH_FLAG);
        assertEquals(List.of(), plan.steps(), plan::summary);
        says(plan.postponed(), "the disk is stalled on h3");
        showsTheDiskOnce(plan);
        assertInstanceOf(Outcome.Postponed.class, kha.apply(plan));

        var grown = CLUSTER.with(c -> c.workers(hosts(4, 5)));
        var refused = kha.plan(grown);
        says(refused.errors(), "the disk is stalled", "outForRepair");
        showsTheDiskOnce(refused);
        Disks.stall(fleet.host("h2"));
        verified(CLUSTER, "API DOWN", "cause: h2, h3: the disk is stalled");
    }

    @Test
    void aMemberThatCommitsNothingPostponesRestarts() {
        try (var other = AlteredAnswers.kha(
                fleet,
                (host, read, answer) -> host.equals("h3")
                                && read instanceof Read.Command it
                                && it.argv().contains("etcd-health")
                        ? new CommandAnswer(1, "", "context deadline exceeded")
                        : answer)) {
            var plan = other.plan(WITH_FLAG);
            says(plan.postponed(), "on h3 the etcd member runs, but commits nothing");
            lacks(plan.summary(), "stays available");
        }
    }

    @Test
    void standbysWithOldCertificatesCountUntilTheseExpire() {
        fleet.advance(Duration.ofDays(350));
        Stream.of("h2", "h3").forEach(host -> run(host, "kubeadm certs renew all"));
        verified(CLUSTER, "can take 1 failure", "h2, h3: a new kubeconfig is not in use");
        kha.apply(kha.plan(CLUSTER)).orThrow();
        fleet.advance(Duration.ofDays(20));
        var report = verified(CLUSTER, "no failure: 1 of 3 controller managers work", "cause: h2, h3: the API rejects");
        assertEquals("call renew", firstAction(report).toString());
        kha.apply(kha.planRenewal(CLUSTER)).orThrow();
        assertEquals(List.of(), verified(CLUSTER, "can take 1 failure").findings());
        assertTrue(kha.planRenewal(CLUSTER).isEmpty());
    }

    @Test
    void aRenewalCountsTheApiserversThatServe() {
        fleet.advance(Duration.ofDays(350));
        fleet.host("h1").delete("/etc/kubernetes/manifests/kube-apiserver.yaml");
        says(kha.planRenewal(CLUSTER).summary(), "the API stays available");
        fleet.crash(fleet.host("h2"));
        var summary = kha.planRenewal(CLUSTER, Absent.hosts("h2")).summary();
        says(summary, "the API is unavailable");
        lacks(summary, "stays available");
    }

    @Test
    @TakesTurns
    void certificatesBecomeDueDuringAnInterruptedUpgrade() {
        var next = CLUSTER.with(c -> c.kubernetes("1.36.2"));
        var cut = new Effects(fleet, at -> {
            if (at.host().name().equals("h2")
                    && at.op() instanceof Op.Exec exec
                    && exec.argv().contains("upgrade")) {
                fleet.crash(fleet.host("h2"));
            }
        });
        try (var first = Kha.over(cut, o -> o.executor(Runnable::run))) {
            assertInstanceOf(Outcome.Failed.class, first.apply(first.plan(next)));
        }
        fleet.boot(fleet.host("h2"));
        fleet.advance(Duration.ofDays(350));
        kha.apply(kha.plan(next)).orThrow();
        assertTrue(kha.planRenewal(next).isEmpty());
    }

    @Test
    void aRefusedLoginKeepsTheTolerance_butIsNotHealthy() {
        for (var host : List.of("h1", "h2")) {
            refuseLogin(host);
            var report = verified(CLUSTER, "NOT healthy", "UNKNOWN, can take 1 failure", "cause: h1");
            lacks(report + " " + report.findings(), "etcd members");
            assertEquals("fix-login", firstAction(report).id());
            says(kha.status(CLUSTER).health(), "UNKNOWN, can take 1 failure: kha could not check h1");
        }
        fleet.host("h3").stop("kubelet.service");
        lacks(verified(CLUSTER, "cause: h1, h2"), "DOWN", "is down");
        lacks(kha.plan(CLUSTER).problems(), "restore", "is down");
        refuseLogin("h3");
        verified(CLUSTER, "UNKNOWN", "cause: h1, h2, h3: kha cannot log in");
        lacks(kha.plan(CLUSTER).problems(), "restore");
    }

    @Test
    void aMasterThatHasYetToJoinIsOneFinding_andNoMember() {
        var replaced = CLUSTER.with(c -> c.masters(hosts(2, 3, 5)).leaving(hosts(1)));
        fleet.crash(fleet.host("h1"));
        var report = verified(replaced, "2 of 3 etcd members are known");
        var ofNew = report.findings().stream().filter(it -> it.host().equals("h5"));
        assertEquals(List.of("nodes/healthy"), ofNew.map(Diagnostic::check).toList(), report::toString);
        var margin = report.diagnostics().stream().filter(it -> it.what().startsWith("one more failure"));
        assertEquals(
                List.of(ErrorCode.ETCD_PROBLEM), margin.map(Diagnostic::code).toList());
    }

    @Test
    void aMemberThatIsAlreadyLeavingOnlyNeedsAnApply() {
        var replaced = CLUSTER.with(c -> c.masters(hosts(2, 3, 5)).leaving(hosts(1)));
        var findings = verified(replaced).findings();
        says(findings, "the etcd members of leaving hosts still count for the quorum: [h1]");
        lacks(findings, "first fix", "name them in", "other cluster");
        kha.apply(kha.plan(replaced)).orThrow();
        assertEquals(List.of(), kha.verify(replaced).findings());
    }

    @Test
    void membersThatAreOnlyDownNeedNoRestore() {
        var grown = CLUSTER.with(c -> c.masters(hosts(1, 2, 3, 5)));
        var etcd = List.of(Restarts.ETCD);
        Restarts.whileDown(FleetParts.of(fleet), Map.of("h1", etcd, "h2", etcd), () -> {
            verified(grown, "API DOWN", "0 of 3 etcd members");
            var problems = kha.plan(grown).problems();
            says(problems, "etcd's data is in place");
            lacks(problems, "restore");
        });
    }

    @Test
    void aFirstBuildThatFailedHasNothingToRestore() {
        var other = CLUSTER.with(c -> c.masters(hosts(5)).workers(List.of()));
        fleet.host("h5").write("/var/lib/kha/cluster", "prod\n");
        for (var file : List.of("/etc/kubernetes/admin.conf", "/etc/kubernetes/kubelet.conf")) {
            fleet.host("h5").write(file, fleet.host("h1").text(file));
        }
        CLUSTER.hosts().forEach(host -> fleet.crash(fleet.host(host.name())));
        verified(other, "cause: the cluster has not been built");
        says(kha.status(other).health(), "has not been built");
    }

    private static void showsTheDiskOnce(Plan plan) {
        for (var words : List.of("is stalled", "  I/O hangs in etcd", "replace the disk")) {
            assertEquals(
                    1, plan.summary().lines().filter(it -> it.contains(words)).count(), plan::summary);
        }
    }

    private void answer(String name, String probe, CommandAnswer given) {
        kha.close();
        kha = AlteredAnswers.kha(
                fleet,
                (host, read, answer) -> host.equals(name)
                                && read instanceof Read.Command it
                                && it.argv().contains(probe)
                        ? given
                        : answer);
    }

    private void refuseLogin(String host) {
        HostParts.of(fleet.host(host)).refusesLogin = true;
        kha.close(); // it would go on using its connection
        kha = Built.kha(fleet);
    }

    private Report verified(Cluster cluster, String... words) {
        var report = kha.verify(cluster);
        says(report, words);
        lacks(report + " " + report.findings(), "restore", "backup", "kubeadm reset");
        return report;
    }

    private static Fix.Action firstAction(Report report) {
        return report.diagnostics().getFirst().remedies().getFirst().actions().getFirst();
    }

    private void run(String host, String command) {
        var parts = FleetParts.of(fleet);
        parts.changing(() -> assertTrue(parts.runProgram(fleet.host(host), List.of(command.split(" ", -1)), new byte[0])
                .ok()));
    }

    private static List<Host> hosts(int... numbers) {
        return IntStream.of(numbers).mapToObj(i -> HOSTS.get(i - 1)).toList();
    }

    private static void says(Object said, String... words) {
        Stream.of(words).forEach(word -> assertTrue(said.toString().contains(word), () -> word + " in " + said));
    }

    private static void lacks(Object said, String... words) {
        Stream.of(words).forEach(word -> assertFalse(said.toString().contains(word), () -> word + " in " + said));
    }
}
