package io.kha.internal.recipe.drift;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.adoption.Documents;
import io.kha.internal.adoption.SettingValues;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.recipe.kubeadm.SettingNotes;
import io.kha.internal.recipe.settings.SettingsRecovered;
import io.kha.internal.render.KubeadmDocuments;
import io.kha.internal.render.SettingGroup;
import io.kha.internal.render.SettingLines;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.YamlTrees;
import io.kha.step.Seen;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/**
 * What kubeadm may have been given for a file. A value that none of these explains was set by hand.
 *
 * @param inForce by the node's notes; empty if they do not tell
 * @param stored by kubeadm's ConfigMap, which is only asked for when needed; empty if the API does not tell
 */
record Baseline(
        Optional<Map<String, String>> inForce,
        Map<String, String> defined,
        Supplier<Optional<Map<String, String>>> stored) {
    /** From what a file is written anew. A value that this source has is not lost. */
    enum Source {
        DEFINITION,
        CONFIG_MAP,
        /** Nothing is written: the file is only looked at. */
        ANY
    }

    /** The lines of a node's note by their names. */
    static Optional<Map<String, String>> noted(SettingGroup group, Seen seen, Fleet fleet) {
        return SettingNotes.inForce(group, seen, fleet).map(lines -> {
            var values = new TreeMap<String, String>();
            lines.forEach(line -> values.put(SettingLines.name(line), line.substring(line.indexOf('=') + 1)));
            return values;
        });
    }

    /** Whether a change was interrupted, so that the file may have the values of a definition that is gone. */
    static boolean isChanging(SettingGroup group, Seen seen) {
        return seen.get(Unfinished.of(group).read()).exists();
    }

    static Optional<JsonNode> document(Supplier<String> configMap) {
        return Known.asked(configMap).map(Documents::first).filter(JsonNode::isObject);
    }

    /** A document of {@code kubeadm init} for the definition. */
    static JsonNode document(String kind, Fleet fleet) {
        var cluster = fleet.cluster();
        return fleet
                .cached(
                        Baseline.class,
                        () -> YamlTrees.read(
                                KubeadmDocuments.init(cluster, cluster.masters().getFirst(), "")))
                .stream()
                .filter(document -> asText(document.path("kind")).equals(kind))
                .findFirst()
                .orElseThrow();
    }

    /** The names of the settings that were changed by hand, and that the source lacks. */
    Set<String> edits(SettingValues file, Source source, Predicate<String> explained) {
        // Without notes no step sees that the definition has changed, so an upgrade goes by the ConfigMap alone.
        var next =
                inForce.isEmpty() && source == Source.CONFIG_MAP ? stored.get().orElse(defined) : defined;
        var names = differences(file, next);
        inForce.ifPresent(given -> names.retainAll(differences(file, given)));
        names.removeIf(explained.or(file::isUnnoted));
        if (!names.isEmpty()) {
            var others = stored.get().map(given -> differences(file, given));
            if (others.isEmpty()) {
                return inForce.isEmpty() && source != Source.CONFIG_MAP ? Set.of() : names;
            }
            // What the ConfigMap lacks too, kubeadm has dropped itself.
            names.removeIf(name -> !others.get().contains(name)
                    && (source != Source.DEFINITION
                            || inForce.isEmpty()
                            || !file.values().containsKey(name)));
        }
        return names;
    }

    /** Whether a setting reached the ConfigMap and not the file, in a change whose record was lost with the first master. */
    boolean isMissed(String name, SettingGroup group, Fleet fleet) {
        var value = defined.get(name);
        return inForce.isEmpty()
                && value != null
                && SettingsRecovered.isMissed(name, group, fleet)
                && stored.get()
                        .filter(given -> SettingValues.same(given.getOrDefault(name, ""), value))
                        .isPresent();
    }

    static Set<String> differences(SettingValues file, Map<String, String> given) {
        var names = file.differences(given);
        given.forEach((name, value) -> {
            var has = file.values().get(name);
            // kubeadm takes most fields of the kubelet that are zero for unset.
            var unset = value.matches("|0s?|false") && !name.matches("(--|the |failSwapOn|featureGates).*");
            if ((has != null && SettingValues.same(has, value))
                    || (unset && (has == null || file.own().contains(name)))) {
                names.remove(name);
            }
        });
        return names;
    }
}
