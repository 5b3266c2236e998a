package io.kha.scenarios;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Binaries;
import io.kha.Cluster;
import io.kha.Definition;
import io.kha.Etcd;
import io.kha.Programs;
import io.kha.fixtures.SlowAfterFirstCase;
import io.kha.fixtures.TakesTurns;
import io.kha.testing.SimulatedFleet;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulated hosts of two architectures, on which a program for the other one does not start. */
class ArchitecturesTest extends WithSnapshots {
    private static final String NODE = "kubeadm kubelet kubectl kube-proxy cni/bridge";
    private static final String ALL = NODE + " kube-apiserver kube-controller-manager kube-scheduler";

    private void write(String path, String architecture, String names) throws IOException {
        for (var name : names.split(" ")) {
            var file = folder.resolve(path.replace("{arch}", architecture)).resolve(name);
            Files.createDirectories(file.getParent());
            var head = "\177ELF\2\1" + "\0".repeat(12) + (char) (architecture.equals("arm64") ? 183 : 62) + "\0";
            Files.writeString(file, head + " " + path.replace("{arch}", architecture) + "\n", ISO_8859_1);
        }
    }

    private Cluster at(String version) throws IOException {
        for (var architecture : List.of("amd64", "arm64")) {
            write(version + "/{arch}", architecture, ALL);
            write("etcd-{arch}", architecture, "etcd etcdctl etcdutl");
        }
        return cluster.with(c -> c.kubernetes(version)
                .programs(Programs.folder(folder.resolve(version + "/{arch}")))
                .etcd(Etcd.external().programs(folder.resolve("etcd-{arch}"))));
    }

    private void startWithArm(int... indexes) {
        start(SimulatedFleet.of(hosts));
        for (int index : indexes) {
            host(index).machine("aarch64");
        }
    }

    private String file(int index, String path) {
        return host(index).text(path).replaceAll("(?s).* ", "").strip();
    }

    /** The master is the one with arm64: a step that does not ask its host would send the files for amd64. */
    @SlowAfterFirstCase
    @ParameterizedTest
    @ValueSource(strings = {"units", "binaries"})
    @TakesTurns
    void eachHostGetsItsOwnThroughAnUpgradeAndARestore(String layout) throws IOException {
        define(layout);
        cluster = at("1.34.3");
        assertEquals(cluster, Definition.parse(Definition.toYaml(cluster)));
        startWithArm(0);
        Converged.stumbling(kha, fleet, kha.plan(cluster), () -> {});
        fleet.forget();
        assertTrue(kha.plan(cluster).isUpToDate());
        assertEquals(1, fleet.executions().get(hosts.getFirst().name()));

        host(5).write("/etc/default/kubelet", "KUBELET_EXTRA_ARGS=--max-pods=50\n");
        cluster = at("1.35.2");
        apply(kha.plan(cluster));
        assertEquals("1.35.2/arm64", file(0, "/opt/cni/bin/bridge"));
        assertEquals("1.35.2/amd64", file(5, "/opt/cni/bin/bridge"));

        var backup = newFile();
        kha.backup(cluster, backup);
        kha.close();
        startWithArm(0);
        apply(kha.planRestore(cluster, backup));
        Converged.check(kha, cluster);
        for (var host : List.of(0, 5)) {
            host(host).below("/").stream()
                    .filter(path -> host(host).text(path).startsWith("\177ELF"))
                    .forEach(path -> assertTrue(file(host, path).endsWith(host == 0 ? "arm64" : "amd64"), path));
        }
    }

    @Test
    void aSecondArchitectureChangesNoOtherHostAndAMissingOneIsRefused() throws IOException {
        write("1.35.6/{arch}", "arm64", ALL);
        var programs = Programs.folder(folder.resolve("1.35.6/{arch}"));
        cluster = cluster.with(c -> c.programs(programs).binaries(Binaries.units()));
        startWithArm(0, 5);
        apply(kha.plan(cluster));

        var grown = cluster.with(c -> c.workers(hosts.subList(4, 6)));
        says(
                "ip-10-0-0-5: the host is x86_64, but cni/bridge is for aarch64 (and 3 more): provide binaries for x86_64",
                kha.plan(grown).errors());
        says(
                "the host is x86_64, but cni/bridge is for aarch64",
                kha.verify(grown).findings());
        write("1.35.6/{arch}", "amd64", "kubelet kubectl cni/bridge");
        says(
                "the host is x86_64, but kube-proxy is for aarch64: provide",
                kha.plan(grown).errors());

        write("1.35.6/{arch}", "amd64", NODE); // a worker needs no control plane
        assertTrue(kha.plan(cluster).isUpToDate());
        Converged.to(kha, grown);
    }

    @Test
    void kubeadmBefore112TakesOneArchitecture() {
        startWithArm(5);
        says(
                "the host is aarch64, unlike ip-10-0-0-1, and kubeadm before 1.12",
                kha.plan(cluster.with(c -> c.kubernetes("1.11.0"))).errors());
    }
}
