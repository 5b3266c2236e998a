package io.kha.internal.simulation.scripts;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.simulation.base.Json;
import io.kha.internal.simulation.faults.OpFailure;
import io.kha.internal.simulation.host.HostParts;
import io.kha.internal.simulation.host.KubeletOptions;
import io.kha.internal.simulation.host.StaticPods;
import io.kha.internal.simulation.host.Trust;
import io.kha.internal.simulation.kubeadm.KubeadmAddons;
import io.kha.internal.simulation.kubeadm.KubeadmCertificates;
import io.kha.internal.simulation.kubeadm.KubeadmEtcd;
import io.kha.internal.simulation.kubeadm.KubeadmNode;
import io.kha.internal.simulation.kubeadm.KubeadmPatches;
import io.kha.internal.simulation.kubernetes.ApiServers;
import io.kha.internal.simulation.kubernetes.Kubelet;
import io.kha.internal.simulation.objects.ApiPath;
import io.kha.internal.util.Base64Text;
import io.kha.testing.SimulatedHost;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** kha's scripts for settings and rotations, by the files and objects that they leave. Pods and Secrets stay as they are. Called with the fleet's lock held. */
record ChangeScripts(SimulatedHost host) {
    private static final List<String> KUBECONFIGS = List.of("admin", "controller-manager", "scheduler", "kubelet");

    /** The text that a function of the script prints. */
    private static Optional<String> printed(byte[] script, String function) {
        return Pattern.compile("(?sm)^" + function + "\\(\\) \\{ \\S+ \\S+ '(.*?)' \"\\$@\"; }$")
                .matcher(new String(script, StandardCharsets.UTF_8))
                .results()
                .findFirst()
                .map(found -> found.group(1).replace("'\\''", "'"));
    }

    /** Writes the manifest that the script brings for a program, if any. */
    void manifest(byte[] script, String program) {
        printed(script, "manifest_" + program)
                .ifPresent(text -> write(StaticPods.FOLDER + "/" + program + ".yaml", text));
    }

    private static ObjectNode document(String documents, String kind) {
        return Json.readAll(documents).stream()
                .filter(each -> asText(each.path("kind")).equals(kind))
                .findFirst()
                .orElseThrow();
    }

    /** {@code set-kube-proxy MINUTES [address]} */
    void setKubeProxy(byte[] script, List<String> arguments) {
        setKubeProxy(printed(script, "documents").orElseThrow(), arguments);
    }

    private void setKubeProxy(String documents, List<String> arguments) {
        if (!arguments.contains("address")) {
            setKubeProxy(documents);
        }
        var objects = ApiServers.objects(host);
        var path = ApiPath.of("/api/v1/namespaces/kube-system/configmaps/kube-proxy");
        var old = objects.get(path);
        if (old != null && old.path("data").has("kubeconfig.conf")) {
            var endpoint = asText(document(documents, "ClusterConfiguration").path("controlPlaneEndpoint"));
            var map = old.deepCopy();
            var kubeconfig = asText(old.at("/data/kubeconfig.conf"));
            map.withObject("/data")
                    .put(
                            "kubeconfig.conf",
                            kubeconfig.replaceFirst("(server: \"?)https://[^\"\n]+", "$1https://" + endpoint));
            objects.put(path, map);
        }
    }

    private void setKubeProxy(String documents) {
        if (new KubeadmAddons(host).setImage("kube-proxy")) {
            new KubeadmAddons(host).rewriteKubeProxyBefore125();
            if (documents.contains("KubeProxyConfiguration")) {
                upload(document(documents, "KubeProxyConfiguration"), "kube-proxy", "config.conf");
            }
        }
    }

    void putBackAddon(byte[] script, List<String> arguments) {
        new KubeadmAddons(host).putBack(document(script, "ClusterConfiguration"), arguments);
        if (arguments.getFirst().equals("kube-proxy") && arguments.contains("ConfigMap")) {
            setKubeProxy(script, List.of());
        }
    }

    void upgradeAddons(byte[] script) {
        if (document(script, "InitConfiguration").has("patches")) {
            throw new OpFailure(1, "CoreDNS cannot be given its RBAC permissions: invalid Yaml document separator");
        }
        List.of("kube-proxy", "coredns").forEach(new KubeadmAddons(host)::setImage);
    }

