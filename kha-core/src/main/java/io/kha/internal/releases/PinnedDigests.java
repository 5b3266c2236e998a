package io.kha.internal.releases;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** The digests of released files that kha knows. The resource names its sources. */
final class PinnedDigests {
    static final Map<String, String> ALL = read();

    private PinnedDigests() {}

    static Optional<String> of(String file) {
        return Optional.ofNullable(ALL.get(file));
    }

    private static Map<String, String> read() {
        try (var in = Objects.requireNonNull(PinnedDigests.class.getResourceAsStream("pinned.sha256"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .collect(Collectors.toUnmodifiableMap(line -> line.substring(66), line -> line.substring(0, 64)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
