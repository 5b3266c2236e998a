package io.kha.internal.operations;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Diagnostic.Severity;
import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.Report;
import io.kha.internal.document.Reports;
import io.kha.internal.engine.Engine;
import io.kha.internal.engine.FailureRemedies;
import io.kha.internal.model.NeededTraffic;
import io.kha.internal.model.NeededTraffic.Need;
import io.kha.internal.recipe.base.HostFiles;
import io.kha.internal.recipe.diagnosis.DiskTimes;
import io.kha.internal.recipe.diagnosis.Link;
import io.kha.internal.recipe.diagnosis.LinkFaults;
import io.kha.internal.recipe.diagnosis.Probe;
import io.kha.internal.recipe.diagnosis.SudoRecording;
import io.kha.internal.recipe.host.Firewall;
import io.kha.internal.recipe.host.KernelSettings;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Finding;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Inventory;
import io.kha.internal.step.Scope;
import io.kha.internal.util.Lists;
import io.kha.step.UnknownRead;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Read;
import io.kha.transport.TransportException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Checks hosts in four executions on each: it looks at the host and its disk, starts a listener, sends, and asks the listener. */
public final class HostCheckRun {
    private static final String ANSWERS = "host/answers";
    private static final String AGAIN = ", then check again";

    private final Engine engine;
    private final Cluster cluster;
    private final List<Diagnostic> findings = new ArrayList<>();
    private final Map<String, Integer> mtus = new HashMap<>();

    /** The hosts that have a finding for a command that failed. One is enough. */
    private final Set<Host> untried = new HashSet<>();

    /** Where the ports of {@code system} are followed only up to the interface: a Service or a pod may take them, or the apply opens them in ufw. */
    private final Set<Host> taking = new HashSet<>();

    public HostCheckRun(Engine engine, Cluster cluster) {
        this.engine = engine;
        this.cluster = cluster;
    }

    public Report run() throws InterruptedException {
        var traffic = NeededTraffic.of(cluster);
        var outgoing = Lists.grouped(Link.among(cluster.hosts(), cluster, traffic), Link::from);
        Function<Host, List<Link>> own = host -> firstOfEachFamily(outgoing.getOrDefault(host, List.of()));
        var folder = DiskTimes.folder(cluster);
        var members = cluster.etcdMembers();
        var fleet = engine.read(
                cluster,
                cluster.hosts(),
                host -> Lists.concat(
                        firewallReads(host),
                        List.<Read<?>>of(Roles.KUBELET, HostFiles.READ, SudoRecording.READ),
                        own.apply(host).stream().map(Probe::mtu).toList(),
                        members.contains(host) ? List.of(Probe.disk(folder)) : List.<Read<?>>of()));
        engine.requireOwnHosts();
        for (var host : cluster.hosts()) {
            if (cluster.outForRepair().contains(host)) {
                untried.add(host);
                warn(
                        ErrorCode.HOST_LEFT_OUT,
                        host.name(),
                        "the host is out for repair, so it was not checked",
                        Remedies.of(
                                "to check it before it comes back, ",
                                Remedy.END_REPAIR.of("it").on(host),
                                " and check before you apply"));
                continue;
            }
            try {
                var seen = fleet.seen(host);
                firewallReads(host).forEach(seen::get);
                SudoRecording.judge(host, seen.get(SudoRecording.READ).out()).ifPresent(findings::add);
                if (seen.get(Roles.KUBELET).exists() || KernelSettings.isUfwOn(HostFiles.of(seen))) {
                    taking.add(host);
                }
            } catch (UnknownRead e) {
                unknown(e);
                continue;
            }
            if (members.contains(host)) {
                lines(fleet, host, Probe.disk(folder), DiskTimes.ID)
                        .flatMap(times -> DiskTimes.judge(host, folder, times))
                        .ifPresent(findings::add);
            }
            own.apply(host)
                    .forEach(link -> lines(fleet, host, Probe.mtu(link), LinkFaults.PORTS)
                            .ifPresent(mtu ->
                                    mtus.put(link.source(), Math.min(65_535, Integer.parseInt(mtu.getFirst())))));
        }
        var hosts =
                cluster.hosts().stream().filter(host -> !untried.contains(host)).toList();
        tryLinks(Link.among(hosts, cluster, traffic), fleet);
        if (!traffic.isNetworkKnown()) {
            findings.add(Diagnostic.finding(
                    Severity.WARNING,
                    LinkFaults.PORTS,
                    "",
                    "the ports of the pod network were not tested, because kha does not know them",
                    "open the ports that the CNI plugin's documentation lists"));
        }
        var checks = List.of(ANSWERS, SudoRecording.ID, LinkFaults.PORTS, LinkFaults.MTU);
        var all = members.isEmpty() ? checks : Lists.with(checks, DiskTimes.ID);
        return Reports.of(all, findings.stream().map(Finding::new).toList());
    }

    private void warn(ErrorCode code, String host, String what, Remedies remedy) {
        add(code, remedy.to(Diagnostic.finding(Severity.WARNING, LinkFaults.PORTS, host, what, ""), cluster.wording()));
    }

    private void add(ErrorCode code, Diagnostic finding) {
        findings.add(finding.withCode(code));
    }

