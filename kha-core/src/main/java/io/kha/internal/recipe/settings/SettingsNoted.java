package io.kha.internal.recipe.settings;

import io.kha.Host;
import io.kha.internal.recipe.kubeadm.SettingNotes;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.render.SettingGroup;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;
import java.util.Set;

/** Gives a host that is about to join the masters' notes: the founder's document no longer tells those groups. */
public final class SettingsNoted extends NamedStep implements MaintenanceStep {
    public SettingsNoted() {
        super(StepId.SETTINGS_NOTED, "a joining host has noted its settings");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return SettingNotes.reads(scope);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var masters = Roles.isNode(seen) ? List.<Host>of() : Apiservers.existing(fleet);
        return Decision.of(
                "settings have changed since the cluster was made",
                SettingNotes.groups(seen.host(), fleet.cluster()).stream()
                        .flatMap(group -> masters.stream()
                                .map(fleet::seen)
                                .filter(master -> SettingNotes.isNoted(group, master))
                                .limit(1)
                                .flatMap(master ->
                                        SettingNotes.write(group, atJoin(group, seen.host(), master, fleet), seen)
                                                .stream()))
                        .toList());
    }

    /** A host takes most settings from kubeadm's ConfigMaps, which lack a change that is postponed. */
    private static Set<String> atJoin(SettingGroup group, Host host, Seen master, Fleet fleet) {
        return group == SettingGroup.KUBELET_FLAGS || group == SettingGroup.ENDPOINT
                ? SettingNotes.wanted(group, host, fleet)
                : SettingNotes.inForce(group, master, fleet).orElseThrow();
    }
}
