package io.kha.internal.engine;

import io.kha.Cluster;
import io.kha.ClusterStatus;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.internal.document.Reports;
import io.kha.internal.model.ReadName;
import io.kha.internal.model.RootCauses;
import io.kha.internal.model.Verdict;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.remedy.Retry;
import io.kha.internal.step.ClassifyingCheck;
import io.kha.internal.step.Finding;
import io.kha.internal.step.Finding.Kind;
import io.kha.internal.step.Finding.Rank;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Harmless;
import io.kha.internal.step.Inventory;
import io.kha.internal.step.NeedsControlPlane;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StatusPart;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.Lists;
import io.kha.step.Check;
import io.kha.step.UnknownRead;
import io.kha.transport.FileState;
import io.kha.transport.Read;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Runs checks: reads everything they need at once, then asks each for its findings. */
record Verifier(Cluster cluster, Facts facts, Survey survey, Inventory inventory, Instant now) {
    private static final String ANSWERS = "host/answers";
    private static final int ROUNDS = 5; // of reading what a check finds out that it needs

    /**
     * Makes the checks.
     *
     * @param parts the parts of a status that tell the leaders and the health
     * @param explain puts findings down to their causes
     */
    Engine.Examined verify(List<Check> checks, List<StatusPart> parts, UnaryOperator<List<Finding>> explain)
            throws InterruptedException {
        var wanted = new LinkedHashMap<Host, Set<Read<?>>>();
        cluster.masters()
                .forEach(m ->
                        wanted.computeIfAbsent(m, _ -> new LinkedHashSet<>()).add(Survey.ADMIN));
        cluster.outForRepair().forEach(host -> wanted.putIfAbsent(host, new LinkedHashSet<>()));
        var findings = new OneCause();
        var asked = new ArrayList<Check>();
        for (var check : checks) {
            try {
                reads(check)
                        .forEach((host, reads) -> wanted.computeIfAbsent(host, _ -> new LinkedHashSet<>())
                                .addAll(reads));
                asked.add(check);
            } catch (RuntimeException e) {
                findings.add(broken(check, e));
            }
        }
        var status = new StatusReader(cluster, inventory, parts);
        status.addReads(wanted);
        survey.read(wanted);
        var fleet = new FleetView(cluster, facts, null, inventory, CellBox.PLANNED, now);
        status.readAgain(survey, fleet);
        addSilent(wanted.keySet(), findings);
        var renamed = new LinkedHashMap<Host, List<Read<?>>>();
        fleet.cluster().masters().forEach(master -> renamed.put(master, facts.unaskedUnderKeptNames(master)));
        renamed.values().removeIf(List::isEmpty);
        survey.read(renamed);
        status.readFurther(survey, fleet);
        for (var check : asked) {
            ask(check, fleet, findings);
        }
        var live = status.status(fleet, facts);
        status.unanswered().forEach(read -> unread(ANSWERS, read, findings));
        // Others may still name a leader that has just died.
        var known = live.leaders().stream()
                .filter(leader -> fleet.answering(cluster.hosts()).stream()
                        .map(Host::name)
                        .anyMatch(leader.hosts()::contains))
                .map(leader -> leader.component() + " " + leader)
                .collect(Collectors.joining(", "));
        var leaders = known.isEmpty() ? "" : "leaders: " + known;
        var judged = status.otherEndpoint()
                .map(inUse -> inUse.judged(findings.classified(), checks, facts))
                .orElseGet(findings::classified);
        var clean = Verdict.withTwoMembers(withoutNewHosts(judged, asked, live), cluster, live).stream()
                .map(found -> found.is(Kind.NO_QUORUM) && Verdict.hasNodes(live) ? refuted(found.diagnostic()) : found)
                .map(found -> found.redacted(facts.redactor()::clean))
                .toList();
        var causes = causes(explain.apply(clean), asked);
        var health = Verdict.of(live, this::hasJoined, clean);
        var ids = checks.stream().map(Check::id).toList();
        return new Engine.Examined(
                Reports.of(ids, causes, Optional.of(health), leaders), Statuses.judged(live, health));
    }

