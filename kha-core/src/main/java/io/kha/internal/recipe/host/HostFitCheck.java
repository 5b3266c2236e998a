package io.kha.internal.recipe.host;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.internal.recipe.base.NamedCheck;
import io.kha.internal.recipe.etcdmember.StartFault;
import io.kha.internal.recipe.state.DiskFault;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.ClassifyingCheck;
import io.kha.internal.step.Finding;
import io.kha.internal.step.Finding.Rank;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;

/** Reports a master's changed address, a wrong clock, a full, read-only or stalled disk, a missing file that a flag names, files for another processor, and a node that does not forward packets. */
public final class HostFitCheck extends NamedCheck implements ClassifyingCheck {
    private static final String REFUSED = ", so plans refuse the host";

    public HostFitCheck() {
        super("host/fit", Cluster::hosts);
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Lists.concat(
                Lists.with(DiskSpace.reads(scope.host(), scope.cluster()), HostFacts.CLOCK),
                HostMachine.reads(scope.inventory()),
                FlagFiles.reads(scope.host(), scope.cluster()),
                Roles.reads(),
                MovedHosts.reads(scope.host(), scope.cluster()),
                KernelSettings.forwarding(scope.cluster()));
    }

    @Override
    public List<Finding> classified(Fleet fleet) {
        var hosts = fleet.answering(fleet.cluster().hosts());
        var found = new ArrayList<>(new MovedHosts(fleet).findings(id()));
        for (var host : hosts) {
            var seen = fleet.seen(host);
            var disks = DiskFault.of(seen, fleet.cluster());
            var blocked = DiskFault.blocked(seen, fleet.cluster());
            if (!blocked.isEmpty() && disks.stream().noneMatch(DiskFault::hangs)) {
                var what = "I/O hangs in " + String.join(", ", blocked);
                found.add(new Finding(
                        warning(host.name(), what, "if this lasts, check the host's disks and network volumes")));
            }
            for (var disk : disks) {
                found.add(new Finding(error(
                                fleet, host.name(), disk.what(), disk.remedies().on(host)))
                        .root(Rank.DISK));
            }
            HostFacts.clock(seen).ifPresent(clock -> found.add(classified(clock, REFUSED)));
            DiskSpace.ofSystem(seen).ifPresent(disk -> found.add(full(disk, REFUSED)));
            HostMachine.finding(seen, fleet).ifPresent(machine -> found.add(classified(machine, REFUSED)));
            DiskSpace.ofPrograms(seen, fleet.cluster()).forEach(disk -> found.add(full(disk, "")));
            found.addAll(notForwarding(seen, fleet));
        }
        for (var host : hosts) {
            var used = FlagFiles.missingInUse(fleet.seen(host), fleet);
            for (var file : FlagFiles.missing(fleet.seen(host), fleet, _ -> false)) {
                var finding = file.withCheck(id());
                found.add(
                        used.contains(file)
                                ? new Finding(finding).root(Rank.SETTING)
                                : new Finding(finding, Finding.Kind.DIFFERS));
            }
        }
        return found;
    }

    private List<Finding> notForwarding(Seen seen, Fleet fleet) {
        return KernelSettings.forwarding(fleet.cluster()).stream()
                .filter(setting -> Roles.isNode(seen) && seen.get(setting).equals("0"))
                .map(setting -> new Finding(error(
                        fleet,
                        seen.host().name(),
                        setting.key() + " is 0, so the node does not forward the traffic of its pods",
                        Remedy.APPLY.as("apply a plan, which sets it to 1"))))
                .toList();
    }

    private Finding full(Decision disk, String effect) {
        var what = "the disk is full: " + ((Decision.Refused) disk).why().what();
        return classified(disk, effect).root(Rank.DISK, Diagnostic.error("", what, StartFault.FREE_SPACE));
    }

    private Finding classified(Decision decision, String effect) {
        var refusal = ((Decision.Refused) decision).why();
        return new Finding(error(refusal.where(), refusal.what() + effect, refusal.remedy()));
    }
}
