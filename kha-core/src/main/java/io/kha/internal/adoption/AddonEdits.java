package io.kha.internal.adoption;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.releases.Release;
import io.kha.internal.util.Lists;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** What somebody has changed in kube-proxy or CoreDNS, and loses when kubeadm writes the add-on anew. */
public final class AddonEdits {
    /** kubeadm replaces a Corefile that differs from a default one only in its single upstream server. */
    private static final Pattern UPSTREAM =
            Pattern.compile("(?m)^\\s*forward \\. (?!/etc/resolv\\.conf)\\S+( \\{)?\\s*$");

    private static final Pattern FIELD =
            Pattern.compile("(?:template\\.(?:metadata|spec)\\.(?:containers\\.(?!name=))?)?(\\w+)");

    private AddonEdits() {}

    /** The names of the changed fields, without their values. */
    public static List<String> of(JsonNode workload, Optional<JsonNode> configMap, Release release) {
        var names = new TreeSet<String>();
        leaves("", workload.path("spec"))
                .filter(leaf -> !KubeadmsOwn.has("addon", leaf))
                .filter(leaf -> !leaf.startsWith("replicas=") || !release.upgradeKeepsDnsReplicas())
                .forEach(leaf -> FIELD.matcher(leaf).results().limit(1).forEach(found -> names.add(found.group(1))));
        configMap.map(map -> asText(map.at("/data/Corefile"))).ifPresent(corefile -> {
            if (UPSTREAM.matcher(corefile).find()) {
                names.add("the Corefile's upstream server (unless the Corefile has other changes too)");
            }
        });
        return List.copyOf(names);
    }

    /** All values as {@code a.b=value}. The items of a list have the list's path. */
    private static Stream<String> leaves(String path, JsonNode node) {
        if (node.isObject()) {
            return node.properties().stream()
                    .flatMap(field -> leaves((path.isEmpty() ? "" : path + ".") + field.getKey(), field.getValue()));
        }
        return node.isArray()
                ? Lists.stream(node).flatMap(item -> leaves(path, item))
                : node.isValueNode() && !node.isNull() ? Stream.of(path + "=" + asText(node)) : Stream.empty();
    }
}
