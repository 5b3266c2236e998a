package io.kha.internal.definition;

import java.util.Optional;

/** Reads the environment variables and the home folder that a definition names. No other class reads the environment. */
final class Environment {
    private Environment() {}

    static String home() {
        return System.getProperty("user.home");
    }

    static Optional<String> get(String name) {
        return name.isEmpty() ? Optional.empty() : Optional.ofNullable(System.getenv(name));
    }
}
