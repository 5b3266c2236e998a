package io.kha.internal.recipe.settings;

import io.kha.internal.recipe.base.AddonScripts;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.render.SettingGroup;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Seen;
import io.kha.transport.Op;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Gives kube-proxy and the cluster's DNS their settings. The first master does the work, and all masters note it. */
public final class AddonsSet extends SettingsStep {
    public AddonsSet() {
        super(
                "settings/addons",
                "kube-proxy and the DNS have their settings",
                SettingGroup.KUBE_PROXY,
                SettingGroup.DNS);
    }

    @Override
    Optional<Decision> refusal(List<SettingGroup> due, Seen seen, Fleet fleet) {
        return Where.nodes(fleet.cluster()).stream()
                .filter(node -> !fleet.answers(node))
                .findFirst()
                .map(node -> Decision.refused(
                        node.name(),
                        "the restart of kube-proxy would stop at this node, which does not answer",
                        "make the host reachable, or name it in .leaving(..)"));
    }

    @Override
    List<Op> before(List<SettingGroup> due, Seen seen, Fleet fleet) {
        return due.contains(SettingGroup.KUBE_PROXY)
                ? checkFields(
                        "KubeProxyConfiguration", fleet.cluster().kubeadm().kubeProxy(), seen, fleet)
                : List.of();
    }

    @Override
    List<Op> work(List<SettingGroup> due, Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var minutes = 5L + Where.nodes(cluster).size();
        return due.stream()
                .filter(group -> ControlPlane.existing(fleet).equals(Optional.of(seen.host())))
                .<Op>map(group -> AddonScripts.of(script("set-" + group, seen, cluster))
                        .with(List.of(String.valueOf(minutes)))
                        .detached(Duration.ofMinutes(minutes + 10), ApiLists.disturbedAnd(AddonScripts.CHANGED)))
                .toList();
    }
}
