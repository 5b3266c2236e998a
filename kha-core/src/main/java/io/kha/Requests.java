package io.kha;

import io.kha.DrillReport.Request;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The figures of a drill's requests, which are in the order in which they were sent. Durations are cut to milliseconds. */
record Requests(List<Request> all) {
    static List<Request> sorted(List<Request> all) {
        return all.stream().sorted(Comparator.comparing(Request::at)).toList();
    }

    int failed() {
        return (int) all.stream().filter(r -> !r.answered()).count();
    }

    Duration slowest() {
        return times().max(Comparator.naturalOrder()).orElse(Duration.ZERO);
    }

    Duration p99() {
        return times().sorted().skip(all.size() * 99L / 100).findFirst().orElse(Duration.ZERO);
    }

    private Stream<Duration> times() {
        return all.stream().map(it -> it.took().truncatedTo(ChronoUnit.MILLIS));
    }

    /** The longest time from a request that a user would have noticed until the next one that went well was sent. */
    Duration longestOutage() {
        var longest = Duration.ZERO;
        Instant since = null;
        for (var request : all) {
            if (since != null) {
                longest = Collections.max(List.of(longest, Duration.between(since, request.at())));
            }
            since = request.noticed() ? Objects.requireNonNullElse(since, request.at()) : null;
        }
        return longest.truncatedTo(ChronoUnit.MILLIS);
    }
}
