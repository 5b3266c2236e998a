package io.kha.internal.simulation.kubeadm;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kha.internal.render.EtcdUser;
import io.kha.internal.simulation.base.Flags;
import io.kha.internal.simulation.base.Json;
import io.kha.internal.simulation.faults.OpFailure;
import io.kha.internal.simulation.host.Accounts;
import io.kha.internal.simulation.host.FleetParts;
import io.kha.internal.simulation.host.KubernetesPrograms;
import io.kha.internal.simulation.host.StaticPods;
import io.kha.internal.simulation.kubernetes.ApiServers;
import io.kha.internal.simulation.kubernetes.Kubelet;
import io.kha.internal.simulation.objects.ApiPath;
import io.kha.testing.SimulatedHost;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;

/** Changes of a control plane that exists: its manifests and the ConfigMap kubeadm-config. Called with the fleet's lock held. */
public record KubeadmUpgrade(SimulatedHost host) {
    private static final ApiPath KUBELETS = ApiPath.of("/api/v1/namespaces/kube-system/configmaps/kubelet-config");

    public void upgrade(List<String> arguments) {
        var version = arguments.get(0);
        var has = "v" + KubernetesPrograms.version(host, "kubeadm");
        if (!has.equals(version)) {
            throw new OpFailure(1, "kubeadm is " + has + ", not " + version);
        }
        new KubeadmFiles(host).guarded(() -> run(version, arguments));
    }

    private void run(String version, List<String> arguments) {
        new KubeadmFiles(host).requireReadable();
        if (!host.file("/etc/kubernetes/admin.conf").exists()) {
            writeKubeletFile();
            return;
        }
        for (var pod : StaticPods.CONTROL_PLANE) {
            FleetParts.of(host).phase(host, "upgrade/" + pod);
            edit(pod, "(image: \\S+:)v\\S+", "$1" + version);
        }
        var config = Flags.value(arguments, "--config");
        var patches = config.isEmpty()
                ? Flags.value(arguments, "--patches")
                : Json.read(host.text(config))
                        .at("/" + arguments.get(3) + "/patches/directory")
                        .asText();
        new KubeadmPatches(host, patches).apply();
        if (EtcdUser.isIn(host.text(StaticPods.FOLDER + "/etcd.yaml"))) {
            Accounts.setStackedUser(host, "root"); // kubeadm writes the manifest anew
        }
        KubeadmCertificates.renew(host, List.of("renew", "all"));
        FleetParts.of(host).phase(host, "upgrade/upload-config");
        configure(cluster -> cluster.put("kubernetesVersion", version));
        writeKubeletFile();
        if (!arguments.contains("--skip-phases=addon")) {
            new KubeadmAddons(host).rewrite(KubernetesPrograms.minor(version));
        }
    }

    private void writeKubeletFile() {
        var stored = ApiServers.objects(host).get(KUBELETS);
        if (stored != null) {
            host.write(Kubelet.CONFIG, stored.at("/data/kubelet").asText());
        }
    }

    public void forgetCgroupDriver() {
        var objects = ApiServers.objects(host);
        var old = objects.get(KUBELETS);
        if (old != null) {
            var map = old.deepCopy();
            map.withObject("/data")
                    .put("kubelet", old.at("/data/kubelet").asText().replaceAll("(?m)^cgroupDriver:.*\n", ""));
            objects.put(KUBELETS, map);
        }
    }

    private void edit(String pod, String pattern, String replacement) {
        var path = StaticPods.FOLDER + "/" + pod + ".yaml";
        host.write(
                path,
                "0600",
                "root:root",
                host.text(path).replaceFirst(pattern, replacement).getBytes(StandardCharsets.UTF_8));
    }

    private void configure(Consumer<ObjectNode> change) {
        var objects = ApiServers.objects(host);
        var path = ApiPath.of("/api/v1/namespaces/kube-system/configmaps/kubeadm-config");
        var old = objects.get(path);
        if (old != null) {
            var cluster = Json.read(old.at("/data/ClusterConfiguration").asText());
            change.accept(cluster);
            var map = old.deepCopy();
            map.withObject("/data").put("ClusterConfiguration", Json.yaml(cluster));
            objects.put(path, map);
        }
    }
}
