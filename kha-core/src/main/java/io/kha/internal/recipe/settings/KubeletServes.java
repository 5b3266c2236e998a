package io.kha.internal.recipe.settings;

import io.kha.internal.model.KubeletServing;
import io.kha.internal.recipe.base.BatchedStep;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.recipe.components.ServingCertificate;
import io.kha.internal.render.SettingGroup;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Does the work of {@link KubeletSet} ahead of {@link ControlPlaneSet} where a kubelet is to begin serving with kha's certificate, which
 * the apiservers check from their restart on. When the setting is dropped, the usual order is the right one.
 */
public final class KubeletServes extends NamedStep implements BatchedStep {
    static final String FIELDS = String.join(", ", KubeletServing.fields().keySet());

    /** Keeps the rest of an interrupted change with this step. */
    static final Unfinished UNFINISHED = new Unfinished("kubelet-serves");

    private final KubeletSet settings = new KubeletSet();

    public KubeletServes() {
        super(StepId.SETTINGS_KUBELET_CERTIFICATE, "the kubelet serves with a certificate of the cluster's CA");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Lists.concat(settings.reads(scope), ServingCertificate.reads(scope), List.of(UNFINISHED.read()));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var unused = Optional.of(FIELDS).filter(_ -> ServingCertificate.isUnused(seen.host(), fleet));
        return UNFINISHED
                .or(seen, unused)
                .map(reason -> settings.decide(
                        seen, fleet, Map.of(SettingGroup.KUBELET, reason), ops -> UNFINISHED.around(seen, ops)))
                .orElseGet(() -> feedsOthers(seen, fleet)
                        ? settings.decide(seen, fleet, Map.of(), ops -> UNFINISHED.around(seen, ops))
                        : Decision.satisfied());
    }

    /** Workers take the fields from the ConfigMap, which a master has to write again after a restore. */
    private static boolean feedsOthers(Seen seen, Fleet fleet) {
        return fleet.cluster().masters().contains(seen.host())
                && fleet.answering(fleet.cluster().workers()).stream()
                        .anyMatch(worker -> ServingCertificate.isUnused(worker, fleet));
    }
}
