package io.kha.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Plan;
import io.kha.Version;
import io.kha.examples.Lab;
import io.kha.internal.simulation.host.HostParts;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Transport;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/** Simulated hosts that start as the lab's do, with small files in the place of its programs and images. */
final class SimulatedLab implements ClusterLife.Machines {
    /** What {@code lab env} says of a lab with one master and two workers. */
    static final Map<String, String> HOSTS = Map.of(
            "LAB_MASTERS", "192.168.60.71",
            "LAB_MASTER_NAMES", "master-1",
            "LAB_WORKERS", "192.168.60.81 192.168.60.82",
            "LAB_WORKER_NAMES", "worker-1 worker-2",
            "LAB_VIP", "192.168.60.80",
            "LAB_INTERFACE", "eth0",
            "LAB_RUNTIME", "containerd");

    private static final String PROGRAMS =
            "kubeadm kubelet kubectl crictl etcd etcdctl cni/bridge cni/host-local cni/loopback cni/portmap";
    private static final String PACKAGES =
            "keepalived nginx-light libnginx-mod-stream haproxy conntrack ethtool socat ebtables ipset ipvsadm"
                    + " iptables nftables openssl curl ca-certificates kmod";

    private final SimulatedFleet fleet;

    private SimulatedLab(List<Host> hosts) {
        fleet = SimulatedFleet.of(hosts);
        for (var host : fleet.hosts()) {
            for (var name : PACKAGES.split(" ")) {
                host.install(name, "*");
            }
        }
    }

    private void installContainerd() {
        for (var host : fleet.hosts()) {
            host.install("containerd", "*");
            host.install("runc", "*");
            host.write("/etc/containerd/config.toml", "version = 3\n");
            host.link(
                    "/etc/systemd/system/multi-user.target.wants/containerd.service",
                    "/usr/lib/systemd/system/containerd.service");
            host.start("containerd.service");
        }
    }

    /** Lives a {@link ClusterLife} on hosts without a container runtime. */
    static Map<String, Plan> life(Cluster first, Cluster next, Path folder) {
        return ClusterLife.live(new SimulatedLab(first.hosts()), first, next, folder.resolve("backup"));
    }

    /** Lives it with {@link ClusterLife#external} on hosts like those of these variables, with its files in the folder. */
    static Map<String, Plan> externalLife(Map<String, String> hosts, Version first, Version next, Path folder)
            throws IOException {
        var cluster = ClusterLife.external(release(hosts, first, folder));
        var machines = new SimulatedLab(cluster.hosts());
        machines.installContainerd();
        return ClusterLife.live(
                machines, cluster, ClusterLife.external(release(hosts, next, folder)), folder.resolve("backup"));
    }

    private static Lab release(Map<String, String> hosts, Version version, Path folder) throws IOException {
        var programs = folder.resolve(version + "/node");
        Files.createDirectories(programs.resolve("cni"));
        for (var name : PROGRAMS.split(" ")) {
            var ofKubernetes = name.startsWith("kube");
            Files.writeString(programs.resolve(name), "#!/bin/sh\n# " + (ofKubernetes ? version : name) + "\n");
        }
        var images = Files.createDirectories(folder.resolve(version + "/images"));
        for (var name : List.of("kube-apiserver", "kube-controller-manager", "kube-scheduler", "kube-proxy")) {
            image(images.resolve(name + ".tar"), "registry.k8s.io/" + name + ":v" + version);
        }
        image(images.resolve("pause.tar"), "registry.k8s.io/pause:3.10");
        image(images.resolve("coredns.tar"), "registry.k8s.io/coredns/coredns:v1.12.0");
        image(images.resolve("busybox.tar"), "kha.lab/busybox:1");
        var env = new HashMap<>(hosts);
        env.putAll(Map.of(
                "LAB_VERSION", version.toString(),
                "LAB_PROGRAMS", programs.toString(),
                "LAB_IMAGES", images.toString()));
        return new Lab(env);
    }

    private static void image(Path file, String name) throws IOException {
        var files = Map.of(
                "manifest.json",
                "[{\"Config\": \"config.json\", \"RepoTags\": [\"" + name + "\"]}]",
                "config.json",
                "{\"architecture\": \"amd64\"}");
        try (var tar = new TarArchiveOutputStream(Files.newOutputStream(file))) {
            for (var each : files.entrySet()) {
                var bytes = each.getValue().getBytes(StandardCharsets.UTF_8);
                var entry = new TarArchiveEntry(each.getKey());
                entry.setSize(bytes.length);
                tar.putArchiveEntry(entry);
                tar.write(bytes);
                tar.closeArchiveEntry();
            }
        }
    }

    @Override
    public Transport transport() {
        return fleet;
    }

    @Override
    public String file(String host, String path) {
        return fleet.host(host).text(path);
    }

    @Override
    public void reboot(List<Host> hosts) {
        hosts.forEach(host -> fleet.crash(fleet.host(host.name())));
        hosts.forEach(host -> fleet.boot(fleet.host(host.name())));
    }

    @Override
    public void isBare(String name) {
        var host = fleet.host(name);
        for (var folder : List.of("/etc/kubernetes", "/etc/kha", "/var/lib/etcd", "/var/lib/kubelet", "/etc/cni")) {
            assertEquals(
                    List.of(),
                    host.below(folder).stream()
                            .filter(path -> host.file(path).isFile())
                            .toList(),
                    name);
        }
        assertEquals(
                List.of("containerd.service"),
                List.copyOf(HostParts.of(host).units.launches().keySet()),
                name);
    }
}
