package io.kha.internal.recipe.host;

import io.kha.Cluster;
import io.kha.Finding;
import io.kha.internal.recipe.base.NamedCheck;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.transport.Read;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reports a wrong clock, a full disk, a missing file that a flag names, and files for another processor. */
public final class HostFitCheck extends NamedCheck {
    public HostFitCheck() {
        super("host/fit", Cluster::hosts);
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Lists.concat(
                Lists.with(DiskSpace.reads(scope.host(), scope.cluster()), HostFacts.CLOCK),
                HostMachine.reads(scope.inventory()),
                FlagFiles.reads(scope.host(), scope.cluster()));
    }

    @Override
    public List<Finding> findings(Fleet fleet) {
        var hosts = fleet.answering(fleet.cluster().hosts());
        var files = hosts.stream()
                .flatMap(host -> FlagFiles.missing(fleet.seen(host), fleet.cluster(), path -> false).stream())
                .map(problem -> error(problem.where(), problem.what(), problem.remedy()));
        var unfit = hosts.stream()
                .map(fleet::seen)
                .flatMap(seen ->
                        Stream.of(HostFacts.clock(seen), DiskSpace.ofSystem(seen), HostMachine.finding(seen, fleet)))
                .flatMap(Optional::stream)
                .map(Decision.Refused.class::cast)
                .map(refusal ->
                        error(refusal.where(), refusal.what() + ", so plans refuse the host", refusal.remedy()));
        var full = hosts.stream()
                .flatMap(host -> DiskSpace.ofPrograms(fleet.seen(host), fleet.cluster()).stream())
                .map(Decision.Refused.class::cast)
                .map(disk -> error(disk.where(), disk.what(), disk.remedy()));
        return Stream.of(unfit, full, files).flatMap(each -> each).toList();
    }
}
