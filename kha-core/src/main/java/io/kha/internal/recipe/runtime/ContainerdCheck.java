package io.kha.internal.recipe.runtime;

import io.kha.Diagnostic;
import io.kha.internal.recipe.base.NamedCheck;
import io.kha.internal.recipe.runtime.RuntimeCheck.Unfit;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.ClassifyingCheck;
import io.kha.internal.step.Finding;
import io.kha.internal.step.Finding.Rank;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.StepId;
import io.kha.step.Seen;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reports nodes whose containerd or runc from kha is incomplete, older than the definition's, or not in use. */
public final class ContainerdCheck extends NamedCheck implements ClassifyingCheck {
    public ContainerdCheck() {
        super(StepId.RUNTIME_PROGRAMS.id(), ContainerdNeed::hosts, ContainerdPlaced.hostReads());
    }

    @Override
    public List<Finding> classified(Fleet fleet) {
        var cluster = fleet.cluster();
        return fleet.answering(ContainerdNeed.hosts(cluster)).stream()
                .map(fleet::seen)
                .filter(seen -> seen.get(Roles.KUBELET).exists() && ContainerdNeed.isFromKha(seen, cluster))
                .flatMap(seen -> finding(seen, fleet).stream())
                .map(found -> new Finding(found).root(found.isError() ? Rank.SETTING : Rank.NONE))
                .toList();
    }

    private Optional<Diagnostic> finding(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var name = seen.host().name();
        var refusal = ContainerdNeed.refusal(seen, cluster);
        var remedy = refusal.map(Unfit::remedies).orElse(Remedy.APPLY.as("apply a plan, which sends the binaries"));
        var sent = SentPrograms.of(seen);
        return Stream.of(RuntimeProject.values())
                .flatMap(project -> sent.missing(project, seen).stream())
                .findFirst()
                .map(path -> error(fleet, name, path + " is missing, so the node may not start or stop pods", remedy))
                .or(() -> ContainerdPlaced.damagedRunc(seen).map(what -> error(fleet, name, what, remedy)))
                .or(() -> refusal.map(Unfit::what)
                        .or(() -> ContainerdPlaced.reason(seen, cluster))
                        .map(what -> warning(fleet, name, what, remedy)));
    }
}
