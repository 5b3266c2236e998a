package io.kha.internal.recipe.runtime;

import io.kha.ContainerdSettings;
import io.kha.Finding;
import io.kha.internal.recipe.base.NamedCheck;
import io.kha.internal.render.ContainerdConfig;
import io.kha.internal.render.TomlText;
import io.kha.internal.step.StepId;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.transport.Read;
import java.util.List;

/** Reports nodes whose containerd does not have the definition's settings. */
public final class ContainerdHolds extends NamedCheck {
    public ContainerdHolds() {
        super(StepId.RUNTIME_SETTINGS.id(), cluster -> ContainerdSet.hosts(cluster).stream()
                .filter(host -> !cluster.node(host).system().containerd().equals(ContainerdSettings.asFound()))
                .toList());
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return ContainerdSet.reads(scope.cluster());
    }

    @Override
    public List<Finding> findings(Fleet fleet) {
        return fleet.answering(hosts(fleet.cluster())).stream()
                .map(fleet::seen)
                .filter(seen -> seen.get(ContainerdRestarted.DUE).exists()
                        || ContainerdSet.edited(seen, fleet)
                                .filter(new TomlText(seen.text(ContainerdConfig.PATH))::saysTheSameAs)
                                .isEmpty())
                .map(seen -> error(
                        seen.host().name(), "containerd's settings differ from the definition", "apply the cluster"))
                .toList();
    }
}
