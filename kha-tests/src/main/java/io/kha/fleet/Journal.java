package io.kha.fleet;

import io.kha.Plan;
import io.kha.PlannedOp;
import io.kha.PlannedStep;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The changes that the hosts of a cluster have seen, in order. Judges them without kha's engine. */
record Journal(List<Entry> entries) {
    private static final String IDENTITY = "write /var/lib/kha/identity ";
    private static final String KEY = "write /etc/kubernetes/pki/sa.key ";

    /** The writer is the holder of the lock: one attempt of one activity. */
    record Entry(String writer, String host, String what, String sha256) {}

    private record Allowed(String host, PlannedOp op) {
        boolean covers(Entry entry) {
            return host.equals(entry.host())
                    && op.what().equals(entry.what())
                    && (!op.later().isEmpty() || op.sha256().equals(entry.sha256()));
        }
    }

    long writers() {
        return entries.stream().map(Entry::writer).distinct().count();
    }

    /** Whether a writer has changed something after the next writer began. */
    boolean overlaps() {
        var turns = IntStream.range(0, entries.size())
                .filter(i -> i == 0
                        || !entries.get(i).writer().equals(entries.get(i - 1).writer()))
                .count();
        return turns > writers();
    }

    /** The changes that the plan does not show. */
    List<Entry> unapproved(Plan plan) {
        var allowed = allowed(plan);
        return entries.stream()
                .filter(entry -> allowed.stream().noneMatch(a -> a.covers(entry)))
                .toList();
    }

    /** The changes that were made more often than the plan shows. */
    List<Entry> repeated(Plan plan) {
        var left = new ArrayList<>(allowed(plan));
        var repeated = new ArrayList<Entry>();
        for (var entry : entries) {
            left.stream()
                    .filter(a -> a.covers(entry))
                    .findFirst()
                    .ifPresentOrElse(left::remove, () -> repeated.add(entry));
        }
        return repeated;
    }

    /** Whether a change belongs to a step at which an earlier writer ended. kha begins such a step again. */
    boolean inInterruptedStep(Entry entry, Plan plan) {
        var lastOfEach = new HashMap<String, Entry>();
        entries.stream()
                .takeWhile(e -> !e.writer().equals(entry.writer()))
                .filter(e -> e.host().equals(entry.host()))
                .forEach(e -> lastOfEach.put(e.writer(), e));
        return plan.steps().stream()
                .anyMatch(step ->
                        shows(step, entry) && lastOfEach.values().stream().anyMatch(last -> shows(step, last)));
    }

    /**
     * Whether a change replaces an earlier writer's identity on a host without a key. Each attempt makes its own identity until some host
     * has a key; from then on, it must be that host's.
     */
    boolean isIdentityBeforeKeys(Entry entry) {
        var before = entries.subList(0, entries.lastIndexOf(entry));
        var withKey = before.stream()
                .filter(e -> e.what().startsWith(KEY))
                .map(Entry::host)
                .toList();
        return entry.what().startsWith(IDENTITY)
                && !withKey.contains(entry.host())
                && identity(entry.host(), before)
                        .filter(earlier -> !earlier.writer().equals(entry.writer()))
                        .isPresent()
                && withKey.stream()
                        .allMatch(host ->
                                identity(host, before).map(Entry::sha256).equals(Optional.of(entry.sha256())));
    }

    private static Optional<Entry> identity(String host, List<Entry> changes) {
        return changes.stream()
                .filter(e -> e.host().equals(host) && e.what().startsWith(IDENTITY))
                .reduce((_, second) -> second);
    }

    private static boolean shows(PlannedStep step, Entry entry) {
        return step.ops().stream().anyMatch(op -> new Allowed(step.host(), op).covers(entry));
    }

    private static List<Allowed> allowed(Plan plan) {
        return plan.steps().stream()
                .flatMap(step -> step.ops().stream().map(op -> new Allowed(step.host(), op)))
                .toList();
    }
}
