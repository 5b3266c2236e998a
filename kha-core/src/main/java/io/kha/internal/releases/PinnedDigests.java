package io.kha.internal.releases;

import io.kha.internal.util.Resources;
import java.util.Map;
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
        return Resources.lines(PinnedDigests.class, "pinned.sha256").stream()
                .collect(Collectors.toUnmodifiableMap(line -> line.substring(66), line -> line.substring(0, 64)));
    }
}
