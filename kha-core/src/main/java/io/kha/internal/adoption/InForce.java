package io.kha.internal.adoption;

import static io.kha.internal.util.JsonTrees.asText;
import static io.kha.internal.util.JsonTrees.findTexts;

import io.kha.Cluster;
import io.kha.Kubeadm.Component;
import io.kha.Kubeadm.Volume;
import io.kha.internal.model.ProtectiveValues;
import io.kha.internal.pki.BadPemException;
import io.kha.internal.pki.LeafCheck;
import io.kha.internal.render.AccountIssuers;
import io.kha.internal.render.ApiNames;
import io.kha.internal.render.KubeadmSettings;
import io.kha.internal.render.OwnUrls;
import io.kha.internal.util.FlagValues;
import io.kha.internal.util.Ip;
import io.kha.internal.util.JsonTrees;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The definition's own settings that some nodes all have in their files, whoever put them there. They need no restart.
 *
 * @param nodes at least one
 */
public record InForce(Cluster cluster, List<Seen> nodes) {
    /** The components with flags and volumes, by the names of their pods. */
    public static final Map<String, Component> COMPONENTS = Map.of(
            "kube-apiserver", Component.APISERVER,
            "kube-controller-manager", Component.CONTROLLER_MANAGER,
            "kube-scheduler", Component.SCHEDULER);

    public static final Read.Certificates CERTIFICATE = NodeFiles.SERVING;

    private Map<String, String> flags(String program) {
        var component = COMPONENTS.get(program);
        var flags = new TreeMap<>(
                component == null ? ProtectiveValues.etcd(cluster) : AccountIssuers.extraArgs(cluster, component));
        for (var node : nodes) {
            flags.entrySet()
                    .removeIf(it -> !StaticPod.of(node, program)
                            .value(it.getKey())
                            .equals(Optional.of(OwnUrls.on(node.host(), it.getValue()))));
        }
        return OwnUrls.common(flags);
    }

    private List<Volume> volumes(String program) {
        return Stream.ofNullable(COMPONENTS.get(program))
                .flatMap(component -> cluster.kubeadm().extraVolumes(component).stream())
                .filter(volume -> nodes.stream()
                        .allMatch(node -> StaticPod.of(node, program).has(volume)))
                .toList();
    }

    /** The flags and volumes of a static pod, as {@link StaticPod#settings} names them. */
    public List<String> settings(String program) {
        return Stream.concat(
                        flags(program).keySet().stream().map("--"::concat),
                        volumes(program).stream().map(volume -> StaticPod.VOLUME + volume.mountPath()))
                .toList();
    }

    /** Whether it is one of the definition's SANs, and in the certificates. */
    public boolean hasName(String name) {
        return cluster.kubeadm().certSans().stream().anyMatch(name::equalsIgnoreCase)
                && nodes.stream()
                        .allMatch(
                                node -> names(node).stream().map(InForce::plain).anyMatch(plain(name)::equals));
    }

    /** Whether a KubeletConfiguration has the definition's value of a field. */
    public boolean isIn(JsonNode document, String field) {
        var defined = leaves(JsonTrees.JSON.valueToTree(ProtectiveValues.kubelet(cluster)), field);
        return !defined.isEmpty() && defined.equals(leaves(document, field));
    }

    private static Map<String, String> leaves(JsonNode document, String field) {
        return NodeFiles.fieldSettings(JsonTrees.JSON.createObjectNode().set(field, document.path(field)))
                .values();
    }

    public static String plain(String name) {
        return Ip.canonical(name).toLowerCase(Locale.ROOT);
    }

    /** The names in a master's certificate; none if it is unreadable, of which verify and {@link Losses} warn. */
    public static List<String> names(Seen master) {
        try {
            return LeafCheck.names(master.get(CERTIFICATE));
        } catch (BadPemException _) {
            return List.of();
        }
    }

    /** Those of a certificate's names that kubeadm would not give it for the definition. */
    public static List<String> furtherNames(List<String> names, Cluster cluster) {
        var known = new ArrayList<>(ApiNames.of(cluster));
        var service = "kubernetes.default.svc";
        known.addAll(List.of("kubernetes", "kubernetes.default", service, service + "." + cluster.dnsDomain()));
        Ip.address(cluster.clusterDns())
                .ifPresent(tenth -> known.add(tenth.increment(-9).toString()));
        known.replaceAll(InForce::plain);
        return names.stream()
                .map(InForce::plain)
                .filter(name -> !known.contains(name))
                .toList();
    }

    /** Adds a static pod's flags and volumes to a ClusterConfiguration that lacks them. */
    public void addTo(ObjectNode stored, String program) {
        var path = FoundCluster.pointer(program);
        flags(program).forEach((flag, value) -> {
            // The first value of a repeated flag is enough, because kha's patch adds the others.
            var has = KubeadmSettings.arguments(stored.at(path + "/extraArgs")).get(flag);
            if (value.equals(has) || FlagValues.split(value).getFirst().equals(has)) {
                return;
            }
            if (asText(stored.path("apiVersion")).matches(".*/v1beta[123]")) {
                stored.withObject(path + "/extraArgs")
                        .put(flag, FlagValues.split(value).getFirst());
            } else {
                var list = stored.withArray(path + "/extraArgs");
                list.removeIf(it -> asText(it.path("name")).equals(flag));
                FlagValues.split(value)
                        .forEach(each -> list.addObject().put("name", flag).put("value", each));
            }
        });
        for (var volume : volumes(program)) {
            if (!StaticPod.given(program, stored).has(volume)) {
                var list = stored.withArray(path + "/extraVolumes");
                list.removeIf(it -> asText(it.path("mountPath")).equals(volume.mountPath()));
                int free = 0;
                while (findTexts(list, "name").contains("extra-" + free)) {
                    free++;
                }
                list.addObject()
                        .put("name", "extra-" + free)
                        .put("hostPath", volume.hostPath())
                        .put("mountPath", volume.mountPath())
                        .put("readOnly", volume.readOnly());
            }
        }
    }
}
