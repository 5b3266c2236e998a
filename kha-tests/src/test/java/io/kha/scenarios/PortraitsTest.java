package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static io.kha.fixtures.Texts.lacks;
import static io.kha.fixtures.Texts.says;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Absent;
import io.kha.Cluster;
import io.kha.Definition;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Programs;
import io.kha.fixtures.SlowAfterFirstCase;
import io.kha.fixtures.TakesTurns;
import io.kha.testing.Executed;
import io.kha.testing.Program;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import io.kha.transport.Connection;
import io.kha.transport.ForwardingTransport;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The tutorial's cluster on the machines that installers and cloud images leave. */
class PortraitsTest {
    private static final Cluster TUTORIAL = Definition.parse("""
            name: prod
            kubernetes: 1.35.8
            masters: [10.0.0.11, 10.0.0.12, 10.0.0.13]
            workers: [10.0.0.21, 10.0.0.22]
            endpoint: {vip: 10.0.0.10}
            network: {bridge: 10.244.0.0/16}
            """);
    private static final Cluster SMALL = Definition.parse("""
            name: prod
            kubernetes: 1.35.8
            masters: [10.0.0.11]
            workers: [10.0.0.21]
            endpoint: nodeProxy
            network: {bridge: 10.244.0.0/16}
            """);
    private static final String DROP_IN = "/etc/systemd/system/kubelet.service.d/20-kha-swap.conf";

    private Cluster cluster;
    private SimulatedFleet fleet;
    private Kha kha;
    private SimulatedHost master;
    private SimulatedHost worker;

    private void fresh(Cluster defined, String portrait) {
        cluster = defined;
        fleet = SimulatedFleet.of(cluster);
        fleet.hosts().forEach(host -> host.portrait(portrait));
        master = fleet.host("ip-10-0-0-11");
        worker = fleet.host("ip-10-0-0-21");
        kha = Built.kha(fleet);
    }

    @AfterEach
    void close() {
        kha.close();
    }

    private void apply() {
        kha.apply(confirmed(kha.plan(cluster))).orThrow();
    }

    private void reboot() {
        fleet.hosts().forEach(fleet::crash);
        fleet.hosts().forEach(fleet::boot);
    }

    private void isDoneAfterABoot() {
        reboot();
        var plan = kha.plan(cluster);
        assertTrue(plan.isEmpty(), plan::diff);
        assertEquals(List.of(), plan.problems());
        assertEquals(List.of(), kha.verify(cluster).findings());
    }

    private static boolean swaps(SimulatedHost host) {
        return host.text("/proc/swaps").lines().count() > 1;
    }

    /** Every host has a disk of so many GiB, of which so many MiB are free, for the folders that begin with a path. */
    private void disk(String mount, int gib, int freeMib) {
        fleet.program(
                "df",
                (_, argv, _) -> Program.ok(argv.stream()
                        .skip(2)
                        .map(folder -> folder.startsWith(mount)
                                ? "/dev/vdb " + (gib << 20) + " 1 " + (freeMib << 10) + " 90% " + mount + "\n"
                                : "/dev/vda1 40000000 1 36000000 10% /\n")
                        .collect(Collectors.joining(
                                "", "Filesystem 1024-blocks Used Available Capacity Mounted on\n", ""))));
    }

    @SlowAfterFirstCase
    @ParameterizedTest
    @MethodSource("io.kha.testing.SimulatedFleet#portraits")
    @TakesTurns
    void isBuiltAndRebooted(String portrait) {
        fresh(TUTORIAL, portrait);
        assertEquals(portrait.endsWith("-installer"), swaps(worker));
        var plan = kha.plan(cluster);
        var problems = plan.problems().stream().map(Diagnostic::what).distinct().toList();
        assertEquals(
                portrait.startsWith("amazon")
                        ? List.of(
                                "only 6500 MiB are free on /, where the node keeps its images, which leaves little space for the images of your pods and of upgrades")
                        : List.of(),
                problems);
        kha.apply(plan).orThrow();
        isDoneAfterABoot();
        assertFalse(swaps(worker));
    }

