package io.kha.internal.adoption;

import static io.kha.internal.util.JsonTrees.asText;
import static io.kha.internal.util.JsonTrees.findTexts;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Kubeadm.Component;
import io.kha.internal.model.IpFamily;
import io.kha.internal.pki.BadPemException;
import io.kha.internal.pki.LeafCheck;
import io.kha.internal.render.CloudFlags;
import io.kha.internal.render.ControlPlaneFiles;
import io.kha.internal.render.HostFileReaders;
import io.kha.internal.render.KubeadmValidity;
import io.kha.internal.render.PoolKubelet;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.Given;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Warns of what a cluster has and its definition has not. Names settings without their values, which may be secret. */
public final class Losses {
    private final FoundCluster found;
    private final Cluster cluster;
    private final Set<String> told;
    private final List<Diagnostic> all = new ArrayList<>();

    private Losses(FoundCluster found, Cluster cluster, Set<String> told) {
        this.told = told;
        this.found = found;
        this.cluster = cluster;
    }

    /** Leaves out the settings that other warnings have {@code told}. */
    public static List<Diagnostic> of(FoundCluster found, Cluster cluster, List<NodeFiles> nodes, Set<String> told) {
        var losses = new Losses(found, cluster, told);
        losses.settings();
        losses.drift(() -> losses.warn(
                "nodes",
                Diagnostics.of("the version of these kubelets differs from the control plane's"),
                Obstacles.otherKubelets(found).entrySet().stream()
                        .map(it -> it.getKey() + " (" + it.getValue() + ")")
                        .toList(),
                "no action is needed: they keep their version until the next upgrade"));
        losses.installers(nodes);
        losses.drift(() -> losses.hosts(nodes));
        losses.drift(() -> losses.all.addAll(Neighbours.warnings(nodes, cluster)));
        for (var node : nodes) {
            losses.kubelet(node);
            if (cluster.masters().contains(node.seen().host())) {
                losses.manifests(node.seen());
                losses.names(node.seen());
            }
        }
        return List.copyOf(losses.all);
    }

    /** Gives warnings the code that they have in a plan. The others keep the code that releases gave them. */
    private void drift(Runnable warnings) {
        int first = all.size();
        warnings.run();
        all.subList(first, all.size()).replaceAll(it -> it.withCode(ErrorCode.DRIFT));
    }

    private void warn(String where, Diagnostic what, List<String> names, String remedy) {
        if (!names.isEmpty()) {
            all.add(Diagnostic.warning(where, what.headline(), remedy)
                    .withDetail(": ", String.join(", ", names))
                    .withDetail(". ", String.join(". ", what.details())));
        }
    }

    /** The fields of a ClusterConfiguration for which a definition has no setting. */
    public static List<String> unsaid(JsonNode settings) {
        return Documents.differences(KubeadmsOwn.chosen("ClusterConfiguration", settings), Map.of());
    }

    private void hosts(List<NodeFiles> nodes) {
        var owners = new TreeMap<String, List<String>>();
        for (var node : nodes) {
            var host = node.seen().host();
            new HostSettings(node.seen())
                    .unsaid(cluster, host)
                    .keySet()
                    .forEach(name ->
                            owners.computeIfAbsent(name, _ -> new ArrayList<>()).add(host.name()));
        }
        owners.keySet().removeAll(told);
        Lists.grouped(owners.keySet(), name -> owners.getOrDefault(name, List.of()))
                .forEach((hosts, names) -> warn(
                        "nodes",
                        Diagnostics.of("these settings of " + Lists.few(hosts) + " are not in the definition")
                                .withDetail(". ", "These hosts keep them, but new hosts do not get them"),
                        names,
                        "set them on each new host that needs them; a plan that adds a host lists them again"));
        warn(
                "nodes",
                Diagnostics.of("containerd's configuration has no config_path on these hosts")
                        .withDetail(". ", "It may ignore the mirrors in certs.d"),
                names(
                        nodes,
                        node -> !cluster.images().mirrors().isEmpty()
                                && new HostSettings(node.seen()).hasUnnamedFolder()),
                "to make containerd use the mirrors, set config_path on these hosts and restart it");
    }

