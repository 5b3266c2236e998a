package io.kha.scenarios.mistakes;

import io.kha.Cluster;
import io.kha.Definition;
import io.kha.Secret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;
import tools.jackson.dataformat.yaml.YAMLWriteFeature;

/** What a CI job has: texts by their paths. Those in the folder {@code variables} stand for its secret variables. */
record Checkout(Map<String, String> files) {
    static final Path RESOURCES = Path.of("src/test/resources/mistakes");
    static final String DEFINITION = "cluster.yaml";
    static final String VARIABLES = "variables/";

    private static final YAMLMapper YAML = YAMLMapper.builder()
            .disable(YAMLWriteFeature.SPLIT_LINES, YAMLWriteFeature.WRITE_DOC_START_MARKER)
            .build();

    /** The files of a release of the user's applications. */
    static Checkout ofRelease(int number) throws IOException {
        var folder = RESOURCES.resolve("checkout");
        var files = new TreeMap<String, String>();
        try (var paths = Files.walk(folder)) {
            for (var file : paths.filter(Files::isRegularFile).toList()) {
                files.put(
                        folder.relativize(file).toString(),
                        Files.readString(file).replace("RELEASE", String.valueOf(number)));
            }
        }
        return new Checkout(files);
    }

    static JsonNode tree(String text) {
        return YAML.readTree(text);
    }

    JsonNode definition() {
        return tree(files.get(DEFINITION));
    }

    /** With this definition, which gets a line for each value. */
    Checkout with(JsonNode definition) {
        return with(DEFINITION, YAML.writeValueAsString(definition));
    }

    Checkout with(String path, String text) {
        var next = new TreeMap<>(files);
        next.put(path, text);
        return new Checkout(next);
    }

    Checkout without(String path) {
        var next = new TreeMap<>(files);
        next.remove(path);
        return new Checkout(next);
    }

    /** Makes this of a folder that has {@code former}, and reads the definition there. */
    Cluster read(Path folder, Checkout former) throws IOException {
        for (var path : former.files.keySet()) {
            if (!files.containsKey(path)) {
                Files.delete(folder.resolve(path));
            }
        }
        for (var file : files.entrySet()) {
            if (!file.getValue().equals(former.files.get(file.getKey()))) {
                Files.createDirectories(folder.resolve(file.getKey()).getParent());
                Files.writeString(folder.resolve(file.getKey()), file.getValue());
            }
        }
        // A variable that the job may not read is empty.
        return Definition.read(folder.resolve(DEFINITION), name -> Secret.of(files.getOrDefault(VARIABLES + name, "")));
    }
}
