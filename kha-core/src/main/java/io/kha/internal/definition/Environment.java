package io.kha.internal.definition;

import io.kha.internal.util.Home;
import io.kha.internal.util.LocalPaths;
import java.io.File;
import java.nio.file.Path;
import java.util.Optional;

/** Reads the environment variables and the home folder that a definition or a path names, and who runs kha. */
public final class Environment {
    private Environment() {}

    /** A path with the home folder in place of a leading {@code ~}. */
    public static Path expanded(Path path) {
        return Home.expanded(path);
    }

    /** The reverse of {@link #expanded}. */
    static String abbreviated(String path) {
        var home = Home.directory() + File.separator;
        return home.length() > 1 && path.startsWith(home)
                ? "~/" + LocalPaths.withSlashes(path.substring(home.length()))
                : path;
    }

    /** The name of the JVM's user. */
    public static String user() {
        return System.getProperty("user.name", "unknown");
    }

    static Optional<String> get(String name) {
        return name.isEmpty() ? Optional.empty() : Optional.ofNullable(System.getenv(name));
    }
}
