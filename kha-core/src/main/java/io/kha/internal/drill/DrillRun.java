package io.kha.internal.drill;

import io.kha.Cancellation;
import io.kha.Cluster;
import io.kha.ClusterStatus;
import io.kha.Diagnostic;
import io.kha.Drill;
import io.kha.DrillAct;
import io.kha.DrillReport;
import io.kha.ErrorCode;
import io.kha.Failover;
import io.kha.Health;
import io.kha.Host;
import io.kha.KhaException;
import io.kha.Leader;
import io.kha.Report;
import io.kha.internal.document.Unhealthy;
import io.kha.internal.operations.DrillTarget;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.util.Shown;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Carries out a drill: one part after the other, each on a healthy cluster. */
public final class DrillRun {
    private static final Duration TAKE_OVER = Duration.ofSeconds(35);
    private static final Duration RECOVERY = Duration.ofMinutes(3);
    private static final Duration BOOT = Duration.ofMinutes(15); // servers take their time
    private static final Duration FELT =
            Duration.ofSeconds(10); // how long requests are watched where nobody takes over by name

    /** Those whose leader only the API knows. */
    private static final Set<String> ELECTED = Set.of(Leader.CONTROLLER_MANAGER, Leader.SCHEDULER);

    private final DrillTarget target;
    private final Drill drill;
    private final Consumer<String> listener;
    private final Cancellation cancellation;
    private final Supplier<ErrorCode> whyCancelled;
    private final Switches switches;
    private final Map<String, ErrorCode> problems = new LinkedHashMap<>();
    private final List<ClusterStatus> leaders = new ArrayList<>();
    private List<String> holdersBefore = List.of();
    private boolean healthy = true;
    private Optional<Health> health = Optional.empty();

    public DrillRun(
            DrillTarget target,
            Drill drill,
            Consumer<String> listener,
            Cancellation cancellation,
            Supplier<ErrorCode> whyCancelled) {
        this.target = target;
        this.drill = drill;
        this.listener = listener;
        this.cancellation = cancellation;
        this.whyCancelled = whyCancelled;
        this.switches = new Switches(target, drill);
    }

    /** Fails, changing nothing, if verify finds an error. */
    public static Report requireHealthy(DrillTarget target) throws InterruptedException {
        for (var host : target.cluster().outForRepair()) {
            if (Where.mastersAndEtcd(target.cluster()).contains(host)) {
                throw ErrorCode.UNFINISHED_WORK.exception(host
                        + " is out for repair, so nothing was stopped: a drill needs all masters and etcd members");
            }
        }
        var report = target.verify();
        if (!isSound(report)) {
            var verdict = target.cluster().name() + " is not healthy, so nothing was stopped";
            throw new KhaException(
                    report.diagnostics(),
                    verdict + ":"
                            + errors(report).map(finding -> "\n  - " + finding).collect(Collectors.joining()),
                    new Unhealthy(verdict, report));
        }
        return report;
    }

    /** Asks for less than health, because a drill also measures a cluster with two etcd members, or with an edit that is not applied. */
    private static boolean isSound(Report report) {
        return errors(report).findAny().isEmpty();
    }

    private static Stream<Diagnostic> errors(Report report) {
        return report.findings().stream().filter(Diagnostic::isError);
    }

    public DrillReport run() throws InterruptedException {
        target.lock();
        health = requireHealthy(target).health();
        var cluster = drill.cluster();
        var began = target.now();
        var acts = new ArrayList<Act>();
        var users = new Users(target, vantage(cluster));
        try {
            for (var part : drill.parts()) {
                if (cancellation.isCancelled()) {
                    problems.put("the failover drill was cancelled before its test named " + part, whyCancelled.get());
                    break;
                }
                acts.add(act(part, users));
                if (!healthy) {
                    break;
                }
            }
        } finally {
            try {
                problems.putAll(switches.putBack());
            } finally {
                problems.put(users.end(), ErrorCode.API_UNAVAILABLE);
            }
        }
        problems.remove("");
        var skipped = new LinkedHashMap<String, String>();
        drill.parts().stream().skip(acts.size()).forEach(part -> skipped.put(part, "the drill stopped early"));
        skipped.putAll(drill.skipped());
        var errors = problems.entrySet().stream()
                .map(it -> Diagnostic.error("", it.getKey(), "").withCode(it.getValue()));
        var sent = users.sent();
        return new DrillReport(
                cluster.name(),
                began,
                target.now(),
                users.counter().confirmed(),
                users.counter().lost(),
                acts.stream().map(act -> act.with(sent)).toList(),
                skipped,
                health,
                target.simulated(),
                errors.toList(),
                sent,
                Terms.of(leaders));
    }