    private void tryLinks(List<Link> all, Fleet fleet) throws InterruptedException {
        var probe = new Probe(engine.source().random().nextInt());
        var incoming = Lists.grouped(all, Link::to);
        var closed = cluster.hosts().stream()
                .filter(incoming::containsKey)
                .filter(host -> willOpen(fleet, host, incoming.getOrDefault(host, List.of())))
                .toList();
        BiPredicate<Host, Need> early =
                (host, need) -> closed.contains(host) || (!need.vital() && taking.contains(host));
        // Listeners have to last through three executions on all hosts, of which only some run at once.
        var life = Duration.ofSeconds(
                60 + 15L * incoming.size() / engine.connections().parallelism());
        List<Link> links;
        Map<Host, Map<String, String>> sent;
        Map<Host, Map<String, String>> arrived;
        try {
            var listening = ask(incoming, (host, its) -> probe.listen(its, life, need -> early.test(host, need)));
            incoming.keySet().retainAll(listening.keySet());
            links = all.stream()
                    .filter(link -> !untried.contains(link.from()) && !untried.contains(link.to()))
                    .toList();
            sent = ask(Lists.grouped(links, Link::from), (_, its) -> probe.send(its, mtus));
            arrived = ask(incoming, (_, _) -> probe.collect());
        } catch (InterruptedException e) {
            ask(incoming, (_, _) -> probe.collect()); // ends the listeners
            throw e;
        }
        var faults = new LinkFaults();
        for (var link : links) {
            var sender = sent.get(link.from());
            var listener = arrived.get(link.to());
            if (sender != null && listener != null) {
                faults.judge(
                        link,
                        sender,
                        listener,
                        need -> early.test(link.to(), need) || closed.contains(link.from()),
                        mtus);
            }
        }
        findings.addAll(faults.findings());
        if (!closed.isEmpty()) {
            warn(
                    ErrorCode.NETWORK_PROBLEM,
                    closed.size() == 1 ? closed.getFirst().name() : "",
                    "connectivity was tested only up to the firewall of " + LinkFaults.names(closed)
                            + ", which kha has yet to open",
                    Remedy.APPLY.as("apply the definition").and(AGAIN));
        }
    }

    private List<Read<?>> firewallReads(Host host) {
        return new Firewall().reads(new Scope(host, cluster, Inventory.EMPTY));
    }

    /** Whether a host has a firewall that the next apply switches off, or opens for some of these links. */
    private boolean willOpen(Fleet fleet, Host host, List<Link> links) {
        var seen = fleet.seen(host);
        return firewallReads(host).stream()
                        .anyMatch(read ->
                                read instanceof Read.Unit unit && seen.get(unit).isActive())
                && (cluster.system().isFirewallOff()
                        || links.stream().anyMatch(link -> !Firewall.trusts(seen, link.source())));
    }

    /** Runs a command on each host. Of those where it worked, returns the last word of each line by the words before it. */
    private Map<Host, Map<String, String>> ask(
            Map<Host, List<Link>> links, BiFunction<Host, List<Link>, Read.Command> command)
            throws InterruptedException {
        var commands = new LinkedHashMap<Host, Read.Command>();
        links.forEach((host, its) -> commands.put(host, command.apply(host, its)));
        var fleet = engine.read(
                cluster, List.copyOf(commands.keySet()), host -> List.of(Objects.requireNonNull(commands.get(host))));
        var answers = new HashMap<Host, Map<String, String>>();
        commands.forEach((host, read) -> lines(fleet, host, read, LinkFaults.PORTS)
                .ifPresent(lines -> answers.put(
                        host,
                        lines.stream()
                                .collect(Collectors.toMap(
                                        line -> line.replaceFirst(" \\S*$", ""),
                                        line -> line.replaceFirst(".* ", ""),
                                        (a, _) -> a)))));
        return answers;
    }

    /** The lines of a whole answer. Without one, the host gets a finding. */
    private Optional<List<String>> lines(Fleet fleet, Host host, Read.Command read, String check) {
        try {
            var answer = fleet.seen(host).get(read);
            var lines = answer.out().lines().toList();
            if (answer.ok() && !lines.isEmpty() && lines.getLast().equals(Probe.END)) {
                return Optional.of(lines.subList(0, lines.size() - 1));
            }
            var reason = answer.exit() == CommandAnswer.NO_TIME
                    ? "it took more than " + read.timeout().toSeconds() + " s"
                    : answer.err().lines().reduce((_, last) -> last).orElse("the answer is incomplete");
            var disk = check.equals(DiskTimes.ID);
            if (disk || untried.add(host)) {
                var what = disk ? "etcd's disk" : "the ports and the MTU of this host";
                findings.add(Diagnostic.finding(
                        Severity.ERROR,
                        check,
                        host.name(),
                        what + " cannot be tested: " + reason,
                        "fix that cause" + AGAIN));
            }
        } catch (UnknownRead e) {
            unknown(e);
        }
        return Optional.empty();
    }

    private void unknown(UnknownRead e) {
        if (untried.add(e.host())) {
            var reason = e.getCause() instanceof TransportException cause ? cause.reason() : e.reason();
            add(
                    e.code(),
                    Diagnostic.finding(
                            Severity.ERROR,
                            ANSWERS,
                            e.host().name(),
                            "this host cannot be tested: " + reason,
                            FailureRemedies.of(e) + AGAIN));
        }
    }

    private static List<Link> firstOfEachFamily(List<Link> links) {
        return Lists.grouped(links, Link::source).values().stream()
                .map(same -> same.getFirst())
                .toList();
    }
}
