package io.kha.internal.logs;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Follows the programs of one host through a wait, and tells when one fails for good: three times with the same error of its own, over at
 * least twenty seconds. Failures from before the wait do not count, because their cause may have been mended since.
 */
public final class Relapses {
    private static final int TIMES = 3;
    private static final Duration LASTING = Duration.ofSeconds(20);

    /** kubeadm pulls its images beforehand. The kubelet pulls those of other pods, and a registry may fail it once or twice. */
    private static final Duration PULLING = Duration.ofMinutes(1);

    private record Series(Instant first, Set<String> attempts) {}

    private final String host;
    private final boolean settled;
    private final Map<String, Series> byKind = new HashMap<>();

    /**
     * @param settled whether nothing on the host changes during the wait. Then one more end of a container that was restarted before is
     *     enough: the kubelet waits longer and longer between its attempts
     */
    public Relapses(String host, boolean settled) {
        this.host = host;
        this.settled = settled;
    }

    /** Takes the errors since the last call. Returns what fails for good, in words; empty while waiting may help. */
    public String add(LastErrors errors, Instant now) {
        var lasting = new ArrayList<Breakdown>();
        for (var breakdown : errors.breakdowns()) {
            var series = byKind.computeIfAbsent(breakdown.kind(), _ -> new Series(now, new HashSet<>()));
            var anew = series.attempts().add(breakdown.attempt().isEmpty() ? now.toString() : breakdown.attempt());
            var often = series.attempts().size() >= TIMES
                    && !now.isBefore(series.first().plus(settled && !breakdown.started() ? PULLING : LASTING));
            if (anew && breakdown.isOwn() && (often || (settled && breakdown.sure() && breakdown.isThirdOrLater()))) {
                lasting.add(breakdown);
            }
        }
        return LastErrors.text(host, lasting, "keeps crashing");
    }
}
