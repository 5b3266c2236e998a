package io.kha.internal.recipe.etcd;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.adoption.Documents;
import io.kha.internal.model.ProtectiveValues;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.etcdmember.StackedFlags;
import io.kha.internal.recipe.identity.History;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.KubeadmSettings;
import io.kha.internal.render.OwnUrls;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.ApiAnswer;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** Writes the flags of a stacked etcd into the ConfigMap from which kubeadm makes the manifests at a join or an upgrade. */
public final class StackedFlagsStored extends FixedReadsStep implements MaintenanceStep {
    private static final String KEY = "ClusterConfiguration";
    private static final Read.Api CONFIG = ApiLists.KUBEADM_CONFIG;

    public StackedFlagsStored() {
        super(StepId.STACKED_FLAGS_STORED, "kubeadm-config has etcd's flags", List.of(CONFIG));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var wanted = OwnUrls.common(ProtectiveValues.etcd(fleet.cluster()));
        var dropped = StackedFlags.dropped(fleet);
        if ((wanted.isEmpty() && dropped.isEmpty()) || FullEtcd.members(fleet).isEmpty()) {
            return Decision.satisfied();
        }
        if (!fleet.answers(Fleet.API)) {
            return withoutApi(fleet);
        }
        var stored = Documents.object(seen, CONFIG);
        var changed = KubeadmSettings.withEtcdFlags(asText(stored.path("data").path(KEY)), wanted, dropped);
        if (changed.isEmpty()) {
            return Decision.satisfied();
        }
        var patch = JsonNodeFactory.instance.objectNode();
        JsonNode after = stored.deepCopy();
        Stream.of(patch, after).forEach(object -> object.withObject("/data").put(KEY, changed.get()));
        return Decision.change(
                "the ConfigMap has different etcd flags",
                new Op.Api(
                        "set etcd's flags in the ConfigMap kubeadm-config",
                        "PATCH",
                        CONFIG.path(),
                        "application/merge-patch+json",
                        Content.of(patch.toString()),
                        Map.of(CONFIG, new ApiAnswer(200, after.toString()))));
    }

    /** The same plan may bring the API back. Until then, only the history and the members' manifests show that the flags are new. */
    private static Decision withoutApi(Fleet fleet) {
        var now = fleet.advisory();
        boolean due = !fleet.leavesEdits(Fleet.API)
                && (FullEtcd.members(fleet).stream()
                                .anyMatch(host -> !StackedFlags.changes(now.seen(host), now)
                                        .isEmpty())
                        || History.of(now).pendingEdits(now).stream()
                                .anyMatch(edit -> edit.subject().startsWith("etcd.extraArgs")));
        return due
                ? Reported.postponed(
                        fleet,
                        "etcd's new flags cannot be stored in kubeadm-config until the API answers",
                        Remedies.of("then apply ", Remedy.NEW_PLAN))
                : Decision.satisfied();
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return unknown.host().equals(Fleet.API) ? withoutApi(fleet) : MaintenanceStep.super.bound(seen, fleet, unknown);
    }
}
