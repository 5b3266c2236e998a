package io.kha.internal.document;

import io.kha.Event;
import io.kha.RunEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A step on a host, from its first event to its last. */
record Work(
        String host,
        String step,
        String title,
        Instant began,
        Instant ended,
        String failure,
        Optional<List<String>> waitedFor) {

    /** What was done, by host and step, in the order in which it began. */
    static Map<List<String>, Work> of(List<RunEvent> events) {
        var all = new LinkedHashMap<List<String>, Work>();
        events.stream()
                .filter(event -> !event.event().step().isEmpty())
                .filter(event ->
                        !(event.event() instanceof Event.Proven)) // comes for a whole batch of steps, after the last
                .forEach(event -> all.merge(place(event.event()), first(event), Work::with));
        return all;
    }

    /** The same work with made-up times: each step takes a second, after its host's last step and the one that it waited for. */
    static Map<List<String>, Work> inTurn(Map<List<String>, Work> all) {
        var turns = new LinkedHashMap<List<String>, Work>();
        var free = new HashMap<String, Instant>();
        all.forEach((place, it) -> {
            var own = free.getOrDefault(it.host, Instant.EPOCH);
            var began = it.waitedFor
                    .map(turns::get)
                    .map(Work::ended)
                    .filter(own::isBefore)
                    .orElse(own);
            var ended = began.plusSeconds(1);
            free.put(it.host, ended);
            turns.put(place, new Work(it.host, it.step, it.title, began, ended, it.failure, it.waitedFor));
        });
        return turns;
    }

    private static List<String> place(Event event) {
        return List.of(event.host(), event.step());
    }

    private static Work first(RunEvent event) {
        var e = event.event();
        var failure = e instanceof Event.Failed failed ? failed.what() : "";
        return new Work(
                e.host(),
                e.step(),
                event.title(),
                event.time(),
                event.time(),
                failure,
                event.waitedFor().map(Work::place));
    }

    private Work with(Work later) {
        return new Work(host, step, title, began, later.ended, failure + later.failure, waitedFor);
    }

    Duration took() {
        return Duration.between(began, ended);
    }

    /** The steps that the last one waited for, one after the other: only a shorter chain makes the apply shorter. */
    static Deque<Work> longestChain(Map<List<String>, Work> all) {
        var chain = new ArrayDeque<Work>();
        var next = last(all.values());
        while (next.isPresent() && !chain.contains(next.get())) {
            chain.addFirst(next.get());
            next = next.get().waitedFor().map(all::get);
        }
        return chain;
    }

    private static Optional<Work> last(Collection<Work> all) {
        return all.stream().max(Comparator.comparing(Work::ended));
    }
}
