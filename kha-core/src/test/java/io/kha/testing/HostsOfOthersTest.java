package io.kha.testing;

import static org.junit.jupiter.api.Assertions.*;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Programs;
import io.kha.transport.Op;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Hosts on which others have left or set something: what kha does there holds after the next boot too. */
class HostsOfOthersTest {
    private static final String NAME = "ip-10-0-0-1";
    private static final String REPOSITORY = "https://packages.example.org/k8s/";
    private final Lab lab = new Lab(
            Cluster.of(
                    "prod",
                    c -> c.kubernetes("1.36.2")
                            .masters("10.0.0.1")
                            .network(Cni.bridge("10.244.0.0/16"))
                            .programs(
                                    Programs.apt(
                                            a -> a.uri(REPOSITORY)
                                                    .key(
                                                            "-----BEGIN PGP PUBLIC KEY BLOCK-----\n\nabc\n-----END PGP PUBLIC KEY BLOCK-----\n")))));
    private final SimulatedHost host = lab.fleet.host(NAME);

    @Test
    void aHostOfTheRhelFamily_isBuiltByDnf() {
        host.write("/etc/os-release", "ID=\"rocky\"\nID_LIKE=\"rhel centos fedora\"\nVERSION_ID=\"9.6\"\n");
        host.install("etcd", "*"); // RHEL has none
        built();
        boot();
        lab.isDone();
        assertTrue(host.text("/etc/yum.repos.d/kha-kubernetes.repo").contains("baseurl=" + REPOSITORY + "\n"));
        assertFalse(host.file("/etc/apt/sources.list.d/kha-kubernetes.list").exists());
    }

    private void built() {
        assertEquals(List.of(), lab.plan().errors());
        lab.apply().orThrow();
        lab.isDone();
    }

    private void boot() {
        lab.fleet.crash(host);
        lab.fleet.boot(host);
    }

    @Test
    void whatALaterFileTurnsOff_isOnAfterABoot() {
        host.write("/etc/sysctl.d/99-hardening.conf", "net.ipv4.ip_forward = 0\nnet.ipv4.conf.all.forwarding = 0\n");
        built();
        boot();
        assertEquals("1", host.sysctl("net.ipv4.ip_forward"));
        assertEquals("1", host.sysctl("net.ipv4.conf.default.forwarding"));
        lab.isDone();
    }

    @Test
    void aServiceThatTurnsSwapOn_isOffAfterABoot() {
        turnsSwapOn("zram-tools", "zramswap");
        built();
        boot();
        assertEquals(1, host.text("/proc/swaps").lines().count());
        assertTrue(host.unit("kubelet.service").isActive());
        lab.isDone();
    }

    @Test
    void whateverTurnsSwapOn_theKubeletStarts() {
        turnsSwapOn("waagent", "waagent");
        built();
        boot();
        assertEquals(2, host.text("/proc/swaps").lines().count());
        assertTrue(host.unit("kubelet.service").isActive());
        assertTrue(lab.plan().diff().contains("run swapoff -a"));
    }

    private void turnsSwapOn(String name, String program) {
        lab.fleet.repository(
                name, "1", List.of("/usr/sbin/" + program), program + ".service", "/usr/sbin/" + program + " start");
        lab.fleet.daemon(program, new Daemon() {
            @Override
            public void started(SimulatedHost host, Launch launch) {
                host.write("/proc/swaps", "Filename Type Size Used Priority\n/dev/zram0 partition 1048572 0 100\n");
            }

            @Override
            public State state(SimulatedHost host, Launch launch) {
                return State.ACTIVE;
            }
        });
        host.install(name, "*");
        host.link("/etc/systemd/system/multi-user.target.wants/" + program + ".service", "x");
        host.start(program + ".service");
    }

    @Test
    void aContainerdOfDocker_isRefusedInThePlan() {
        host.write("/etc/containerd/config.toml", "\ndisabled_plugins = [\"cri\"]\n");
        host.install("containerd", "*");
        host.start("containerd.service");
        var said = lab.plan().errors().toString();
        assertTrue(said.contains("plugin cri is disabled (/etc/containerd/config.toml, line 2)"), said);
    }

    @Test
    void whatAnEarlierNetworkHasLeft_isFoundInThePlan() {
        host.write("/sys/class/net/cni0/address", "");
        host.write("/etc/cni/net.d/10-calico.conflist", "{}");
        assertNotEquals(List.of(), lab.plan().errors());
        host.delete("/etc/cni/net.d/10-calico.conflist");
        built();
        assertEquals(List.of(), host.below("/sys/class/net"));
    }

    @Test
    void cloudInitWritesTheNamesAgain() {
        var template = "/etc/cloud/templates/hosts.debian.tmpl";
        host.write("/etc/hosts", "# Your system has configured 'manage_etc_hosts' as True.\n127.0.0.1 localhost\n");
        host.write(template, host.text("/etc/hosts"));
        built();
        boot();
        host.write("/etc/hosts", host.text(template));
        lab.isDone();
    }

    @Test
    void theRepositoryThatAHostHas_isUsedWithItsKey() {
        host.write(
                "/etc/apt/sources.list.d/kubernetes.list",
                "deb [signed-by=/etc/apt/keyrings/kubernetes-apt-keyring.gpg] " + REPOSITORY + " /\n");
        built();
        assertFalse(host.file("/etc/apt/sources.list.d/kha-kubernetes.list").exists());
        host.install("curl", "*");
    }

    @Test
    void aListThatAptRefuses_isTakenBack() throws Exception {
        var sim = new Sim();
        var own = "/etc/apt/sources.list.d/kha-kubernetes.list";
        sim.host.write("/etc/apt/sources.list.d/a.list", "deb [signed-by=/a.gpg] " + REPOSITORY + " /\n");
        sim.host.write(own, "deb [signed-by=/b.gpg] " + REPOSITORY + " /\n");
        var refused = sim.run(new Op.Install(Map.of("curl", "*"), false, own));
        assertTrue(refused.err().contains("Conflicting values set for option Signed-By"), refused::err);
        assertFalse(sim.host.file(own).exists());
        assertEquals(0, sim.run(new Op.Install(Map.of("curl", "*"), false)).exit());
    }
}
