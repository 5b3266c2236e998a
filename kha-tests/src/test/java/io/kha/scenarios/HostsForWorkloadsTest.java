package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Hosts;
import io.kha.Kha;
import io.kha.Kubeadm;
import io.kha.OperatingSystem;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.PlannedStep;
import io.kha.Pool;
import io.kha.fixtures.SlowAfterFirstCase;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.recipe.NeededPackages;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.render.KubeletState;
import io.kha.internal.simulation.host.HostParts;
import io.kha.internal.simulation.scripts.RedHatPrograms;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.step.Step;
import io.kha.step.UnknownRead;
import io.kha.testing.Program;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a definition gives hosts for its workloads, and the kubelet's static policies, on simulated hosts with the whole recipe. */
class HostsForWorkloadsTest {
    private static final List<Host> HOSTS = Hosts.range("10.0.0.1", 4);
    private static final Host MASTER = HOSTS.get(0);
    private static final Host FIRST = HOSTS.get(1);
    private static final Host SECOND = HOSTS.get(2);
    private static final Host SPARE = HOSTS.get(3);
    private static final String MAPS = "vm.max_map_count";
    private static final String UDP = "net.netfilter.nf_conntrack_udp_timeout";
    private static final Map<String, Object> PINNED = Map.of("cpuManagerPolicy", "static", "reservedSystemCPUs", "0");
    private static final Pool POOL = Pool.named("own").hosts(List.of(FIRST));
    private static final Pool STORAGE = POOL.system(s -> s.debianPackages("open-iscsi")
            .rhelPackages("iscsi-initiator-utils")
            .services("iscsid")
            .modules("iscsi_tcp")
            .sysctl(Map.of(MAPS, "262144", UDP, "45", "vm.overcommit_memory", "1"))
            .ports("3260/tcp"));

    @TempDir
    private Path folder;

    private SimulatedFleet fleet;
    private Kha kha;
    private Cluster cluster;

    @AfterEach
    void close() {
        kha.close();
    }

    private void given(Layout layout) {
        var small = layout.cluster(folder).with(c -> c.masters(MASTER).workers(FIRST, SECOND));
        cluster = layout == Layout.BINARIES ? small.with(c -> c.programs(Built.PROGRAMS)) : small;
        fleet = Built.fleet(cluster, HOSTS);
        kha = Built.kha(fleet);
    }

    private SimulatedHost on(Host host) {
        return fleet.host(host.name());
    }

    private void reboot(Host host) {
        fleet.crash(on(host));
        fleet.boot(on(host));
    }

    private static void says(Object said, String... words) {
        Stream.of(words).forEach(word -> assertTrue(said.toString().contains(word), said::toString));
    }

    private void storesData(Host host) {
        assertTrue(on(host).unit("iscsid.service").isActive());
        assertTrue(HostParts.of(on(host)).kernel.modules().contains("iscsi_tcp"));
        assertEquals(List.of("262144", "45"), List.of(on(host).sysctl(MAPS), on(host).sysctl(UDP)));
    }

    private List<String> ownFiles(Host host) {
        return Stream.of("/etc", "/var/lib/kha")
                .flatMap(top -> on(host).below(top).stream())
                .filter(path -> path.contains("kha-system") || path.contains("sysctl-found"))
                .toList();
    }

    @Test
    void aPlanNamesNewNodesOnWhichDebiansSelinuxStopsTheKubelet() {
        given(Layout.STACKED);
        Stream.of(FIRST, SPARE).forEach(host -> on(host).write("/sys/fs/selinux/enforce", "1"));
        var larger = cluster.with(c -> c.workers(FIRST, SECOND, SPARE));
        assertEquals(List.of(SPARE.name()), warnedOfSelinux(larger));
        assertEquals(List.of(), warnedOfSelinux(larger.with(c -> c.system(s -> s.selinuxPermissive()))));
        on(SPARE).write("/etc/os-release", "ID=rocky\nVERSION_ID=9.6\n");
        assertEquals(List.of(), warnedOfSelinux(larger));
    }

    private List<String> warnedOfSelinux(Cluster defined) {
        return kha.plan(defined).problems().stream()
                .filter(problem -> problem.remedy().contains("selinuxPermissive"))
                .map(problem -> problem.where())
                .toList();
    }

