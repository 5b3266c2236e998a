package io.kha.examples;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.Hosts;
import io.kha.Kha;
import io.kha.Kubeadm.Component;
import io.kha.Leader;
import io.kha.Programs;
import io.kha.k8s.Application;
import io.kha.k8s.ClusterClient;
import io.kha.k8s.NodePort;
import io.kha.transport.Transport;
import java.nio.file.Path;
import java.util.Map;

/** Kubernetes 1.7 on three masters with Docker, etcd in containers, keepalived and nginx, and an application on top. */
final class ThreeMasters {
    /** Not the load balancer's tag, which archives give only to the masters. */
    private static final String NGINX = """
            {apiVersion: apps/v1beta1, kind: Deployment, metadata: {name: nginx}, spec: {replicas: 2,
              selector: {matchLabels: {app: nginx}}, template: {metadata: {labels: {app: nginx}}, spec: {
                containers: [{name: nginx, image: 'nginx:1.29', ports: [{containerPort: 80}]}]}}}}
            """;

    private ThreeMasters() {}

    static Cluster cluster(Path images) {
        return Cluster.of(
                "first",
                c -> c.kubernetes("1.7.0")
                        .masters(Hosts.range("192.168.60.71", 3))
                        .workers(Hosts.range("192.168.60.81", 8))
                        .etcd(Etcd.external().container())
                        .endpoint(Endpoint.vip("192.168.60.80").port(8443))
                        .network(Cni.flannel("10.244.0.0/16"))
                        .programs(Programs.apt(a -> a.uri("https://mirror.example.org/kubernetes-el7/")
                                .unsigned()))
                        .images(i -> i.archives(images))
                        .kubeadm(
                                k -> k.extraArgs(
                                        Component.APISERVER,
                                        Map.of(
                                                "admission-control",
                                                "NamespaceLifecycle,LimitRanger,ServiceAccount,DefaultStorageClass,ResourceQuota")))
                        .system(s -> s.update().selinuxPermissive().firewallOff()));
    }

    static NodePort run(Transport ssh, Cluster cluster) {
        try (var kha = Kha.over(ssh)) {
            kha.apply(kha.plan(cluster)).orThrow();
            var status = kha.status(cluster);
            System.out.println(status);
            System.out.println(status.leader(Leader.CONTROLLER_MANAGER));
            try (var client = ClusterClient.through(ssh, cluster, kha.access(cluster))) {
                return Application.deploy(client.api(), NGINX).expose(80);
            }
        }
    }
}
