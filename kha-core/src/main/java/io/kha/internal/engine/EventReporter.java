package io.kha.internal.engine;

import io.kha.Cluster;
import io.kha.Event;
import io.kha.PlannedStep;
import io.kha.RunEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Adds the time, the cluster and the run to the events of one run. Works on the deciding thread. */
final class EventReporter implements Consumer<Event> {
    private final String cluster;
    private final String run;
    private final Map<String, String> titles = new HashMap<>();
    private final Redactor redactor;
    private final Supplier<Instant> clock;
    private final Consumer<RunEvent> listener;
    private final Map<List<String>, List<String>> waits = new HashMap<>(); // by host and step, as the following
    private final Map<List<String>, RunEvent> last = new HashMap<>();
    private final Map<String, Event.Began> running = new TreeMap<>();
    private final List<Event.Ended> operations = new ArrayList<>();

    EventReporter(Cluster cluster, String run, Supplier<Instant> clock, Consumer<RunEvent> listener) {
        this.cluster = cluster.name();
        this.redactor = Redactor.of(cluster);
        this.run = run;
        this.clock = clock;
        this.listener = listener;
    }

    /** Gives the events of these steps their titles. */
    void planned(List<PlannedStep> steps) {
        steps.forEach(step -> titles.put(step.id(), step.title()));
    }

    /** Notes that the end of one step let another begin. */
    void waits(Graph.Node node, Graph.Node earlier) {
        waits.putIfAbsent(place(node), place(earlier));
    }

    private static List<String> place(Graph.Node node) {
        return List.of(node.host().name(), node.step().id());
    }

    /** Reports an event of this moment. */
    @Override
    public void accept(Event event) {
        accept(clock.get(), event);
    }

    /** Reports an earlier event. */
    void accept(Instant time, Event event) {
        var place = List.of(event.host(), event.step());
        switch (event) {
            case Event.Began began -> running.put(event.host(), began);
            case Event.Ended _, Event.Reconnected _ -> running.remove(event.host());
            default -> {}
        }
        var previous = last.get(place);
        var took = previous == null ? Duration.ZERO : previous.took();
        if (event instanceof Event.Ended ended) {
            took = took.plus(ended.took());
            operations.add(ended);
        }
        var before = Optional.ofNullable(last.get(waits.getOrDefault(place, List.of())));
        var title = titles.getOrDefault(event.step(), event.step());
        var told = new RunEvent(cluster, run, time, took, clean(event), before.map(RunEvent::event), title);
        last.put(place, told);
        listener.accept(told);
    }

    /** The operations that have ended so far. */
    List<Event.Ended> operations() {
        return List.copyOf(operations);
    }

    /** Names the operations whose end a cancelled run will not see. */
    void abandon() {
        running.forEach((host, began) -> accept(new Event.Warned(
                host, began.step(), "kha stopped waiting, and this may still be running: " + began.operation())));
    }

    /** The command of a caller's step may have a secret. */
    private Event clean(Event event) {
        return switch (event) {
            case Event.Began(var host, var step, var operation) ->
                new Event.Began(host, step, redactor.masked(operation));
            case Event.Reconnected(var host, var step, var why) ->
                new Event.Reconnected(host, step, redactor.masked(why));
            case Event.Waiting(var host, var step, var what, var took, var others, var seen) ->
                new Event.Waiting(host, step, redactor.masked(what), took, others, redactor.output(seen));
            case Event.Warned it -> new Event.Warned(it.host(), it.step(), redactor.clean(it.what()));
            case Event.Ended(var host, var step, var operation, var exit, var took) ->
                new Event.Ended(host, step, redactor.masked(operation), exit, took);
            default -> event;
        };
    }
}
