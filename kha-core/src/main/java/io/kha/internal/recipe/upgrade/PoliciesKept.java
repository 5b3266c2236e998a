package io.kha.internal.recipe.upgrade;

import io.kha.Host;
import io.kha.internal.recipe.base.BatchedStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Placement;
import io.kha.step.Recipe;
import io.kha.step.Seen;
import io.kha.step.Step;
import io.kha.step.UnknownRead;
import io.kha.transport.Read;
import java.util.List;

/** Sets kubelets in a recipe without drains. It leaves out those that {@link KubeletStateRenewed} has to drain, which would not start. */
public record PoliciesKept(Step setting, KubeletStateRenewed policies) implements BatchedStep {
    /** Takes the drains for policies out of a recipe. */
    public static Recipe in(Recipe recipe) {
        var steps = recipe.placements().stream().map(Placement::step).toList();
        return Lists.only(KubeletStateRenewed.class, steps).stream()
                .findFirst()
                .map(policies -> Recipe.of(recipe.without(policies.id()).placements().stream()
                        .map(it -> policies.standsInFor(it.step())
                                ? new Placement(
                                        new PoliciesKept(it.step(), policies),
                                        it.where(),
                                        it.after(),
                                        it.rolling(),
                                        it.gate())
                                : it)
                        .toList()))
                .orElse(recipe);
    }

    @Override
    public String id() {
        return setting.id();
    }

    @Override
    public String title() {
        return setting.title();
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Lists.concat(setting.reads(scope), policies.reads(scope));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        if (policies.decide(seen, fleet) instanceof Decision.Blocked blocked) {
            return blocked;
        }
        return waits(seen, fleet) ? Decision.satisfied() : setting.decide(seen, fleet);
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return waits(seen, fleet) ? Decision.satisfied() : setting.bound(seen, fleet, unknown);
    }

    /** With kubeadm, all nodes take their fields from the ConfigMap that the masters write. */
    private boolean waits(Seen seen, Fleet fleet) {
        var masters = fleet.cluster().binaries().isEmpty() ? fleet.cluster().masters() : List.<Host>of();
        return policies.isDue(Lists.with(masters, seen.host()), fleet);
    }
}
