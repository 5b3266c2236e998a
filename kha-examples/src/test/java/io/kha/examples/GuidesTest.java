package io.kha.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Definition;
import io.kha.Kha;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Engine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The examples for clusters that people built by hand, on hosts in memory. */
class GuidesTest {
    private static final String ROCKY = "ID=\"rocky\"\nID_LIKE=\"rhel centos fedora\"\nVERSION_ID=\"9.6\"\n";
    private static final String NETWORK = """
            apiVersion: apps/v1
            kind: DaemonSet
            metadata: {name: calico-node, namespace: kube-system}
            spec: {template: {spec: {containers: [{name: calico-node, env: [{name: CALICO_IPV4POOL_CIDR, value: x}]}]}}}
            """;

    @Test
    void threeMastersWithAnApplication(@TempDir Path folder) throws Exception {
        Files.writeString(
                folder.resolve("manifest.json"), "[{\"RepoTags\": [\"nginx:1.28\", \"nginx:1.29\"], \"Layers\": []}]");
        var images = folder.resolve("images.tar");
        var tar = new ProcessBuilder("tar", "-cf", images.toString(), "-C", folder.toString(), "manifest.json");
        assertEquals(0, tar.start().waitFor());
        var cluster = ThreeMasters.cluster(images);
        var fleet = SimulatedFleet.of(cluster);
        fleet.hosts().forEach(host -> host.write("/etc/os-release", ROCKY));
        var port = ThreeMasters.run(fleet, cluster);
        assertEquals(11, port.addresses().size());
        cluster.workers()
                .forEach(worker -> assertTrue(fleet.host(worker.name()).hasImage(Engine.DOCKER, "nginx:1.29")));
    }

    @Test
    void oneMasterBehindMirrors(@TempDir Path folder) throws IOException {
        var docker = Files.writeString(folder.resolve("docker-ce.repo"), "[docker-ce-stable]\ngpgcheck=1\n");
        var cluster = BehindMirrors.cluster(docker, Files.writeString(folder.resolve("calico.yaml"), NETWORK));
        var fleet = SimulatedFleet.of(cluster);
        fleet.hosts().forEach(host -> host.write("/etc/os-release", ROCKY));
        assertTrue(cluster.warnings().stream().anyMatch(w -> w.where().equals("serviceSubnet")));
        var command = BehindMirrors.run(fleet, cluster).text().revealText();
        assertTrue(command.startsWith("kubeadm join 10.10.252.215:6443 --token "), command);
        assertEquals(
                "[docker-ce-stable]\ngpgcheck=1\n", fleet.hosts().getFirst().text("/etc/yum.repos.d/docker-ce.repo"));
    }

    @Test
    void theClusterForApplicationsIsValid_alsoWithoutHardening(@TempDir Path folder) throws IOException {
        Files.writeString(
                folder.resolve("local-path-storage.yaml"), "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}");
        var hardened = Files.readString(Path.of("applications.yaml"))
                .replaceAll("manifests: https:\\S*/", "manifests: " + folder + "/");
        var plain = hardened.replace("hardening: cis\n", "");
        assertTrue(Definition.parse(hardened).hardening().isPresent());
        assertTrue(Definition.parse(plain).hardening().isEmpty());
        assertEquals(List.of(), Definition.parse(hardened).warnings());
        assertEquals(List.of(), Definition.parse(plain).warnings());
    }

    @Tag("slow")
    @Test
    void aKubeletThatDidNotComeBackIsMended() {
        var cluster = AfterAReboot.cluster();
        var fleet = SimulatedFleet.of(cluster);
        try (var kha = Kha.over(fleet)) {
            AfterAReboot.run(kha, cluster);
            fleet.hosts().getFirst().stop("kubelet.service");
            assertFalse(kha.verify(cluster).healthy());
            assertEquals(List.of(), AfterAReboot.run(kha, cluster).findings());
        }
    }
}
