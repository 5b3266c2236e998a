package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.Rotation;
import io.kha.internal.document.PlanInternals;
import io.kha.internal.util.Lists;
import io.kha.transport.Op;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** Gets out of an incident by doing what kha says. It knows neither the operation nor the event. */
final class CrossingOperator {

    private static final int COMMANDS = 3;
    private static final int ROUNDS = 20;

    private final CrossingSite site;
    private final StringBuilder log;
    private final CrossingCommand wanted;

    /** Remedies of this harm or more are declined. */
    private final int tooHarmful;

    /** What is left to do, the next first. A {@code verify} follows. */
    private final Deque<Task> tasks = new ArrayDeque<>();

    private int commands;
    private int stages;

    /** Whether the last command was an apply that reported success. */
    private boolean applied;

    /** The workers that this apply left out although they answered. */
    private List<String> unfit = List.of();

    /** Advice to follow, and then a command. Without advice, it is the operator's own idea and may be refused. */
    private record Task(List<CrossingAdvice> advice, CrossingCommand command) {}

    CrossingOperator(CrossingSite site, CrossingCommand wanted, int tooHarmful, StringBuilder log) {
        this.site = site;
        this.wanted = wanted;
        this.tooHarmful = tooHarmful;
        this.log = log;
    }

    /** Throws an {@link AssertionError} at the first broken promise. */
    void recover() {
        tasks.add(new Task(List.of(), wanted));
        try (var kha = Built.kha(site.fleet)) {
            for (int round = 0; round < ROUNDS; round++) {
                var last = tasks.isEmpty();
                if (isNeedless(last ? new Task(List.of(), CrossingCommand.APPLY) : tasks.pop(), kha)
                        && last
                        && isHealthy(kha)) {
                    CrossingTruth.requireAsDefined(site);
                    return;
                }
            }
        }
        throw new AssertionError("the remedies lead in a circle");
    }

    /** Carries out a task, and tells whether its command had nothing to do. */
    private boolean isNeedless(Task task, Kha kha) {
        var command = task.command();
        log.append("\n$ %s %s\n".formatted(command, task.advice()));
        var repeated = applied && task.equals(new Task(List.of(), CrossingCommand.APPLY));
        applied = false;
        site.destroying |= command.destroys();
        task.advice().forEach(advice -> advice.follow(site, kha));
        site.syncPdb();
        Plan plan;
        try {
            plan = command.plan().apply(kha, site);
        } catch (KhaException e) {
            log.append(e.getMessage()).append('\n');
            assertTrue(e.code().retryable(), () -> task + " throws: " + e.getMessage());
            refused(task, e.diagnostics());
            return false;
        }
        log.append(plan.summary());
        CrossingTruth.requireNoNeedlessLoss(site, plan.diagnostics());
        if (!plan.errors().isEmpty()) {
            refused(task, diagnostics(plan, plan.errors()));
            return false;
        }
        if (plan.isUpToDate()) {
            succeeded(command);
            return true;
        }
        repeated &= PlanInternals.origin(plan).leftOut().containsAll(unfit); // one that is fit again has its work to do
        assertFalse(repeated, () -> "the apply reported success, but left " + plan.steps() + plan.postponed());
        apply(plan, command, kha);
        return false;
    }

    private static List<Diagnostic> diagnostics(Plan plan, List<Diagnostic> problems) {
        return problems.stream()
                .map(it -> plan.diagnostics().get(plan.problems().indexOf(it)))
                .toList();
    }

    private void refused(Task task, List<Diagnostic> errors) {
        // To be sent to a plan is to be sent to its errors, and kha knows nothing of a host that it could not read.
        assertTrue(
                task.advice().stream()
                        .allMatch(it -> List.of("plan", "fix-login", "retry").contains(it.name()) && !it.leavesOut()),
                () -> "the remedy " + task + " is refused: " + errors);
        follow(errors, task.command());
    }

