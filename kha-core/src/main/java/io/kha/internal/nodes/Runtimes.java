package io.kha.internal.nodes;

import io.kha.Cluster;
import io.kha.ContainerRuntime;
import io.kha.Etcd;
import io.kha.Nginx;
import io.kha.Version;
import io.kha.transport.Engine;

/** What follows from a cluster's container runtime: its unit and socket, and whether etcd and nginx run in its containers. */
public final class Runtimes {
    private Runtimes() {}

    /** The name of the runtime's systemd unit. */
    public static String unit(ContainerRuntime runtime) {
        return runtime.engine() == Engine.DOCKER ? "docker.service" : "containerd.service";
    }

    /** The runtime's socket in the form that kubeadm expects: a path before Kubernetes 1.24, a URL from 1.24 on. */
    public static String criSocket(ContainerRuntime runtime, Version kubernetes) {
        var path = runtime.engine() == Engine.DOCKER ? "/var/run/dockershim.sock" : "/run/containerd/containerd.sock";
        return kubernetes.atLeast(1, 24) ? "unix://" + path : path;
    }

    /** Whether kha runs the members of etcd in containers. */
    public static boolean runsEtcd(Cluster cluster) {
        return runs(cluster.runtime(), cluster.etcd());
    }

    public static boolean runs(ContainerRuntime runtime, Etcd etcd) {
        return etcd.inContainer()
                .orElse(!etcd.isStacked() && etcd.existing().isEmpty() && runtime.engine() == Engine.DOCKER);
    }

    public static boolean runs(ContainerRuntime runtime, Nginx nginx) {
        return nginx.inContainer().orElse(runtime.engine() == Engine.DOCKER);
    }

    /**
     * The image of new members of etcd in containers: the one set, otherwise a version that suits Kubernetes. If no image was set, existing
     * members keep their patch release.
     */
    public static String etcdImage(Cluster cluster) {
        return cluster.etcd()
                .image()
                .orElse("quay.io/coreos/etcd:" + (cluster.kubernetes().atLeast(1, 22) ? "v3.5.36" : "v3.4.37"));
    }
}
