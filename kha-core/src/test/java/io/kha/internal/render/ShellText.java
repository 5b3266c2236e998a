package io.kha.internal.render;

import io.kha.transport.Op;
import io.kha.transport.Read;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import tools.jackson.databind.JsonNode;

/** Finds the shell that kha has outside its scripts, so that a case runs the product's text and no copy of it. */
final class ShellText {
    private static final Path SOURCES = Path.of("src/main/java");

    private ShellText() {}

    static Stream<String> command(JsonNode words) {
        return StreamSupport.stream(words.spliterator(), false).flatMap(word -> {
            if (word.has("template")) {
                var text = Templates.text(word.path("template").asString());
                return Stream.of(
                        word.has("quoted") ? text.substring(text.indexOf('\'') + 1, text.lastIndexOf('\'')) : text);
            }
            return word.has("constant")
                    ? words(constant(word.path("constant").asString()))
                    : ScriptCase.texts(word).stream();
        });
    }

    private static Stream<String> words(Object constant) {
        if (constant instanceof Read.Command command) {
            return command.argv().stream();
        } else if (constant instanceof Op.Await await) {
            return await.condition().stream();
        }
        return constant instanceof List<?> list ? list.stream().map(String.class::cast) : Stream.of((String) constant);
    }

    private static Object constant(String name) {
        var parts = name.split("\\.", 2);
        try (var files = Files.walk(SOURCES)) {
            var folder = files.filter(file -> file.endsWith(parts[0] + ".java"))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("kha-core has no class " + parts[0]))
                    .getParent();
            var field = Class.forName(SOURCES.relativize(folder).toString().replace('/', '.') + "." + parts[0])
                    .getDeclaredField(parts[1]);
            field.setAccessible(true);
            return field.get(null);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("kha-core has no constant " + name, e);
        }
    }
}
