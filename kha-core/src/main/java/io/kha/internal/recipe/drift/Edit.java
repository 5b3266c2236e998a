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
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * One setting that somebody has changed in a node's file.
 *
 * @param kept empty if no definition has the same effect
 */
record Edit(String path, String name, boolean removed, Optional<Kept> kept) {
    private static final Pattern PLAIN =
            Pattern.compile("(?!(?i:y|n|yes|no|on|off|true|false|null)$)[A-Za-z/][\\w./-]*");

    /**
     * The part of a definition that has an edit's effect.
     *
     * @param masked whether a secret in it was replaced by {@link SecretRule#MASK}
     */
    record Kept(JsonNode part, boolean masked) {
        static Kept plain(Object value, String... keys) {
            return new Kept(below(value, keys), false);
        }

        /** Masks the secrets in a setting, and then makes the part of it. */
        static Kept masking(JsonNode setting, UnaryOperator<JsonNode> toPart) {
            return new Kept(
                    toPart.apply(SecretRule.maskedTree(setting)),
                    !SecretRule.inTree("", setting).isEmpty());
        }
    }

    Optional<JsonNode> keptBy() {
        return kept.map(Kept::part);
    }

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
        return keptBy().map(part -> asText(part.findPath(key()))).orElse("");
    }

    /** The edit of the same flag or field with another value. */
    Edit withValue(String value) {
        JsonNode part = keptBy().orElseThrow().deepCopy();
        ((ObjectNode) part.findParent(key())).put(key(), value);
        return new Edit(path, name, removed, Optional.of(new Kept(part, isMasked())));
    }

    /** Whether the setting lacks a value that looks secret. */
    boolean isMasked() {
        return kept.orElseThrow().masked();
    }

    boolean isOfKubelet() {
        return path.equals(NodeFile.CONFIG) || path.equals(NodeFile.FLAGS);
    }

    /** Judges the flag or field that would keep the edit. */
    Judgement judgement(Cluster cluster) {
        var part = keptBy().orElseThrow();
        var flags = part.at("/kubeadm/extraArgs").propertyNames().stream().findFirst();
        var program = part.path("kubeadm").has(Judgement.KUBELET) ? Judgement.KUBELET : flags.orElse("");
        if (path.equals(StackedEtcd.MANIFEST.path()) && name.startsWith(StaticPod.VARIABLE + "ETCD_")) {
            return Judgement.of(
                    Judgement.ETCD, name.replaceFirst(".*?ETCD_", ""), true); // only the patch has its value
        }
        var value = part.findPath(key());
        return Judgement.of(
                part.has(Judgement.ETCD) ? Judgement.ETCD : program,
                key(),
                value.isContainer() ? value : asText(value),
                Lists.concat(cluster.hosts(), cluster.leaving()),
                cluster.etcd().isStacked());
    }

    Remedies howToKeep(Fleet fleet) {
        return new Keeping(this, fleet).remedies();
    }
}
