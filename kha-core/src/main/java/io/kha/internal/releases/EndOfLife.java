package io.kha.internal.releases;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** When the Kubernetes project stops patching each minor version, from {@code data/releases} of kubernetes/website. */
public final class EndOfLife {
    private static final Pattern MINOR = Pattern.compile("v?(1\\.\\d+)\\..*");

    private static final Map<String, String> DAYS = Map.ofEntries(
            Map.entry("1.7", "2018-04-04"),
            Map.entry("1.8", "2018-07-12"),
            Map.entry("1.9", "2018-09-29"),
            Map.entry("1.10", "2019-02-13"),
            Map.entry("1.11", "2019-05-01"),
            Map.entry("1.12", "2019-07-08"),
            Map.entry("1.13", "2019-10-15"),
            Map.entry("1.14", "2019-12-11"),
            Map.entry("1.15", "2020-05-06"),
            Map.entry("1.16", "2020-09-02"),
            Map.entry("1.17", "2021-01-13"),
            Map.entry("1.18", "2021-06-18"),
            Map.entry("1.19", "2021-10-28"),
            Map.entry("1.20", "2022-02-28"),
            Map.entry("1.21", "2022-06-28"),
            Map.entry("1.22", "2022-12-08"),
            Map.entry("1.23", "2023-02-28"),
            Map.entry("1.24", "2023-07-28"),
            Map.entry("1.25", "2023-10-28"),
            Map.entry("1.26", "2024-02-28"),
            Map.entry("1.27", "2024-07-16"),
            Map.entry("1.28", "2024-10-22"),
            Map.entry("1.29", "2025-02-28"),
            Map.entry("1.30", "2025-07-15"),
            Map.entry("1.31", "2025-11-11"),
            Map.entry("1.32", "2026-02-28"),
            Map.entry("1.33", "2026-06-28"),
            Map.entry("1.34", "2026-10-27"),
            Map.entry("1.35", "2027-02-28"),
            Map.entry("1.36", "2027-06-28"),
            Map.entry("1.37", "2027-10-28"),
            Map.entry("1.38", "2028-02-28"));

    private EndOfLife() {}

    /**
     * The start of that day in UTC; empty if kha does not know it.
     *
     * @param version as an apiserver reports it, where a vendor may have appended anything
     */
    public static Optional<Instant> of(String version) {
        var minor = MINOR.matcher(version);
        return Optional.ofNullable(minor.matches() ? DAYS.get(minor.group(1)) : null)
                .map(day -> Instant.parse(day + "T00:00:00Z"));
    }
}
