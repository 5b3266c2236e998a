package io.kha.internal.util;

import java.nio.file.Path;

/**
 * The user's home directory.
 *
 * @hidden
 */
public final class Home {
    private Home() {}

    public static String directory() {
        return System.getProperty("user.home");
    }

    /** A path with the home directory in place of a leading {@code ~}. */
    public static Path expanded(Path path) {
        return path.startsWith("~") ? Path.of(directory(), path.toString().substring(1)) : path;
    }
}
