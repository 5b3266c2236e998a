package io.kha.examples;

import io.kha.Binaries;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Etcd;
import io.kha.Host;
import io.kha.Kubeadm;
import io.kha.Programs;
import java.util.Map;

/** A cluster without kubeadm, in the layout of 2015. */
public final class FromBinaries {
    private FromBinaries() {}

    public static Cluster of2015(Host master, Host first, Host second) {
        // spotless:off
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
        // spotless:on
        return cluster;
    }
}
