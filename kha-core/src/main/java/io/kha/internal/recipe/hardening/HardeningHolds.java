package io.kha.internal.recipe.hardening;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.internal.recipe.base.NamedCheck;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.releases.Benchmark;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.AuditLog;
import io.kha.internal.render.EtcdUser;
import io.kha.internal.render.HardenedFiles;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.step.ClassifyingCheck;
import io.kha.internal.step.Finding;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Names the flags, fields, modes and owners of a hardened cluster that fail the benchmark. */
public final class HardeningHolds extends NamedCheck implements ClassifyingCheck {
    private static final Remedies APPLY = Remedy.APPLY.as("apply a plan");
    private static final Read.Command FOREIGN_KEYS = Drift.notOwnedBy("root", PkiFiles.FOLDER);

    public HardeningHolds() {
        super("hardening/holds", HostHardened::hosts);
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var cluster = scope.cluster();
        var reads = new ArrayList<>(Drift.reads(scope.host(), cluster));
        reads.addAll(Roles.reads());
        reads.addAll(List.of(FOREIGN_KEYS, Read.text(HardenedFiles.DROP_IN)));
        ProgramFiles.of(scope.host(), cluster).forEach(program -> reads.addAll(program.reads()));
        AuditLog.policyPath(cluster).map(Read::text).ifPresent(reads::add);
        return reads;
    }

    @Override
    public List<Finding> classified(Fleet fleet) {
        var cluster = fleet.cluster();
        var findings = new ArrayList<Finding>();
        // The definition itself may go against the benchmark, so not every finding is a difference.
        Consumer<Diagnostic> fault = it -> findings.add(new Finding(it));
        Consumer<Diagnostic> difference = it -> findings.add(new Finding(it, Finding.Kind.DIFFERS));
        for (var host : fleet.answering(hosts(cluster))) {
            var seen = fleet.seen(host);
            if (Where.isNode(cluster, host) && !Roles.isNode(seen)) {
                continue; // other checks tell of a node that is missing
            }
            Drift.on(seen, cluster)
                    .forEach(drift -> difference.accept(warning(fleet, host.name(), drift.what(), APPLY)));
            ProgramFiles.of(host, cluster)
                    .forEach(program -> settings(program, seen, fleet).forEach(fault));
            files(seen, cluster).forEach(what -> difference.accept(warning(fleet, host.name(), what, APPLY)));
            seen.get(FOREIGN_KEYS)
                    .out()
                    .lines()
                    .forEach(path -> fault.accept(warning(
                            fleet,
                            host.name(),
                            path + " does not belong to " + NeededOps.ROOT + " (CIS 1.1.19)",
                            Remedies.of(
                                    "run ",
                                    Remedies.command(host, "chown -R -h " + NeededOps.ROOT + " " + PkiFiles.FOLDER),
                                    " on the host"))));
        }
        return findings;
    }

    private static List<String> files(Seen seen, Cluster cluster) {
        var host = seen.host();
        var wrong = new ArrayList<String>();
        if (Where.isNode(cluster, host)
                && !seen.text(HardenedFiles.DROP_IN).equals(HardenedFiles.dropIn(cluster, host))) {
            wrong.add(HardenedFiles.DROP_IN
                    + " is missing or was changed, so an upgrade would reset the hardened file permissions");
        }
        var member = cluster.etcdMembers().contains(host)
                ? seen.text(Drift.member(cluster).path())
                : "";
        if (!member.isEmpty() && !EtcdUser.isIn(member)) {
            wrong.add("etcd runs as root, not as the user " + EtcdUser.NAME);
        }
        AuditLog.policyPath(cluster)
                .filter(path -> Roles.isMaster(seen) && !seen.text(path).equals(AuditLog.policy(cluster)))
                .ifPresent(path -> wrong.add("the audit policy " + path + " is missing or was changed"));
        return wrong;
    }

    private List<Diagnostic> settings(ProgramFiles program, Seen seen, Fleet fleet) {
        var flags = program.flags(seen);
        var fields = program.fields(seen);
        if (flags.isEmpty()) {
            return List.of(); // other checks tell of a program that is missing
        }
        return Benchmark.of(program.name()).stream()
                .filter(rule -> rule.fails(flags, fields))
                .map(rule -> warning(
                        fleet,
                        seen.host().name(),
                        rule.words(flags),
                        program.isDefinedAgainst(rule)
                                ? Remedies.of(
                                        Remedies.manual("correct or remove the " + rule.name(flags)),
                                        " in the definition, and ",
                                        Remedy.APPLY.as("apply"))
                                : APPLY.or(
                                        "if that changes nothing, undo the edit in ",
                                        String.join(" or ", program.paths()))))
                .toList();
    }
}
