package io.kha.scenarios;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kha.Binaries;
import io.kha.Cni;
import io.kha.ConfigFile;
import io.kha.Etcd;
import io.kha.HttpProxy;
import io.kha.Kubeadm;
import io.kha.Pool;
import io.kha.Programs;
import io.kha.Secret;
import io.kha.fixtures.SigningKey;
import io.kha.testing.Daemon;
import io.kha.testing.Program;
import io.kha.testing.SimulatedHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.Test;

/** Recorded plans for what hosts have and need: their system, runtime and programs. */
class RecordedHostPlansTest extends WithRecordedPlans {
    private static void firewalld(SimulatedHost host) {
        host.fleet().daemon("firewalld", (_, _) -> Daemon.State.ACTIVE);
        host.write("/usr/sbin/firewalld", "0755", "root:root", new byte[0]);
        host.write("/etc/systemd/system/firewalld.service", "[Service]\nExecStart=/usr/sbin/firewalld\n");
        host.start("firewalld.service");
    }

    private Path archive(String image) throws IOException {
        var path = folder.resolve("images.tar");
        var manifest = "[{\"Config\":\"c.json\",\"RepoTags\":[\"" + image + "\"],\"Layers\":[]}]";
        try (var tar = new TarArchiveOutputStream(Files.newOutputStream(path))) {
            for (var file : List.of(
                    Map.entry("manifest.json", manifest), Map.entry("c.json", "{\"architecture\":\"amd64\"}"))) {
                var entry = new TarArchiveEntry(file.getKey());
                entry.setSize(file.getValue().length());
                entry.setModTime(0);
                tar.putArchiveEntry(entry);
                tar.write(file.getValue().getBytes(UTF_8));
                tar.closeArchiveEntry();
            }
        }
        return path;
    }

    @Test
    void hostThatOthersHaveSetUp() throws IOException {
        var host = fleet.host("m1");
        host.write("/etc/os-release", ROCKY);
        host.write("/sys/fs/selinux/enforce", "1");
        host.write("/etc/selinux/config", "SELINUX=enforcing\n");
        host.write("/usr/lib/systemd/system/NetworkManager.service", "[Service]\nExecStart=/usr/bin/true\n");
        host.start("NetworkManager.service");
        host.write("/etc/fstab", "/swap none swap sw 0 0\n");
        host.write("/proc/swaps", "Filename Type Size Used Priority\n/swap file 1024 0 -2\n");
        firewalld(host);
        host.write("/etc/yum.repos.d/rocky.repo", "[baseos]\n");
        for (var name : "kubeadm kubelet kubectl cni/bridge cni/host-local cni/loopback cni/portmap".split(" ")) {
            write("programs/" + name, "#!/bin/sh\n# " + name + "\n");
        }
        var images = archive("registry.k8s.io/pause:3.10.1");
        record(
                "bring-up from files",
                planWith(c -> c.workers(List.of())
                        .etcd(Etcd.stacked())
                        .programs(Programs.folder(folder.resolve("programs")))
                        .kubeadm(k -> k.certificatesDir("/etc/kubernetes/ssl").timeout(Duration.ofMinutes(15)))
                        .images(i -> i.archives(images).login("registry.example.org", "ops", Secret.of("password")))
                        .system(s -> s.selinuxPermissive()
                                .repository("rocky.repo", "[baseos]\nbaseurl=https://mirror.example.org/rocky\n")
                                .proxy(HttpProxy.at("http://proxy.example.org:3128")))));
    }

    @Test
    void unfitHosts() {
        refusal("kubernetes/present", planWith(c -> c.programs(Programs.present())));
        refusal(
                "host/address",
                AlteredAnswers.plan(fleet, cluster, (_, text) -> text.replace("10.0.0.11/", "10.0.0.12/")));
        refusal("network/fit", planWith(c -> c.network(Cni.bridge(PODS).mtu(9000))));
        fleet.host("w1").write("/etc/machine-id", fleet.host("m1").text("/etc/machine-id"));
        refusal("host/facts", kha.plan(cluster));
    }

    @Test
    void warningsOfNewHosts() {
        var key = write("kubernetes.asc", SigningKey.EXPIRING.text());
        problems(
                "a signing key ends soon",
                planWith(c -> c.programs(Programs.apt(
                        a -> a.uri("https://packages.example.org/k8s").key(key)))));
        problems(
                "a flag names a missing file",
                planWith(c -> c.kubeadm(k -> k.extraArgs(
                        Kubeadm.Component.APISERVER, Map.of("token-auth-file", "/etc/kubernetes/pki/tokens.csv")))));
        fleet.host("w1").write("/etc/containerd/config.toml", "version = 2\n[plugins.\"io.containerd.grpc.v1.cri\"]\n");
        fleet.program("bash", (host, _, _) -> Program.ok(host.name().equals("m3") ? "" : "10.0.0.3 2379\n"));
        problems(
                "several at once",
                planWith(c -> c.masters(m1, m2, m3)
                        .kubernetes("1.39.0")
                        .programs(Programs.apt(
                                a -> a.uri("https://packages.example.org/k8s").key(key)))
                        .downloads(d -> d.version("containerd", "2.3.90"))
                        .images(i -> i.repository("registry.example.org/k8s"))));
    }

