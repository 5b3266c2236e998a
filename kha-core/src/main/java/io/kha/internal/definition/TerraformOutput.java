package io.kha.internal.definition;

import io.kha.internal.util.JsonTrees;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonToken;

/** Takes the output named kha from what {@code output -json} of Terraform or OpenTofu prints. The others may be secret. */
final class TerraformOutput {
    private static final Pattern START =
            Pattern.compile("\\s*\\{\\s*\"(?!x-)([^\"]+)\"\\s*:\\s*\\{\\s*\"(sensitive|deprecated|type|value)\"\\s*:");

    private static final Pattern OWN_OUTPUT = Pattern.compile("\"kha\"\\s*:\\s*\\{");

    private TerraformOutput() {}

    static boolean is(String text) {
        var start = START.matcher(text);
        // A definition may begin with a mistake such as "network": {"type": ..}.
        return start.lookingAt()
                && (start.group(2).matches("sensitive|deprecated")
                        || OWN_OUTPUT.matcher(text).find()
                        || text.contains("\"sensitive\""));
    }

    /** Returns that output's value alone, at its line and column. */
    static Optional<String> settings(String text, ReadContext context) {
        Optional<String> settings = Optional.empty();
        try (var json = JsonTrees.JSON.createParser(text.toCharArray())) {
            for (var token = json.nextToken(); token != null; token = json.nextToken()) {
                var path = json.streamReadContext().pathAsPointer().toString();
                if (token == JsonToken.VALUE_TRUE && path.equals("/kha/sensitive")) {
                    return refused(
                            "the Terraform output \"kha\" is sensitive, but kha's plans would show its hosts and settings",
                            "remove any secrets from that output, and remove sensitive = true",
                            context);
                }
                if (token == JsonToken.START_OBJECT && path.equals("/kha/value")) {
                    var start = json.currentTokenLocation();
                    var end = json.skipChildren().currentLocation();
                    settings = Optional.of("\n".repeat(start.getLineNr() - 1)
                            + " ".repeat(start.getColumnNr() - 1)
                            + text.substring((int) start.getCharOffset(), (int) end.getCharOffset()));
                }
            }
        } catch (JacksonException _) { // its message quotes the text
            return refused(
                    "the Terraform outputs are cut off, or are not JSON",
                    "write the file again with `terraform output -json`",
                    context);
        }
        return settings.or(() -> refused(
                "Terraform has no output \"kha\" with an object as its value",
                "add output \"kha\" { value = { masters = [...], workers = [...] } }, and apply it",
                context));
    }

    /**
     * Terraform prints null for an unset attribute. That stays where it can mean something: in a chart's values, and over an earlier file.
     * Hosts are never merged with earlier ones.
     */
    static void dropUnset(Value value, boolean nothingBeneath) {
        if (value instanceof Value.Items list) {
            list.items()
                    .forEach(item -> dropUnset(
                            item,
                            nothingBeneath
                                    || (item instanceof Value.Fields host
                                            && host.fields().containsKey("address"))));
        } else if (value instanceof Value.Fields mapping) {
            if (nothingBeneath) {
                mapping.fields().values().removeIf(Value::isEmpty);
            }
            mapping.fields().forEach((key, field) -> {
                if (!key.equals("values")) {
                    dropUnset(field, nothingBeneath);
                }
            });
        }
    }

    private static Optional<String> refused(String what, String remedy, ReadContext context) {
        context.error(new Position(1, 1), "", what, remedy);
        return Optional.empty();
    }
}
