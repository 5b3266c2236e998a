package io.kha.internal.handover;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Kubeadm.Component;
import io.kha.Vip;
import java.util.ArrayList;
import java.util.regex.Pattern;

/** Tells whether a definition has its own use for a port. A mistake on the safe side costs only time. */
final class UsedPorts {
    /** As the apiserver reads it: the first and the last port, or the first and how many follow. */
    private static final Pattern RANGE = Pattern.compile("(\\d{1,5})([-+])(\\d{1,5})");

    private UsedPorts() {}

    static boolean include(Cluster cluster, int port) {
        var kubeadm = cluster.kubeadm();
        var etcd = cluster.etcd();
        var settings = new ArrayList<Object>();
        cluster.hosts().stream().map(Host::port).distinct().forEach(settings::add);
        settings.add(cluster.endpoint().port());
        cluster.endpoint().vip().map(Vip::healthPort).ifPresent(settings::add);
        settings.add(etcd.clientPort());
        settings.add(etcd.peerPort());
        settings.add(etcd.extraArgs());
        settings.add(kubeadm.bindPort());
        settings.add(kubeadm.kubelet());
        settings.add(kubeadm.kubeProxy());
        settings.add(kubeadm.patches());
        for (var component : Component.values()) {
            settings.add(kubeadm.extraArgs(component));
        }
        for (var pool : cluster.pools()) {
            settings.add(pool.kubelet());
            settings.add(pool.kubeletArgs());
        }
        return settings.toString().contains(Integer.toString(port))
                || isWithin(kubeadm.extraArgs(Component.APISERVER).getOrDefault("service-node-port-range", ""), port);
    }

    private static boolean isWithin(String range, int port) {
        var parts = RANGE.matcher(range.strip());
        if (!parts.matches()) {
            return false;
        }
        var first = Integer.parseInt(parts.group(1));
        var last = Integer.parseInt(parts.group(3)) + (parts.group(2).equals("+") ? first : 0);
        return first <= port && port <= last;
    }
}
