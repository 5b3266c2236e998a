package io.kha;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.kha.internal.util.Lists;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What happened while a drill had one part of a cluster stopped.
 *
 * @param part the part that was stopped, such as {@link Drill#SCHEDULER}
 * @param began when the first host's part was stopped
 * @param ended when everything was put back and the cluster was healthy again
 * @param failovers what was stopped, and who took over, in order
 * @param errors what went wrong, apart from a long outage
 * @param sent the requests to the cluster's endpoint in that time
 */
public record DrillAct(
        String part,
        Instant began,
        Instant ended,
        List<Failover> failovers,
        @JsonIgnore List<Diagnostic> errors,
        @JsonIgnore List<DrillReport.Request> sent)
        implements JsonDocument {
    /** A change of the VIP takes less than half of this. */
    private static final Duration LONGEST_OUTAGE = Duration.ofSeconds(10);

    public DrillAct {
        failovers = List.copyOf(failovers);
        errors = List.copyOf(errors);
        sent = Requests.sorted(sent);
    }

    /** Why the cluster has not passed; empty if it has. */
    @JsonProperty
    public String problem() {
        return diagnostics().stream().map(Diagnostic::what).collect(Collectors.joining("; "));
    }

    List<Diagnostic> diagnostics() {
        var outage = longestOutage();
        var away = Diagnostic.error(part, "the API did not answer for " + outage.toSeconds() + " seconds", "");
        return outage.compareTo(LONGEST_OUTAGE) > 0
                ? Lists.with(errors, away.withCode(ErrorCode.CONTROL_PLANE_PROBLEM))
                : errors;
    }

    /** The longest time in which requests to the cluster's endpoint failed or took more than a second; zero if there was none. */
    @JsonProperty
    public Duration longestOutage() {
        return new Requests(sent).longestOutage();
    }

    /** The number of requests that failed. */
    @JsonProperty
    public int failedRequests() {
        return new Requests(sent).failed();
    }

    /** The longest time that a request took. */
    @JsonProperty
    public Duration slowest() {
        return new Requests(sent).slowest();
    }

    @Override
    public String toString() {
        return part + ": "
                + (problem().isEmpty() ? "longest outage " + longestOutage().toMillis() + " ms" : problem());
    }
}
