package io.kha.internal.model;

import io.kha.internal.objects.Patience;
import io.kha.internal.objects.PodTrouble;
import io.kha.internal.objects.Unmet;
import io.kha.internal.step.AwaitedRelease;
import io.kha.internal.util.Lists;
import io.kha.transport.Op;
import io.kha.transport.Watch;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Looks at the pods behind one wait every few seconds. Tells a {@link Watch} what it sees, and when a pod fails for good. */
public final class PodWatch {
    public static final String WHY = "a pod keeps failing";

    /** Most waits are over before the first look. */
    private static final Duration EVERY = Duration.ofSeconds(5);

    /** A container without a readiness probe is ready for a moment at each try. */
    private static final Duration STEADY = Duration.ofSeconds(10);

    private final UnaryOperator<String> get;
    private final Watch watch;
    private final Patience patience;
    private Instant next;
    private @Nullable Instant steady;
    private boolean crashed;

    /** @param get returns the API's answer to a GET of a path, or an empty text */
    public PodWatch(UnaryOperator<String> get, Watch watch, Instant began) {
        this.get = get;
        this.watch = watch;
        this.patience = new Patience(get);
        this.next = began.plus(EVERY);
    }

    /** Whether a wait has reached its goal: it lacks nothing, and the pods that have crashed or have no probe have run for a while. */
    public boolean isMet(Op.AwaitCondition wait, List<Unmet> unmet, Instant now) {
        if (!unmet.isEmpty()) {
            steady = null;
            return false;
        }
        if (steady == null) {
            var started = crashed ? now : new AwaitedPods(get).lastUnprobedStart(wait);
            steady = (started.isAfter(now) ? now : started).plus(STEADY); // a node's clock may be ahead
        }
        return !now.isBefore(steady);
    }

    /** Takes a look at a wait on the API if one is due, and returns whether the wait is to end. */
    public boolean ends(Op.AwaitCondition wait, List<Unmet> unmet, Instant now) {
        if (unmet.isEmpty() || now.isBefore(next)) {
            return false;
        }
        next = now.plus(EVERY);
        var pods = new AwaitedPods(get);
        var state = Lists.first(2, unmet.stream().map(Unmet::toString).toList());
        return ends(List.of(state), pods, pods.behind(wait, unmet), now);
    }

    /** The same while Helm waits for the hooks of a release. */
    public boolean ends(AwaitedRelease release, Instant now) {
        var pods = new AwaitedPods(get);
        return ends(List.of(), pods, pods.ofPendingRevision(release.namespace(), release.name(), release.waits()), now);
    }

    private boolean ends(List<String> state, AwaitedPods pods, AwaitedPods.Found found, Instant now) {
        crashed |= found.awaited().stream().anyMatch(PodTrouble::isDown);
        var shown = AwaitedPods.worst(found.awaited());
        watch.sees(String.join(
                "; ", Lists.concat(state, shown.map(pods::said).stream().toList())));
        return patience.isOver(found.awaited(), found::nearby, found.failedJobs(), now) && watch.givesUp(report(found));
    }

    private String report(AwaitedPods.Found found) {
        var failing = found.awaited().stream().filter(PodTrouble::isFailing).toList();
        var jobs = found.failedJobs().stream()
                .map(job -> "the Job " + job + " has failed")
                .toList();
        return String.join("\n", Lists.concat(jobs, PodTrouble.ofEach(get, failing)));
    }
}
