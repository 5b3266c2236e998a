package io.kha.internal.recipe.settings;

import io.kha.Host;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.kubeadm.SettingNotes;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.recipe.upgrade.DrainingStep;
import io.kha.internal.render.SettingGroup;
import io.kha.internal.step.Deferred;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Op;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Gives a host that is about to join the masters' notes: the founder's document no longer tells those groups. */
public final class SettingsNoted extends FixedReadsStep implements MaintenanceStep {
    private final DrainingStep policies;

    /** A host that joins before the drains of {@code policies} gets the kubelet's new fields at once, so that it needs no drain itself. */
    public SettingsNoted(DrainingStep policies) {
        super(StepId.SETTINGS_NOTED, "a joining host has recorded its settings", SettingNotes::reads);
        this.policies = policies;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        if (Roles.isNode(seen)) {
            return ControlPlane.existing(fleet).equals(Optional.of(seen.host()))
                            && fleet.answering(Where.nodes(fleet.cluster())).stream()
                                    .anyMatch(node -> !Roles.isNode(fleet.seen(node)))
                            && isBeforeDrains(fleet)
                    ? Decision.of("hosts join with the kubelet's new fields", StoredKubeletFields.store(seen, fleet))
                    : Decision.satisfied();
        }
        var notes = SettingNotes.groups(seen.host(), fleet.cluster()).stream()
                .flatMap(group -> note(group, seen.host(), fleet).stream()
                        .flatMap(lines -> write(group, lines, seen, fleet).stream()))
                .toList();
        var former = fleet.cluster().masters().contains(seen.host()) && !notes.isEmpty()
                ? FormerAddresses.all(seen, fleet)
                : List.<String>of();
        return Decision.of(
                "settings have changed since the cluster was made",
                Lists.concat(notes, FormerAddresses.write(seen, former)));
    }

    /** A master that joins with a backup's ConfigMaps may get earlier settings than its notes say, so the next apply sets them again. */
    private static List<Op> write(SettingGroup group, Set<String> lines, Seen seen, Fleet fleet) {
        var note = SettingNotes.write(group, lines, seen);
        return !note.isEmpty() && !SettingGroup.NODE.contains(group) && isLeft(StepId.SETTINGS_CONTROL_PLANE, fleet)
                ? Lists.concat(List.of(Unfinished.of(group).begin()), note)
                : note;
    }

    /** Whether a restore leaves a step to the next apply. */
    private static boolean isLeft(StepId step, Fleet fleet) {
        return fleet.cluster().masters().stream().anyMatch(master -> fleet.postpones(Deferred.on(step.id(), master)));
    }

    private boolean isBeforeDrains(Fleet fleet) {
        return ControlPlane.allAnswer(fleet)
                && !fleet.postpones(policies.id())
                && ControlPlane.existing(fleet)
                        .filter(master -> StoredKubeletFields.areDue(fleet.seen(master), fleet))
                        .isPresent()
                && (isLeft(StepId.SETTINGS_KUBELET, fleet) || policies.isDue(Where.nodes(fleet.cluster()), fleet));
    }

    private Optional<Set<String>> note(SettingGroup group, Host host, Fleet fleet) {
        return group == SettingGroup.KUBELET && isBeforeDrains(fleet)
                ? Optional.of(SettingNotes.wanted(group, host, fleet))
                : Apiservers.existing(fleet).stream()
                        .map(fleet::seen)
                        .filter(master -> SettingNotes.isNoted(group, master))
                        .findFirst()
                        .map(master -> atJoin(group, host, master, fleet));
    }

    /** A host takes most settings from kubeadm's ConfigMaps, which lack a change that is postponed. */
    private static Set<String> atJoin(SettingGroup group, Host host, Seen master, Fleet fleet) {
        return group == SettingGroup.KUBELET_FLAGS || group == SettingGroup.ENDPOINT
                ? SettingNotes.wanted(group, host, fleet)
                : SettingNotes.inForce(group, master, fleet).orElseThrow();
    }
}