    @SlowAfterFirstCase
    @ParameterizedTest
    @CsvSource({"ubuntu-24.04,ubuntu", "debian-13,debian", "rocky-10,rocky", "amazon-2023,ec2-user"})
    void aCloudImageAsksForItsUser(String image, String user) {
        fresh(SMALL.with(c -> c.ssh(s -> s.user("root"))), image + "-cloud");
        var remedy = ".ssh(s -> s.user(\"" + user + "\"))";
        var errors = kha.plan(cluster).errors();
        assertEquals(
                List.of(master.name(), worker.name()),
                errors.stream().map(Diagnostic::where).toList());
        errors.forEach(it -> says(it.remedy(), remedy));
        says(kha.checkHosts(cluster), remedy);
        says(kha.verify(cluster), remedy);
        var access = assertThrows(KhaException.class, () -> kha.access(cluster));
        says(access.diagnostics(), remedy);
        lacks(access + " " + access.diagnostics(), "answer", "reachable");
        lacks(assertThrows(KhaException.class, () -> kha.snapshots(cluster)), "answer", "reachable");
        var asRoot = new ForwardingTransport(fleet) {
            @Override
            public Connection connect(Host host, Cluster of) throws InterruptedException {
                return super.connect(host, cluster);
            }
        };
        try (var other = Kha.over(asRoot)) {
            var adoption = assertThrows(
                    KhaException.class, () -> other.adopt(cluster.masters().getFirst()));
            says(adoption.diagnostics(), "asks for the SSH user " + user, remedy);
            lacks(adoption + " " + adoption.diagnostics(), "answer");
        }

        assertEquals(List.of(), kha.plan(SMALL).errors(), "a program may give its user to the transport");
        assertEquals(
                List.of(), kha.plan(cluster.with(c -> c.ssh(s -> s.user(user)))).errors());
        fleet.hosts().forEach(host -> host.delete("/root/.ssh/authorized_keys"));
        assertEquals(List.of(), kha.plan(cluster).errors());
    }

    @Test
    void aMasterThatRefusesTheLogin_isTheOnlyError() {
        fresh(SMALL.with(c -> c.ssh(s -> s.user("root"))), "debian-13-cloud");
        worker.delete("/root/.ssh/authorized_keys");
        var errors = kha.plan(cluster).errors();
        assertEquals(
                List.of(master.name()), errors.stream().map(Diagnostic::where).toList(), errors::toString);
        says(kha.plan(cluster, Absent.hosts(master.name())).errors(), "first fix the SSH login");
    }

    @Test
    void oneOfThreeBareMastersThatRefusesTheLogin_isTheOnlyError_andNoCaIsMade() {
        fresh(TUTORIAL.with(c -> c.ssh(s -> s.user("root"))), "debian-13-cloud");
        var others = fleet.hosts().stream().filter(it -> !it.equals(master)).toList();
        others.forEach(it -> it.delete("/root/.ssh/authorized_keys"));
        var plan = kha.plan(cluster);
        var errors = plan.errors();
        assertEquals(
                List.of(master.name()), errors.stream().map(Diagnostic::where).toList(), errors::toString);
        assertThrows(KhaException.class, () -> kha.apply(plan).orThrow());

        var without = kha.plan(cluster, Absent.hosts(master.name()));
        says(without.errors(), "/etc/kubernetes/pki/ca.crt", "first fix the SSH login");
        assertThrows(KhaException.class, () -> kha.apply(without).orThrow());
        others.forEach(it -> assertFalse(it.file("/etc/kubernetes/pki/ca.key").exists()));
    }

    @Test
    void aClusterWhoseSwapWasOnlyTakenOutOfFstab_isMendedWithoutARestart() {
        fresh(SMALL, "debian-13-installer");
        apply();
        for (var host : List.of(master, worker)) {
            host.delete(DROP_IN);
            host.delete("/etc/systemd/system/swap.target");
            host.delete("/run/systemd/generator");
        }
        fleet.crash(worker);
        fleet.boot(worker);
        assertTrue(swaps(worker), "systemd finds the partition by its type");
        assertFalse(worker.unit("kubelet.service").isActive());

        fleet.forget();
        apply();
        assertEquals(
                List.of("systemd: mask swap.target", "write " + DROP_IN + " 0644", "systemd: reload kubelet.service"),
                fleet.log(master.name()).stream()
                        .map(Executed::what)
                        .filter(op -> !op.contains("/var/lib/kha/"))
                        .toList());
        reboot();
        assertTrue(kha.plan(cluster).isEmpty());
        assertTrue(worker.unit("kubelet.service").isActive());
        assertFalse(swaps(master) || swaps(worker));
    }

    @Tag("slow")
    @Test
    void swapThatTheUserHasTurnedOffByHand_staysOff() {
        fresh(SMALL, "debian-12-installer");
        worker.write("/etc/fstab", "/dev/vda2 / ext4 defaults 0 1\n");
        worker.write("/proc/swaps", "Filename\n");
        apply();
        isDoneAfterABoot();
    }

    @Tag("slow")
    @Test
    void zramAndAUnitStayOff_andASmallWorkerIsNamed() {
        fresh(SMALL, "amazon-2023-cloud");
        worker.write("/proc/meminfo", "MemTotal: 716800 kB\n");
        master.write("/etc/systemd/system/spare.swap", "[Swap]\nWhat=/spare\n");
        master.link("/etc/systemd/system/swap.target.wants/spare.swap", "../spare.swap");
        reboot();
        assertTrue(swaps(worker) && swaps(master));
        says(
                kha.plan(cluster).problems(),
                "ip-10-0-0-21: the host has 700 MiB of memory, but a worker should have 850");
        apply();
        isDoneAfterABoot();
    }

