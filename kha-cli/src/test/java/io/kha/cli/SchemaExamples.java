package io.kha.cli;

import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.kha.Definition;
import io.kha.KhaException;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Holds the YAML of the manual against the schemas, as an editor does. */
final class SchemaExamples {
    /** Keys in sentences that are not the definition's: of Kubernetes, the kubelet, and charts. */
    private static final Set<String> OTHERS = Set.of(
            "ipFamilyPolicy",
            "imagePullPolicy",
            "restartPolicy",
            "storageClassName",
            "minReadySeconds",
            "failSwapOn",
            "routingMode",
            "underlayProtocol",
            "linuxDataplane",
            "replicas",
            "image.tag",
            "operator.replicas");

    private static final SchemaRegistry VALIDATORS = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7);

    private final JsonNode whole;
    private final JsonNode partial;

    SchemaExamples() throws IOException {
        whole = new ObjectMapper().readTree(Definition.schema());
        partial = new ObjectMapper().readTree(Definition.partialSchema());
    }

    void checkBlock(JsonNode definition) {
        for (var schema : definition.has("extends") ? Set.of(partial) : Set.of(whole, partial)) {
            var errors = errors(schema, definition);
            if (!errors.isEmpty()) {
                throw new KhaException("the schema refuses it: " + errors);
            }
        }
    }

    /** A sentence does not say where its keys belong, so any place will do. */
    void checkSpan(String text) throws IOException {
        if (!text.matches("\\{?[\\w./-]+: .*")) {
            return;
        }
        var written = YamlExamples.documents(text).getFirst();
        var key = written.propertyNames().iterator().next();
        if (OTHERS.contains(key) || key.contains("/")) { // a label or an annotation
            return;
        }
        var given = YamlExamples.documents(text.replaceFirst("^(\\w+)\\.(.*)", "$1: {$2}"))
                .getFirst();
        if (places(partial).noneMatch(place -> errors(place, given).isEmpty())) {
            throw new KhaException("no place in the schema takes " + text);
        }
    }

    private static Stream<JsonNode> places(JsonNode schema) {
        return Stream.concat(
                Stream.of(schema).filter(it -> it.has("properties")),
                schema.valueStream().flatMap(SchemaExamples::places));
    }

    private static List<String> errors(JsonNode schema, JsonNode value) {
        return VALIDATORS.getSchema(schema).validate(value).stream()
                .map(Object::toString)
                .toList();
    }
}