    private void settings() {
        var lost = new ArrayList<>(unsaid(found.settings()));
        lost.removeIf(
                name -> name.equals(KubeadmValidity.FIELD) && cluster.pki().hasLeafValidity());
        if (findTexts(found.settings(), "pathType").contains("FileOrCreate")) {
            lost.add("pathType FileOrCreate");
        } // without a type, a missing path becomes a folder
        if (!found.name().equals(cluster.name())) {
            lost.add("clusterName");
        }
        var flags = findTexts(found.section("etcd").path("extraArgs"), "name");
        flags.stream()
                .filter(flag -> Collections.frequency(flags, flag) > 1)
                .distinct()
                .forEach(flag -> lost.add("all but the last --" + flag + " of etcd"));
        warn(
                "kubeadm-config",
                Diagnostics.of("these settings are not in the definition")
                        .withDetail(". ", "They are lost when kha changes a setting of the cluster"),
                lost,
                "if the cluster needs them, do not change the definition's settings");
        warn(
                "masters",
                Diagnostics.of("these volumes and flags name files that kha does not send to new masters"),
                files(),
                "keep copies of the files, and put them on each new master before it joins");
        if (asText(found.settings().path("controlPlaneEndpoint")).isEmpty()
                && cluster.masters().size() == 1) {
            all.add(
                    Diagnostic.warning(
                            "kubeadm-config",
                            "the cluster has no controlPlaneEndpoint, so all nodes depend on its only master",
                            "for high availability, add two masters and an endpoint (a VIP, node proxies or your own load balancer) to the definition. One apply does the rest"));
        }
    }

    /** What kubespray and kubeone leave. */
    private void installers(List<NodeFiles> nodes) {
        warn(
                "nodes",
                Diagnostics.of(
                        "another installer's systemd unit starts the kubelet on these nodes, so kha cannot upgrade them"),
                names(nodes, node -> !node.takesKhasPrograms() && !new ForeignKubelet(node.seen()).isConvertible()),
                "before an upgrade or a change of the kubelets' settings, " + NodeFiles.HAND_OVER);
        warn(
                "nodes",
                Diagnostics.of("kha does not give kubeadm the patches in " + NodeFiles.PATCHES.path()
                                + " on these hosts")
                        .withDetail(". ", "The next upgrade or change of settings reverts them"),
                names(nodes, node -> node.seen().get(NodeFiles.PATCHES).exists()),
                "after the adoption, copy the patches that you need into kubeadm.patches, and apply that first");
        warn(
                "workers",
                Diagnostics.of(
                        "a machine-controller creates and replaces these nodes, so they are not in the definition"),
                found.machines(),
                "upgrade them by their MachineDeployments, after the control plane");
        if (found.kubelet().path("serverTLSBootstrap").asBoolean(false)) {
            all.add(
                    Diagnostic.warning(
                                    "kubelet-config",
                                    "the kubelets request their serving certificates (serverTLSBootstrap)",
                                    "run an approver in the cluster, or let kha renew the certificates before one expires")
                            .withDetail(
                                    ". ",
                                    "kha does not approve these CSRs, but a renewal signs a certificate that is missing or due"));
        }
    }

    private static List<String> names(List<NodeFiles> nodes, Predicate<NodeFiles> which) {
        return nodes.stream()
                .filter(which)
                .map(node -> node.seen().host().name())
                .toList();
    }

