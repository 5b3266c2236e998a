package io.kha.internal.engine;

import io.kha.Event;
import io.kha.RunEvent;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Says at regular times what a call waits for. Goes by real time, and works on the deciding thread. */
public final class Heartbeat {
    public static final Duration EVERY = Duration.ofSeconds(15);

    /** When an apply first speaks if it has had no event yet, as while it checks a saved plan. */
    public static final Duration SOON = Duration.ofSeconds(3);

    private record Running(Event.Began event, long since, String seen) {}

    private final Consumer<Event> listener;
    private final Duration interval;
    private final Map<String, Running> operations = new HashMap<>();
    private long last = System.nanoTime();
    private Duration pause;

    /** @param first the time before the first beat, unless another event comes meanwhile */
    Heartbeat(Consumer<Event> listener, Duration first, Duration interval) {
        this.listener = listener;
        this.pause = first;
        this.interval = interval;
    }

    /** The tick of a queued call. Its interval is shorter, because the call's own begins anew with its turn. */
    public static Runnable queued(Consumer<Event> listener) {
        var interval = Duration.ofSeconds(12);
        var heartbeat = new Heartbeat(listener, interval, interval);
        var turn = List.of(new Task(LocalWork.THIS_MACHINE, false, "an earlier call of this Kha to end"));
        return () -> heartbeat.tick(turn);
    }

    void heard(RunEvent told) {
        pause = interval;
        var event = told.event();
        switch (event) {
            case Event.Began began -> operations.put(event.host(), new Running(began, System.nanoTime(), ""));
            case Event.Waiting waiting ->
                operations.computeIfPresent(
                        event.host(), (_, it) -> new Running(it.event(), it.since(), waiting.seen()));
            case Event.Ended _, Event.Reconnected _ -> operations.remove(event.host());
            default -> {}
        }
    }

    void tick(Collection<Task> tasks) {
        long now = System.nanoTime();
        if (now - last < pause.toNanos()) {
            return;
        }
        last = now;
        pause = interval;
        var first = Collections.max(tasks, Comparator.comparingLong(task -> now - since(task)));
        var others = tasks.stream().filter(task -> !task.equals(first)).map(task -> task.host.name());
        var began = operation(first).map(Running::event);
        listener.accept(new Event.Waiting(
                first.host.name(),
                began.map(Event::step).orElse(""),
                began.map(Event.Began::operation).orElse(first.awaited.isEmpty() ? "an answer" : first.awaited),
                Duration.ofNanos(now - since(first)),
                others.sorted().toList(),
                operation(first).map(Running::seen).orElse("")));
    }

    private long since(Task task) {
        return operation(task).map(Running::since).orElse(task.created);
    }

    private Optional<Running> operation(Task task) {
        return Optional.ofNullable(operations.get(task.host.name())).filter(_ -> task.awaited.isEmpty());
    }
}