    private void apply(Plan plan, CrossingCommand command, Kha kha) {
        var done = new ArrayList<Op>();
        var disturbed = site.failingOperation > 0;
        var pending = CrossingTruth.withoutNewSettings(site);
        var outcome = CrossingWitness.apply(kha, plan, site, (_, op) -> done.add(op));
        log.append(outcome).append('\n');
        if (command.equals(CrossingCommand.RESTORE)) {
            pending.removeAll(CrossingTruth.withoutNewSettings(site));
            assertTrue(pending.isEmpty(), () -> "the restore applies an edit that it does not need to " + pending);
        }
        if (disturbed && site.failingOperation == 0 && outcome instanceof Outcome.Failed) {
            CrossingTruth.requireNoNeedlessLoss(site, outcome.diagnostics());
            tasks.push(new Task(List.of(), command)); // the cause is gone
            return;
        }
        if (done.stream().anyMatch(CrossingReceipts::isChange)) {
            count(command);
        }
        if (outcome instanceof Outcome.Failed) {
            follow(outcome.diagnostics(), command);
        } else if (outcome instanceof Outcome.Applied) {
            succeeded(command);
            applied = command.equals(CrossingCommand.APPLY);
            unfit = PlanInternals.origin(plan).leftOut();
        } else if (tasks.stream().allMatch(it -> it.advice().isEmpty())) {
            follow(diagnostics(plan, plan.postponed()), command);
        }
    }

    private void succeeded(CrossingCommand command) {
        if (command.equals(CrossingCommand.APPLY) || command.equals(CrossingCommand.RENEW)) {
            CrossingTruth.requireRenewed(site);
        }
    }

    private void count(CrossingCommand command) {
        if (command.isStage() && stages < Rotation.values().length) {
            stages++;
        } else {
            assertTrue(++commands <= COMMANDS, "more than three commands change something");
        }
    }

    private boolean isHealthy(Kha kha) {
        var report = kha.verify(site.definition);
        log.append("\n$ verify\n").append(report).append('\n');
        var open = new ArrayList<Diagnostic>();
        for (var problem : report.diagnostics()) {
            var unfinished = CrossingAdvice.in(problem).stream()
                    .filter(this::isPossible)
                    .flatMap(List::stream)
                    .anyMatch(it -> it.command().isPresent() || it.endsRepair());
            if (unfinished || problem.isError()) {
                open.add(problem);
            }
        }
        if (!open.isEmpty()) {
            follow(open, CrossingCommand.APPLY);
        }
        return open.isEmpty();
    }

    /** Takes the first possible alternative of each problem: those that are only edits at once, then those with commands. */
    private void follow(List<Diagnostic> problems, CrossingCommand again) {
        problems.forEach(it -> log.append("\n> %s: %s %s".formatted(it.where(), it.headline(), CrossingAdvice.in(it))));
        CrossingTruth.requireNoNeedlessLoss(site, problems);
        var ways = problems.stream()
                .flatMap(problem -> choose(problem).stream())
                .sorted(Comparator.comparing(
                        way -> way.stream().anyMatch(it -> it.command().isPresent())))
                .toList();
        var advice = merged(ways);
        assertFalse(advice.isEmpty(), () -> "no remedy can be followed: " + problems);
        requireNoMilderWay(advice);
        var next = new ArrayList<Task>();
        var pending = new ArrayList<CrossingAdvice>();
        for (var each : advice) {
            if (each.name().equals("retry") && !each.leavesOut() && advice.size() > 1) {
                continue; // the command is repeated below, unless another takes its place
            }
            pending.add(each);
            each.command().filter(command -> !has(next, command)).ifPresent(command -> {
                next.add(new Task(List.copyOf(pending), command));
                pending.clear();
            });
        }
        if (!next.isEmpty() && pending.stream().anyMatch(each -> each.command().isPresent())) {
            var last = next.removeLast(); // several problems ask for the same command
            next.add(new Task(Lists.concat(last.advice(), pending), last.command()));
            pending.clear();
        }
        // An apply ends every recovery anyway, and a restore or a reset takes the place of what it interrupts.
        var superseded = again.equals(CrossingCommand.APPLY)
                || has(next, again)
                || (again.isStage()
                        && next.stream().anyMatch(task -> task.command().isStage()))
                || (!again.equals(CrossingCommand.RESTORE) && advice.stream().anyMatch(it -> it.harm(site) > 1));
        if (!pending.isEmpty() || !superseded) {
            next.add(new Task(pending, again));
        }
        tasks.removeIf(task -> task.advice().isEmpty() && has(next, task.command()));
        Collections.reverse(next);
        next.forEach(tasks::push);
    }

