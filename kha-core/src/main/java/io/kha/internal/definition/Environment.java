package io.kha.internal.definition;

import java.util.Optional;

/** Reads the environment variables and the home folder that a definition or a path names. No other class reads the environment. */
public final class Environment {
    private Environment() {}

    public static String home() {
        return System.getProperty("user.home");
    }

    static Optional<String> get(String name) {
        return name.isEmpty() ? Optional.empty() : Optional.ofNullable(System.getenv(name));
    }
}