    @SlowAfterFirstCase
    @ParameterizedTest
    @EnumSource(names = {"STACKED", "BINARIES"})
    @TakesTurns
    void aPoolsSystemHoldsAndFollowsItsHosts(Layout layout) {
        given(layout);
        on(FIRST).sysctl(MAPS, "70000");
        on(SPARE).write("/etc/os-release", "ID=rocky\nVERSION_ID=9.6\n");
        var stored = cluster.with(c -> c.pools(STORAGE.hosts(List.of(FIRST, SPARE))));
        Converged.to(kha, stored);
        assertTrue(on(FIRST).installed("open-iscsi").installed());
        assertTrue(on(SPARE).installed("iscsi-initiator-utils").installed());
        assertFalse(on(SECOND).installed("open-iscsi").installed());
        assertEquals(4, kha.plan(stored).executions());
        reboot(FIRST);
        storesData(FIRST);
        storesData(SPARE);
        Converged.check(kha, stored);

        on(FIRST).sysctl(MAPS, "1");
        on(FIRST).stop("iscsid.service");
        on(FIRST).delete("/etc/modules-load.d/kha-system.conf");
        says(
                kha.verify(stored).findings(),
                MAPS + " is 1, not 262144",
                "iscsid.service does not run",
                "a boot would not load");
        Converged.to(kha, stored);

        var moved = cluster.with(c -> c.pools(STORAGE.hosts(List.of(SECOND, SPARE))));
        Converged.stumblingEverywhere(kha, fleet, kha.plan(moved), _ -> true);
        Converged.check(kha, moved);
        storesData(SECOND);
        assertEquals("70000", on(FIRST).sysctl(MAPS));
        assertEquals("1", on(FIRST).sysctl("vm.overcommit_memory"), "the kubelet needs it");
        assertTrue(on(FIRST).unit("iscsid.service").isActive(), "volumes may still need it");
        assertEquals(List.of(), ownFiles(FIRST));
    }

    @Test
    void aTestCanGiveASimulatedKernelAFurtherSetting() {
        given(Layout.STACKED);
        var name = "net.core.rmem_max";
        var tuned = cluster.with(c -> c.pools(POOL.system(s -> s.sysctl(Map.of(name, "16777216")))));
        says(kha.plan(tuned).errors(), "the kernel has no setting " + name);
        on(FIRST).sysctl(name, "212992");
        Converged.to(kha, tuned);
        reboot(FIRST);
        assertEquals("16777216", on(FIRST).sysctl(name));
    }

    @Test
    void aResetTakesItBack() {
        given(Layout.STACKED);
        var stored = cluster.with(c -> c.pools(STORAGE));
        Converged.to(kha, stored);
        assertEquals(3, ownFiles(FIRST).size());
        kha.apply(kha.planReset(cluster)).orThrow();
        assertEquals(List.of(), ownFiles(FIRST));
        assertEquals("65530", on(FIRST).sysctl(MAPS));
        assertTrue(NeededPackages.byFamily(stored).get("rhel").containsKey("iscsi-initiator-utils"));
        assertFalse(NeededPackages.byFamily(stored).get("rhel").containsKey("open-iscsi"));
    }

    @Test
    void aOneshotRunsOnceInEachBoot() {
        given(Layout.STACKED);
        on(FIRST)
                .write(
                        "/etc/systemd/system/tune.service",
                        "[Service]\nType=oneshot\nExecStart=/usr/bin/tune\n[Install]\nWantedBy=multi-user.target\n");
        var runs = new AtomicInteger();
        fleet.program("tune", (_, _, _) -> Program.ok("run " + runs.incrementAndGet()));
        var tuned = cluster.with(c -> c.pools(POOL.system(s -> s.services("tune"))));
        Converged.to(kha, tuned);
        assertEquals(1, runs.get());
        reboot(FIRST);
        Converged.check(kha, tuned);
        assertEquals(2, runs.get());
    }

    @Test
    void firewalldHasItsRulesWhenItStarts() {
        given(Layout.STACKED);
        on(FIRST)
                .write(
                        "/etc/systemd/system/firewalld.service",
                        "[Service]\nType=oneshot\nRemainAfterExit=yes\nExecStart=/usr/bin/firewalld\n[Install]\nWantedBy=multi-user.target\n");
        Stream.of("firewall-cmd", "firewall-offline-cmd")
                .forEach(name -> on(FIRST).write("/usr/bin/" + name, "0755", "root:root", new byte[0]));
        RedHatPrograms.register(fleet);
        var trusted = new StringBuilder();
        fleet.program("firewalld", (host, _, _) -> {
            trusted.append(host.text("/etc/firewalld/zones/trusted.xml"));
            return Program.ok("");
        });
        Converged.to(
                kha,
                cluster.with(
                        c -> c.pools(POOL.system(s -> s.services("firewalld").ports("443/tcp")))));
        says(trusted, MASTER.address(), SECOND.address(), cluster.network().podSubnet());
        says(on(FIRST).text("/etc/firewalld/zones/public.xml"), "443");
        says(plan(s -> s.services("firewalld")).summary(), "closes the port 443/tcp in the firewall of ");
    }

