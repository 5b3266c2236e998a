package io.kha.internal.recipe.drift;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Kubeadm;
import io.kha.internal.adoption.Documents;
import io.kha.internal.adoption.NodeFiles;
import io.kha.internal.adoption.SettingValues;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.kubeadm.SettingNotes;
import io.kha.internal.recipe.settings.SettingsRecovered;
import io.kha.internal.releases.KubeletFields;
import io.kha.internal.releases.Release;
import io.kha.internal.render.KubeadmDocuments;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.render.PoolKubelet;
import io.kha.internal.render.SettingGroup;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.JsonTrees;
import io.kha.step.Seen;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Finds what was changed by hand in the kubelet's configuration and in kubeadm's file of its flags. */
record KubeletEdits(Seen seen, Fleet fleet) {
    /** One edit for each field at the top, because a part of one like {@code evictionHard} means something else. */
    List<Edit> fields(Baseline.Source source) {
        return fields(Documents.first(seen.text(NodeFiles.KUBELET.path())), source);
    }

    /** The same for a document that should have the node's settings. */
    List<Edit> fields(JsonNode document, Baseline.Source source) {
        var cluster = fleet.cluster();
        var path = NodeFiles.KUBELET.path();
        var noted = Baseline.noted(SettingGroup.KUBELET, seen, fleet);
        if (!document.has("kind")
                || hasAllDefaults(document)
                || missedChange(noted)
                || Baseline.isChanging(SettingGroup.KUBELET, seen)) {
            return List.of();
        }
        var folder = noted.map(lines -> lines.get("certificatesDir"))
                .or(() -> cluster.kubeadm().certificatesDir());
        var defined = new TreeMap<>(Map.of(
                "clusterDNS/0", cluster.clusterDns(),
                "clusterDomain", cluster.dnsDomain(),
                "authentication/x509/clientCAFile", folder.orElse(PkiFiles.USUAL) + "/ca.crt"));
        var file = NodeFiles.fieldSettings(document);
        defined.keySet().retainAll(file.values().keySet());
        var inForce = noted.<Map<String, String>>map(lines -> {
            var values = new TreeMap<>(defined);
            lines.forEach((name, json) -> values.put(name, asText(JsonTrees.orMissing(json))));
            return values;
        });
        defined.putAll(values(Baseline.document("KubeletConfiguration", fleet)));
        var configMap = ApiLists.configMap(Release.of(cluster).kubeletConfigMap());
        var baseline = new Baseline(
                inForce,
                defined,
                () -> Baseline.document(() -> ApiLists.value(fleet, configMap, "kubelet"))
                        .map(KubeletEdits::values));
        var pool =
                values(Documents.first(PoolKubelet.dropIn(cluster, seen.host()).orElse("")));
        Predicate<String> explained =
                name -> name.matches("cgroupDriver|containerRuntimeEndpoint") // kubeadm sets them for each node
                        || baseline.isMissed(name, SettingGroup.KUBELET, fleet)
                        || (pool.containsKey(name)
                                && SettingValues.same(
                                        pool.get(name), file.values().getOrDefault(name, "")));
        return baseline.edits(file, source, explained).stream()
                .map(name -> name.replaceFirst("/.*", ""))
                .distinct()
                .map(field -> new Edit(
                        path,
                        field,
                        !document.has(field),
                        keptBy(document.get(field), "kubeadm", "kubelet", field)
                                .filter(_ -> KubeletFields.meantBy(field).isEmpty())))
                .toList();
    }

    /** Early releases of kubeadm wrote all of the kubelet's defaults, and upgrades keep them. They cannot be told from edits. */
    private static boolean hasAllDefaults(JsonNode document) {
        return Stream.of("contentType", "maxOpenFiles", "hairpinMode").allMatch(document::has);
    }

    /** Whether the fields changed while the node was absent, and the earlier ones went with the first master. */
    private boolean missedChange(Optional<Map<String, String>> noted) {
        return noted.map(lines -> lines.containsKey(SettingsRecovered.MISSED))
                .orElseGet(() -> fleet.answering(fleet.cluster().masters()).stream()
                        .anyMatch(master -> SettingNotes.isNoted(SettingGroup.KUBELET, fleet.seen(master))));
    }

    private static Map<String, String> values(JsonNode document) {
        return NodeFiles.fieldSettings(document).values();
    }

    List<Edit> flags() {
        var path = NodeFiles.FLAGS.path();
        if (!seen.text(path).contains("KUBELET_KUBEADM_ARGS=")
                || Baseline.isChanging(SettingGroup.KUBELET_FLAGS, seen)) {
            return List.of();
        }
        var file = new NodeFiles(seen).flagSettings();
        var defined = new TreeMap<String, String>();
        KubeadmDocuments.flags(fleet.cluster(), seen.host(), Kubeadm.Component.KUBELET)
                .forEach((flag, value) -> defined.put("--" + flag, value));
        var noted = Baseline.noted(SettingGroup.KUBELET_FLAGS, seen, fleet);
        // The file has such values escaped, or as several words.
        Predicate<String> quoted =
                name -> noted.orElse(defined).getOrDefault(name, "").matches(".*[\\s\"\\\\].*");
        return new Baseline(noted, defined, Optional::empty)
                .edits(file, Baseline.Source.DEFINITION, quoted).stream()
                        .map(name -> new Edit(
                                path,
                                name,
                                !file.values().containsKey(name),
                                keptBy(file.values().get(name), "kubeadm", "extraArgs", "kubelet", name.substring(2))))
                        .toList();
    }

    private static Optional<Edit.Kept> keptBy(@Nullable Object value, String... keys) {
        return Optional.ofNullable(value).map(it -> Edit.Kept.masking(Edit.below(it, keys), part -> part));
    }
}
