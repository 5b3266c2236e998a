package io.kha.internal.simulation.kubeadm;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.simulation.base.Json;
import io.kha.internal.simulation.etcd.EtcdClusters;
import io.kha.internal.simulation.host.KubernetesPrograms;
import io.kha.internal.simulation.host.Trust;
import io.kha.internal.simulation.kubernetes.ApiServer;
import io.kha.internal.simulation.kubernetes.ApiServers;
import io.kha.internal.simulation.kubernetes.Controllers;
import io.kha.internal.simulation.kubernetes.Kubelet;
import io.kha.internal.simulation.objects.ApiPath;
import io.kha.internal.util.Base64Text;
import io.kha.internal.util.JsonTrees;
import io.kha.testing.Program;
import io.kha.testing.SimulatedHost;
import io.kha.transport.CommandAnswer;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.node.ObjectNode;

/** {@code kubeadm init}. Done again over what it left it ends in the same state. */
public final class KubeadmInit implements Program {
    @Override
    public CommandAnswer run(SimulatedHost host, List<String> argv, byte[] input) {
        var config = new KubeadmConfig(host, argv);
        var init = config.document("InitConfiguration");
        var cluster = config.document("ClusterConfiguration");

        KubeadmConfig.shares(host, cluster);
        var node = new KubeadmNode(host, "init", cluster);
        if (!config.skipsPreflight(host)) {
            preflight(host, init, cluster).orFail(config.ignored(init));
        }
        node.phase("certs");
        new KubeadmFiles(host).requireReadable();
        certificates(node, host);
        node.phase("kubeconfig");
        node.kubelet(host);
        if (KubernetesPrograms.minor(asText(cluster.path("kubernetesVersion"))) >= 29) {
            node.kubeconfig("/etc/kubernetes/super-admin.conf", "kubernetes-super-admin");
        }
        new KubeadmEtcd(host, cluster).found();
        node.controlPlane((ObjectNode) init.path("localAPIEndpoint"));
        KubeadmPatches.of(host, init).apply();
        if (KubernetesPrograms.kubeadm(host) > 11) {
            node.phase("kubelet-start");
            node.startKubelet(init.withObject("/nodeRegistration"), kubeletSettings(config, cluster));
        }
        node.phase("wait-control-plane");
        if (ApiServers.in(host.fleet()).all().stream().noneMatch(s -> s.host() == host)) {
            throw node.timedOut("the control plane is not healthy");
        }
        var api = node.api().orElseThrow(() -> node.timedOut("no answer at " + node.endpoint()));
        node.phase("upload-config");
        Kubelet.register(host, api.etcd().objects);
        objects(host, api, cluster, config);
        node.phase("mark-control-plane");
        node.markControlPlane(api, init.path("nodeRegistration"));
        node.phase("addon");
        addons(api, cluster, node.endpoint(), config);
        new Controllers(host.fleet(), api.etcd().objects).run(); // their pods are made while there is one node
        return Program.ok("Your Kubernetes control-plane has initialized successfully!\n");
    }

    private static String kubeletSettings(KubeadmConfig config, ObjectNode cluster) {
        return Json.yaml(config.document("KubeletConfiguration")
                .deepCopy()
                .put("clusterDomain", asText(cluster.at("/networking/dnsDomain"), "cluster.local")));
    }

    private static KubeadmChecks preflight(SimulatedHost host, ObjectNode init, ObjectNode cluster) {
        var checks = new KubeadmChecks(host).node();
        checks.noControlPlane().port(init.at("/localAPIEndpoint/bindPort").asInt(6443), "kube-apiserver");
        checks.port(10257, "kube-controller-manager").port(10259, "kube-scheduler");
        var version = asText(cluster.path("kubernetesVersion"));
        var own = "v" + KubernetesPrograms.version(host, "kubeadm");
        checks.check("KubernetesVersion", version.equals(own), "kubeadm is " + own + ", the cluster " + version);
        var etcd = cluster.at("/etcd/external");
        if (etcd.isMissingNode()) {
            return checks;
        }
        for (var file : List.of("caFile", "certFile", "keyFile")) {
            var path = asText(etcd.path(file));
            checks.check("ExternalEtcdClientCertificates", host.file(path).isFile(), path + " doesn't exist");
        }
        for (var url : JsonTrees.texts(etcd.path("endpoints"))) {
            checks.check(
                    "ExternalEtcdVersion",
                    EtcdClusters.in(host.fleet()).at(url, host).isPresent(),
                    url + " does not answer");
        }
        return checks;
    }