    private Plan plan(UnaryOperator<OperatingSystem> system) {
        return kha.plan(cluster.with(c -> c.pools(POOL.system(system))));
    }

    @Test
    void whatDoesNotExistIsNamedAndCanBeDropped() {
        given(Layout.STACKED);
        says(plan(s -> s.modules("iscsi_tpc")).errors(), "the running kernel has no module iscsi_tpc");
        says(plan(s -> s.services("iscsi-d")).errors(), "the host has no unit iscsi-d.service");
        var noPackage = kha.apply(plan(s -> s.packages("nfs-comon")));
        says(assertInstanceOf(Outcome.Failed.class, noPackage), "Unable to locate package nfs-comon");
        var mayCome = plan(s -> s.modules("nfs").sysctl(Map.of("fs.nfs.typo", "1")));
        says(mayCome.problems(), "the kernel does not have fs.nfs.typo yet");
        says(assertInstanceOf(Outcome.Failed.class, kha.apply(mayCome)), "no setting /proc/sys/fs/nfs/typo");
        Converged.to(kha, cluster);
        assertEquals(List.of(), ownFiles(FIRST));
    }

    @Test
    void settingsThatTheKernelDoesNotTakeAreRefusedAtOnce() {
        given(Layout.STACKED);
        var range = "net.ipv4.ip_local_port_range";
        var typos = Map.of("vm.max_map_cont", "1", "fs.inotify.max_user_instance", "1", range, "1024-65000");
        var wrong = cluster.with(c -> c.pools(POOL.system(s -> s.modules("nfs").sysctl(typos))));
        for (var said : List.of(kha.plan(wrong).errors(), kha.verify(wrong).findings())) {
            says(
                    said,
                    "no setting vm.max_map_cont",
                    "no setting fs.inotify.max_user_instance",
                    "such as 32768 60999, not 1024-65000");
        }
        for (var value : List.of("256k", "16MB", "262_144", "010", "1 2")) {
            says(plan(s -> s.sysctl(Map.of(MAPS, value))).errors(), "such as 65530, not " + value);
        }
        says(plan(s -> s.sysctl(Map.of("net.ipv4.conf.cni0.rp_filtr", "0"))).errors(), "no setting");
    }

    @Test
    void anUpdateBringsNoSettingBecauseTheSameKernelRunsOn() {
        given(Layout.STACKED);
        var wrong = cluster.with(c ->
                c.workers(FIRST, SECOND, SPARE).system(s -> s.update().sysctl(Map.of("vm.max_map_cont", "1"))));
        says(kha.plan(wrong).errors(), SPARE.name() + ": the kernel has no setting vm.max_map_cont");
    }

    /** Needs an answer that system/modules changes, so an apply loads the modules before it decides on later steps. */
    private static final class AfterModules implements Step {
        private static final Read.File FILE = Read.secret(Names.SYSTEM_MODULES);

        @Override
        public String id() {
            return "own/after-modules";
        }

        @Override
        public String title() {
            return "the modules are known";
        }

        @Override
        public List<Read<?>> reads(Scope scope) {
            return List.of(FILE);
        }

        @Override
        public Decision decide(Seen seen, Fleet fleet) {
            assertTrue(seen.get(FILE).exists());
            return Decision.satisfied();
        }

