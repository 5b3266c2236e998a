package io.kha.internal.simulation.kubeadm;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.simulation.base.Json;
import io.kha.internal.simulation.faults.OpFailure;
import io.kha.internal.simulation.host.KubernetesPrograms;
import io.kha.internal.simulation.host.StaticPods;
import io.kha.internal.simulation.host.Trust;
import io.kha.internal.simulation.kubernetes.ApiServer;
import io.kha.internal.simulation.kubernetes.ApiServers;
import io.kha.internal.simulation.kubernetes.Kubelet;
import io.kha.internal.simulation.objects.ApiPath;
import io.kha.internal.simulation.objects.Selectors;
import io.kha.internal.util.Base64Text;
import io.kha.testing.Program;
import io.kha.testing.SimulatedHost;
import io.kha.transport.CommandAnswer;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** {@code kubeadm join} over a discovery file, as a worker or, where the certificates are there, with a control plane. */
public final class KubeadmJoin implements Program {
    private static final List<String> CONTROL_PLANE =
            List.of("ca.crt", "ca.key", "sa.key", "sa.pub", "front-proxy-ca.crt", "front-proxy-ca.key");

    @Override
    public CommandAnswer run(SimulatedHost host, List<String> argv, byte[] input) {
        var config = new KubeadmConfig(host, argv);
        var join = config.document("JoinConfiguration");
        boolean master = join.path("controlPlane").isObject();
        var discovery = asText(join.at("/discovery/file/kubeConfigPath"));
        if (!host.file(discovery).isFile()) {
            throw KubeadmConfig.refused(
                    host,
                    3,
                    "discovery.file.kubeConfigPath: Invalid value: \"" + discovery
                            + "\": not a valid HTTPS URL or a file on disk");
        }
        if (!config.skips("preflight")) {
            preflight(host, join, master).orFail(config.ignored(join));
        }
        var api = discover(host, join);
        var stored = api.etcd().objects.get("configmaps", "kube-system", "kubeadm-config");
        if (stored == null) {
            throw new OpFailure(
                    1, "unable to fetch the kubeadm-config ConfigMap: configmaps \"kubeadm-config\" not found");
        }
        var cluster = Json.read(asText(stored.at("/data/ClusterConfiguration")));
        var node = new KubeadmNode(host, "join", cluster);
        new KubeadmFiles(host).requireReadable();
        if (master) {
            certificates(host, api, cluster);
            node.phase("control-plane-prepare");
            node.controlPlane((ObjectNode) join.at("/controlPlane/localAPIEndpoint"));
        }
        if (!config.skips("kubelet-start")) {
            startKubelet(host, node, api, join);
        }
        node.phase("control-plane-join");
        if (master) {
            new KubeadmEtcd(host, cluster).join(api.etcd());
            KubeadmPatches.of(host, join).apply();
            if (ApiServers.in(host.fleet()).all().stream().noneMatch(s -> s.host() == host)) {
                throw node.timedOut("the control plane is not healthy");
            }
            node.markControlPlane(api, join.path("nodeRegistration"));
        }
        return Program.ok(
                master
                        ? "This node has joined the cluster and a new control plane instance was created:\n"
                        : "This node has joined the cluster:\n");
    }

    private static KubeadmChecks preflight(SimulatedHost host, ObjectNode join, boolean master) {
        var checks = new KubeadmChecks(host).node();
        checks.available(Kubelet.KUBECONFIG).available(Kubelet.BOOTSTRAP);
        if (KubernetesPrograms.kubeadm(host) < 23) { // later ones let a worker have static pods
            checks.empty(StaticPods.FOLDER);
        }
        if (master) {
            checks.noControlPlane()
                    .port(join.at("/controlPlane/localAPIEndpoint/bindPort").asInt(6443), "kube-apiserver");
        } else {
            checks.available(asText(join.path("caCertPath"), Trust.PKI + "ca.crt"));
        }
        return checks;
    }

    private static ApiServer discover(SimulatedHost host, ObjectNode join) {
        var path = asText(join.at("/discovery/file/kubeConfigPath"));
        var cluster = Json.read(host.text(path)).at("/clusters/0/cluster");
        var endpoint = asText(cluster.path("server")).replaceFirst("^https://", "");
        var node = new KubeadmNode(host, "join", Json.object());
        var api = ApiServers.in(host.fleet())
                .at(host, endpoint)
                .orElseThrow(() -> node.timedOut("no answer at " + endpoint));
        if (!discovered(host, join).contains(Trust.first(api.host(), "ca.crt"))) {
            throw new OpFailure(1, "x509: certificate signed by unknown authority (" + path + ")");
        }
        return api;
    }

    private static String discovered(SimulatedHost host, ObjectNode join) {
        var data = Json.read(host.text(asText(join.at("/discovery/file/kubeConfigPath"))))
                .at("/clusters/0/cluster/certificate-authority-data");
        return Base64Text.decode(asText(data));
    }

    private static void certificates(SimulatedHost host, ApiServer api, ObjectNode cluster) {
        for (var file : CONTROL_PLANE) {
            if (!host.file(Trust.PKI + file).isFile()) {
                throw new OpFailure(
                        1, "failure loading certificate: " + Trust.PKI + file + ": no such file or directory");
            }
        }
        for (var file : List.of("caFile", "certFile", "keyFile")) {
            var path = asText(cluster.at("/etcd/external").path(file), Trust.PKI + "etcd/ca.key");
            if (!host.file(path).isFile()) {
                throw new OpFailure(1, "failure loading certificate: " + path + ": no such file or directory");
            }
        }
        for (var file : List.of("ca.crt", "sa.pub")) {
            if (!Trust.first(host, file).equals(Trust.first(api.host(), file))) {
                throw new OpFailure(1, Trust.PKI + file + " is not the cluster's");
            }
        }
    }

    /** Whether the cluster has a Ready node with the host's name. */
    public static boolean isTaken(SimulatedHost host, ApiServer api) {
        var there = api.etcd().objects.get(new ApiPath("v1", "", "nodes", host.name()));
        return there != null && Selectors.has(there, "Ready");
    }

    private static void startKubelet(SimulatedHost host, KubeadmNode node, ApiServer api, ObjectNode join) {
        if (isTaken(host, api) && !host.file(Kubelet.KUBECONFIG).isFile()) {
            throw new OpFailure(
                    1, "a Node with name \"" + host + "\" and status \"Ready\" already exists in the cluster");
        }
        node.phase("kubelet-start");
        if (!host.file(Trust.PKI + "ca.crt").exists()) {
            node.write(Trust.PKI + "ca.crt", "0644", discovered(host, join));
        }
        node.kubeconfig(Kubelet.BOOTSTRAP, "tls-bootstrap-token-user");
        var stored = api.etcd().objects.get("configmaps", "kube-system", "kubelet-config");
        node.startKubelet(
                join.withObject("/nodeRegistration"), stored == null ? "" : asText(stored.at("/data/kubelet")));
        node.phase("kubelet-bootstrap");
        if (!host.unit("kubelet.service").isActive()) {
            throw node.timedOut("the kubelet is not healthy");
        }
        node.kubelet(api.host());
        Kubelet.register(host, api.etcd().objects);
        host.delete(Kubelet.BOOTSTRAP);
    }
}
