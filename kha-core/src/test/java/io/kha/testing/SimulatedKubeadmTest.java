package io.kha.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.ContainerRuntime;
import io.kha.Programs;
import io.kha.internal.simulation.etcd.EtcdClusters;
import io.kha.internal.simulation.objects.ApiPath;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The simulated kubeadm does what the real one of the same version does. */
class SimulatedKubeadmTest {
    private static Lab lab(String version, Cni network) {
        var lab = new Lab(Cluster.of(
                "prod",
                c -> c.kubernetes(version)
                        .masters("10.0.0.1")
                        .workers("10.0.0.2")
                        .runtime(ContainerRuntime.containerd())
                        .network(network)
                        .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s")))));
        lab.apply();
        return lab;
    }

    @ParameterizedTest
    @CsvSource({"1.23.17, master", "1.24.17, master control-plane", "1.25.16, control-plane"})
    void mastersHaveTheTaintsOfTheirVersion(String version, String taints) {
        var lab = lab(version, Cni.bridge("10.244.0.0/16"));
        var etcd = EtcdClusters.in(lab.fleet).running().getFirst().cluster();
        var node = etcd.objects.get(new ApiPath("v1", "", "nodes", "ip-10-0-0-1", "", Map.of()));
        assertEquals(
                List.of(taints.split(" ")),
                node.at("/spec/taints").findValuesAsString("key").stream()
                        .map(key -> key.replace("node-role.kubernetes.io/", ""))
                        .toList());
    }

    /** kubeadm looks at the flag of the family alone, which the first releases of kha did not set. */
    @Test
    void sharesHaveToFitIntoThePodsNetwork() {
        var lab = lab("1.36.2", Cni.none("10.244.0.0/25").nodePrefix(27));
        var host = lab.fleet.host("ip-10-0-0-1");
        assertTrue(host.file("/var/lib/kha/control-plane").exists());
        var path = "/etc/kubernetes/kha-init.yaml";
        host.write(path, host.text(path).replace("node-cidr-mask-size-ipv4", "node-cidr-mask-size"));
        var answer = lab.fleet.parts().runProgram(host, List.of("kubeadm", "init", "--config", path), new byte[0]);
        assertTrue(
                answer.err().contains("mask 25 is smaller than the size of node subnet with mask 24"),
                answer::toString);
    }
}
