package io.kha.internal.util;

import java.nio.file.Path;

/**
 * The user's home directory.
 *
 * @hidden
 */
public final class Home {
    private Home() {}

    /** For a uid without a passwd entry, as in many containers, JDK 17 has "?" where later ones take HOME. */
    public static String directory() {
        var home = System.getProperty("user.home", "?");
        return home.equals("?") ? System.getenv().getOrDefault("HOME", home) : home;
    }

    /** A path with the home directory in place of a leading {@code ~}. */
    public static Path expanded(Path path) {
        return path.startsWith("~") ? Path.of(directory(), path.toString().substring(1)) : path;
    }
}