    /** Adds a finding for each host that does not answer. The API has none of its own while kha cannot read the masters' kubeconfigs. */
    private void addSilent(Set<Host> hosts, OneCause findings) throws InterruptedException {
        var unread = survey.unreadMaster();
        for (var host : hosts) {
            var silence = facts.silence(host);
            boolean follows = host.equals(Fleet.API) && unread.isPresent();
            if (silence != null && !follows && !cluster.leaving().contains(host)) { // a leaving host may well be gone
                findings.add(
                        host.name(),
                        silent(host, silence)
                                .map(own -> own.withCode(facts.trouble(host).code())));
            }
        }
        unread.ifPresent(master -> {
            try {
                facts.get(master, Survey.ADMIN);
            } catch (UnknownRead u) {
                findings.derive(Fleet.API.name(), unread(ANSWERS, u, findings));
            }
        });
    }

    /** Withdraws the diagnosis of a lost quorum, and its advice. The members may have been read one by one while each restarted. */
    private static Finding refuted(Diagnostic lost) {
        var what = "no etcd member was healthy when kha read its host, but the API has answered since";
        var remedy = "verify again; if the error stays, read the members' logs on the hosts";
        var it = Diagnostic.finding(Diagnostic.Severity.ERROR, lost.check(), "", what, remedy);
        return new Finding(Retry.first(it.withText(what, lost.details())).withCode(ErrorCode.ETCD_PROBLEM));
    }

    private RootCauses causes(List<Finding> classified, List<Check> asked) {
        return new RootCauses(
                classified,
                cluster.hosts(),
                Lists.concat(cluster.masters(), cluster.etcdMembers()),
                asked.stream()
                        .filter(NeedsControlPlane::is)
                        .collect(Collectors.toMap(
                                Check::id, it -> it.hosts(cluster).contains(Fleet.API), Boolean::logicalAnd)));
    }

    /** Leaves out what does not run on a host that has yet to join. The finding that it has no Node stays. */
    private List<Finding> withoutNewHosts(List<Finding> found, List<Check> checks, ClusterStatus live) {
        var unjoined = Verdict.unjoined(live);
        var hosts = found.stream()
                .filter(it -> it.is(Kind.NO_NODE))
                .map(it -> it.diagnostic().host())
                .filter(host -> unjoined.contains(host) && !hasJoined(host))
                .collect(Collectors.toSet());
        var running =
                checks.stream().filter(NeedsControlPlane::is).map(Check::id).toList();
        return found.stream()
                .filter(it -> it.is(Kind.NO_NODE)
                        || !hosts.contains(it.diagnostic().host())
                        || !running.contains(it.diagnostic().check()))
                .toList();
    }

    private Finding silent(Host host, String silence) throws InterruptedException {
        var out = facts.leftOut(host);
        if (out != null) {
            var check = out.isError() ? StepId.HOST_IDENTITY.id() : ANSWERS;
            var it = new Finding(out.as(out.severity(), host.name()).withCheck(check));
            return out.isError() ? it.root(Rank.SILENT) : it;
        }
        boolean api = host.equals(Fleet.API);
        var causes = api
                ? SilentApi.causes(cluster, facts, survey).stream()
                        .map(it -> Diagnostics.of(it.words()).withDetail(": ", it.logged()))
                        .toList()
                : List.<Diagnostic>of();
        var what = facts.whySilent(host);
        for (var cause : causes) {
            what = what.withDetail("; ", cause.what());
        }
        var remedy = causes.isEmpty() ? remedy(host) : Remedies.manual("fix that cause");
        boolean canLeave = FailureRemedies.canLeave(host, cluster, facts);
        var repair = Remedies.alternative("; ", "during a long repair, list it in ", Remedy.OUT_FOR_REPAIR.on(host));
        var finding = new Finding(
                remedy.and(
                                ", then verify again",
                                repair.and(FailureRemedies.ifLost(host, cluster))
                                        .when(canLeave))
                        .to(what.withCheck(ANSWERS), cluster.wording()),
                Kind.UNREAD);
        if (api) {
            var next = remedy.or(Remedy.DIAGNOSE, " collects the logs");
            return finding.root(
                    Rank.COMPONENT,
                    List.of(),
                    next.to(causes.isEmpty() ? Diagnostics.of(silence) : causes.getFirst(), cluster.wording()));
        }
        var without = remedy.and(repair).or(FailureRemedies.leave(host, cluster), " and ", Remedy.APPLY.run());
        var headline = what.headline();
        var refusal = facts.refusesLogin(host) ? "kha cannot log in" : headline;
        var why = facts.refuses(host) ? refusal : "the host does not answer";
        return finding.root(
                Rank.SILENT,
                List.of(host.name()),
                (canLeave ? without : remedy).to(Diagnostics.of(why), cluster.wording()));
    }

