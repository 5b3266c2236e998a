package io.kha.internal.model;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;

/** Reads the YAML or JSON that a setting has as its text. Problems quote nothing of it. */
final class GivenDocuments {
    private GivenDocuments() {}

    /**
     * The documents of a text; empty, with a problem, if it is not YAML.
     *
     * @param what what the remedy calls the text
     */
    static Optional<List<JsonNode>> all(String where, String what, String text, Findings findings) {
        int line;
        var yaml = new YAMLMapper();
        try (var parser = yaml.createParser(Tabs.blanked(text, scalar -> true))) {
            var documents = new ArrayList<JsonNode>();
            while (parser.nextToken() != null) {
                documents.add(yaml.readTree(parser));
            }
            documents.removeIf(document -> document.isNull() || "".equals(document.textValue()));
            return Optional.of(documents);
        } catch (IOException e) {
            line = e instanceof JsonProcessingException json && json.getLocation() != null
                    ? json.getLocation().getLineNr()
                    : 0;
        } catch (YAMLException e) {
            var mark = e instanceof MarkedYAMLException marked ? marked.getProblemMark() : null;
            line = mark == null ? 0 : mark.getLine() + 1;
        }
        findings.error(
                where, "the text is not YAML", "correct the " + what + (line < 1 ? "" : " near its line " + line));
        return Optional.empty();
    }

    /** The only document of a text; empty, with a problem, unless it has the kind and one of the versions. */
    static Optional<JsonNode> configuration(
            String where, String text, String kind, List<String> versions, Findings findings) {
        return all(where, "configuration", text, findings).flatMap(documents -> {
            var remedy = "give one document with apiVersion " + versions.get(0) + " and kind " + kind;
            if (documents.size() != 1 || !documents.get(0).path("kind").asText().equals(kind)) {
                findings.error(where, "the text is not one " + kind, remedy);
                return Optional.empty();
            }
            var version = documents.get(0).path("apiVersion").asText();
            if (!versions.contains(version)) {
                findings.error(
                        where,
                        "this version of Kubernetes does not read the apiVersion " + Shown.quoted(version),
                        remedy);
            }
            return Optional.of(documents.get(0));
        });
    }
}
