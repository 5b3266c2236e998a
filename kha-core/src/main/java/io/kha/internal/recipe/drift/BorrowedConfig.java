package io.kha.internal.recipe.drift;

import io.kha.internal.adoption.Documents;
import io.kha.internal.adoption.NodeFiles;
import io.kha.internal.nodes.Runtimes;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.kubeadm.SettingNotes;
import io.kha.internal.recipe.runtime.RuntimeReady;
import io.kha.internal.recipe.settings.SettingsRecovered;
import io.kha.internal.releases.Release;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.render.SettingGroup;
import io.kha.internal.render.SettingLines;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.JsonTrees;
import io.kha.step.Seen;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Makes another node's kubelet configuration fit a node that has lost its own: manual edits and newer settings are left out.
 *
 * @param asksApi false in a restore, which may stop the API before this node has had its turn
 */
record BorrowedConfig(Seen seen, Fleet fleet, boolean asksApi) {

    String from(Optional<String> other) {
        var cluster = fleet.cluster();
        var config = other.orElseGet(this::minimal);
        var text = withOwnFields(config).replaceAll("(?m)^resolvConf: \"?/run/systemd/.*\n", "");
        return RuntimeReady.reportsDriver(seen, cluster)
                ? text.replaceAll("(?m)^(cgroupDriver: ).*", "$1" + RuntimeReady.cgroupDriver(seen, cluster))
                : text;
    }

    /** Without another node's file, the kubelet's defaults stand in for kubeadm's. */
    private String minimal() {
        var cluster = fleet.cluster();
        var kubelet = LostFiles.kubelet(seen, cluster);
        var document = JsonTrees.JSON
                .createObjectNode()
                .put("apiVersion", "kubelet.config.k8s.io/v1beta1")
                .put("kind", "KubeletConfiguration")
                .put("cgroupDriver", "systemd");
        if (kubelet.writesInstanceConfig()) {
            document.put("containerRuntimeEndpoint", Runtimes.criSocket(cluster.runtime(), kubelet.version()));
        }
        document.setAll(own());
        return text(document.properties());
    }

    private ObjectNode own() {
        return fields(SettingNotes.inForce(SettingGroup.KUBELET, seen, fleet)
                .filter(lines -> !lines.contains(SettingsRecovered.MISSED))
                .orElseGet(() -> SettingNotes.wanted(SettingGroup.KUBELET, seen.host(), fleet)));
    }

    private String withOwnFields(String config) {
        var document = Documents.first(config);
        var defined = SettingNotes.wanted(SettingGroup.KUBELET, seen.host(), fleet);
        var own = own();
        var file = NodeFiles.fieldSettings(document);
        var foreign = Baseline.differences(file, NodeFiles.fieldSettings(own).values()).stream()
                .filter(name -> !file.isUnnoted(name))
                .map(name -> name.split("/", 2)[0])
                .distinct()
                .filter(field -> !own.path(field).equals(fields(defined).path(field)) || !isStored(field, document))
                .toList();
        if (foreign.isEmpty()) {
            return config;
        }
        var fields = new TreeMap<String, JsonNode>();
        document.properties().forEach(field -> fields.put(field.getKey(), field.getValue()));
        foreign.forEach(field -> fields.put(field, own.path(field)));
        return text(fields.entrySet());
    }

    private static String text(Set<Map.Entry<String, JsonNode>> fields) {
        return fields.stream()
                .filter(field -> !field.getValue().isMissingNode())
                .map(field -> field.getKey() + ": " + Edit.line(field.getValue()) + "\n")
                .collect(Collectors.joining());
    }

    /** What somebody has put into the ConfigMap is meant for all nodes. */
    private boolean isStored(String field, JsonNode document) {
        var configMap = ApiLists.configMap(Release.of(fleet.cluster()).kubeletConfigMap());
        return asksApi
                && fleet.answers(Fleet.API)
                && Baseline.document(() -> ApiLists.value(fleet, configMap, "kubelet"))
                        .filter(stored -> stored.path(field).equals(document.path(field)))
                        .isPresent();
    }

    /** The fields in a node's notes, over those in which kubeadm departs from the kubelet's defaults. */
    private ObjectNode fields(Set<String> lines) {
        var cluster = fleet.cluster();
        var fields = JsonTrees.JSON
                .createObjectNode()
                .put("clusterDomain", cluster.dnsDomain())
                .put("rotateCertificates", true)
                .put("staticPodPath", "/etc/kubernetes/manifests");
        fields.putArray("clusterDNS").add(cluster.clusterDns());
        fields.withObject("/authentication/x509")
                .put("clientCAFile", cluster.kubeadm().certificatesDir().orElse(PkiFiles.USUAL) + "/ca.crt");
        for (var line : new TreeSet<>(lines)) {
            var path = JsonPointer.compile("/" + SettingLines.name(line));
            var value = JsonTrees.orMissing(line.substring(line.indexOf('=') + 1));
            if (path.last().mayMatchElement()) {
                var list = fields.withArray(path.head());
                while (list.size() <= path.last().getMatchingIndex()) {
                    list.addNull();
                }
                list.set(path.last().getMatchingIndex(), value);
            } else if (!value.isMissingNode()) {
                fields.withObject(path.head()).set(path.last().getMatchingProperty(), value);
            }
        }
        return fields;
    }
}
