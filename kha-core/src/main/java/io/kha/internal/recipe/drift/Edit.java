package io.kha.internal.recipe.drift;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Host;
import io.kha.internal.adoption.Documents;
import io.kha.internal.checks.OwnAddresses;
import io.kha.internal.definition.NormalForm;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.settings.FixedSettings;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.Lists;
import io.kha.internal.util.SecretRule;
import java.util.List;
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

    private static String fields(JsonNode node) {
        return node.properties().stream()
                .map(field -> line(new StringNode(field.getKey())) + ": " + line(field.getValue()))
                .collect(Collectors.joining(", "));
    }

    String verb() {
        return removed ? "was removed by hand" : "was set by hand";
    }

    /** Tells the definition's own value of a flag or field, which a merge would replace. */
    private Optional<String> defined(Fleet fleet) {
        var definition = fleet.cached(
                Edit.class,
                () -> SecretRule.maskedTree(Documents.first(
                        NormalForm.of(fleet.cluster(), fleet.inventory()).yaml())));
        var key = key();
        var kept = keptBy.orElseThrow();
        while (!kept.has(key) && kept.isObject() && kept.size() == 1) {
            var section = kept.propertyNames().iterator().next();
            kept = kept.path(section);
            definition = definition.path(section);
        }
        return Optional.ofNullable(definition.get(key)).map(value -> "the definition has " + line(value));
    }

    private String key() {
        return name.replaceFirst("^--", "");
    }

    private String value() {
        return keptBy.map(kept -> asText(kept.findPath(key()))).orElse("");
    }

    /** The address of a node at which the edit has a program listen. No other node could. */
    Optional<String> ownAddress(Fleet fleet) {
        return Lists.concat(fleet.cluster().hosts(), fleet.cluster().leaving()).stream()
                .map(Host::address)
                .filter(address -> OwnAddresses.has(key(), value(), address))
                .findFirst();
    }

    private Remedies forAllHosts(String address) {
        var why = "it has the host's own address, which a definition cannot give to all hosts";
        JsonNode kept = keptBy.orElseThrow().deepCopy();
        return OwnAddresses.forAll(key(), value(), address)
                .map(all -> {
                    ((ObjectNode) kept.findParent(key())).put(key(), all);
                    return Remedies.of(
                            why + "; to listen on all of each host's addresses instead, ",
                            Remedy.MERGE_SETTINGS.of(fields(kept)),
                            Remedy.APPLY.as(", and apply that before any other change"));
                })
                .orElse(Remedies.of(why));
    }

    /** Names the hosts that were given another value, since a definition keeps only one. */
    private Optional<String> rivals(Fleet fleet) {
        var hosts =
                Known.orElse(() -> EditsByHand.byHost(path, fleet), Map.<String, List<Edit>>of()).entrySet().stream()
                        .filter(host -> host.getValue().stream()
                                .anyMatch(it -> it.name.equals(name) && !it.keptBy.equals(keptBy)))
                        .map(Map.Entry::getKey)
                        .toList();
        return hosts.isEmpty()
                ? Optional.empty()
                : Optional.of("another value was set on " + Lists.few(hosts) + ", so choose one");
    }

    Remedies howToKeep(Fleet fleet) {
        if (keptBy.isEmpty()) {
            return Remedies.of(
                    removed
                            ? "to keep this removal, also remove the setting from the definition if it is there"
                            : "no setting of the definition can keep it");
        }
        if (FixedSettings.differsBetweenNodes(name, path, fleet)) {
            return Remedies.of(
                    "the definition cannot keep it, because other nodes run with another value, which must not change");
        }
        var own = ownAddress(fleet);
        if (own.isPresent()) {
            return forAllHosts(own.get());
        }
        var yaml = fields(keptBy.get());
        return Remedies.of(
                defined(fleet)
                        .or(() -> rivals(fleet))
                        .map(why -> why + "; to give all hosts this value instead, ")
                        .orElse("to keep it, "),
                Remedy.MERGE_SETTINGS.of(yaml),
                yaml.contains(SecretRule.MASK) ? " with the file's value for the asterisks" : "",
                Remedy.APPLY.as(", and apply that before any other change"));
    }
}
