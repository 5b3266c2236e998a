package io.kha.internal.checks;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.util.NoBreakSpaces;
import io.kha.internal.util.Shown;
import io.kha.internal.util.UnreadableYaml;
import io.kha.internal.util.YamlTrees;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Reads the YAML or JSON that a setting has as its text. Problems quote nothing of it. */
final class GivenDocuments {
    private GivenDocuments() {}

    /**
     * The documents of a text; empty, with a problem, if it is not YAML.
     *
     * @param what what the remedy calls the text
     */
    static Optional<List<JsonNode>> all(String where, String what, String text, Findings findings) {
        try {
            return Optional.of(YamlTrees.read(text));
        } catch (UnreadableYaml e) {
            findings.error(
                    where,
                    "the text is not YAML" + NoBreakSpaces.hint(text, e.line()),
                    "correct the " + what + " near its line " + e.line());
            return Optional.empty();
        }
    }

    /** The only document of a text; empty, with a problem, unless it has the kind and one of the versions. */
    static Optional<JsonNode> configuration(
            String where, String text, String kind, List<String> versions, Findings findings) {
        return all(where, "configuration", text, findings).flatMap(documents -> {
            var remedy = "give one document with apiVersion " + versions.getFirst() + " and kind " + kind;
            if (documents.size() != 1
                    || !asText(documents.getFirst().path("kind")).equals(kind)) {
                findings.error(where, "the text is not one " + kind, remedy);
                return Optional.empty();
            }
            var version = asText(documents.getFirst().path("apiVersion"));
            if (!versions.contains(version)) {
                findings.unlisted(
                        where,
                        "the apiVersion " + Shown.quoted(version),
                        "this version of Kubernetes does not read the apiVersion " + Shown.quoted(version),
                        remedy);
            }
            return Optional.of(documents.getFirst());
        });
    }
}