    /** {@code restore-addons [address]} */
    void restoreAddons(List<String> arguments) {
        var documents = host.text(Names.INIT_DOCUMENT);
        new KubeadmAddons(host).upload(document(documents, "ClusterConfiguration"));
        setKubeProxy(documents, arguments);
        new KubeadmAddons(host).setImage("kube-proxy");
        if (new KubeadmAddons(host).setImage("coredns")) {
            new KubeadmAddons(host).forgetSpread();
        }
    }

    void restoreConfig(byte[] script, String version) {
        var addons = new KubeadmAddons(host);
        if (!asText(addons.stored().path("kubernetesVersion")).equals(version)) {
            addons.upload(document(script, "ClusterConfiguration"));
            addons.setImage("kube-proxy");
        }
    }

    /** Stores a document of the script's in kubeadm's ConfigMap. */
    void upload(byte[] script, String kind, String configMap, String key) {
        upload(document(printed(script, "documents").orElseThrow(), kind), configMap, key);
    }

    private void upload(ObjectNode document, String configMap, String key) {
        var objects = ApiServers.objects(host);
        var path = ApiPath.of("/api/v1/namespaces/kube-system/configmaps/" + configMap);
        var old = objects.get(path);
        var map = old == null ? Json.object() : old.deepCopy();
        map.withObject("/data").put(key, Json.yaml(document));
        objects.put(path, map);
    }

    private static ObjectNode document(byte[] script, String kind) {
        return document(printed(script, "documents").orElseThrow(), kind);
    }

    /** {@code set-control-plane PROGRAM..} */
    void setControlPlane(byte[] script, List<String> programs) {
        var node = new KubeadmNode(host, "init", document(script, "ClusterConfiguration"));
        var local = document(script, "InitConfiguration").withObject("/localAPIEndpoint");
        programs.forEach(program -> node.manifest(program, local));
        KubeadmPatches.of(host, document(script, "InitConfiguration")).apply(programs);
        HostParts.of(host).files.flush();
        new KubeadmAddons(host).upload(document(script, "ClusterConfiguration"));
    }

    /** {@code write-again FILE..} */
    void writeAgain(byte[] script, List<String> paths) {
        for (var path : paths) {
            var name = path.replaceAll(".*/|\\.\\w+$", "");
            var init = document(script, "InitConfiguration");
            var node = new KubeadmNode(host, "init", document(script, "ClusterConfiguration"));
            if (name.equals("apiserver")) {
                setNames(script);
            } else if (path.endsWith(".crt")) {
                new KubeadmCertificates(host, node.cluster()).issue(path);
            } else if (path.endsWith(".conf")) {
                node.kubeconfig(path, name.equals("admin") ? "kubernetes-admin" : "system:kube-" + name);
                trust(name);
            } else if (name.equals("etcd")) {
                patchEtcd(script);
            } else {
                node.manifest(name, init.withObject("/localAPIEndpoint"));
                KubeadmPatches.of(host, init).apply(List.of(name));
            }
        }
        HostParts.of(host).files.flush();
        if (host.unit("kubelet.service").active().startsWith("activ")) {
            HostParts.of(host).units.restart("kubelet.service", false);
        }
    }

    void setNames(byte[] script) {
        var cluster = document(script, "ClusterConfiguration");
        new KubeadmCertificates(host, cluster).issueServing(cluster);
    }

    void patchEtcd(byte[] script) {
        new KubeadmEtcd(host, document(script, "ClusterConfiguration")).found();
        KubeadmPatches.of(host, document(script, "InitConfiguration")).apply(List.of("etcd"));
        HostParts.of(host).files.flush();
    }

    void storeKubelet(byte[] script) {
        upload(script, "KubeletConfiguration", "kubelet-config", "kubelet");
    }

    /** {@code set-kubelet upload|download|keep FORMER-FLAGS FLAG..} */
    void setKubelet(byte[] script, List<String> arguments) {
        var objects = ApiServers.objects(host);
        if (arguments.get(0).equals("upload")) {
            storeKubelet(script);
        }
        var stored = objects.get("configmaps", "kube-system", "kubelet-config");
        if (!arguments.get(0).equals("keep") && stored != null) {
            var domain = asText(document(script, "ClusterConfiguration").at("/networking/dnsDomain"));
            host.write(
                    Kubelet.CONFIG,
                    Json.yaml(Json.read(asText(stored.at("/data/kubelet"))).put("clusterDomain", domain)));
        }
        if (arguments.size() > 2) {
            var note = Notes.SETTINGS + "kubelet-flag-names"; // whatever a definition has ever named is replaced
            var flags = arguments.subList(2, arguments.size());
            var names = Stream.of(
                            host.file(note).exists() ? host.text(note).lines() : Stream.<String>empty(),
                            Stream.of(arguments.get(1).split(" ")),
                            flags.stream().map(flag -> flag.replaceFirst("=.*", "")))
                    .flatMap(some -> some)
                    .toList();
            host.write(note, String.join("\n", names) + "\n");
            kubeletFlags(names, flags);
        }
        HostParts.of(host).files.flush();
        HostParts.of(host).units.restart("kubelet.service", false);
    }

