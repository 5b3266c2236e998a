package io.kha.internal.render;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.fasterxml.jackson.dataformat.yaml.util.StringQuotingChecker;
import java.util.ArrayList;
import java.util.Map;

/**
 * Writes YAML and JSON. String values are always quoted, so that no reader takes {@code yes} or {@code 012} for a boolean or
 * a number. Buffers are not reused, because they would keep the keys of kubeconfigs in memory.
 */
final class Yaml {
    private static final YAMLMapper YAML = new YAMLMapper(YAMLFactory.builder()
            .disable(JsonFactory.Feature.USE_THREAD_LOCAL_FOR_BUFFER_RECYCLING)
            .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
            .disable(YAMLGenerator.Feature.SPLIT_LINES)
            .stringQuotingChecker(new Names())
            .build());
    private static final JsonMapper JSON = new JsonMapper(JsonFactory.builder()
            .disable(JsonFactory.Feature.USE_THREAD_LOCAL_FOR_BUFFER_RECYCLING)
            .build());

    /** Quotes field names only where needed. {@code <<} unquoted would merge another map. */
    private static final class Names extends StringQuotingChecker.Default {
        private static final long serialVersionUID = 1L;

        @Override
        public boolean needToQuoteName(String name) {
            return name.equals("<<") || super.needToQuoteName(name);
        }
    }

    private Yaml() {}

    /** Writes several documents into one text. */
    static String write(Tree... documents) {
        var texts = new ArrayList<String>();
        for (var document : documents) {
            texts.add(write(document.fields()));
        }
        return String.join("---\n", texts);
    }

    /** Writes one document. */
    static String write(Map<String, Object> document) {
        try {
            return YAML.writeValueAsString(document);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("the document has values other than maps, lists and scalars", e);
        }
    }

    /** Writes one document as indented JSON. */
    static String json(Tree document) {
        var indent = new DefaultIndenter("  ", "\n");
        var printer = new DefaultPrettyPrinter().withObjectIndenter(indent).withArrayIndenter(indent);
        try {
            return JSON.writer(printer).writeValueAsString(document.fields()) + "\n";
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("the document has values other than maps, lists and scalars", e);
        }
    }

    /** Converts a document to maps, lists and scalars. */
    static Map<String, Object> tree(JsonNode document) {
        return YAML.convertValue(document, new TypeReference<>() {});
    }
}