    /** Collects what happens while one part is stopped. */
    private final class Act {
        final String part;
        final Instant began = target.now();
        final List<Failover> failovers = new ArrayList<>();
        final List<Diagnostic> errors = new ArrayList<>();
        Instant ended = began;

        Act(String part) {
            this.part = part;
        }

        /** Adds a host where the part was stopped, and for which no single host took over. */
        void stopped(String from, Instant at) {
            failovers.add(new Failover(from, at, Optional.empty(), Optional.empty()));
        }

        void error(ErrorCode code, String what) {
            errors.add(Diagnostic.error(part, what, "").withCode(code));
        }

        /** Slow requests end after their act, so these are known only when the drill ends. */
        DrillAct with(List<DrillReport.Request> all) {
            var sent = all.stream()
                    .filter(it -> !it.at().isBefore(began) && it.at().isBefore(ended));
            return new DrillAct(part, began, ended, failovers, errors, sent.toList());
        }
    }

    /** The host from which the endpoint is used: a worker, as most users are outside of the control plane. */
    private static Host vantage(Cluster cluster) {
        return cluster.workers().isEmpty()
                ? cluster.masters().getLast()
                : cluster.workers().getFirst();
    }

    private Act act(String part, Users users) throws InterruptedException {
        var act = new Act(part);
        try {
            stop(part, Stoppable.of(part, drill.cluster()), users, act);
        } catch (KhaException e) {
            act.error(e.code(), String.valueOf(e.getMessage()));
        } finally {
            switches.putBack().forEach((failure, code) -> act.error(code, failure));
        }
        listener.accept(part + ": started again");
        var recovery = part.equals(Drill.HOST) ? BOOT : RECOVERY;
        healthy = await(users, recovery, () -> {
                    leader(Leader.CONTROLLER_MANAGER); // for the time line, as all others
                    var report = target.verifyAgain();
                    health = report.health();
                    return Optional.of(report).filter(DrillRun::isSound);
                })
                .isPresent();
        if (!healthy && cancellation.isCancelled()) {
            act.error(
                    whyCancelled.get(),
                    "the drill was cancelled before kha could confirm that the cluster is healthy again");
        } else if (!healthy) {
            var last = target.verify();
            var code = isSound(last) ? ErrorCode.WAIT_TIMED_OUT : ErrorCode.likelyCause(last.diagnostics());
            var findings = errors(last).map(Diagnostic::toString).collect(Collectors.joining("; "));
            act.error(
                    code,
                    "the cluster is not healthy " + recovery.toMinutes()
                            + " minutes after all components were started again, so the drill stopped: " + findings);
        }
        act.ended = target.now();
        return act;
    }

    private void stop(String part, Stoppable what, Users users, Act act) throws InterruptedException {
        if (part.equals(Drill.APISERVER)
                || part.equals(Drill.HOST) && drill.cluster().endpoint().vip().isEmpty()) {
            stopApiserver(part, what, users, act);
            return;
        }
        var gone = new HashSet<String>();
        // A second member would cost etcd its quorum.
        int times = what.kind().equals("pod") && !part.equals(Drill.ETCD)
                ? drill.cluster().masters().size() - 1
                : 1;
        var leader = leader(what.component()).orElseThrow(() -> withoutLeader(what.component()));
        for (int i = 0; i < times && !cancellation.isCancelled(); i++) {
            var from = leader;
            var at = stop(part, what, from);
            gone.add(from);
            var next = await(users, TAKE_OVER, () -> leader(what.component()).filter(host -> !gone.contains(host)));
            if (next.isEmpty() && cancellation.isCancelled()) {
                act.stopped(from, at);
                return;
            }
            if (next.isEmpty()) {
                act.stopped(from, at);
                act.error(
                        ErrorCode.CONTROL_PLANE_PROBLEM,
                        "no host took over from " + from + " within " + TAKE_OVER.toSeconds() + " seconds");
                return;
            }
            var after = Duration.between(at, target.now());
            listener.accept(part + ": " + next.get() + " took over after " + Shown.seconds(after));
            act.failovers.add(new Failover(from, at, next, Optional.of(after)));
            leader = next.get();
        }
    }

