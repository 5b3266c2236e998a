package io.kha;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.kha.internal.util.Lists;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a drill has shown of a cluster: who took over and after how long, and what users of the API noticed.
 *
 * @param cluster the cluster's name
 * @param began when the drill began
 * @param ended when the drill ended
 * @param writes the number of writes that the API has confirmed
 * @param lostWrites the number of confirmed writes that were missing later
 * @param acts what happened with each part, in order
 * @param skipped the parts that were not stopped, each with the reason. {@link #passed()} says nothing of them
 * @param health the cluster's state when the drill ended, and how many failures it could take
 * @param simulated whether the drill ran on simulated hosts. Its result and times then say nothing about a real cluster
 * @param errors what went wrong outside of the acts
 * @param sent the requests to the cluster's endpoint, ten a second, each on a new connection
 * @param terms who led when
 */
@JsonPropertyOrder({
    "format",
    "cluster",
    "began",
    "ended",
    "passed",
    "requests",
    "failedRequests",
    "p99",
    "longestOutage"
})
public record DrillReport(
        String cluster,
        Instant began,
        Instant ended,
        int writes,
        int lostWrites,
        List<DrillAct> acts,
        Map<String, String> skipped,
        @OptionalKey Optional<Health> health,
        @JsonIgnore boolean simulated,
        @JsonIgnore List<Diagnostic> errors,
        @JsonIgnore List<Request> sent,
        @JsonIgnore List<Term> terms)
        implements JsonDocument {
    /** A request: when it was sent, how long until the answer or the failure, and whether there was an answer. */
    public record Request(Instant at, Duration took, boolean answered) {
        /** Whether a user would have noticed: it failed, or took more than a second. */
        public boolean noticed() {
            return !answered || took.compareTo(Duration.ofSeconds(1)) > 0;
        }
    }

    /** The time in which a host was seen to lead a {@linkplain Leader#component() component}. */
    public record Term(String component, String host, Instant from, Instant until) {}

    public DrillReport {
        acts = List.copyOf(acts);
        skipped = Collections.unmodifiableMap(new LinkedHashMap<>(skipped));
        errors = List.copyOf(errors);
        sent = Requests.sorted(sent);
        terms = List.copyOf(terms);
    }

    /** What else is wrong: a sentence each, such as two hosts that held the VIP, or a finding after the drill. */
    @JsonProperty
    public List<String> problems() {
        return errors.stream().map(Diagnostic::what).toList();
    }

    /** Why the cluster has not passed: lost writes, the problems of the acts, and the other problems. */
    @JsonProperty
    public List<Diagnostic> diagnostics() {
        var all = new ArrayList<Diagnostic>();
        if (lostWrites != 0) {
            all.add(ErrorCode.ETCD_PROBLEM.error("", "confirmed writes were lost: " + lostWrites, ""));
        }
        acts.forEach(act -> all.addAll(act.diagnostics()));
        return Lists.concat(all, errors);
    }

    /** The number of requests that were sent to the cluster's endpoint. */
    @JsonProperty
    public int requests() {
        return sent.size();
    }

    /** The number of these requests that failed. */
    @JsonProperty
    public int failedRequests() {
        return new Requests(sent).failed();
    }

    /** The time within which 99 of 100 requests were answered. */
    @JsonProperty
    public Duration p99() {
        return new Requests(sent).p99();
    }

    /** The longest time in which requests to the cluster's endpoint failed or took more than a second; zero if there was none. */
    @JsonProperty
    public Duration longestOutage() {
        return new Requests(sent).longestOutage();
    }

    /** Returns whether others took over every time, the API was never away for more than 10 seconds, no write was lost, and nothing else is wrong. */
    @JsonProperty
    public boolean passed() {
        return diagnostics().isEmpty();
    }

    /**
     * Returns this report if the cluster has passed.
     *
     * @throws RunFailedException if not; the message is the whole report
     */
    public DrillReport orThrow() {
        if (!passed()) {
            throw new RunFailedException(diagnostics(), toString());
        }
        return this;
    }

    @JsonProperty
    private int format() {
        return 1;
    }

    /** Returns this report as one HTML page with a time line, which needs no other file. */
    public String toHtml() {
        return DrillPage.of(this);
    }

    /** Returns this report as a table for people, at most 80 columns wide. */
    @Override
    public String toString() {
        return DrillText.of(this);
    }
}
