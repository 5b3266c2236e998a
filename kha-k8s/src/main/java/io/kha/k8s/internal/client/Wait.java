package io.kha.k8s.internal.client;

import io.kha.internal.model.AwaitedPods;
import io.kha.internal.model.PodWatch;
import io.kha.internal.objects.Doc;
import io.kha.internal.objects.Unmet;
import io.kha.internal.recipe.workloads.OwnConditions;
import io.kha.k8s.internal.json.Pods;
import io.kha.transport.Op;
import io.kha.transport.OpResult;
import io.kha.transport.TransportException;
import io.kha.transport.Watch;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Waits until objects have a condition. An API that does not answer meanwhile is waited for as well. */
public record Wait(Reach reach) {
    private static final Duration PULSE = Duration.ofMillis(200);

    /**
     * What a wait has seen.
     *
     * @param unmet the objects that lack the condition
     * @param items all objects
     */
    private record Look(List<Unmet> unmet, List<Doc> items) {
        Look(String line) {
            this(List.of(Unmet.of(line)), List.of());
        }
    }

    public OpResult carryOut(Op.AwaitCondition op, Watch watch) throws InterruptedException {
        var end = System.nanoTime() + op.deadline().toNanos();
        var pods = new PodWatch(this::body, watch, Instant.now());
        while (true) {
            var look = look(op);
            if (pods.isMet(op, look.unmet(), Instant.now())) {
                return new OpResult(0, "", "");
            }
            var hopeless = watch.hopeless(Unready.nodes(op, look.unmet(), look.items()));
            if (hopeless.isEmpty() && pods.ends(op, look.unmet(), Instant.now())) {
                hopeless = PodWatch.WHY;
            }
            var left = look.unmet().isEmpty() ? op.interval().toNanos() : end - System.nanoTime();
            if (left <= 0 || !hopeless.isEmpty()) {
                var why = look.items().isEmpty()
                        ? Unmet.join("\n", new AwaitedPods(this::body).explained(look.unmet()))
                        : String.join("\n", new Unready(reach).explained(op, look.unmet(), look.items()));
                return hopeless.isEmpty() ? new OpResult(137, "", Change.end(why)) : stopped(why, hopeless);
            }
            var needless = pause(Math.min(left, op.interval().toNanos()), watch);
            if (!needless.isEmpty()) {
                return stopped(Unmet.join("\n", look.unmet()), needless);
            }
        }
    }

    private static OpResult stopped(String state, String why) {
        return new OpResult(1, "", Change.end(state + "\nkha stopped waiting: " + why));
    }

    /** The answer to a GET; empty if there is none, because the failure is told without its cause then. */
    private String body(String path) {
        try {
            var answer = PagedReads.get(reach, path);
            return answer.found() ? answer.body() : "";
        } catch (TransportException _) {
            return "";
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return "";
        }
    }

    /** Lets some time pass, unless or until there is no need to; says why. */
    private static String pause(long nanos, Watch watch) throws InterruptedException {
        var end = System.nanoTime() + nanos;
        var needless = watch.needless();
        for (long left = nanos; needless.isEmpty() && left > 0; left = end - System.nanoTime()) {
            TimeUnit.NANOSECONDS.sleep(Math.min(left, PULSE.toNanos()));
            needless = watch.needless();
        }
        return needless;
    }

    private Look look(Op.AwaitCondition op) throws InterruptedException {
        try {
            if (!op.path().startsWith("/")) {
                var answer = reach.askThere(Request.get(op.path()));
                return answer.status() == 0
                        ? new Look(op.path() + ": " + answer.body())
                        : new Look(List.of(), List.of());
            }
            var answer = PagedReads.get(reach, op.path());
            if (!answer.found()) {
                return new Look("GET " + op.path() + " answered " + answer.status() + " "
                        + Doc.parse(answer.body()).text("message"));
            }
            return OwnConditions.lacking(op, answer.body(), this::body)
                    .map(unmet -> new Look(unmet, List.of()))
                    .orElseGet(() -> {
                        var items = Doc.parse(answer.body()).at("items").items();
                        return new Look(lacking(op, items), items);
                    });
        } catch (TransportException e) {
            return new Look(String.valueOf(e.getMessage()));
        }
    }

    /** Waiting until the workload of a path has replaced its pods, and the new ones are available. */
    public static Op.AwaitCondition rolledOut(String what, String workload, Duration limit) {
        return of(what, workload, List.of(), "io.kha/RolledOut", limit);
    }

    /** Waiting until the object of a path has a condition. */
    public static Op.AwaitCondition has(String what, String object, String condition, Duration limit) {
        return of(what, object, List.of(object.substring(object.lastIndexOf('/') + 1)), condition, limit);
    }

    /** Waiting until a deleted object is gone, ten minutes at most. */
    public static Op.AwaitCondition gone(String what, String object, String uid) {
        return of(what, object, List.of(uid), "io.kha/Gone", Duration.ofMinutes(10));
    }

    /** Waiting until a list has none of the objects with these UIDs, ten minutes at most. */
    public static Op.AwaitCondition gone(String what, String list, List<String> uids) {
        return new Op.AwaitCondition(what, list, uids, 0, "io.kha/Gone", Duration.ofMinutes(10), Duration.ofSeconds(1));
    }

    private static Op.AwaitCondition of(
            String what, String object, List<String> names, String condition, Duration limit) {
        int slash = object.lastIndexOf('/');
        var list = object.substring(0, slash) + "?fieldSelector=metadata.name%3D" + object.substring(slash + 1);
        return new Op.AwaitCondition(what, list, names, 0, condition, limit, Duration.ofSeconds(1));
    }

    /** Waiting for objects to be Ready, ten minutes at most, asked each second. */
    public static Op.AwaitCondition ready(String what, String path, List<String> names, int atLeast) {
        return new Op.AwaitCondition(
                what, path, names, atLeast, "Ready", Duration.ofMinutes(10), Duration.ofSeconds(1));
    }

    public static List<Unmet> lacking(Op.AwaitCondition op, List<Doc> items) {
        var objects = items.stream().collect(Collectors.toMap(Doc::name, d -> d, (a, _) -> a));
        var lacking = new ArrayList<Unmet>();
        for (var name : op.names()) {
            var object = objects.get(name);
            if (object == null) {
                lacking.add(Unmet.of(name, "does not exist"));
            } else if (!object.is(op.condition())) {
                lacking.add(Unmet.of(name, observation(object, op.condition())));
            }
        }
        if (op.atLeast() > 0) {
            lacking.addAll(lackingOfAll(op, items));
        }
        return lacking;
    }

    private static List<Unmet> lackingOfAll(Op.AwaitCondition op, List<Doc> items) {
        var staying =
                items.stream().filter(d -> !Pods.leaving(d) && !Pods.ended(d)).toList();
        var lacking = new ArrayList<Unmet>();
        staying.stream()
                .filter(d -> !d.is(op.condition()))
                .forEach(d -> lacking.add(Unmet.of(d.name(), observation(d, op.condition()))));
        if (staying.size() < op.atLeast()) {
            lacking.add(Unmet.of("there are " + staying.size() + " of " + op.atLeast()));
        }
        return lacking;
    }

    /** An object's own message about a condition that it lacks. */
    public static String observation(Doc object, String type) {
        var condition = object.condition(type);
        var status = condition.text("status");
        var message = condition.text("message");
        return "not " + type + (status.isEmpty() ? " yet" : message.isEmpty() ? " (" + status + ")" : ": " + message);
    }
}
