package io.kha.examples;

import io.kha.Binaries;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.Host;
import io.kha.Kha;
import io.kha.Kubeadm;
import io.kha.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/** Clusters without kubeadm. */
public final class FromBinaries {
    private FromBinaries() {}

    static Cluster today() {
        // spotless:off
        // tag::binaries[]
        var cluster = Cluster.of("prod", c -> c.kubernetes("1.36.2")
                .masters("10.0.0.1", "10.0.0.2", "10.0.0.3")
                .workers("10.0.0.11", "10.0.0.12")
                .endpoint(Endpoint.vip("10.0.0.80"))
                .network(Cni.flannel("10.244.0.0/16"))
                .programs(Programs.archive(Path.of("kubernetes-server-linux-amd64.tar.gz"))
                        .cni(Path.of("cni-plugins.tgz")))
                .etcd(Etcd.external().programs(Path.of("etcd-v3.6.14-linux-amd64")))
                .binaries(Binaries.units()));
        // end::binaries[]
        // spotless:on
        return cluster;
    }

    static void credentials(Kha kha, Cluster cluster) throws IOException {
        // tag::credentials[]
        for (var each : kha.certificates(cluster)) {
            System.out.println(each + " " + each.subject() + " " + each.names() + " by " + each.issuer());
        }
        var ada = kha.access(cluster, "ada", Duration.ofHours(8), "developers");
        Files.write(Files.createTempFile("ada", ".conf"), ada.kubeconfig().reveal());
        // end::credentials[]
    }

    public static Cluster of2015(Host master, Host first, Host second) {
        // spotless:off
        // tag::of2015[]
        var admission = Map.of("admission-control", "NamespaceAutoProvision,LimitRanger,ResourceQuota");
        var layout = Binaries.units()
                .packages("kubernetes", "flannel")
                .environmentFiles()
                .flanneld("0.14.0")
                .plainHttp()
                .withoutDns();
        var cluster = Cluster.of("old", c -> c.kubernetes("1.7.0")
                .masters(master)
                .workers(first, second)
                .etcd(Etcd.external().members(master, first).clientPort(4001))
                .network(Cni.flannel("10.0.0.0/16"))
                .serviceSubnet("192.168.56.144/28")
                .programs(Programs.present())
                .kubeadm(k -> k.extraArgs(Kubeadm.Component.APISERVER, admission))
                .binaries(layout));
        // end::of2015[]
        // spotless:on
        return cluster;
    }
}