    private KhaException withoutLeader(String component) {
        var unknown = leaders.stream()
                .reduce((_, later) -> later)
                .filter(last -> !last.leader(component).known())
                .map(last -> String.join("; ", last.unknown()))
                .orElse("");
        return ErrorCode.CONTROL_PLANE_PROBLEM.exception(
                unknown.isEmpty()
                        ? "no host is the leader of " + component + ", so nothing was stopped"
                        : "kha cannot tell which host is the leader of " + component + ", so nothing was stopped: "
                                + unknown);
    }

    /** Stops a part on a host. Returns when it had stopped. */
    private Instant stop(String part, Stoppable what, String from) throws InterruptedException {
        var host = drill.cluster().hosts().stream()
                .filter(each -> each.name().equals(from))
                .findFirst()
                .orElseThrow(() -> ErrorCode.CONTROL_PLANE_PROBLEM.exception(
                        "the leader of " + what.component() + " runs on " + Shown.quoted(from)
                                + ", which is not in the cluster definition, so nothing was stopped"));
        listener.accept(part + ": stopping " + (what.name().isEmpty() ? "the host" : what.name() + " on") + " " + from);
        switches.stop(host, what);
        return target.now();
    }

    /** Nobody takes over from an apiserver, or from a master without a VIP: the others have to answer in its place. */
    private void stopApiserver(String part, Stoppable what, Users users, Act act) throws InterruptedException {
        var from =
                leader(Leader.VIP).orElse(drill.cluster().masters().getFirst().name());
        var at = stop(part, what, from);
        act.stopped(from, at);
        await(users, FELT, () -> {
            leader(Leader.VIP);
            return Optional.empty();
        });
        requireService(users, at.plus(FELT.dividedBy(2)), act);
    }

    private void requireService(Users users, Instant since, Act act) {
        if (!cancellation.isCancelled() && !users.served(since)) {
            act.error(
                    ErrorCode.CONTROL_PLANE_PROBLEM,
                    "the API did not answer at the cluster's endpoint while one apiserver was stopped");
        }
    }

    /** Who leads; empty if nobody does or nobody knows. */
    private Optional<String> leader(String component) throws InterruptedException {
        if (component.equals(Leader.VIP) && drill.cluster().endpoint().vip().isEmpty()) {
            return Optional.empty();
        }
        var now = component.equals(Leader.VIP)
                ? target.vip(switches.silent())
                : target.leaders(ELECTED.contains(component), switches.silent());
        leaders.add(now);
        var holders = now.leaders().stream()
                .filter(each -> each.component().equals(Leader.VIP))
                .flatMap(each -> each.hosts().stream())
                .toList();
        if (holders.size() > 1
                && holders.equals(holdersBefore)) { // hosts do not answer at the same moment: one reading may show both
            problems.put("several hosts had the VIP at once: " + String.join(", ", holders), ErrorCode.NETWORK_PROBLEM);
        }
        holdersBefore = holders;
        return now.leader(component).host();
    }

    private interface Look<T> {
        Optional<T> find() throws InterruptedException;
    }

    /** Looks again and again. Returns what was found first; empty if nothing was found in time, or the drill is cancelled. */
    private <T> Optional<T> await(Users users, Duration limit, Look<T> look) throws InterruptedException {
        var deadline = target.now().plus(limit);
        while (target.now().isBefore(deadline) && !cancellation.isCancelled()) {
            var found = look.find();
            if (found.isPresent()) {
                return found;
            }
            switches.keep();
            watch(users, Users.INTERVAL);
        }
        return Optional.empty();
    }

    /** Lets time pass while the cluster is used. */
    private void watch(Users users, Duration time) throws InterruptedException {
        if (!target.simulated()) {
            target.pause(time);
            return;
        }
        for (var end = target.now().plus(time); target.now().isBefore(end); target.pause(Users.INTERVAL)) {
            users.use();
        }
    }
}
