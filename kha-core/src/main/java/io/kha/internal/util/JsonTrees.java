package io.kha.internal.util;

import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonFactoryBuilder;
import tools.jackson.core.util.JsonRecyclerPools;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.dataformat.yaml.YAMLFactory;
import tools.jackson.dataformat.yaml.YAMLFactoryBuilder;

/**
 * Reads and writes JSON; {@link DocumentText} has the layouts. The settings are those of Jackson 2, because stored files and the digests on hosts depend on the exact text.
 *
 * <p>Most trees come from other programs, and may have any type anywhere. Jackson's accessors throw on an unexpected type unless they get a
 * default, so use the methods here, or an accessor with a default.
 */
public final class JsonTrees {
    private static final int MAX_DEPTH = 1000;

    /** The first use of Jackson, so a version that does not fit is named here. */
    public static final JsonMapper JSON =
            Libraries.attempt(() -> mapper(factory()).build());

    private JsonTrees() {}

    /** Starts a factory with kha's settings. It reuses no buffers, because they would keep secrets in memory. */
    public static JsonFactoryBuilder factory() {
        return JsonFactory.builderWithJackson2Defaults()
                .recyclerPool(JsonRecyclerPools.nonRecyclingPool())
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxNestingDepth(MAX_DEPTH)
                        .maxStringLength(Integer.MAX_VALUE)
                        .build())
                .streamWriteConstraints(StreamWriteConstraints.builder()
                        .maxNestingDepth(MAX_DEPTH)
                        .build());
    }

    /** Starts a factory for YAML, which reuses no buffers either. */
    public static YAMLFactoryBuilder yamlFactory() {
        return YAMLFactory.builder().recyclerPool(JsonRecyclerPools.nonRecyclingPool());
    }

    /** Starts a mapper with kha's settings. */
    public static JsonMapper.Builder mapper(JsonFactoryBuilder factory) {
        return JsonMapper.builder(factory.build()).configureForJackson2().annotationIntrospector(new WithoutViews());
    }

    /** Ignores {@code @JsonApplyView}, which jackson-annotations 2.21 lacks. Spring Boot 3.5 chooses that version, and kha uses no views. */
    private static final class WithoutViews extends JacksonAnnotationIntrospector {
        private static final long serialVersionUID = 1L;

        @Override
        public @Nullable Class<?> findApplyView(MapperConfig<?> config, Annotated annotated) {
            return null;
        }
    }

    /**
     * Parses the content of a file or of a server's answer. Text after the first value is ignored.
     *
     * @throws IOException if it is not JSON
     */
    public static JsonNode read(byte[] json) throws IOException {
        try {
            return JSON.readTree(json);
        } catch (JacksonException e) {
            throw new IOException(e.getOriginalMessage(), e);
        }
    }

    /** Parses a text; a missing node if it is not JSON. */
    public static JsonNode orMissing(String text) {
        try {
            return JSON.readTree(text);
        } catch (JacksonException _) { // its message would quote the text
            return JSON.missingNode();
        }
    }

    /** Returns a scalar as text, and null as {@code "null"}. An object, a list and a missing node give the empty text. */
    public static String asText(JsonNode node) {
        return node.isNull() ? "null" : node.asString("");
    }

    /** As {@link #asText(JsonNode)}, with a default for a value that is missing or null. A value of the wrong type does not get the default. */
    public static String asText(JsonNode node, String unset) {
        return node.isMissingNode() || node.isNull() ? unset : node.asString("");
    }

    /** Returns the items of a list as text; none for a missing node. */
    public static List<String> texts(JsonNode list) {
        return list.valueStream().map(JsonTrees::asText).toList();
    }

    /** Returns the texts of all fields of this name, at any depth. */
    public static List<String> findTexts(JsonNode node, String name) {
        return node.findValues(name).stream().map(JsonTrees::asText).toList();
    }
}
