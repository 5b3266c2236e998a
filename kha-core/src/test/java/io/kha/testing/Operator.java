package io.kha.testing;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Backup;
import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Endpoint;
import io.kha.Host;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Plan;
import io.kha.Rotation;
import io.kha.Version;
import io.kha.internal.simulation.host.HostParts;
import io.kha.internal.simulation.host.KubernetesPrograms;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Somebody who does what kha's messages say, and nothing else. */
final class Operator {
    private static final Pattern COMMANDS = Pattern.compile("on (h\\d) (?:[^:`]+: )?run `([^`]+)`");
    private static final Pattern HOST = Pattern.compile("\\b(?:h|10\\.0\\.0\\.)([1-8])\\b");
    private static final int PATIENCE = 14;

    /** Plans and applies; returns the plan's problems and the failure. */
    interface Controller {
        /** Carries a plan out; {@code loses} is whether the operator means to give objects up. */
        List<Diagnostic> carryOut(Function<Kha, Plan> planning, boolean loses);
    }

    private final Site site;
    private final List<String> log;
    private final Controller controller;

    /** The newest first, each with the version that its definition had. */
    private final List<Map.Entry<Backup, Version>> backups = new ArrayList<>();

    Operator(Site site, List<String> log, Controller controller) {
        this.site = site;
        this.log = log;
        this.controller = controller;
    }

    static String describe(Cluster cluster) {
        return cluster.endpoint().address() + " " + cluster.kubernetes()
                + (cluster.etcd().isStacked() ? " stacked " : " ") + cluster.masters() + cluster.workers() + " leaving "
                + cluster.leaving();
    }

    List<Backup> backups() {
        return backups.stream().map(Map.Entry::getKey).toList();
    }

    /** A nightly job, which nobody watches. */
    void backUp(Cluster cluster) {
        try {
            backups.addFirst(Map.entry(site.backup(cluster), cluster.kubernetes()));
            log.add("backup " + backups().getFirst().file().getFileName() + " " + describe(cluster));
        } catch (KhaException refused) {
            log.add("backup " + describe(cluster) + ": " + refused.getMessage());
        }
    }

    /** Follows the remedies until a definition's cluster is healthy, and returns the definition as it is then. */
    Cluster mend(Cluster given) {
        var cluster = given;
        for (int round = 0; round < PATIENCE; round++) {
            var now = cluster;
            log.add("mend " + describe(now));
            var problems = new ArrayList<>(controller.carryOut(kha -> kha.plan(now), false));
            if (errors(problems).isEmpty()) {
                var findings = site.with(kha -> kha.verify(now).findings());
                if (findings.isEmpty() && site.plan(now).isUpToDate()) {
                    return now;
                }
                findings.forEach(
                        finding -> problems.add(Diagnostic.error(finding.host(), finding.what(), finding.remedy())));
                log.add("  verify: " + findings);
            }
            cluster = follow(now, problems);
        }
        throw new AssertionError("the remedies do not lead to a healthy cluster");
    }

    private static List<Diagnostic> errors(List<Diagnostic> problems) {
        return problems.stream().filter(Diagnostic::isError).toList();
    }

    private static Optional<Diagnostic> saying(List<Diagnostic> problems, String remedy) {
        return problems.stream()
                .filter(problem ->
                        Pattern.compile(remedy).matcher(problem.remedy()).find())
                .findFirst();
    }

