package io.kha.internal.simulation.kubeadm;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.render.AdmissionPlugins;
import io.kha.internal.render.KubeadmSettings;
import io.kha.internal.render.KubeadmValidity;
import io.kha.internal.simulation.base.Flags;
import io.kha.internal.simulation.base.Json;
import io.kha.internal.simulation.faults.OpFailure;
import io.kha.internal.simulation.host.FleetParts;
import io.kha.internal.simulation.host.KubernetesPrograms;
import io.kha.internal.simulation.host.StaticPods;
import io.kha.internal.simulation.kubernetes.ApiServers;
import io.kha.internal.simulation.kubernetes.Kubelet;
import io.kha.internal.simulation.objects.ApiPath;
import io.kha.internal.util.Matches;
import io.kha.testing.SimulatedHost;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ObjectNode;

/** Changes of a control plane that exists: its manifests and the ConfigMap kubeadm-config. Called with the fleet's lock held. */
public record KubeadmUpgrade(SimulatedHost host) {
    private static final Pattern PORT = Pattern.compile("--secure-port=(\\d+)");
    private static final ApiPath KUBELETS = ApiPath.of("/api/v1/namespaces/kube-system/configmaps/kubelet-config");

    public void upgrade(List<String> arguments) {
        var version = arguments.getFirst();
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
        var cluster = new KubeadmAddons(host).stored().put("kubernetesVersion", version);
        var local = Json.object();
        Matches.of(PORT, host.text(StaticPods.FOLDER + "/kube-apiserver.yaml"))
                .forEach(port -> local.put("bindPort", port));
        var config = Flags.value(arguments, "--config");
        var patches = config.isEmpty()
                ? Flags.value(arguments, "--patches")
                : asText(Json.read(host.text(config)).at("/" + arguments.get(3) + "/patches/directory"));
        // Each manifest is written anew from the ConfigMap, whatever it had before.
        var etcd = new KubeadmEtcd(host, cluster);
        etcd.upgrade();
        new KubeadmPatches(host, patches).apply(List.of("etcd"));
        for (var pod : StaticPods.CONTROL_PLANE) {
            FleetParts.of(host).phase(host, "upgrade/" + pod);
            new KubeadmNode(host, "upgrade", cluster).manifest(pod, local);
            new KubeadmPatches(host, patches).apply(List.of(pod));
        }
        new KubeadmCertificates(host, cluster).upgrade(etcd.isStacked());
        FleetParts.of(host).phase(host, "upgrade/upload-config");
        configure(stored -> {
            stored.put("kubernetesVersion", version);
            if (KubernetesPrograms.minor(version) >= 31 && !stored.has(KubeadmValidity.FIELD)) {
                stored.put("apiVersion", "kubeadm.k8s.io/v1beta4").put(KubeadmValidity.FIELD, "8760h0m0s");
            }
        });
        writeKubeletFile();
        if (!arguments.contains("--skip-phases=addon")) {
            new KubeadmAddons(host).rewrite(KubernetesPrograms.minor(version));
        }
    }

    private void writeKubeletFile() {
        var stored = ApiServers.objects(host).get(KUBELETS);
        if (stored != null) {
            host.write(Kubelet.CONFIG, asText(stored.at("/data/kubelet")));
        }
    }

    public void forget(String line) {
        ApiServers.objects(host).edit(KUBELETS, map -> {
            var text = asText(map.at("/data/kubelet"));
            map.withObject("/data").put("kubelet", text.replaceAll("(?m)^" + line + "\n", ""));
        });
    }

    public void storeValidity(String period) {
        configure(stored -> stored.put(KubeadmValidity.FIELD, period));
    }

    public void keepNodeRestriction() {
        configure(cluster -> {
            var flags = cluster.at("/apiServer/extraArgs");
            var given = KubeadmSettings.arguments(flags);
            AdmissionPlugins.enabled(given).ifPresent(all -> {
                if (flags instanceof ObjectNode map) {
                    map.put(AdmissionPlugins.ENABLE, all);
                }
                flags.findParents("name").stream()
                        .filter(flag -> asText(flag.path("name")).equals(AdmissionPlugins.ENABLE))
                        .forEach(flag -> ((ObjectNode) flag).put("value", all));
            });
        });
    }

    private void configure(Consumer<ObjectNode> change) {
        var path = ApiPath.of("/api/v1/namespaces/kube-system/configmaps/kubeadm-config");
        ApiServers.objects(host).edit(path, map -> {
            var cluster = Json.read(asText(map.at("/data/ClusterConfiguration")));
            change.accept(cluster);

            map.withObject("/data").put("ClusterConfiguration", Json.yaml(cluster));
        });
    }
}