        @Override
        public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
            return Decision.satisfied();
        }
    }

    @Test
    void anApplyTakesASettingWhoseModuleItHasJustLoaded() {
        given(Layout.STACKED);
        var recipe = kha.recipe().after("system/modules", new AfterModules(), _ -> List.of(FIRST));
        try (var own = Kha.over(fleet, o -> o.executor(Runnable::run).recipe(recipe))) {
            own.apply(own.plan(cluster.with(c -> c.pools(POOL.system(s -> s.sysctl(Map.of(UDP, "45")))))))
                    .orThrow();
        }
        assertEquals("45", on(FIRST).sysctl(UDP));
    }

    @Test
    void anInterfaceMayComeLaterAndVerifyNamesWhatWasDropped() {
        given(Layout.STACKED);
        var later = "net.ipv4.conf.cni0.rp_filter";
        var early = cluster.with(c -> c.pools(POOL.system(s -> s.sysctl(Map.of(later, "0", UDP, "45")))));
        kha.apply(kha.plan(early)).orThrow();
        says(on(FIRST).text("/etc/sysctl.d/zz-kha-system.conf"), later + " = 0");
        says(kha.plan(early).problems(), "does not have " + later + " yet");
        assertEquals(List.of(), kha.verify(early).findings());
        says(kha.verify(cluster).findings(), "the definition has dropped " + later + ", " + UDP, "no modules");
        Converged.to(kha, cluster);
    }

    /** Applies a definition, and returns the hosts that its plan drains. */
    private List<Host> drained(Cluster wanted) {
        return Converged.to(kha, wanted).steps().stream()
                .filter(step -> step.ops().stream()
                        .anyMatch(op -> op.with().getOrDefault("unit", "").equals("drain")))
                .map(PlannedStep::host)
                .map(wanted::host)
                .toList();
    }

    @SlowAfterFirstCase
    @ParameterizedTest
    @EnumSource(names = {"STACKED", "BINARIES"})
    @TakesTurns
    void staticPoliciesChangeOnDrainedNodes(Layout layout) {
        given(layout);
        var pinned = cluster.with(c -> c.pools(POOL.kubelet(PINNED)));
        assertEquals(List.of(FIRST), drained(pinned));
        says(on(FIRST).text("/var/lib/kubelet/cpu_manager_state"), "static");
        assertFalse(on(FIRST).file(KubeletState.DROP_IN).exists());
        assertEquals(List.of(), drained(pinned.with(c -> c.kubeadm(k -> k.kubelet(Map.of("maxPods", 50))))));
        assertEquals(
                List.of(FIRST),
                drained(pinned.with(c -> c.pools(POOL.kubelet(PINNED).kubeletArgs(Map.of("reserved-cpus", "1")))
                        .kubeadm(k -> k.kubelet(Map.of("maxPods", 50))))));
        // With kubeadm, the worker takes the cluster's changed fields from the master.
        assertEquals(layout == Layout.BINARIES ? List.of(FIRST) : List.of(MASTER, FIRST), drained(cluster));

        var all = cluster.with(c -> c.kubeadm(k -> k.extraArgs(
                Kubeadm.Component.KUBELET,
                Map.of("memory-manager-policy", "Static", "reserved-memory", "0:memory=100Mi"))));
        assertEquals(List.of(MASTER, FIRST, SECOND), drained(all));
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource(names = {"STACKED", "BINARIES"})
    @TakesTurns
    void aChangeOfAllNodesGoesOnAfterEachFailure(Layout layout) {
        given(layout);
        var pinned = cluster.with(c -> c.kubeadm(k -> k.kubelet(PINNED)));
        Converged.stumblingEverywhere(kha, fleet, kha.plan(pinned), _ -> true);
        Converged.check(kha, pinned);
        says(on(SECOND).text("/var/lib/kubelet/cpu_manager_state"), "static");
    }

    @Test
    @Tag("slow")
    @TakesTurns
    void oneOfThreeMastersGoesOnAfterItsRestart() {
        var three = Layout.STACKED.cluster(folder);
        fleet = Built.fleet(three);
        kha = Built.kha(fleet);
        var pinned = three.with(c -> c.pools(Pool.masters().kubelet(PINNED)));
        Converged.stumblingEverywhere(
                kha,
                fleet,
                kha.plan(pinned),
                op -> op instanceof Op.Exec run && run.argv().contains("uncordon"));
        Converged.check(kha, pinned);
    }

    private String errors(Host host, Map<String, Object> fields) {
        return kha.plan(cluster.with(c -> c.pools(POOL.hosts(List.of(host)).kubelet(fields))))
                .errors()
                .toString();
    }

    @Test
    void aPolicyWithWhichNoKubeletStartsIsRefused() {
        given(Layout.STACKED);
        says(errors(FIRST, Map.of("cpuManagerPolicy", "static")), "unless some CPUs are reserved");
        says(
                errors(SPARE, Map.of("cpuManagerPolicy", "static", "kubeReserved", Map.of("cpu", "0m"))),
                "unless some CPUs are reserved");
        says(errors(FIRST, Map.of("memoryManagerPolicy", "Static")), "unless some memory is reserved");
        says(errors(FIRST, Map.of("memoryManagerPolicy", "static")), "Static for memory");
        assertEquals(
                "[]",
                errors(
                        FIRST,
                        Map.of(
                                "cpuManagerPolicy",
                                "static",
                                "systemReserved",
                                Map.of("cpu", "0.5"),
                                "memoryManagerPolicy",
                                "Static",
                                "reservedMemory",
                                List.of(Map.of("numaNode", 0, "limits", Map.of("memory", "100Mi"))))));
    }

    @Test
    void anotherRestartOfTheKubeletComesApart() {
        given(Layout.STACKED);
        says(
                kha.plan(cluster.with(
                                c -> c.kubeadm(k -> k.kubelet(PINNED)).pki(p -> p.kubeletServingCertificates(true))))
                        .errors(),
                "starts the kubelet without a drain");
    }
}