    private boolean hasJoined(String host) {
        return facts.find(cluster.host(host), Read.file("/etc/kubernetes/kubelet.conf")) instanceof FileState file
                && file.exists();
    }

    private Remedies remedy(Host host) {
        return host.equals(Fleet.API) && survey.kubeconfigs().isEmpty()
                ? Remedy.APPLY.as("apply a plan first").orAfter(", ", "or check the masters")
                : facts.remedy(host);
    }

    private Map<Host, List<Read<?>>> reads(Check check) {
        var all = new LinkedHashMap<Host, List<Read<?>>>();
        for (var host : check.hosts(cluster)) {
            var reads = List.copyOf(check.reads(new Scope(host, cluster, inventory)));
            reads.forEach(read -> PlacementCheck.require(host, read));
            all.put(host, reads);
        }
        return all;
    }

    /** The finding for a check that throws an exception. The other checks still run. */
    private static Diagnostic broken(Check check, RuntimeException e) {
        return Retry.after(Diagnostic.finding(
                Diagnostic.Severity.ERROR,
                check.id(),
                "",
                "the check itself failed: " + e,
                "fix the check, then verify again"));
    }

    /** Asks a check for its findings, and reads what it needs but has not announced. */
    private void ask(Check check, Fleet fleet, OneCause findings) throws InterruptedException {
        // A round reads one host, and kha's own advice may ask each master about several files.
        int rounds = Harmless.isOwn(check)
                ? ROUNDS * (1 + 2 * fleet.cluster().masters().size())
                : ROUNDS;
        for (int round = 0; round < rounds; round++) {
            try {
                readFurther(check, fleet);
                for (var it : ClassifyingCheck.run(check, fleet)) {
                    boolean custom =
                            !Harmless.isOwn(check) && it.diagnostic().code().equals(ErrorCode.UNKNOWN);
                    findings.add(custom ? it.map(own -> own.withCode(ErrorCode.CUSTOM)) : it);
                }
                return;
            } catch (UnknownRead u) {
                if (u.why() != UnknownRead.Why.UNASKED) {
                    unread(check.id(), u, findings);
                    return;
                }
                try {
                    PlacementCheck.require(u.host(), u.read());
                } catch (IllegalArgumentException e) {
                    findings.add(broken(check, e));
                    return;
                }
                survey.read(Map.of(u.host(), u.reads()));
            } catch (RuntimeException e) {
                findings.add(broken(check, e));
                return;
            }
        }
        findings.add(
                Diagnostic.finding(
                        Diagnostic.Severity.ERROR,
                        check.id(),
                        "",
                        "the Java code of this check still asks for more data from the cluster after " + rounds
                                + " rounds",
                        "list the files, commands and objects that the check needs in Check.reads, and ask for the same ones on every call"));
    }

    /** Adds a read that failed, and returns its cause. A host has one such finding, which names the other checks that could not be made. */
    private static String unread(String check, UnknownRead u, OneCause findings) {
        var host = u.host().name();
        var what = "cannot read " + ReadName.of(u.read()) + (u.words().isEmpty() ? "" : ": " + u.words());
        var cause = u.why() == UnknownRead.Why.UNREACHABLE ? host : host + " " + u.why();
        findings.add(
                cause,
                new Finding(
                        Retry.after(Diagnostic.finding(
                                        Diagnostic.Severity.ERROR,
                                        check,
                                        host,
                                        what,
                                        FailureRemedies.of(u) + ", then verify again"))
                                .withCode(u.code()),
                        Kind.UNREAD));
        return cause;
    }

    private void readFurther(Check check, Fleet fleet) throws InterruptedException {
        var reads = check.furtherReads(fleet).stream()
                .filter(read -> !facts.asked(Fleet.API).contains(read))
                .toList();
        if (!reads.isEmpty()) {
            reads.forEach(read -> PlacementCheck.require(Fleet.API, read));
            survey.read(Map.of(Fleet.API, reads));
        }
    }
}