    @Test
    void sentPrograms() {
        running(_ -> {});
        fleet.host("m2").write("/etc/os-release", "ID=debian\nVERSION_ID=\"11\"\n");
        fleet.host("w1").write("/usr/bin/containerd", "containerd 1.5.13");
        record("containerd for a new host", planWith(c -> c.workers(w1, m2).downloads(d -> d)));
        fleet.host("m1").write("/usr/bin/containerd", "containerd 1.5.13");
        fleet.host("w1").write("/etc/default/kubelet", "KUBELET_EXTRA_ARGS=--max-pods=50\n");
        record(
                "an upgrade with a kubelet's own flags",
                planWith(c -> c.kubernetes("1.36.3").downloads(d -> d)));
    }

    @Test
    void filesAndFirewall() {
        running(_ -> {});
        var plain = cluster;
        change("a file", c -> c.system(s -> s.file("/etc/motd.d/cluster", ConfigFile.text("prod\n"))));
        cluster = plain;
        record("the file is dropped", kha.plan(cluster));
        firewalld(fleet.host("m1"));
        fleet.host("m1").write("/etc/firewalld/zones/trusted.xml", "<source address=\"10.0.0.11\"/>\n");
        record("a trusted worker leaves", planWith(c -> c.workers(List.of()).leaving(List.of(w1))));
    }

    @Test
    void hostsForWorkloads() {
        running(_ -> {});
        var plain = cluster;
        var pool = Pool.named("storage").hosts("w1");
        record(
                "pinned CPUs",
                planWith(c -> c.pools(pool.kubelet(Map.of("cpuManagerPolicy", "static", "reservedSystemCPUs", "0")))));
        var storage = pool.system(s -> s.debianPackages("open-iscsi")
                .services("iscsid")
                .modules("iscsi_tcp")
                .sysctl(Map.of("vm.max_map_count", "262144")));
        change("storage", c -> c.pools(storage));
        record("storage is dropped", kha.plan(plain));
        firewalld(fleet.host("w1"));
        record("a port", planWith(c -> c.system(s -> s.ports("443/tcp"))));
    }

    @Test
    void kubeletAndKubeProxyOf2020() {
        running(c -> c.kubernetes("1.19.16"));
        var file = "/var/lib/kubelet/config.yaml";
        var host = fleet.host("w1");
        host.write(file, host.text(file).replaceAll("cgroupDriver: .*\n", "") + "cgroupDriver: cgroupfs\n");
        record("another cgroup driver than Docker", kha.plan(cluster));
        patch(
                "/apis/apps/v1/namespaces/kube-system/daemonsets/kube-proxy",
                "{spec: {template: {spec: {nodeSelector: {team: shop}}}}}");
        problems(
                "new settings of a changed kube-proxy",
                planWith(c -> c.kubeadm(k -> k.kubeProxy(Map.of("mode", "ipvs")))));
    }

    @Test
    void kubeProxyOf2017() {
        record(
                "bring-up",
                planWith(c -> c.kubernetes("1.7.0")
                        .workers(List.of())
                        .kubeadm(k -> k.kubeProxy(Map.of("mode", "iptables")))));
    }

    @Test
    void unitsAndTheirFlags() {
        var units = Binaries.units().environmentFiles().flanneld("0.14.0");
        var programs = programs("1.7.0");
        write("1.7.0/flanneld", "#!/bin/sh\n");
        given(c -> c.kubernetes("1.7.0").programs(programs).binaries(units));
        write("1.7.0/flanneld", "#!/bin/sh\n# a later flanneld\n");
        record("another flanneld", planWith(c -> c.binaries(units.flanneld("0.15.1"))));
        write("1.7.0/flanneld", "#!/bin/sh\n");
        for (var name :
                "kube-apiserver kube-controller-manager kube-scheduler kubelet kube-proxy flanneld".split(" ")) {
            fleet.program(name, (_, _, _) -> Program.failed(2, "unknown flag: --v"));
            fleet.host("m1").delete("/etc/systemd/system/" + name + ".service");
        }
        refusal(
                "binaries/flags-apiserver binaries/flags-controller-manager binaries/flags-scheduler"
                        + " binaries/flags-kubelet binaries/flags-proxy binaries/flags-flanneld",
                kha.plan(cluster));
    }

    @Test
    void settingsOfContainerd() {
        running(_ -> {});
        change("a further runtime", c -> c.system(s -> s.containerd(d -> d.runtimes(Map.of("crun", "/usr/bin/crun")))));
        refusal("runtime/settings", planWith(c -> c.system(s -> s.containerd(d -> d.root("/data/containerd")))));
    }

    @Test
    void outsideAuthority() {
        var signed = folder.resolve("signed");
        Stream.of("cluster", "etcd", "front-proxy")
                .forEach(name -> write(
                        "signed/" + name + "/ca.crt", OutsideEtcd.authority().certificate()));
        cluster = cluster.with(
                c -> c.programs(programs("1.35.6")).binaries(Binaries.units().signedIn(signed)));
        refusal("binaries/signed", kha.plan(cluster));
        use(Internals.requests());
        record("requests", kha.plan(cluster));
    }
}
