package io.kha.internal.model;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The environment variables that name the proxy and the CAs of the machine that runs kha. All others are dropped.
 *
 * @param notices hears of delays and fallbacks of manifests, which are downloaded before there is a listener for events
 */
public record DownloadEnvironment(Map<String, String> variables, Consumer<? super String> notices) {
    private static final String NAMES = "(?i)(https?|all|no)_proxy|ssl_cert_(file|dir)|curl_ca_bundle";

    public DownloadEnvironment(Map<String, String> variables) {
        this(variables, _ -> {});
    }

    public DownloadEnvironment {
        var kept = new HashMap<>(variables);
        kept.entrySet()
                .removeIf(it -> !it.getKey().matches(NAMES) || it.getValue().isBlank());
        variables = Map.copyOf(kept);
    }

    /** The first of these variables that is set, as it is spelled there. Lower case wins, as in curl. Windows allows any case. */
    public Optional<String> firstSet(String... names) {
        return Stream.of(names)
                .flatMap(name -> Stream.concat(
                        Stream.of(name.toLowerCase(Locale.ROOT)).filter(variables::containsKey),
                        variables.keySet().stream()
                                .filter(name::equalsIgnoreCase)
                                .sorted()))
                .findFirst();
    }

    /** Empty if the variable is not set. */
    public String value(String name) {
        return firstSet(name).map(variables::get).orElse("").strip();
    }

    /** The listener must not make two equal clusters differ. */
    @Override
    public boolean equals(Object other) {
        return other instanceof DownloadEnvironment it && variables.equals(it.variables);
    }

    @Override
    public int hashCode() {
        return variables.hashCode();
    }

    /** Without the values, which can have passwords. */
    @Override
    public String toString() {
        return variables.keySet().toString();
    }
}
