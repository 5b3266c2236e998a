package io.kha.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.Programs;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The resets that messages advise, done as they say on hosts that have a member of etcd. */
class ResetAdviceTest {
    private static final Pattern RESET = Pattern.compile("`(kubeadm reset[^`]*)`");

    private static Cluster cluster(String version, List<String> masters, List<String> workers) {
        return Cluster.of(
                "prod",
                c -> c.kubernetes(version)
                        .masters(masters.toArray(String[]::new))
                        .workers(workers.toArray(String[]::new))
                        .etcd(Etcd.external().members("10.0.0.1", "10.0.0.2", "10.0.0.3"))
                        .endpoint(Endpoint.vip("10.0.0.80").on("eth0"))
                        .network(Cni.bridge("10.244.0.0/16"))
                        .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s"))));
    }

    @Test
    void aMasterThatBecomesAWorkerKeepsItsMember() {
        var lab = new Lab(cluster("1.36.2", List.of("10.0.0.1", "10.0.0.2", "10.0.0.3"), List.of("10.0.0.4")));
        lab.apply().orThrow();
        var next = cluster("1.36.2", List.of("10.0.0.1"), List.of("10.0.0.2", "10.0.0.3", "10.0.0.4"));
        var host = lab.fleet.host("ip-10-0-0-3");
        try (var kha = lab.kha()) {
            var remedy = kha.plan(next).problems().stream()
                    .filter(p -> p.where().equals(host.name()))
                    .findFirst()
                    .orElseThrow()
                    .remedy();
            var advised = RESET.matcher(remedy);
            assertTrue(advised.find(), remedy);
            lab.fleet.parts().runProgram(host, List.of(advised.group(1).split(" ")), new byte[0]);
        }
        assertFalse(host.file("/etc/kubernetes/kubelet.conf").exists());
        assertTrue(host.file("/var/lib/etcd/member").exists());
    }

    /** A reset without options, in the versions before and after kubernetes#110972. */
    @Test
    void aPlainResetEmptiesTheFolderOfEtcdFrom126On() {
        for (var version : List.of("1.25.16", "1.26.0")) {
            var lab = new Lab(cluster(version, List.of("10.0.0.1", "10.0.0.2", "10.0.0.3"), List.of()));
            lab.apply().orThrow();
            var host = lab.fleet.host("ip-10-0-0-2");
            lab.fleet.parts().runProgram(host, List.of("kubeadm", "reset", "--force"), new byte[0]);
            assertEquals(
                    version.startsWith("1.25"),
                    host.file("/var/lib/etcd/member").exists(),
                    version);
        }
    }
}
