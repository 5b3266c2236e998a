package io.kha.internal.definition;

import java.nio.file.Path;
import java.util.Optional;

/** Reads the environment variables and the home folder that a definition or a path names, and who runs kha. No other class reads the environment. */
public final class Environment {
    private Environment() {}

    /** A path with the home folder in place of a leading {@code ~}. */
    public static Path expanded(Path path) {
        return path.startsWith("~")
                ? Path.of(System.getProperty("user.home"), path.toString().substring(1))
                : path;
    }

    /** The reverse of {@link #expanded}. */
    static String abbreviated(String path) {
        var home = System.getProperty("user.home") + "/";
        return home.length() > 1 && path.startsWith(home) ? "~/" + path.substring(home.length()) : path;
    }

    /** The name of the JVM's user. */
    public static String user() {
        return System.getProperty("user.name", "unknown");
    }

    static Optional<String> get(String name) {
        return name.isEmpty() ? Optional.empty() : Optional.ofNullable(System.getenv(name));
    }
}
