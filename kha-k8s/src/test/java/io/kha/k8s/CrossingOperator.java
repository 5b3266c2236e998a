package io.kha.k8s;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Finding;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.Problem;
import io.kha.Rotation;
import io.kha.fixtures.HistoryWrites;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.simulation.kubernetes.ApiServers;
import io.kha.internal.util.Lists;
import io.kha.internal.util.YamlTrees;
import io.kha.transport.Op;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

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
                    requireAsDefined();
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
        Plan plan;
        try {
            task.advice().forEach(advice -> advice.follow(site, kha));
            site.syncPdb();
            plan = command.plan().apply(kha, site);
        } catch (KhaException e) {
            throw new AssertionError(command + " " + task.advice() + " throws: " + e.getMessage(), e);
        }
        log.append(plan.summary());
        if (!plan.errors().isEmpty()) {
            // To be sent to a plan is to be sent to its errors.
            assertTrue(
                    task.advice().stream().allMatch(it -> it.remedy() == Remedy.PLAN),
                    () -> "the remedy " + task + " is refused: " + plan.errors());
            follow(plan.errors(), command);
            return false;
        }
        if (plan.isUpToDate()) {
            return true;
        }
        var done = new ArrayList<Op>();
        var outcome = CrossingWitness.apply(kha, plan, site, (host, op) -> done.add(op));
        log.append(outcome).append('\n');
        if (done.stream().anyMatch(op -> op.changes() && !HistoryWrites.is(op))) {
            count(command);
        }
        if (outcome instanceof Outcome.Failed failed) {
            var failure = failed.failure();
            follow(
                    List.of(Problem.error(failure.host(), failure.step() + ": " + failure.said(), failure.remedy())),
                    command);
        } else if (outcome instanceof Outcome.Cancelled
                && tasks.stream().allMatch(it -> it.advice().isEmpty())) {
            follow(plan.postponed(), command);
        }
        return false;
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
        var open = new ArrayList<Problem>();
        for (var finding : report.findings()) {
            var problem = Problem.error(finding.host(), finding.what(), finding.remedy());
            var unfinished = CrossingAdvice.in(problem, site).stream()
                    .flatMap(List::stream)
                    .anyMatch(it -> it.command().isPresent() || it.remedy() == Remedy.END_REPAIR);
            if (unfinished || finding.severity() == Finding.Severity.ERROR) {
                open.add(problem);
            }
        }
        if (!open.isEmpty()) {
            follow(open, CrossingCommand.APPLY);
        }
        return open.isEmpty();
    }

    /** Takes the first possible alternative of each problem: those that are only edits at once, then those with commands. */
    private void follow(List<Problem> problems, CrossingCommand again) {
        var advice = problems.stream()
                .flatMap(problem -> choose(problem).stream())
                .sorted(Comparator.comparing(
                        way -> way.stream().anyMatch(it -> it.command().isPresent())))
                .flatMap(List::stream)
                .distinct()
                .toList();
        assertFalse(advice.isEmpty(), () -> "no remedy can be followed: " + problems);
        requireNoMilderWay(advice);
        var next = new ArrayList<Task>();
        var pending = new ArrayList<CrossingAdvice>();
        for (var each : advice) {
            pending.add(each);
            each.command().filter(command -> !has(next, command)).ifPresent(command -> {
                next.add(new Task(List.copyOf(pending), command));
                pending.clear();
            });
        }
        if (!next.isEmpty() && pending.stream().anyMatch(each -> each.command().isPresent())) {
            var last = next.remove(next.size() - 1); // several problems ask for the same command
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

    private static boolean has(List<Task> tasks, CrossingCommand command) {
        return tasks.stream().anyMatch(task -> task.command().toString().equals(command.toString()));
    }

    private Optional<List<CrossingAdvice>> choose(Problem problem) {
        var ways = CrossingAdvice.in(problem, site);
        ways.stream()
                .flatMap(List::stream)
                .forEach(it -> assertFalse(it.isFulfilled(site), () -> it + " is fulfilled already: " + problem));
        // A host takes a while to come back, so the first command goes without it if kha offers that.
        return ways.stream()
                .filter(way -> harm(way) < tooHarmful && way.stream().allMatch(it -> it.isPossible(site)))
                .min(Comparator.comparing(way -> !(commands == 0 && way.get(0).leavesOut())));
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

    /** Asks the simulated cluster itself, in case plan and verify overlook the same thing. */
    private void requireAsDefined() {
        var definition = site.definition;
        var version = " v" + definition.kubernetes();
        var nodes = new TreeSet<String>();
        YamlTrees.ifReadable(site.fleet.ask("GET", "/api/v1/nodes", "", "").body())
                .get(0)
                .path("items")
                .forEach(node -> nodes.add(node.at("/metadata/name").asText() + " "
                        + node.at("/status/nodeInfo/kubeletVersion").asText()
                        + (node.at("/spec/unschedulable").asBoolean() ? " cordoned" : "")));
        assertEquals(each(definition.hosts(), host -> host + version), nodes, "the nodes");
        var servers = ApiServers.in(site.fleet).all();
        assertEquals(
                each(definition.masters(), host -> host + version),
                each(servers, server -> server.host() + " " + server.version()),
                "the apiservers");
        assertEquals(
                definition.etcdMembers().size(), servers.get(0).etcd().members.size(), "etcd's members");
        assertTrue(
                definition.kubeadm().encryptionKeys().isEmpty()
                        || site.fleet.log().stream()
                                .anyMatch(it -> it.exit() == 0 && it.what().contains("rewrite-secrets")),
                "the Secrets were never encrypted");
    }

    private static <T> Set<String> each(List<T> all, Function<T, String> text) {
        return all.stream().map(text).collect(Collectors.toCollection(TreeSet::new));
    }
}
