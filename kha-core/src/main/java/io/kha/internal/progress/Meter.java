package io.kha.internal.progress;

import io.kha.Event;
import io.kha.Plan;
import io.kha.internal.document.Estimate.Place;
import io.kha.internal.document.Estimate.Timing;
import io.kha.internal.document.PlanInternals;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Follows the events of one apply, and tells how much of its estimate is left. Thread-safe. */
public final class Meter implements Consumer<Event> {
    /** The share of its time that is still expected of a step that is overdue. */
    private static final double OVERDUE = 0.1;

    private static final class Step {
        final Timing timing;
        boolean finished;

        /** When it will have settled, by the meter's clock; infinite until it begins. */
        double end = Double.POSITIVE_INFINITY;

        Step(Timing timing) {
            this.timing = timing;
        }

        double left(double now) {
            double whole = timing.work() + timing.settling();
            return Math.max(Math.min(end - now, whole), finished ? 0 : OVERDUE * timing.work());
        }
    }

    /** The steps that have not settled, those with the longest way to the end first. */
    private final Map<Place, Step> open = new LinkedHashMap<>();

    private final Map<String, Place> latest = new HashMap<>();
    private final Map<String, String> titles = new HashMap<>();
    private Supplier<Duration> clock;
    private double total;

    public Meter() {
        this(() -> Duration.ofNanos(System.nanoTime()));
    }

    Meter(Supplier<Duration> clock) {
        this.clock = clock;
    }

    /** Starts over with a plan. A saved plan is followed by the plan of what remains of it. */
    public synchronized void begin(Plan plan) {
        var timings = PlanInternals.parts(plan).estimate.timings();
        var places = plan.steps().stream().map(Place::of).collect(Collectors.toSet());
        plan.steps().forEach(step -> titles.put(step.id(), step.title()));
        open.clear();
        timings.entrySet().stream()
                .filter(it -> places.contains(it.getKey()))
                .sorted(Comparator.comparingDouble(it -> -it.getValue().total()))
                .forEach(it -> open.put(it.getKey(), new Step(it.getValue())));
        total = open.isEmpty() ? 0 : secondsLeft();
    }

    @Override
    public synchronized void accept(Event event) {
        var place = new Place(event.host(), event.step());
        if (event instanceof Event.Proven) {
            finish(place);
        } else if (event instanceof Event.Began) {
            var previous = latest.put(event.host(), place);
            if (!place.equals(previous)) {
                finish(previous); // its own event comes only at the end of the whole batch
                var step = open.get(place);
                if (step != null) {
                    step.end = Math.min(step.end, now() + step.timing.work() + step.timing.settling());
                }
            }
        }
    }

    private void finish(@Nullable Place place) {
        var step = open.get(place);
        if (step != null) {
            step.finished = true;
            step.end = Double.isFinite(step.end) ? Math.min(step.end, now() + step.timing.settling()) : now();
        }
    }

    /** Keeps the values that the apply has ended with. */
    public synchronized void stop() {
        var end = clock.get();
        clock = () -> end;
    }

    /** Empty while the plan has no estimate. */
    public synchronized Optional<Duration> timeLeft() {
        return total == 0 ? Optional.empty() : Optional.of(Duration.ofSeconds(Math.round(secondsLeft())));
    }

    /** The share of the estimate that is done. It stays below 1. */
    public synchronized double share() {
        return total == 0 ? 0 : Math.max(0, 1 - secondsLeft() / total);
    }

    /** What is true once a step of the plan is done. */
    synchronized Optional<String> title(String step) {
        return Optional.ofNullable(titles.get(step));
    }

    private double secondsLeft() {
        double now = now();
        double longest = 1;
        for (var steps = open.values().iterator(); steps.hasNext(); ) {
            var step = steps.next();
            if (step.timing.total() <= longest) {
                break;
            }
            if (step.finished && step.end <= now) {
                steps.remove();
            } else {
                longest = Math.max(longest, step.left(now) + step.timing.tail());
            }
        }
        return longest;
    }

    private double now() {
        return clock.get().toMillis() / 1e3;
    }
}
