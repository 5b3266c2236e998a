package io.kha.internal.recipe.host;

import io.kha.Cluster;
import io.kha.internal.recipe.base.NamedCheck;
import io.kha.internal.recipe.etcdmember.StartFault;
import io.kha.internal.recipe.state.DiskFault;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Brief.Rank;
import io.kha.internal.step.PlannedFleet;
import io.kha.internal.step.Symptom;
import io.kha.internal.step.SymptomCheck;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;

/** Reports a wrong clock, a full, read-only or stalled disk, a missing file that a flag names, files for another processor, and a node that does not forward packets. */
public final class HostFitCheck extends NamedCheck implements SymptomCheck {
    private static final String REFUSED = ", so plans refuse the host";

    public HostFitCheck() {
        super("host/fit", Cluster::hosts);
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Lists.concat(
                Lists.with(DiskSpace.reads(scope.host(), scope.cluster()), HostFacts.CLOCK),
                HostMachine.reads(PlannedFleet.inventory(scope)),
                FlagFiles.reads(scope.host(), scope.cluster()),
                Roles.reads(),
                KernelSettings.forwarding(scope.cluster()));
    }

    @Override
    public List<Symptom> symptoms(Fleet fleet) {
        var hosts = fleet.answering(fleet.cluster().hosts());
        var found = new ArrayList<Symptom>();
        for (var host : hosts) {
            var seen = fleet.seen(host);
            var disks = DiskFault.of(seen, fleet.cluster());
            var blocked = DiskFault.blocked(seen, fleet.cluster());
            if (!blocked.isEmpty() && disks.stream().noneMatch(DiskFault::hangs)) {
                var what = "I/O hangs in " + String.join(", ", blocked);
                found.add(new Symptom(
                        warning(host.name(), what, "if this lasts, check the host's disks and network volumes")));
            }
            for (var disk : disks) {
                found.add(new Symptom(error(
                                fleet, host.name(), disk.what(), disk.remedies().on(host)))
                        .root(Rank.DISK));
            }
            HostFacts.clock(seen).ifPresent(clock -> found.add(symptom(clock, REFUSED)));
            DiskSpace.ofSystem(seen).ifPresent(disk -> found.add(full(disk, REFUSED)));
            HostMachine.finding(seen, fleet).ifPresent(machine -> found.add(symptom(machine, REFUSED)));
            DiskSpace.ofPrograms(seen, fleet.cluster()).forEach(disk -> found.add(full(disk, "")));
            found.addAll(notForwarding(seen, fleet));
        }
        for (var host : hosts) {
            var used = FlagFiles.missingInUse(fleet.seen(host), fleet);
            for (var file : FlagFiles.missing(fleet.seen(host), fleet, _ -> false)) {
                var finding = file.withCheck(id());
                found.add(
                        used.contains(file)
                                ? new Symptom(finding).root(Rank.SETTING)
                                : new Symptom(finding, Symptom.Sign.DIFFERS));
            }
        }
        return found;
    }

    private List<Symptom> notForwarding(Seen seen, Fleet fleet) {
        return KernelSettings.forwarding(fleet.cluster()).stream()
                .filter(setting -> Roles.isNode(seen) && seen.get(setting).equals("0"))
                .map(setting -> new Symptom(error(
                        fleet,
                        seen.host().name(),
                        setting.key() + " is 0, so the node does not forward the traffic of its pods",
                        Remedy.APPLY.as("apply a plan, which sets it to 1"))))
                .toList();
    }

    private Symptom full(Decision disk, String effect) {
        var what = "the disk is full: " + ((Decision.Refused) disk).why().what();
        return symptom(disk, effect).root(Rank.DISK, what, StartFault.FREE_SPACE);
    }

    private Symptom symptom(Decision decision, String effect) {
        var refusal = ((Decision.Refused) decision).why();
        return new Symptom(error(refusal.where(), refusal.what() + effect, refusal.remedy()));
    }
}
