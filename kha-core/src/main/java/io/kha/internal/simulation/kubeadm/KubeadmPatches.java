package io.kha.internal.simulation.kubeadm;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.render.Patches;
import io.kha.internal.simulation.base.Json;
import io.kha.internal.simulation.faults.OpFailure;
import io.kha.internal.simulation.host.StaticPods;
import io.kha.internal.simulation.objects.Merges;
import io.kha.internal.util.Lists;
import io.kha.internal.util.YamlTrees;
import io.kha.testing.SimulatedHost;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * kubeadm's patches of manifests that it has just written. Of their content only annotations, and the program's arguments, variables and resources, are modelled.
 *
 * @param folder empty if kubeadm is given none; then it knows nothing of earlier patches
 */
public record KubeadmPatches(SimulatedHost host, String folder) {
    private static final String PATCHED = " # patched\n";

    /** Those of an InitConfiguration or a JoinConfiguration. */
    public static KubeadmPatches of(SimulatedHost host, JsonNode document) {
        return new KubeadmPatches(host, asText(document.at("/patches/directory")));
    }

    public void apply(List<String> pods) {
        if (!folder.isEmpty() && !host.file(folder).exists()) {
            throw new OpFailure(1, "could not list patch files for path \"" + folder + "\": no such file or directory");
        }
        pods.forEach(this::apply);
    }

    /** On all static pods of kubeadm that the host has. */
    void apply() {
        apply(Patches.TARGETS);
    }

    private void apply(String pod) {
        var patches = (folder.isEmpty() ? List.<String>of() : host.below(folder))
                .stream()
                        .filter(path -> path.startsWith(folder + "/" + pod))
                        .sorted()
                        .flatMap(path -> YamlTrees.read(host.text(path)).stream())
                        .toList();
        var merged = Json.object();
        patches.stream().filter(JsonNode::isObject).forEach(patch -> Merges.apply(merged, (ObjectNode) patch));
        var annotations = merged.at("/metadata/annotations");
        var path = StaticPods.FOLDER + "/" + pod + ".yaml";
        var was = host.text(path);
        var text = was.replaceAll(".*" + PATCHED, "");
        if (!annotations.isEmpty() && !text.contains("\n  annotations:")) {
            text = text.replace("\nmetadata:\n", "\nmetadata:\n  annotations:" + PATCHED);
        }
        for (var each : annotations.properties()) {
            var line = "    " + each.getKey() + ": " + each.getValue() + PATCHED;
            text = text.replaceFirst("\n  annotations:.*\n", "$0" + Matcher.quoteReplacement(line));
        }
        for (var word : merged.findPath("$deleteFromPrimitiveList/command")) {
            text = text.replace("        - " + word + "\n", "").replace("        - " + asText(word) + "\n", "");
        }
        for (var operation : patches.stream()
                .filter(JsonNode::isArray)
                .flatMap(Lists::stream)
                .toList()) {
            var line = "        - " + asText(operation.path("value")) + "\n";
            if (asText(operation.path("path")).equals("/spec/containers/0/command/-") && !text.contains(line)) {
                text = text.replaceFirst("\n      command:\n( {8}.*\n)++", "$0" + Matcher.quoteReplacement(line));
            }
        }
        for (var container : merged.at("/spec/containers")) {
            var name = "\n    - name: " + asText(container.path("name")) + "\n";
            var args = Lists.stream(container.path("args"))
                    .map(word -> "        - " + asText(word) + "\n")
                    .collect(Collectors.joining());
            if (!args.isEmpty() && !text.contains("\n      args:")) { // in lines, because kha edits these
                text = text.replace(name, name + "      args:\n" + args);
            }
            for (var field : List.of("env", "resources")) {
                if (container.has(field)) {
                    text = text.replace(name, name + "      " + field + ": " + container.get(field) + PATCHED);
                }
            }
        }
        if (!text.equals(was)) {
            host.write(path, "0600", "root:root", text.getBytes(StandardCharsets.UTF_8));
        }
    }
}
