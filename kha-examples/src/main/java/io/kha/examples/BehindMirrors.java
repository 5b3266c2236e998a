package io.kha.examples;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Etcd;
import io.kha.JoinCommand;
import io.kha.Kha;
import io.kha.Programs;
import io.kha.transport.Transport;
import java.nio.file.Path;
import java.time.Duration;

/** Kubernetes 1.19 on one master and two workers of the RHEL family, with packages and images from mirrors. */
final class BehindMirrors {
    private BehindMirrors() {}

    static Cluster cluster(Path docker, Path calico) {
        return Cluster.of(
                "mirrored",
                c -> c.kubernetes("1.19.0")
                        .masters("10.10.252.215")
                        .workers("10.10.252.214", "10.10.252.213")
                        .etcd(Etcd.external())
                        .serviceSubnet("10.10.0.0/16") // holds the hosts, of which the plan warns
                        .network(Cni.manifest("10.244.0.0/16", calico))
                        .programs(Programs.apt(a -> a.uri("https://mirror.example.org/kubernetes-el7/")
                                .unsigned()))
                        .images(i -> i.repository("registry.example.org/k8s")
                                .mirror("docker.io", "https://docker.example.org"))
                        .kubeadm(k -> k.kubectlUsers("root")) // has a kubeconfig on the master
                        .system(s -> s.repository(docker) // a file such as docker-ce.repo
                                .update() // once, before a host becomes part of the cluster
                                .selinuxPermissive()
                                .firewallOff()));
    }

    /** Builds the cluster, and returns the command that hosts join with which kha does not reach. */
    static JoinCommand run(Transport ssh, Cluster cluster) {
        try (var kha = Kha.over(ssh)) {
            kha.apply(kha.plan(cluster)).orThrow();
            return kha.joinCommand(cluster, Duration.ofHours(24));
        }
    }
}
