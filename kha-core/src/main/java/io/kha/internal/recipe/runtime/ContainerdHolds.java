package io.kha.internal.recipe.runtime;

import io.kha.internal.recipe.base.NamedCheck;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.ContainerdConfig;
import io.kha.internal.render.TomlText;
import io.kha.internal.step.ClassifyingCheck;
import io.kha.internal.step.Finding;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.StepId;
import io.kha.step.Seen;
import java.util.List;
import java.util.Optional;

/** Reports nodes whose containerd lacks the definition's settings, or has some that it has dropped. */
public final class ContainerdHolds extends NamedCheck implements ClassifyingCheck {
    public ContainerdHolds() {
        super(StepId.RUNTIME_SETTINGS.id(), ContainerdSet::hosts, scope -> ContainerdSet.reads(scope.cluster()));
    }

    @Override
    public List<Finding> classified(Fleet fleet) {
        return Finding.differences(fleet.answering(hosts(fleet.cluster())).stream()
                .filter(host -> ContainerdSet.mayBeTakenBack(fleet.seen(host), fleet))
                .flatMap(host -> fault(fleet.seen(host), fleet).stream()
                        .map(what -> error(fleet, host.name(), what, Remedy.APPLY.as("apply the definition"))))
                .toList());
    }

    private static Optional<String> fault(Seen seen, Fleet fleet) {
        if (ContainerdSet.edited(seen, fleet)
                .filter(new TomlText(seen.text(ContainerdConfig.PATH))::saysTheSameAs)
                .isEmpty()) {
            return Optional.of("containerd's settings differ from the definition");
        }
        return seen.get(ContainerdRestarted.DUE).exists()
                ? Optional.of(
                        "a change of containerd's settings did not finish, so its running settings may differ from its files")
                : Optional.empty();
    }
}
