package io.kha.internal.recipe.kubeadm;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kha.internal.adoption.Documents;
import io.kha.internal.adoption.FoundNodes;
import io.kha.internal.adoption.NodeFiles;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.releases.Release;
import io.kha.internal.render.KubeadmSettings;
import io.kha.internal.util.Given;
import io.kha.internal.util.JsonTrees;
import io.kha.step.Fleet;
import io.kha.transport.ApiAnswer;
import io.kha.transport.Content;
import io.kha.transport.Op;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Stores the imported fields that all kubelets had only in their files. Joins and upgrades go by the ConfigMap. */
final class SharedFields {
    private SharedFields() {}

    static List<Op> stored(Fleet fleet) {
        var cluster = fleet.cluster();
        var nodes = fleet.answering(Where.nodes(cluster)).stream()
                .map(fleet::seen)
                .filter(NodeAdopted::isDue)
                .map(NodeFiles::new)
                .toList();
        var read = ApiLists.configMap(Release.of(cluster).kubeletConfigMap());
        if (cluster.kubeadm().kubelet().isEmpty()
                || !(Documents.first(ApiLists.value(fleet, read, "kubelet")) instanceof ObjectNode document)) {
            return List.of();
        }
        var fields = FoundNodes.fields(nodes).entrySet();
        fields.retainAll(cluster.kubeadm().kubelet().entrySet());
        fields.removeAll(Given.tree("kubelet", NodeFiles.chosenFields(document)).entrySet());
        if (fields.isEmpty()) {
            return List.of();
        }
        var file = nodes.get(0).kubeletDocument();
        fields.forEach(field -> document.set(field.getKey(), file.get(field.getKey())));
        var patch = JsonTrees.JSON.createObjectNode();
        var after = Documents.object(fleet.seen(Fleet.API), read);
        Stream.of(patch, after).forEach(it -> it.withObject("/data").put("kubelet", KubeadmSettings.text(document)));
        return List.of(new Op.Api(
                "add the fields that all kubelets have to their ConfigMap",
                "PATCH",
                read.path(),
                "application/merge-patch+json",
                Content.of(patch.toString()),
                Map.of(read, new ApiAnswer(200, after.toString()))));
    }
}
