package io.kha.internal.recipe.settings;

import static io.kha.internal.util.JsonTrees.JSON;
import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Cluster;
import io.kha.internal.adoption.Documents;
import io.kha.internal.adoption.FoundCluster;
import io.kha.internal.adoption.FoundNodes;
import io.kha.internal.adoption.NodeFiles;
import io.kha.internal.adoption.SettingValues;
import io.kha.internal.model.IpFamily;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.recipe.kubeadm.SettingNotes;
import io.kha.internal.render.SettingGroup;
import io.kha.internal.render.SettingLines;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.JsonTrees;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Op;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The fields of kube-proxy's ConfigMap that were edited by hand, by paths such as {@code ipvs/strictARP}. A change of
 * the settings keeps them, unless the definition changes the same field.
 *
 * @param master the one that writes the ConfigMap
 */
public record KubeProxyEdits(Seen master, Fleet fleet) {
    private static final SettingGroup GROUP = SettingGroup.KUBE_PROXY;

    /** The names of the settings that the definition changes. */
    List<String> changed() {
        return SettingNotes.inForce(GROUP, master, fleet)
                .map(was -> SettingLines.changed(was, SettingNotes.wanted(fleet).lines(GROUP)))
                .orElse(List.of());
    }

    boolean isResumed() {
        return master.get(Unfinished.of(GROUP).read()).exists();
    }

    /** The edits that a change of the settings reverts. */
    public Map<String, JsonNode> lost() {
        var lost = new TreeMap<>(all());
        var defined = values(JSON.valueToTree(fleet.cluster().kubeadm().kubeProxy()));
        lost.keySet().removeAll(kept().keySet());
        lost.entrySet()
                .removeIf(edit -> values(tree(Map.ofEntries(edit))).entrySet().stream()
                        .allMatch(it -> has(defined, it.getKey(), it.getValue())));
        return lost;
    }

    /** A definition with the edits that are kept. */
    public Cluster keptIn(Cluster cluster) {
        return with(kept(), cluster).orElse(cluster);
    }

    /** Records the edits that are kept, because the ConfigMap does not tell them apart after an interruption. */
    List<Op> record() {
        if (isResumed()) {
            return List.of();
        }
        var kept = kept();
        if (kept.isEmpty()) {
            return master.text(Notes.KUBE_PROXY_EDITS).isEmpty()
                    ? List.of()
                    : List.of(new Op.Remove(Notes.KUBE_PROXY_EDITS));
        }
        return NeededOps.file(master, Notes.KUBE_PROXY_EDITS, "0600", Content.of(tree(kept) + "\n"));
    }

    private Map<String, JsonNode> kept() {
        var kept = new TreeMap<>(all());
        changed().forEach(name -> kept.remove(field(name)));
        kept.entrySet()
                .removeIf(edit -> with(Map.ofEntries(edit), fleet.cluster()).isEmpty());
        return kept;
    }

    private Map<String, JsonNode> all() {
        if (!isResumed()) {
            return stored().flatMap(stored -> SettingNotes.inForce(GROUP, master, fleet)
                            .map(inForce -> fields(edited(stored, inForce), stored)))
                    .orElse(Map.of());
        }
        // Without a change the marker may be that of a restore, which brings another ConfigMap.
        var recorded = Documents.first(master.text(Notes.KUBE_PROXY_EDITS));
        return fields(
                values(recorded).keySet().stream(),
                recorded.isEmpty() || changed().isEmpty() ? recorded : stored().orElse(recorded));
    }

    private Optional<JsonNode> stored() {
        return Known.asked(() -> ApiLists.value(fleet.advisory(), FoundCluster.KUBE_PROXY, "config.conf"))
                .map(Documents::first);
    }

    /** The values that neither kubeadm, nor kha, nor the last applied definition has chosen. */
    private Stream<String> edited(JsonNode stored, Set<String> inForce) {
        var given = new TreeMap<>(Map.of("clusterCIDR", IpFamily.podSubnets(fleet.cluster()), "mode", "iptables"));
        var named = inForce.stream().map(SettingLines::name).toList();
        inForce.forEach(line ->
                given.put(SettingLines.name(line), asText(JsonTrees.orMissing(line.substring(line.indexOf('=') + 1)))));
        var chosen = values(JSON.valueToTree(FoundCluster.chosenOfKubeProxy(stored)));
        var has = values(stored);
        return Stream.concat(chosen.keySet().stream(), named.stream())
                .filter(name -> !has(given, name, has.getOrDefault(name, "")));
    }

    private static boolean has(Map<String, String> values, String name, String value) {
        var its = values.get(name);
        return its != null && SettingValues.same(its, value);
    }

    private static Map<String, String> values(JsonNode document) {
        return NodeFiles.fieldSettings(document).values();
    }

    /** A list is one field. */
    private static String field(String name) {
        return name.replaceFirst("/\\d+(/.*)?$", "");
    }

    private static Map<String, JsonNode> fields(Stream<String> names, JsonNode document) {
        var fields = new TreeMap<String, JsonNode>();
        names.map(KubeProxyEdits::field).forEach(field -> fields.put(field, document.at("/" + field)));
        fields.values().removeIf(value -> value.isMissingNode() || value.isNull() || value.isObject());
        return fields;
    }

    private static Optional<Cluster> with(Map<String, JsonNode> fields, Cluster cluster) {
        ObjectNode defined = JSON.valueToTree(cluster.kubeadm().kubeProxy());
        return fields.isEmpty()
                ? Optional.of(cluster)
                : FoundNodes.ifValid(
                        cluster,
                        c -> c.kubeadm(k -> k.kubeProxy(
                                Documents.fields(set(defined, fields).toString()))));
    }

    private static ObjectNode tree(Map<String, JsonNode> fields) {
        return set(JSON.createObjectNode(), fields);
    }

    private static ObjectNode set(ObjectNode document, Map<String, JsonNode> fields) {
        fields.forEach((field, value) -> {
            var path = "/" + field;
            int last = path.lastIndexOf('/');
            (last == 0 ? document : document.withObject(path.substring(0, last), JsonNode.OverwriteMode.ALL, false))
                    .set(path.substring(last + 1), value);
        });
        return document;
    }
}
