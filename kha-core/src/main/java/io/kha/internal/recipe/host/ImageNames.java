package io.kha.internal.recipe.host;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.nodes.Runtimes;
import io.kha.internal.recipe.etcdmember.EtcdImage;
import java.util.Set;

/** What the name of an image tells: where it comes from, and which hosts need it. */
public final class ImageNames {
    static final Set<String> CONTROL_PLANE = Set.of("kube-apiserver", "kube-controller-manager", "kube-scheduler");

    private ImageNames() {}

    /** Whether a host with a container runtime needs an image of the archives. */
    public static boolean isNeeded(String name, Host host, Cluster cluster) {
        return cluster.masters().contains(host) || cluster.etcdMembers().contains(host) || !mastersAlone(name, cluster);
    }

    /** Whether only masters or etcd members need an image. Other images of nginx or etcd may belong to workloads. */
    private static boolean mastersAlone(String name, Cluster cluster) {
        if (EtcdImage.differOnlyInPatch(full(name), full(Runtimes.etcdImage(cluster)))
                || cluster.endpoint()
                        .vip()
                        .filter(v -> Runtimes.runs(cluster.runtime(), v.loadBalancer()))
                        .filter(v -> full(v.loadBalancer().image()).equals(full(name)))
                        .isPresent()) {
            return true;
        }
        var last = name.substring(name.lastIndexOf('/') + 1);
        var bare = last.contains(":") ? last.substring(0, last.indexOf(':')) : last;
        return CONTROL_PLANE.contains(bare.endsWith("-amd64") ? bare.substring(0, bare.length() - 6) : bare);
    }

    /** The registry of an image. */
    public static String registry(String name) {
        var full = full(name);
        return full.substring(0, full.indexOf('/'));
    }

    /** The full name of an image, as containerd writes it. Docker omits the registry {@code docker.io} and its {@code library}. */
    public static String full(String name) {
        var first = name.contains("/") ? name.substring(0, name.indexOf('/')) : "";
        if (first.isEmpty()) {
            return "docker.io/library/" + name;
        }
        return first.contains(".") || first.contains(":") || first.equals("localhost") ? name : "docker.io/" + name;
    }
}
