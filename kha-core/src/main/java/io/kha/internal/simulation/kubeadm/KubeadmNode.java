package io.kha.internal.simulation.kubeadm;

import static io.kha.internal.util.JsonTrees.asText;
import static io.kha.internal.util.JsonTrees.findTexts;

import io.kha.internal.nodes.NodeRoles;
import io.kha.internal.render.KubeadmSettings;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.simulation.base.ClientCertificates;
import io.kha.internal.simulation.base.Json;
import io.kha.internal.simulation.faults.OpFailure;
import io.kha.internal.simulation.host.Accounts;
import io.kha.internal.simulation.host.FleetParts;
import io.kha.internal.simulation.host.HostParts;
import io.kha.internal.simulation.host.KubeletOptions;
import io.kha.internal.simulation.host.KubernetesPrograms;
import io.kha.internal.simulation.host.StaticPods;
import io.kha.internal.simulation.host.Trust;
import io.kha.internal.simulation.kubernetes.ApiServer;
import io.kha.internal.simulation.kubernetes.ApiServers;
import io.kha.internal.simulation.kubernetes.Kubelet;
import io.kha.internal.simulation.objects.ApiPath;
import io.kha.internal.util.Base64Text;
import io.kha.internal.util.JsonTrees;
import io.kha.testing.SimulatedHost;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The common part of kubeadm's init and join: files and objects that both make. Called with the fleet's lock held. */
public record KubeadmNode(SimulatedHost host, String verb, ObjectNode cluster) {
    private static final Duration PATIENCE = Duration.ofMinutes(4);

    /** A phase begins: here it can be interrupted. */
    void phase(String name) {
        FleetParts.of(host).phase(host, verb + "/" + name);
    }

    /** A cluster without a controlPlaneEndpoint is reached at its only master. */
    String endpoint() {
        var named = asText(cluster.path("controlPlaneEndpoint"));
        if (!named.isEmpty()) {
            return named;
        }
        var master =
                ApiServers.in(host.fleet()).all().stream().map(ApiServer::host).findFirst();
        return master.orElse(host).address() + ":6443";
    }

    /** The apiserver behind the cluster's endpoint. */
    Optional<ApiServer> api() {
        return ApiServers.in(host.fleet()).at(host, endpoint());
    }

    OpFailure timedOut(String what) {
        host.fleet().advance(PATIENCE);
        return new OpFailure(1, "[" + verb + "] " + what + ": timed out waiting for the condition");
    }

    public void kubeconfig(String path, String user) {
        var client = new KubeadmCertificates(host, cluster).client(user);
        var trusted = client.equals(ClientCertificates.NONE) // a kubelet has the CAs of the discovery file
                ? host.text(Trust.PKI + "ca.crt")
                : Trust.first(host, "ca.crt");
        write(
                path,
                "0600",
                Json.text(
                        "kubeconfig.yaml",
                        Map.of(
                                "cluster",
                                "kubernetes",
                                "user",
                                user,
                                "server",
                                "https://" + endpoint(),
                                "ca",
                                Base64Text.encode(trusted),
                                "certificate",
                                Base64Text.encode(client.certificate()),
                                "key",
                                Base64Text.encode(client.key().revealText()))));
    }

    /** Writes the kubelet's kubeconfig and certificate, signed by a master's authority. */
    void kubelet(SimulatedHost master) {
        kubeconfig(Kubelet.KUBECONFIG, "system:node:" + host.name());
        Kubelet.certify(host, master);
    }