    private static void certificates(KubeadmNode node, SimulatedHost host) {
        for (var path : List.of("ca.crt", "ca.key", "front-proxy-ca.crt", "front-proxy-ca.key", "sa.key", "sa.pub")) {
            if (!host.file(Trust.PKI + path).isFile()) {
                node.write(
                        Trust.PKI + path,
                        path.endsWith("key") ? "0600" : "0644",
                        "simulated " + path + " of " + host + "\n");
            }
        }
    }

    private static void objects(SimulatedHost host, ApiServer api, ObjectNode cluster, KubeadmConfig config) {
        if (config.skips("addon") && KubernetesPrograms.kubeadm(host) >= 31) {
            List.of("/dns", "/proxy").forEach(part -> cluster.withObject(part).put("disabled", true));
        }
        if (config.skips("addon/kube-proxy") && KubernetesPrograms.kubeadm(host) >= 31) {
            cluster.withObject("/proxy").put("disabled", true);
        }
        var kubeadm = Json.object();
        kubeadm.putObject("data").put("ClusterConfiguration", Json.yaml(cluster));
        var kubelet = Json.object();
        kubelet.putObject("data").put("kubelet", kubeletSettings(config, cluster));
        for (var name : List.of("default", "kube-system", "kube-public", "kube-node-lease")) {
            keep(api, "/api/v1/namespaces/" + name, Json.object());
        }
        if (!config.skips("upload-config/kubeadm")) {
            keep(api, "/api/v1/namespaces/kube-system/configmaps/kubeadm-config", kubeadm);
        }
        keep(api, "/api/v1/namespaces/kube-system/configmaps/kubelet-config", kubelet);
    }

    /** What kubeadm puts into the API, each with its {@code path}. */
    static List<ObjectNode> objects(SimulatedHost host, ObjectNode cluster, String endpoint) {
        var version = asText(cluster.path("kubernetesVersion"));
        var repository = KubeadmConfig.repository(cluster);
        int minor = KubernetesPrograms.minor(version);
        var tag = minor >= 38 ? "v1.15.0" : "v1.14.2";
        var values = Map.of(
                "repository",
                repository,
                "version",
                version,
                "coredns",
                repository + (minor < 21 ? "/coredns:1.7.0" : "/coredns/coredns:" + tag),
                "server",
                "https://" + endpoint,
                "authority",
                Base64Text.encode(host.text(Trust.PKI + "ca.crt")),
                "dns",
                "10.96.0.10");
        return Json.template("cluster.yaml", values);
    }

    private static void addons(ApiServer api, ObjectNode cluster, String endpoint, KubeadmConfig config) {
        boolean skipped = config.skips("addon");
        int minor = KubernetesPrograms.minor(asText(cluster.path("kubernetesVersion")));
        for (var object : objects(api.host(), cluster, endpoint)) {
            var path = asText(object.remove("path"));
            if ((skipped && path.matches(".*/(kube-system|rbac\\..*)/.*"))
                    || (minor < 11 && path.endsWith("/configmaps/coredns"))) {
                continue;
            }
            if (path.matches(".*(/kube-proxy|:node-proxier)") && config.skips("addon/kube-proxy")) {
                continue;
            }
            if (path.endsWith("/deployments/coredns") && minor < 11) {
                path = path.replace("/coredns", "/kube-dns");
                object.withObject("/spec").remove("replicas");
                object.withObject("/spec/template/spec").remove("volumes");
            }
            if (path.endsWith("/kube-proxy") && minor < 9 && object.has("data")) {
                object.withObject("/data").remove("config.conf");
            }
            var there = api.etcd().objects.get(ApiPath.of(path));
            if (there == null || !path.endsWith("/cluster-info")) { // which is never made anew
                keep(api, path, object);
            }
        }
    }

    /** Makes an object what it should be. */
    private static void keep(ApiServer api, String path, ObjectNode object) {
        api.etcd().objects.put(ApiPath.of(path), object);
    }
}
