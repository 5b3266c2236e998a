package io.kha.internal.engine;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.Plan;
import io.kha.PlannedStep;
import io.kha.internal.document.PlanInternals;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Trait;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Leaves out workers that the caller has named, if they answer but are the reason why a plan is refused. A master or a member of etcd that
 * answers goes on serving, with settings, versions and keys that the others would have left behind. So only the job itself can leave it out.
 */
final class UnfitWorkers {
    private static final int NAMED = 5;

    private final Map<String, Host> byName = new HashMap<>();
    /** The workers that are neither masters nor members of etcd. */
    private final Set<Host> onlyWorkers;

    private final Cluster cluster;
    private final Facts facts;
    private final Job job;
    /** The hosts on which each error arose. */
    private final Map<Diagnostic, Set<Host>> causes = new HashMap<>();

    /** The errors that must not be avoided by leaving out workers. */
    private final Set<Diagnostic> ofAllWorkers = new HashSet<>();

    private final Map<Host, Diagnostic> goneAround = new LinkedHashMap<>();

    UnfitWorkers(Cluster cluster, Facts facts, Job job) {
        cluster.hosts().forEach(host -> byName.put(host.name(), host));
        this.onlyWorkers = new HashSet<>(cluster.workers());
        cluster.masters().forEach(onlyWorkers::remove);
        cluster.etcdMembers().forEach(onlyWorkers::remove);
        this.cluster = cluster;
        this.facts = facts;
        this.job = job;
    }

    /** The warnings of a plan about the workers that it leaves out. */
    static List<Diagnostic> in(Plan plan) {
        var names = PlanInternals.origin(plan).leftOut(plan.absent(), plan.steps());
        return plan.problems().stream().filter(it -> names.contains(it.where())).toList();
    }

    /** The names of the hosts that answer and are left out. */
    List<String> leftOut() {
        return Stream.concat(cluster.workers().stream(), goneAround.keySet().stream())
                .distinct()
                .filter(host ->
                        facts.leftOut(host) != null && !cluster.outForRepair().contains(host))
                .map(Host::name)
                .toList();
    }

    /** Facts in which the workers that a plan has left out stay out, even if they are fit by now. The job decides anew which hosts it goes around. */
    static Facts asIn(Plan plan, Facts facts) {
        in(plan).stream()
                .filter(it -> it.isError() || plan.absent().contains(it.where()))
                .forEach(warning -> plan.cluster().workers().stream()
                        .filter(worker -> worker.name().equals(warning.where()))
                        .forEach(worker -> facts.leaveOut(worker, warning)));
        return facts;
    }

    /** The same for the run of a plan, which also stays off the hosts that the job goes around. */
    static Facts forRun(Plan plan, Facts facts) {
        in(plan).stream()
                .filter(it -> PlanInternals.origin(plan).leftOut().contains(it.where()))
                .forEach(warning -> facts.leaveOut(plan.cluster().host(warning.where()), warning));
        return asIn(plan, facts);
    }

    /** Notes a host that an error is about. */
    Diagnostic about(Host host, Diagnostic error) {
        causes.computeIfAbsent(error, _ -> new LinkedHashSet<>()).add(host);
        return error;
    }

    /** Notes that a step refuses. */
    Diagnostic refusal(Graph.Node node, Diagnostic error) {
        if (Trait.NEEDS_ALL_WORKERS.isOf(node.step().id())) {
            ofAllWorkers.add(error);
        }
        return about(node.host(), error);
    }

    /** Leaves out the named workers that cause errors; false if there are none. */
    boolean leaveOut(Collection<Diagnostic> problems) {
        if (errors(problems).anyMatch(ofAllWorkers::contains)) {
            return false;
        }
        var unfit = new LinkedHashMap<Host, Diagnostic>();
        errors(problems)
                .forEach(error -> hosts(error).stream()
                        .filter(host -> job.absent().contains(host.name()) && mayBeLeftOut(host))
                        .forEach(host -> unfit.putIfAbsent(host, error)));
        unfit.forEach((host, error) -> facts.leaveOut(
                host,
                Remedies.of(error)
                        .to(
                                Diagnostic.warning(
                                        host.name(),
                                        "the worker answers, but is left out as requested: " + error.what(),
                                        ""),
                                cluster.wording())));
        return !unfit.isEmpty();
    }

    /** Leaves out the hosts that the job goes around; false if there are none. */
    boolean goAround(List<PlannedStep> steps, Fleet fleet) {
        var hosts = job.goneAround(steps, fleet);
        hosts.keySet()
                .forEach(host -> facts.leaveOut(
                        host,
                        Diagnostic.warning(
                                host.name(), "the host answers, but is left out", "see the postponed work")));
        goneAround.putAll(hosts);
        return !hosts.isEmpty();
    }

    /** The work that is due on the hosts that the job goes around. */
    List<Diagnostic> postponed() {
        return List.copyOf(goneAround.values());
    }

    /** Adds to errors how to go on without the workers, if that removes all errors; and why a named master is not left out. */
    List<Diagnostic> advised(Collection<Diagnostic> problems) {
        var advice = job.workerAdvice().orElse(null);
        if (advice == null) {
            return List.copyOf(problems);
        }
        var workers = new TreeSet<>(job.absent());
        errors(problems).forEach(error -> hosts(error).forEach(host -> workers.add(host.name())));
        Predicate<Host> needless = advice.alsoSilent() ? onlyWorkers::contains : this::mayBeLeftOut;
        var helps = errors(problems)
                .map(this::hosts)
                .allMatch(hosts -> !hosts.isEmpty() && hosts.stream().allMatch(needless));
        var names = Stream.concat(workers.stream().limit(NAMED), Stream.of(".."))
                .limit(workers.size())
                .toList();
        var way = Remedies.of(
                "or leave the worker out for now: ", advice.call().of(names).on(workers));
        return problems.stream()
                .map(problem -> !problem.isError()
                        ? problem
                        : helps && !offersRepair(problem)
                                ? Remedies.of(problem).or(way).to(problem, cluster.wording())
                                : hosts(problem).stream().anyMatch(this::isNamedInVain)
                                        ? with(
                                                problem,
                                                "; a master or etcd member that is reachable cannot be left out, because it still serves the cluster")
                                        : problem)
                .toList();
    }

    /** Such an error already says how to go on without the worker. */
    private boolean offersRepair(Diagnostic error) {
        return Remedies.of(error).fixes(cluster.wording()).stream()
                .flatMap(fix -> fix.actions().stream())
                .anyMatch(Remedy.OUT_FOR_REPAIR::is);
    }

    private Diagnostic with(Diagnostic error, String remark) {
        return Remedies.of(error).and(remark).to(error, cluster.wording());
    }

    private static Stream<Diagnostic> errors(Collection<Diagnostic> problems) {
        return problems.stream().filter(Diagnostic::isError);
    }

    /** The hosts that an error is about: the one that it names, else those on which it arose. */
    private Collection<Host> hosts(Diagnostic error) {
        var host = byName.get(error.where());
        return host == null ? causes.getOrDefault(error, Set.of()) : List.of(host);
    }

    private boolean mayBeLeftOut(Host host) {
        return facts.silence(host) == null && onlyWorkers.contains(host);
    }

    private boolean isNamedInVain(Host host) {
        return job.absent().contains(host.name())
                && facts.silence(host) == null
                && byName.containsKey(host.name())
                && !onlyWorkers.contains(host);
    }
}
