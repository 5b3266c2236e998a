package io.kha.internal.model;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import org.yaml.snakeyaml.LoaderOptions;

/** The Secrets among the objects of a manifest, such as the private keys that {@code helm template} makes for Cilium. */
public final class ManifestSecrets {
    /** A value in the {@code data} or {@code stringData} of a Secret, with the name of that Secret. */
    public record Found(String secret, String value) {
        @Override
        public String toString() {
            return secret;
        }
    }

    private ManifestSecrets() {}

    /** Returns the values of all Secrets in the manifest of a valid cluster. */
    public static List<Found> in(String manifest) {
        var found = new ArrayList<Found>();
        if (!manifest.contains("Secret")) {
            return found;
        }
        var limits = new LoaderOptions();
        limits.setCodePointLimit(Integer.MAX_VALUE);
        var yaml = new YAMLMapper(YAMLFactory.builder()
                .loaderOptions(limits)
                .disable(JsonFactory.Feature.USE_THREAD_LOCAL_FOR_BUFFER_RECYCLING) // no secret stays with the thread
                .build());
        try (var documents = (ManifestShape.isJson(manifest) ? new JsonMapper() : yaml)
                .readerFor(JsonNode.class)
                .<JsonNode>readValues(manifest)) {
            while (documents.hasNextValue()) {
                add(documents.nextValue(), found);
            }
        } catch (JsonProcessingException e) {
            return found; // a key that is no name, for which the plan refuses the manifest
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return found;
    }

    private static void add(JsonNode object, List<Found> found) {
        object.path("items").forEach(item -> add(item, found));
        if (object.path("kind").asText().equals("Secret")) {
            for (var field : List.of("data", "stringData")) {
                for (var value : object.path(field)) {
                    if (!value.isNull() && !value.asText().isEmpty()) {
                        found.add(new Found(object.at("/metadata/name").asText(), value.asText()));
                    }
                }
            }
        }
    }
}
