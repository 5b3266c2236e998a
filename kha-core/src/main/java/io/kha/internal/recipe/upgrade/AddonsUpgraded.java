package io.kha.internal.recipe.upgrade;

import io.kha.internal.logs.Awaiting;
import io.kha.internal.recipe.base.AddonScripts;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.releases.Release;
import io.kha.internal.render.KubeadmDocuments;
import io.kha.internal.render.Patches;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Op;
import java.time.Duration;
import java.util.List;

/**
 * Gives kube-proxy and CoreDNS their new images and changes nothing else of theirs, after all control planes and before any drain. Each
 * upgraded master looks, so the work is not lost with a master; the first finds something to do.
 */
public final class AddonsUpgraded extends FixedReadsStep implements MaintenanceStep {
    public static final Unfinished DUE = new Unfinished("addons");

    public AddonsUpgraded() {
        super(StepId.UPGRADE_ADDONS, "kube-proxy and the DNS run with their new images", List.of(DUE.read()));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        if (!seen.get(DUE.read()).exists()) {
            return Decision.satisfied();
        }
        var cluster = fleet.cluster();
        var minutes = 5L + Where.nodes(cluster).size();
        var by = Release.of(cluster).upgradeSkipsAddons() ? "kha" : "kubeadm";
        var script = HostScript.of("upgrade-addons", "v" + cluster.kubernetes(), String.valueOf(minutes), by)
                .awaiting(Awaiting.API)
                .restarting(seen.host(), cluster)
                .defining(
                        "documents",
                        List.of("printf", "%s", KubeadmDocuments.init(Patches.without(cluster), seen.host(), "")));
        return Decision.change(
                "the control plane has been upgraded",
                AddonScripts.rolling(script)
                        .detached(Duration.ofMinutes(2 * minutes + 10), ApiLists.disturbedAnd(AddonScripts.CHANGED)),
                new Op.Remove(DUE.read().path()));
    }
}
