package io.kha.internal.objects;

import io.kha.internal.util.Lists;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Follows pods through one wait, and tells when waiting longer will not help. Many pods crash until a database, a CRD or a Secret is there,
 * so a crash counts only while no pod nearby makes progress. Such progress does not bring an image that cannot be pulled.
 */
public final class Patience {
    /** A container that crashes at once has had four tries by then, and the kubelet waits half a minute more before the fifth. */
    private static final Duration LASTING = Duration.ofSeconds(50);

    /** A pod that has become ready takes a moment to be reachable through its Service. */
    private static final Duration SETTLING = Duration.ofSeconds(10);

    /** A pod that is this much older than the failing ones was not installed with them. */
    private static final Duration TOGETHER = Duration.ofMinutes(2);

    private final UnaryOperator<String> get;
    private final Set<String> wereReady = new HashSet<>();
    private final Map<String, Long> restarts = new HashMap<>();
    private final Map<String, Instant> since = new HashMap<>();
    private Instant progress = Instant.MAX;

    /** @param get returns the API's answer to a GET of a path, or an empty text */
    public Patience(UnaryOperator<String> get) {
        this.get = get;
    }

    /**
     * Takes one look, and returns whether something fails for good.
     *
     * @param awaited the pods that are waited for
     * @param nearby gives the pods that those may depend on
     * @param stuck names other trouble, which counts once it has been named at each look for about a minute
     */
    public boolean isOver(List<Doc> awaited, Supplier<List<Doc>> nearby, List<String> stuck, Instant now) {
        var unpulled = awaited.stream().filter(PodTrouble::lacksImage).toList();
        var named =
                Set.copyOf(Lists.concat(stuck, unpulled.stream().map(Doc::name).toList()));
        since.keySet().retainAll(named);
        named.forEach(name -> since.putIfAbsent(name, now));
        return crashes(awaited.stream().filter(PodTrouble::crashes).toList(), nearby, now)
                || stuck.stream().anyMatch(name -> lasts(name, now))
                || unpulled.stream()
                        .filter(pod -> lasts(pod.name(), now))
                        .limit(3)
                        .anyMatch(pod -> !new PodTrouble(get, pod).isPulling());
    }

    private boolean lasts(String name, Instant now) {
        return !now.isBefore(since.getOrDefault(name, now).plus(LASTING));
    }

    private boolean crashes(List<Doc> crashing, Supplier<List<Doc>> nearby, Instant now) {
        if (crashing.isEmpty()) {
            progress = Instant.MAX;
            return false;
        }
        var first = crashing.stream().map(Doc::created).min(Instant::compareTo).orElseThrow();
        var pods = Stream.concat(crashing.stream(), nearby.get().stream())
                .filter(pod -> !pod.created().isBefore(first.minus(TOGETHER)))
                .toList();
        boolean recovered = wereReady.addAll(
                pods.stream().filter(pod -> pod.is("Ready")).map(Doc::name).toList());
        if (recovered || progress.isAfter(now) || pods.stream().anyMatch(PodTrouble::isAtWork)) {
            progress = now;
        }
        if (now.isBefore(progress.plus(SETTLING))) {
            pods.forEach(pod -> restarts.put(pod.name(), PodTrouble.restarts(pod)));
        }
        // Each workload needs a try since the last progress, because the others may wait for it.
        return !now.isBefore(progress.plus(LASTING))
                && Lists.grouped(pods.stream().filter(PodTrouble::crashes).toList(), Patience::owner).values().stream()
                        .allMatch(own -> own.stream().anyMatch(this::hasFailedAgain));
    }

    /** The kubelet waits up to five minutes between tries, so an earlier crash may have a cause that is gone. */
    private boolean hasFailedAgain(Doc pod) {
        return PodTrouble.isMisconfigured(pod)
                || (PodTrouble.isDown(pod)
                        && PodTrouble.restarts(pod) > Math.max(1, restarts.getOrDefault(pod.name(), 0L)));
    }

    private static String owner(Doc pod) {
        return pod.node().at("/metadata/ownerReferences/0/name").asString(pod.name());
    }
}