    /** Takes the flags with these names from the kubelet's file, and sets others. */
    void kubeletFlags(List<String> former, List<String> flags) {
        UnaryOperator<String> name = flag -> flag.replaceFirst("=.*", "");
        var replaced = Stream.concat(former.stream(), flags.stream().map(name)).toList();
        var kept = KubeletOptions.stored(host).stream().filter(flag -> !replaced.contains(name.apply(flag)));
        host.write(KubeletOptions.FILE, KubeletOptions.file(Stream.concat(kept, flags.stream())));
    }

    void endpoint(String hostPort) {
        KUBECONFIGS.forEach(name -> edit(name, "server", "https://" + hostPort));
        if (host.file("/etc/kubernetes/admin.conf").exists()) {
            var objects = ApiServers.objects(host);
            var path = ApiPath.of("/api/v1/namespaces/kube-public/configmaps/cluster-info");
            objects.edit(path, info -> {
                var text = asText(info.at("/data/kubeconfig"));
                info.withObject("/data")
                        .put("kubeconfig", text.replaceFirst("https://[^\\s\"]+", "https://" + hostPort));
            });
        }
    }

    void rotateControlPlane(boolean issues, byte[] script) {
        if (issues) {
            KubeadmCertificates.asTold(host, script).renew("all");
        }
        KUBECONFIGS.subList(0, 3).forEach(this::trust);
        manifest(script, "kube-controller-manager");
    }

    void signerFirst() {
        for (var ca : List.of("ca", "front-proxy-ca", "etcd/ca")) {
            var aside = Trust.PKI + "rotation/" + (ca.equals("ca") ? "cluster-ca" : ca.replace('/', '-'));
            var old = host.text(aside + "-old.pem");
            var next = host.text(aside + "-new.pem");
            boolean signs = host.text(Trust.PKI + ca + ".key").equals(host.text(aside + "-new.key"));
            if (!old.isEmpty() && !next.isEmpty()) {
                var path = Trust.PKI + ca + ".crt";
                var bundle = (signs ? next + old : old + next).getBytes(StandardCharsets.UTF_8);
                host.write(path, host.file(path).mode(), "root:root", bundle);
            }
        }
        HostParts.of(host).files.flush();
    }

    void rotateJoined(String signer) {
        KUBECONFIGS.subList(0, 3).forEach(this::trust);
        var path = StaticPods.FOLDER + "/kube-controller-manager.yaml";
        var flag = "--cluster-signing-cert-file=" + signer;
        if (!host.text(path).contains(flag)) {
            write(path, host.text(path).replaceFirst("(?m)^( *- )kube-controller-manager$", "$0\n$1" + flag));
        }
    }

    void rotateEtcd(String stage, byte[] script) {
        if (stage.equals("issue-new")) {
            KubeadmCertificates.asTold(host, script).etcd();
        }
    }

    void rotateKubelet() {
        var issued = host.text(Kubelet.CERTIFICATE.replace("current", "kha"));
        if (!issued.isEmpty()) {
            write(Kubelet.CERTIFICATE, issued);
        }
        trust("kubelet");
        HostParts.of(host).units.restart("kubelet.service", false);
    }

    void restoreTrust(List<String> paths) {
        paths.forEach(path -> trust(path.replaceAll(".*/|\\.conf$", "")));
    }

    private void trust(String kubeconfig) {
        edit(kubeconfig, "certificate-authority-data", Base64Text.encode(host.text(Trust.PKI + "ca.crt")));
    }

    private void edit(String kubeconfig, String field, String value) {
        var path = "/etc/kubernetes/" + kubeconfig + ".conf";
        if (host.file(path).exists()) {
            write(path, host.text(path).replaceFirst(field + ": .*", field + ": " + value));
        }
    }

    private void write(String path, String text) {
        host.write(path, "0600", "root:root", text.getBytes(StandardCharsets.UTF_8));
        HostParts.of(host).files.flush();
    }
}
