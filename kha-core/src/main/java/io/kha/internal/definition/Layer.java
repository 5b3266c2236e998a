package io.kha.internal.definition;

import io.kha.internal.util.LocalPaths;
import io.kha.internal.util.Shown;
import java.nio.file.Path;

/** One document of a definition. Its relative paths begin beside its file. */
record Layer(Path file, String name) {
    /** A text without a file, whose paths begin at the working directory. */
    static final Layer TEXT = new Layer(Path.of("the definition"));

    Layer(Path file) {
        this(file, file.toString());
    }

    Path resolve(String path) {
        return LocalPaths.withSlashes(path).startsWith("~/")
                ? Environment.expanded(Path.of(path))
                : file.resolveSibling(path);
    }

    Path folder() {
        return resolve("").toAbsolutePath().normalize();
    }

    @Override
    public String toString() {
        return Shown.visible(name);
    }
}
