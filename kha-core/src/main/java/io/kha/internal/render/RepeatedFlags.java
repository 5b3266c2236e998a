package io.kha.internal.render;

import io.kha.Cluster;
import io.kha.Kubeadm.Component;
import io.kha.internal.releases.Release;
import io.kha.internal.util.FlagValues;
import io.kha.internal.util.JsonTrees;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * Gives kubeadm's static pods the flags that repeat. Before v1beta4, kubeadm's configuration has one value for a flag. v1beta4 has
 * lists, but kubeadm sorts them by value, although the first service account issuer is the one that signs. So patches append the values
 * in their order.
 */
final class RepeatedFlags {
    private static final String COMMENT = "# repeated flags: ";
    private static final Pattern NOTED = Pattern.compile("(?m)^" + COMMENT + "(.*)");

    private RepeatedFlags() {}

    /**
     * The texts of the patches, by their names. The % sorts them before a patch that adds a container. Where kubeadm can, a first patch
     * deletes the values, so the result is the same whichever of them kubeadm-config has.
     */
    static Map<String, String> patches(Cluster cluster) {
        var patches = new TreeMap<String, String>();
        var deletes = Release.of(cluster).patchesDeleteArguments();
        for (var component : ControlPlaneFiles.PROGRAMS) {
            var pod = UnitProgram.valueOf(component.name()).toString();
            var words = new ArrayList<String>();
            FlagValues.repeated(Extras.flags(cluster, component))
                    .forEach((name, values) -> values.stream()
                            .skip(deletes ? 0 : 1)
                            .forEach(value -> words.add("--" + name + "=" + value)));
            if (words.isEmpty() || cluster.binaries().isPresent()) {
                continue;
            }
            if (deletes) {
                var container = new Tree().set("name", pod).set("$deleteFromPrimitiveList/command", words);
                patches.put(
                        pod + "%flags-1" + Patches.OWN,
                        Yaml.write(Map.of("spec", Map.of("containers", List.of(container.fields())))));
            }
            var added = JsonTrees.JSON.createArrayNode();
            words.forEach(word -> added.addObject()
                    .put("op", "add")
                    .put("path", "/spec/containers/0/command/-")
                    .put("value", word));
            patches.put(pod + "%flags-2~kha+json.yaml", line(added));
        }
        return patches;
    }

    /** A comment with the repeated flags, for documents that have only their first values; empty for other documents. */
    static String note(Cluster cluster) {
        var all = JsonTrees.JSON.createObjectNode();
        for (var component : ControlPlaneFiles.PROGRAMS) {
            FlagValues.repeated(Extras.flags(cluster, component))
                    .forEach((name, values) -> values.forEach(
                            all.withObjectProperty(component.name()).putArray(name)::add));
        }
        return all.isEmpty() || Release.of(cluster).listsFlags() ? "" : COMMENT + line(all);
    }

    /** JSON for a YAML parser, which takes two characters only if they are escaped. */
    private static String line(JsonNode json) {
        return json.toString().replace("\ufffe", "\\ufffe").replace("\uffff", "\\uffff") + "\n";
    }

    /** A component's flags in that comment. */
    static Map<String, String> noted(String documents, Component component) {
        var note = NOTED.matcher(documents);
        return note.find()
                ? KubeadmSettings.arguments(
                        JsonTrees.JSON.readTree(note.group(1)).path(component.name()))
                : Map.of();
    }
}