    /** Remedies that end in the same command share one run of it, which comes after the edits of all of them. */
    private static List<CrossingAdvice> merged(List<List<CrossingAdvice>> ways) {
        var all = new ArrayList<CrossingAdvice>();
        for (var way : ways) {
            var calls = way.stream().filter(it -> it.command().isPresent()).toList();
            var last = way.getLast();
            int shared = calls.equals(List.of(last)) ? all.indexOf(last) : -1;
            all.addAll(shared < 0 ? all.size() : shared, way);
        }
        return all.stream().distinct().toList();
    }

    private static boolean has(List<Task> tasks, CrossingCommand command) {
        return tasks.stream().anyMatch(task -> task.command().toString().equals(command.toString()));
    }

    private Optional<List<CrossingAdvice>> choose(Diagnostic problem) {
        var ways = CrossingAdvice.in(problem);
        ways.stream()
                .flatMap(List::stream)
                .forEach(it -> assertFalse(it.isFulfilled(site), () -> it + " is fulfilled already: " + problem));
        // An unreachable host here either boots or is lost for good, so none has a long repair.
        boolean unreachable = problem.code().equals(ErrorCode.HOST_UNREACHABLE);
        // A host takes a while to come back, so the first command goes without it if kha offers that.
        return ways.stream()
                .filter(way -> harm(way) < tooHarmful && isPossible(way))
                .filter(way -> !(unreachable && way.getFirst().name().equals("add-hosts outForRepair")))
                .min(Comparator.comparing(
                        way -> !(commands == 0 && way.getFirst().leavesOut())));
    }

    private boolean isPossible(List<CrossingAdvice> way) {
        var names = way.stream().map(CrossingAdvice::name).toList();
        return way.stream().allMatch(it -> it.isPossible(site))
                && (site.backup.length > 0 || names.contains("backup-survivor") || !names.contains("restore"));
    }

    /** What the operator wanted to do anyway is no harm. */
    private int harm(List<CrossingAdvice> advice) {
        return advice.stream()
                .filter(it -> !it.command().equals(Optional.of(wanted)))
                .mapToInt(it -> it.harm(site))
                .max()
                .orElse(0);
    }

    /** On a copy, brings back the hosts that can come back, lets the others leave, and declines remedies that do this much harm. */
    private void requireNoMilderWay(List<CrossingAdvice> advice) {
        int harm = harm(advice);
        if (harm == 0) {
            return;
        }
        var copy = site.copy();
        copy.switchOn(CrossingSite.HOSTS);
        CrossingSite.HOSTS.forEach(host -> CrossingDamage.repairDisk(copy, host));
        copy.leave(copy.definition.hosts().stream().filter(copy.lost::contains).toList());
        var milder = new StringBuilder();
        try {
            new CrossingOperator(copy, wanted, harm, milder).recover();
        } catch (AssertionError e) {
            log.append("No milder way works: ").append(e.getMessage()).append('\n');
            return;
        }
        log.append("\nA milder way:\n").append(milder);
        throw new AssertionError("the remedy " + advice + " is more destructive than one that works");
    }
}