    @Test
    void cloudInitGivesAnotherHostName_andAResetLeavesItsTemplate() {
        fresh(SMALL, "rocky-10-cloud");
        var template = "/etc/cloud/templates/hosts.redhat.tmpl";
        var before = worker.text(template);
        assertThrows(IllegalArgumentException.class, () -> worker.portrait("rocky-7-cloud"));
        apply();
        assertEquals(
                "6.12.0-124.8.1.el10_1.x86_64",
                worker.installed("kernel-modules-extra").version());
        worker.write("/etc/cloud/cloud.cfg.d/99-name.cfg", "hostname: web\n");
        isDoneAfterABoot();
        assertEquals("web", worker.sysctl("kernel.hostname"));
        says(worker.text("/etc/hosts"), "127.0.0.1 web web\n");
        says(worker.text("/etc/hosts"), "10.0.0.11 ip-10-0-0-11\n");

        kha.apply(kha.planReset(cluster)).orThrow();
        assertEquals(before, worker.text(template));
    }

    @Tag("slow")
    @Test
    void firewalldTrustsTheHostsUntilTheirReset() {
        fresh(SMALL, "rocky-9-installer");
        apply();
        isDoneAfterABoot();
        says(master.text("/etc/firewalld/zones/trusted.xml"), "10.0.0.21");
        kha.apply(kha.planReset(cluster)).orThrow();
        assertEquals("", master.text("/etc/firewalld/zones/trusted.xml"));
    }

    @Test
    void appArmorsRestrictionIsLifted_onlyWhileContainerdNeedsThat() {
        var restriction = "kernel.apparmor_restrict_unprivileged_unconfined";
        fresh(SMALL, "ubuntu-26.04-cloud");
        assertEquals(List.of(), kha.plan(cluster).problems());
        apply();
        assertEquals("1", worker.sysctl(restriction));
        kha.close();

        fresh(SMALL.with(c -> c.downloads(d -> d.version("containerd", "2.4.2"))), "ubuntu-26.04-cloud");
        says(kha.plan(cluster).summary(), "AppArmor");
        apply();
        isDoneAfterABoot();
        assertEquals("0", worker.sysctl(restriction));

        cluster = SMALL;
        says(kha.plan(cluster).problems(), "vulnerabilities that are fixed in 2.4.4");
        cluster = SMALL.with(c -> c.downloads(d -> d.version("containerd", "2.4.4")));
        apply();
        apply();
        assertEquals("0", worker.sysctl(restriction), "the kernel still has the old profile");
        isDoneAfterABoot();
        assertEquals("1", worker.sysctl(restriction));
    }

    @ParameterizedTest
    @CsvSource({"2.2.2-0ubuntu1, 0", "2.3.8-0ubuntu1, 1"})
    void aContainerdThatAptIsToInstallDecidesAboutAppArmor(String offered, String restricted) {
        fresh(
                SMALL.with(c -> c.programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s")))),
                "ubuntu-26.04-cloud");
        var programs = List.of("/usr/bin/containerd", "/usr/bin/ctr");
        fleet.repository("containerd", offered, programs, "containerd.service", programs.getFirst());
        assertEquals(
                restricted.equals("0"), kha.plan(cluster).problems().toString().contains("kha lifts AppArmor"));
        apply();
        assertEquals(restricted, worker.sysctl("kernel.apparmor_restrict_unprivileged_unconfined"));
        isDoneAfterABoot();
    }

    @Test
    void twoGibBesideACrashKernel_areRefused() {
        fresh(TUTORIAL, "ubuntu-26.04-installer");
        fleet.hosts().forEach(host -> host.write("/proc/meminfo", "MemTotal: 1632256 kB\n"));
        var errors = kha.plan(cluster).errors();
        assertEquals(3, errors.size(), errors::toString);
        says(errors, "1594 MiB of memory, after 320 were reserved for a crash kernel");
    }

    @Test
    void aSmallDiskCountsBeforeTheBuild_andLaterOnlyForVerify() {
        fresh(SMALL, "debian-13-cloud");
        disk("/srv", 3, 1000);
        assertEquals(List.of(), kha.plan(cluster).problems());
        var moved = cluster.with(c -> c.system(s -> s.containerd(d -> d.root("/srv/images"))));
        says(kha.plan(moved).errors(), "only 1000 MiB are free on /srv");
        disk("/", 3, 300);
        says(kha.plan(cluster).errors(), "only 300 MiB are free on /, but a new node needs 2048");
        disk("/", 200, 20_000);
        says(kha.plan(cluster).problems(), "the kubelet evicts pods once less than 15% are free");
        apply();
        disk("/", 3, 300);
        isDoneAfterABoot();

        for (var folder : List.of("/var/lib/containerd", "/var/lib/kubelet", "/var/lib/etcd")) {
            disk(folder, 3, 103);
            assertEquals(List.of(), kha.plan(cluster).problems());
            says(kha.verify(cluster).findings(), "host/fit ip-10-0-0-11: only 103 MiB are free on " + folder);
        }
    }
}
