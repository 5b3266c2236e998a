package io.kha.internal.recipe.drift;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.adoption.FoundCluster;
import io.kha.internal.adoption.Losses;
import io.kha.internal.adoption.NodeFiles;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.settings.FormerAddresses;
import io.kha.internal.recipe.settings.KubeProxyEdits;
import io.kha.internal.recipe.settings.SettingsStored;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.releases.Release;
import io.kha.internal.render.KubeadmValidity;
import io.kha.internal.render.Patches;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Finds what was set by hand in kubeadm's ConfigMaps, and is lost when they are written from the definition. */
final class ConfigMapEdits {
    private static final String PREFIX = "the ConfigMap ";
    private static final String KUBECONFIG = "kubeconfig.conf";

    /** All values in the kubeconfig that kubeadm gives kube-proxy, except the server. */
    private static final Set<String> KUBEADMS_VALUES = Set.of(
            "v1",
            "Config",
            "default",
            "/var/run/secrets/kubernetes.io/serviceaccount/ca.crt",
            "/var/run/secrets/kubernetes.io/serviceaccount/token");

    private ConfigMapEdits() {}

    /** In kubeadm-config: flags, volumes and SANs, and the fields that a definition cannot have. */
    static List<Edit> ofKubeadm(Fleet fleet) {
        var path = PREFIX + "kubeadm-config";
        var written = Losses.unsaid(Baseline.document("ClusterConfiguration", fleet));
        return Baseline.document(() -> ApiLists.clusterConfiguration(fleet))
                .map(stored -> Lists.concat(
                        Losses.unsaid(stored).stream()
                                .filter(name -> name.equals(KubeadmValidity.FIELD)
                                        ? SettingsStored.hasOwnValidity(stored, fleet)
                                        : !name.equals("dns.type") && !written.contains(name))
                                .map(name -> new Edit(path, name, false, Optional.empty()))
                                .toList(),
                        unexplained(
                                path,
                                master -> Patches.TARGETS.stream()
                                        .flatMap(program ->
                                                ManifestEdits.stored(program, stored, master, fleet).stream())
                                        .toList(),
                                fleet),
                        unexplained(path, master -> names(stored, master, fleet), fleet)))
                .orElse(List.of());
    }

    /** The addresses of former endpoints are written again. */
    private static List<Edit> names(JsonNode stored, Seen master, Fleet fleet) {
        var former = FormerAddresses.all(master, fleet);
        var names = Lists.stream(stored.at("/apiServer/certSANs"))
                .map(name -> asText(name))
                .filter(name -> !former.contains(name));
        return EditsByHand.names(names::toList, master, fleet);
    }

    static List<Edit> ofKubelet(Fleet fleet) {
        var name = Release.of(fleet.cluster()).kubeletConfigMap();
        return Baseline.document(() -> ApiLists.value(fleet, ApiLists.configMap(name), "kubelet"))
                .map(stored -> unexplained(
                        PREFIX + name,
                        master -> new KubeletEdits(master, fleet).fields(stored, Baseline.Source.DEFINITION),
                        fleet))
                .orElse(List.of());
    }

    /** Only those that are not kept. */
    static List<Edit> ofKubeProxy(Seen master, Fleet fleet) {
        return new KubeProxyEdits(master, fleet)
                .lost().entrySet().stream()
                        .map(edit -> new Edit(
                                PREFIX + "kube-proxy",
                                edit.getKey(),
                                false,
                                Optional.of(Edit.Kept.plain(
                                        edit.getValue(), ("kubeadm/kubeProxy/" + edit.getKey()).split("/", -1)))))
                        .toList();
    }

    /** The kubeconfig beside kube-proxy's fields, if it has more than kubeadm gives it. Its server is always the endpoint. */
    static List<Edit> ofKubeconfig(Fleet fleet) {
        return Baseline.document(() -> ApiLists.value(fleet.advisory(), FoundCluster.KUBE_PROXY, KUBECONFIG))
                .filter(stored -> NodeFiles.fieldSettings(stored).values().entrySet().stream()
                        .anyMatch(it -> !it.getKey().equals("clusters/0/cluster/server")
                                && !KUBEADMS_VALUES.contains(it.getValue())))
                .map(_ -> List.of(new Edit(PREFIX + "kube-proxy", KUBECONFIG, false, Optional.empty())))
                .orElse(List.of());
    }

    /** An edit that is in a node's file and in a ConfigMap is named once. */
    static List<Edit> withoutRepeats(List<Edit> edits) {
        var inFiles = edits.stream()
                .filter(edit -> !edit.path().startsWith(PREFIX))
                .map(Edit::name)
                .toList();
        return edits.stream()
                .filter(edit -> !edit.path().startsWith(PREFIX) || !inFiles.contains(edit.name()))
                .distinct()
                .toList();
    }

    /** What no master's settings explain. After an interrupted change, the ConfigMap has those of only some masters. */
    private static List<Edit> unexplained(String path, Function<Seen, List<Edit>> edits, Fleet fleet) {
        return fleet.answering(fleet.cluster().masters()).stream()
                .map(fleet::seen)
                .filter(Roles::isMaster)
                .map(edits)
                .reduce((some, others) -> some.stream().filter(others::contains).toList())
                .map(List::stream)
                .orElseGet(Stream::empty)
                .filter(edit -> !edit.removed())
                .map(edit -> new Edit(path, edit.name(), false, edit.kept()))
                .toList();
    }
}
