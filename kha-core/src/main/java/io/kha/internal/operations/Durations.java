package io.kha.internal.operations;

import io.kha.Event;
import io.kha.PlannedOp;
import io.kha.PlannedStep;
import io.kha.internal.document.Estimate.Timing;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.identity.History;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.GateCall;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Resources;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Predicts and measures the time of operations. Each is some units of a kind of work, such as one drain or 300 MB of uploads. The seconds
 * for a unit come from the cluster's history, or else from {@code durations.txt}.
 */
final class Durations {
    /** The kind of kha's own waits. Their time depends on what came before, so it is not measured. */
    private static final String WAIT = "wait";

    private static final String UPLOAD = "upload";
    private static final double MB = 1e6;

    /** For the checks before and after a step's operations. */
    private static final double STEP_SECONDS = 0.1;

    /** The median of so many runs is taken, so that one slow run does not count. */
    private static final int RUNS = 3;

    /** More hosts than this do not slow an upload down any further, because they take turns. */
    private static final int SHARING_HOSTS = 16;

    private record Typical(double seconds, double settling) {}

    private record Work(String kind, double units, Typical typical) {}

    private static final Typical UNLISTED = new Typical(0.5, 0);
    private static final Map<String, Typical> TYPICAL = Resources.lines(Durations.class, "durations.txt").stream()
            .map(line -> line.split(" {2,}", -1))
            .collect(Collectors.toMap(
                    row -> row[0], row -> new Typical(Double.parseDouble(row[1]), Double.parseDouble(row[2]))));

    private final List<PlannedStep> steps;
    private final Map<String, Long> hostsOfStep;
    private final int nodes;

    /** The endings that a row of the table may have in this plan, the most specific first. */
    private final List<String> variants = new ArrayList<>();

    /** The fleet must be as it is before the steps. */
    Durations(List<PlannedStep> steps, Fleet fleet) {
        var cluster = fleet.cluster();
        this.steps = steps;
        this.hostsOfStep = steps.stream().collect(Collectors.groupingBy(PlannedStep::id, Collectors.counting()));
        this.nodes = cluster.masters().size() + cluster.workers().size();
        var minor = cluster.kubernetes().major() + "." + cluster.kubernetes().minor() + ".";
        if (cluster.masters().stream()
                .flatMap(master -> Known.orEmpty(() -> Pending.runningVersion(fleet.seen(master), cluster)).stream())
                .anyMatch(version -> version.startsWith(minor))) {
            variants.add(" (patch)");
        }
        if (cluster.masters().size() == 1) {
            variants.add(" (one master)");
        }
        variants.add("");
    }

    /** Gives the times of each step. */
    Function<PlannedStep, Timing> predicted(History history) {
        var rates = new HashMap<String, Optional<Double>>();
        return step -> {
            double seconds = STEP_SECONDS;
            double settling = 0;
            for (var op : step.ops()) {
                var work = work(step, op);
                var rate = rates.computeIfAbsent(work.kind(), kind -> median(history, kind));
                seconds += work.units() * rate.orElse(work.typical().seconds());
                settling += work.typical().settling();
            }
            return new Timing(seconds, settling, 0);
        };
    }

    private static Optional<Double> median(History history, String kind) {
        var last = history.entries().stream()
                .map(run -> run.seconds().get(kind))
                .filter(seconds -> seconds != null && seconds > 0 && Double.isFinite(seconds))
                .limit(RUNS)
                .sorted()
                .toList();
        return last.stream().skip(last.size() / 2).findFirst();
    }

    /** Returns the seconds for a unit of each kind of work. Work that took no time, as on simulated hosts, tells nothing. */
    Map<String, Double> measured(List<Event.Ended> operations) {
        var took = new HashMap<List<String>, Long>();
        operations.stream()
                .filter(it -> it.exit() == 0)
                .forEach(it -> took.put(
                        List.of(it.host(), it.step(), it.operation()), it.took().toMillis()));
        var seconds = new HashMap<String, Double>();
        var units = new HashMap<String, Double>();
        for (var step : steps) {
            for (var op : step.ops()) {
                var millis = took.get(List.of(step.host(), step.id(), op.what()));
                if (millis != null) {
                    var work = work(step, op);
                    seconds.merge(work.kind(), millis / 1e3, Double::sum);
                    units.merge(work.kind(), work.units(), Double::sum);
                }
            }
        }
        seconds.replaceAll((kind, sum) -> Math.round(1e4 * sum / units.getOrDefault(kind, 1.0)) / 1e4);
        seconds.remove(WAIT);
        seconds.values().removeIf(it -> it <= 0);
        return seconds;
    }

    /** Each add-on and each step of a user has kinds of its own. */
    private Work work(PlannedStep step, PlannedOp op) {
        // A plan has the words quoted for a shell. Those that count here have no spaces.
        var argv = List.of(op.with().getOrDefault("argv", "").replace("'", "").split(" ", -1));
        var name = name(op, argv);
        var row = Stream.concat(StepId.behind(step.id()).map(id -> id.id() + " " + name).stream(), Stream.of(name))
                .flatMap(key -> variants.stream().map(key::concat))
                .filter(TYPICAL::containsKey)
                .findFirst()
                .orElse(name);
        double units = switch (name) {
            case UPLOAD ->
                op.size() / MB * Math.sqrt((double) Math.min(hostsOfStep.getOrDefault(step.id(), 1L), SHARING_HOSTS));
            case "upgrade-addons", "set-kube-proxy" -> 5 + nodes; // kube-proxy is replaced node by node
            case "set-control-plane" -> Math.max(1, argv.size() - 3) + (argv.contains("kube-apiserver") ? 0.7 : 0);
            default -> 1;
        };
        var kind = StepId.of(step.id()).isPresent() ? row : step.id() + " " + name;
        return new Work(kind, units, TYPICAL.getOrDefault(row, UNLISTED));
    }

    private static String name(PlannedOp op, List<String> argv) {
        if (argv.size() > 2 && argv.subList(0, 2).equals(List.of("bash", "-s"))) {
            return argv.get(2).equals("await-node") ? WAIT : argv.get(2);
        }
        if (argv.size() > 1 && argv.getFirst().equals("kubeadm")) {
            return "kubeadm-" + argv.get(1);
        }
        return switch (op.kind()) {
            case "await" ->
                op.with().getOrDefault("condition", "").startsWith("'" + GateCall.SAVED_NAME + "' ") ? "gate" : WAIT;
            case "condition" -> WAIT;
            case "write", "images" -> op.size() >= MB ? UPLOAD : op.kind();
            default -> op.kind();
        };
    }
}