    private List<String> files() {
        var paths = new TreeSet<String>();
        ControlPlaneFiles.PROGRAMS.forEach(
                program -> cluster.kubeadm().extraVolumes(program).forEach(volume -> paths.add(volume.hostPath())));
        var sent = cluster.system().files().keySet();
        var flags = cluster.kubeadm().extraArgs(Component.APISERVER);
        var keys = flags.get("encryption-provider-config");
        Stream.concat(sent.stream(), Stream.ofNullable(flags.get("audit-log-path")))
                .forEach(file -> paths.removeIf(path -> (file + "/").startsWith(path.replaceFirst("/*$", "/"))));
        if (keys != null && !sent.contains(HostFileReaders.onHost(keys, cluster, Component.APISERVER))) {
            paths.add("--encryption-provider-config");
        }
        return List.copyOf(paths);
    }

    private void kubelet(NodeFiles node) {
        var name = node.seen().host().name();
        var settings = cluster.node(node.seen().host());
        var own = node.kubeletFlags();
        own.remove("node-ip", IpFamily.nodeIp(cluster, node.seen().host()));
        own.entrySet().removeAll(CloudFlags.of(cluster, node.seen().host()).entrySet());
        node.poolFile().ifPresent(_ -> own.remove(PoolKubelet.DROP_INS));
        var extra = new ExtraArgs(node.seen()).flags();
        var flags = Documents.differences(own, settings.kubeletArgs());
        warn(
                name,
                Diagnostics.of("these flags of the kubelet are not in the definition")
                        .withDetail(". ", "They are lost when the host rejoins"),
                flags.stream()
                        .filter(flag -> !extra.containsKey(flag))
                        .filter(flag -> !flag.equals(PoolKubelet.TAINTS)
                                || settings.taints().isEmpty())
                        .toList(),
                "move them to KUBELET_EXTRA_ARGS in /etc/default/kubelet or /etc/sysconfig/kubelet");
        var kept = found.kubeletFields();
        cluster.kubeadm().kubelet().forEach((field, value) -> {
            if (node.kubeletFields().containsKey(field)) {
                kept.put(field, value); // the adoption stores it
            }
        });
        var fields = node.kubeletFields();
        settings.pool()
                .ifPresent(pool -> pool.kubelet()
                        .keySet()
                        .forEach(field -> kept.put(field, settings.kubelet().get(field))));
        Stream.of(fields, kept)
                .forEach(each -> each.keySet().removeAll(node.poolFields().keySet()));
        warn(
                name,
                Diagnostics.of(NodeFiles.KUBELET_PATH + " differs from the ConfigMap kubelet-config")
                        .withDetail(". ", "The next upgrade or change of settings reverts the difference"),
                Documents.differences(Given.tree(name, fields), Given.tree(name, kept)),
                "after the adoption, copy the fields that you need into kubeadm.kubelet or a pool; a plan warns before it reverts them");
    }

    private void manifests(Seen master) {
        for (var program : found.programs()) {
            var edits = new ArrayList<>(StaticPod.of(master, program).edits(found));
            edits.removeAll(new InForce(cluster, List.of(master)).settings(program));
            edits.removeIf(edit ->
                    told.contains(edit + " in " + StaticPod.file(program).path()));
            warn(
                    master.host().name(),
                    Diagnostics.of("these edits in the manifest of " + program + " are not in the definition")
                            .withDetail(". ", "They stay on this host until an upgrade or a change of settings"),
                    edits,
                    "after the first apply, verify the cluster: its findings say how to keep each edit");
        }
    }

    private void names(Seen master) {
        try {
            warn(
                    master.host().name(),
                    Diagnostics.of("these names are only in the apiserver's certificate")
                            .withDetail(". ", "They are lost when it is regenerated"),
                    InForce.furtherNames(LeafCheck.names(master.get(InForce.CERTIFICATE)), cluster),
                    "to give them to all masters, add them to kubeadm.certSans");
        } catch (BadPemException e) {
            all.add(Diagnostic.warning(
                            master.host().name(),
                            "the names in " + InForce.CERTIFICATE.path() + " are unknown",
                            "check the file on the host")
                    .withDetail(": ", String.valueOf(e.getMessage())));
        }
    }
}