    private static String word(Diagnostic problem, String pattern) {
        return Pattern.compile(pattern)
                .matcher(problem.remedy())
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    private static List<Host> hostsIn(String text) {
        return Site.hosts(HOST.matcher(text)
                .results()
                .map(found -> "h" + found.group(1))
                .distinct()
                .toList());
    }

    /** Does what one of the remedies says, the harmless ones first. Any other remedy is "plan and apply again". */
    private Cluster follow(Cluster cluster, List<Diagnostic> all) {
        var problems = errors(all);
        var unmounted = Site.NAMES.stream()
                .filter(site::isUnmounted)
                .filter(name -> problems.toString().contains(name))
                .toList();
        if (saying(problems, "make h. reachable").isPresent()) {
            site.fleet.hosts().forEach(site.fleet::boot);
            return cluster;
        }
        if (saying(problems, "mount (it|etcd's disk|its disk)").isPresent() && !unmounted.isEmpty()) {
            log.add("mount " + unmounted);
            unmounted.forEach(site::mount);
            return cluster;
        }
        var found = saying(problems, "remove the other cluster's hosts");
        if (found.isPresent()) {
            var masters = hostsIn(found.get().what());
            var identities = found.get().what().split("identity ");
            return without(
                    cluster,
                    masters.stream()
                            .filter(master ->
                                    !identities[masters.indexOf(master) + 1].startsWith(identities[1].substring(0, 8)))
                            .toList());
        }
        if (saying(problems, "leave the host out of the definition until").isPresent()) {
            return without(
                    cluster,
                    problems.stream()
                            .filter(problem -> problem.remedy().startsWith("leave the host out"))
                            .flatMap(problem -> hostsIn(problem.where()).stream())
                            .toList());
        }
        found = saying(problems, "take the host out of|To reset the host|keep the host's role|leave the host out");
        if (found.isPresent()) {
            return without(
                    cluster,
                    hostsIn(found.get().where() + " " + found.get().what()).subList(0, 1));
        }
        if (saying(problems, "for a new cluster, delete|keep it among the masters")
                .isPresent()) {
            var masters = Stream.concat(
                            cluster.masters().stream(),
                            cluster.leaving().stream()
                                    .filter(host -> site.stored(host.name()).isPresent() && isMasterOf(cluster, host)))
                    .toList();
            return with(cluster, masters, cluster.workers(), List.of());
        }
        found = saying(problems, "Then remove the host");
        if (found.isPresent()) {
            var host = cluster.host(found.get().where());
            return without(cluster, List.of(host))
                    .with(c -> c.leaving(Stream.concat(cluster.leaving().stream(), Stream.of(host))
                            .toList()));
        }
        if (saying(problems, "choose an unused address for the VIP").isPresent()) {
            var former = Site.hosts(Site.NAMES).stream()
                    .filter(host -> !cluster.masters().contains(host))
                    .map(Host::name)
                    .filter(name -> site.fleet
                            .host(name)
                            .text("/etc/kha/keepalived.conf")
                            .contains(cluster.endpoint().address()))
                    .toList();
            log.add("installed anew: " + former);
            former.forEach(site::reinstall);
            return cluster;
        }
        var running = asItRuns(cluster, problems);
        if (running.isPresent()) {
            return running.get();
        }
        found = saying(problems, "define (1\\.\\S+) or a later");
        if (found.isPresent()) {
            var version = word(found.get(), "define (\\S+)");
            return cluster.with(c -> c.kubernetes(version));
        }
        found = saying(problems, "finish the join first");
        if (found.isPresent()) {
            var version = word(found.get(), "Kubernetes ([^,]+),");
            return cluster.with(c -> c.kubernetes(version));
        }
        if (saying(problems, "kha.planUndoRestore").isPresent()) {
            return inTurn(cluster, "planUndoRestore", true, kha -> kha.planUndoRestore(cluster));
        }
        found = saying(problems, "kha.backup\\(cluster, backup, ");
        if (found.isPresent()) {
            return fromSurvivor(cluster, word(found.get(), "backup, \"(\\w+)"));
        }
        found = saying(problems, COMMANDS.pattern());
        if (found.isPresent()) {
            log.add("run " + found.get().remedy());
            run(site, found.get().remedy());
            return cluster;
        }
        found = saying(problems, "kha.planRestore|restore a backup");
        if (found.isPresent()) {
            return restored(cluster, found.get());
        }
        found = saying(problems, "Rotation\\.(\\w+)");
        if (found.isPresent()) {
            var stage = Rotation.valueOf(word(found.get(), "Rotation\\.(\\w+)"));
            return inTurn(cluster, "rotate " + stage, false, kha -> kha.planRotation(cluster, stage));
        }
        found = saying(all, "leaving\\(");
        if (found.isPresent()) {
            var going = new LinkedHashSet<>(cluster.leaving());
            going.addAll(hostsIn(found.get().where() + " " + found.get().what()));
            going.removeAll(cluster.hosts());
            return cluster.with(c -> c.leaving(List.copyOf(going)));
        }
        return cluster;
    }

    /** Whether a host with etcd's data has the endpoint of a definition, or the same etcd as one of its masters. */
    private boolean isMasterOf(Cluster cluster, Host host) {
        var file = cluster.endpoint().vip().isPresent() ? "/etc/kha/keepalived.conf" : "/etc/kubernetes/admin.conf";
        return site.fleet
                        .host(host.name())
                        .text(file)
                        .contains(cluster.endpoint().address())
                || cluster.masters().stream()
                        .anyMatch(master -> site.stored(master.name()).equals(site.stored(host.name())));
    }

    /** The definition as a remedy wants it, where its masters run another cluster than it describes. */
    private Optional<Cluster> asItRuns(Cluster cluster, List<Diagnostic> problems) {
        return saying(problems, "with the present endpoint ")
                .map(found -> word(found, "endpoint ([^:]+):"))
                .map(vip -> cluster.with(c -> c.endpoint(Endpoint.vip(vip).on("eth0"))))
                .or(() -> saying(problems, "the settings and the version one after the other")
                        .flatMap(_ -> cluster.masters().stream()
                                .filter(master -> site.stored(master.name()).isPresent())
                                .findFirst())
                        .map(master -> KubernetesPrograms.version(site.fleet.host(master.name()), "kubelet"))
                        .map(version -> cluster.with(c -> c.kubernetes(version))));
    }

    /** An operation that a remedy names may be refused with a remedy of its own. */
    private Cluster inTurn(Cluster cluster, String what, boolean loses, Function<Kha, Plan> planning) {
        log.add(what);
        var problems = errors(controller.carryOut(planning, loses));
        return problems.isEmpty()
                        || log.subList(Math.max(0, log.size() - 6), log.size()).stream()
                                        .filter(what::equals)
                                        .count()
                                > 2
                ? cluster
                : follow(cluster, problems);
    }

    private Cluster fromSurvivor(Cluster cluster, String survivor) {
        var file = site.newFile();
        log.add("backup from " + survivor);
        try {
            site.with(kha -> kha.backup(cluster, file, survivor));
        } catch (KhaException refused) {
            log.add("  refused: " + refused.getMessage());
            return follow(cluster, List.of(Diagnostic.error("", "", refused.getMessage())));
        }
        backups.addFirst(Map.entry(file, cluster.kubernetes()));
        return restored(cluster, Diagnostic.error("", "", ""));
    }

    /** Restores the newest backup that kha takes. Without one, the cluster is given up, if the remedy offers that. */
    private Cluster restored(Cluster given, Diagnostic cause) {
        var staying = given.with(c -> c.leaving(List.of()));
        for (var backup : backups) {
            var cluster = staying.with(c -> c.kubernetes(backup.getValue().toString()));
            var errors =
                    site.with(kha -> kha.planRestore(cluster, backup.getKey())).errors();
            log.add("restore " + backup.getKey().file().getFileName() + " " + errors);
            if (errors.isEmpty()) {
                controller.carryOut(kha -> kha.planRestore(cluster, backup.getKey()), true);
                return cluster;
            }
            if (errors.size() == 1
                    && errors.getFirst()
                            .what()
                            .startsWith("etcd members that are not in the definition are still running")) {
                hostsIn(errors.getFirst().what()).forEach(host -> site.fleet.crash(site.fleet.host(host.name())));
                controller.carryOut(kha -> kha.planRestore(cluster, backup.getKey()), true);
                return cluster;
            }
        }
        return cause.remedy().contains("planReset")
                ? inTurn(given, "planReset", true, kha -> kha.planReset(given))
                : given;
    }

    private Cluster without(Cluster cluster, List<Host> hosts) {
        UnaryOperator<List<Host>> kept =
                role -> role.stream().filter(host -> !hosts.contains(host)).toList();
        return with(
                cluster, kept.apply(cluster.masters()), kept.apply(cluster.workers()), kept.apply(cluster.leaving()));
    }

    /** A master that is missing for an odd number is a host that has no data, a free one if there is any. */
    private Cluster with(Cluster cluster, List<Host> givenMasters, List<Host> givenWorkers, List<Host> leaving) {
        var masters = new ArrayList<>(givenMasters);
        var workers = new ArrayList<>(givenWorkers);
        if (masters.size() % 2 == 0) {
            var spare = Site.hosts(Site.NAMES).stream()
                    .filter(host -> site.stored(host.name()).isEmpty() && !masters.contains(host))
                    .min(Comparator.comparing(site::isClaimed))
                    .orElseThrow();
            site.reinstall(spare.name());
            masters.add(spare);
            workers.remove(spare);
        }
        return cluster.with(c -> c.masters(masters)
                .workers(workers)
                .leaving(
                        leaving.stream().filter(host -> !masters.contains(host)).toList()));
    }

    /** Runs the commands of a remedy on the host that it names. */
    static void run(Site site, String remedy) {
        var found = COMMANDS.matcher(remedy);
        assertTrue(found.find(), remedy);
        var host = site.fleet.host(found.group(1));
        for (var command : found.group(2).split("; ")) {
            var words = List.of(command.replace("'", "").split(" "));
            var last = words.getLast();
            switch (words.getFirst()) {
                case "rm" -> words.subList(2, words.size()).forEach(host::delete);
                case "systemctl" -> {
                    if (words.contains("start")) {
                        host.start(last.contains(".") ? last : last + ".service");
                    } else {
                        host.stop(last);
                    }
                }
                case "docker" -> HostParts.of(host).containers.remove(last);
                default ->
                    site.fleet.changing(() -> assertTrue(
                            site.fleet
                                    .parts()
                                    .runProgram(host, words, new byte[0])
                                    .ok(),
                            command));
            }
        }
    }
}
