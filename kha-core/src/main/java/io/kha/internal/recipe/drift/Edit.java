package io.kha.internal.recipe.drift;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Cluster;
import io.kha.internal.adoption.StaticPod;
import io.kha.internal.checks.Judgement;
import io.kha.internal.recipe.etcdmember.StackedEtcd;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.Lists;
import io.kha.internal.util.SecretRule;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * One setting that somebody has changed in a node's file.
 *
 * @param keptBy the part of a definition that has the same effect, without secrets; empty if there is none
 */
record Edit(String path, String name, boolean removed, Optional<JsonNode> keptBy) {
    private static final Pattern PLAIN =
            Pattern.compile("(?!(?i:y|n|yes|no|on|off|true|false|null)$)[A-Za-z/][\\w./-]*");

    /** A value below these keys. */
    static JsonNode below(Object value, String... keys) {
        for (int i = keys.length - 1; i >= 0; i--) {
            value = Map.of(keys[i], value);
        }
        return JsonTrees.JSON.valueToTree(value);
    }

    /** YAML in one line, as messages are. */
    static String line(JsonNode node) {
        if (node.isArray()) {
            return Lists.stream(node).map(Edit::line).collect(Collectors.joining(", ", "[", "]"));
        }
        return node.isObject()
                ? "{" + fields(node) + "}"
                : PLAIN.matcher(asText(node)).matches() ? asText(node) : node.toString();
    }

    static String fields(JsonNode node) {
        return node.properties().stream()
                .map(field -> line(new StringNode(field.getKey())) + ": " + line(field.getValue()))
                .collect(Collectors.joining(", "));
    }

    String verb() {
        return removed ? "was removed by hand" : "was set by hand";
    }

    String key() {
        return name.replaceFirst("^--", "");
    }

    String value() {
        return keptBy.map(kept -> asText(kept.findPath(key()))).orElse("");
    }

    /** The edit of the same flag or field with another value. */
    Edit withValue(String value) {
        JsonNode kept = keptBy.orElseThrow().deepCopy();
        ((ObjectNode) kept.findParent(key())).put(key(), value);
        return new Edit(path, name, removed, Optional.of(kept));
    }

    /** Whether the setting lacks a value that looks secret. */
    boolean isMasked() {
        return keptBy.orElseThrow().toString().contains(SecretRule.MASK);
    }

    boolean isOfKubelet() {
        return path.equals(NodeFile.CONFIG) || path.equals(NodeFile.FLAGS);
    }

    /** Judges the flag or field that would keep the edit. */
    Judgement judgement(Cluster cluster) {
        var kept = keptBy.orElseThrow();
        var flags = kept.at("/kubeadm/extraArgs").propertyNames().stream().findFirst();
        var program = kept.path("kubeadm").has(Judgement.KUBELET) ? Judgement.KUBELET : flags.orElse("");
        if (path.equals(StackedEtcd.MANIFEST.path()) && name.startsWith(StaticPod.VARIABLE + "ETCD_")) {
            return Judgement.of(
                    Judgement.ETCD, name.replaceFirst(".*?ETCD_", ""), true); // only the patch has its value
        }
        var value = kept.findPath(key());
        return Judgement.of(
                kept.has(Judgement.ETCD) ? Judgement.ETCD : program,
                key(),
                value.isContainer() ? value : asText(value),
                Lists.concat(cluster.hosts(), cluster.leaving()),
                cluster.etcd().isStacked());
    }

    Remedies howToKeep(Fleet fleet) {
        return new Keeping(this, fleet).remedies();
    }
}