    /** Configures the kubelet and starts it anew. */
    void startKubelet(ObjectNode registration, String configuration) {
        var folder = asText(cluster.path("certificatesDir"), PkiFiles.USUAL);
        if (!folder.equals(PkiFiles.USUAL) && !host.file(folder + "/ca.crt").isFile()) {
            throw timedOut("the kubelet is not healthy, because " + folder + "/ca.crt is missing");
        }
        write(Kubelet.CONFIG, "0644", configuration);
        var socket = asText(registration.path("criSocket"));
        boolean instance = KubernetesPrograms.kubeadm(host) >= 36;
        if (KubernetesPrograms.kubeadm(host) >= 34) {
            write(Kubelet.INSTANCE, "0644", "containerRuntimeEndpoint: \"" + socket + "\"\n");
        }
        var own = instance ? Stream.<String>empty() : Stream.of("--container-runtime-endpoint=" + socket);
        var extra = KubeadmSettings.arguments(registration.path("kubeletExtraArgs")).entrySet().stream()
                .map(flag -> "--" + flag);
        write(KubeletOptions.FILE, "0644", KubeletOptions.file(Stream.concat(own, extra)));
        HostParts.of(host).units.restart("kubelet.service", false);
    }

    /** The control plane's certificates, kubeconfigs and static pods. */
    void controlPlane(ObjectNode local) {

        new KubeadmCertificates(host, cluster).place(cluster);
        kubeconfig("/etc/kubernetes/admin.conf", "kubernetes-admin");
        kubeconfig("/etc/kubernetes/controller-manager.conf", "system:kube-controller-manager");
        kubeconfig("/etc/kubernetes/scheduler.conf", "system:kube-scheduler");
        phase("control-plane");
        StaticPods.CONTROL_PLANE.forEach(pod -> manifest(pod, local));
    }

    /** Writes the static pod of a program of the control plane. */
    public void manifest(String pod, ObjectNode local) {
        var address = asText(local.at("/advertiseAddress"), host.address());
        var port = asText(local.at("/bindPort"), "6443");
        var etcd = new KubeadmEtcd(host, cluster).client();
        var values = Map.of(
                "address", address,
                "port", port,
                "repository", KubeadmConfig.repository(cluster),
                "version", asText(cluster.path("kubernetesVersion")),
                "etcd", String.join(",", JsonTrees.texts(etcd.path("endpoints"))),
                "etcd-ca", asText(etcd.path("caFile")),
                "etcd-cert", asText(etcd.path("certFile")),
                "etcd-key", asText(etcd.path("keyFile")));

        var section = switch (pod) {
            case "kube-apiserver" -> "apiServer";
            case "kube-scheduler" -> "scheduler";
            default -> "controllerManager";
        };
        write(
                StaticPods.FOLDER + "/" + pod + ".yaml",
                "0600",
                KubeadmConfig.withExtraArgs(
                                Json.text(pod + ".yaml", values)
                                        + Accounts.kubeadmsFlags(host, pod)
                                        + KubeadmConfig.networks(pod, cluster),
                                cluster.path(section))
                        + KubeadmConfig.extraVolumes(cluster.path(section)));
    }

    /** Keeps the taints that the node has. An empty list in the registration asks for no further one. */
    void markControlPlane(ApiServer api, JsonNode registration) {
        var path = new ApiPath("v1", "", "nodes", host.name());
        var there = api.etcd().objects.get(path);
        var node = there == null ? Json.object() : there.deepCopy();
        int minor = KubernetesPrograms.minor(asText(cluster.path("kubernetesVersion")));
        var labels = node.withObject("/metadata/labels");
        if (minor >= 20) {
            labels.put("node-role.kubernetes.io/control-plane", "");
        }
        if (minor < 24) {
            labels.put("node-role.kubernetes.io/master", "");
        }
        if (minor >= 21) {
            labels.put(NodeRoles.NO_BALANCERS, "");
        }
        var keys = minor == 24
                ? List.of(NodeRoles.MASTER, NodeRoles.CONTROL_PLANE)
                : List.of(minor < 24 ? NodeRoles.MASTER : NodeRoles.CONTROL_PLANE);
        for (var key : registration.has("taints") ? List.<String>of() : keys) {
            if (!findTexts(node.at("/spec/taints"), "key").contains(key)) {
                node.withArray("/spec/taints").addObject().put("key", key).put("effect", "NoSchedule");
            }
        }
        api.etcd().objects.put(path, node);
    }

    void write(String path, String mode, String text) {
        host.write(path, mode, "root:root", text.getBytes(StandardCharsets.UTF_8));
    }
}
