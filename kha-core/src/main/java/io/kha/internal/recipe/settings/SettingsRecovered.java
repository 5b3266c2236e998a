package io.kha.internal.recipe.settings;

import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.identity.History;
import io.kha.internal.recipe.kubeadm.InitDocument;
import io.kha.internal.recipe.kubeadm.KubeadmRun;
import io.kha.internal.recipe.kubeadm.SettingNotes;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.releases.Release;
import io.kha.internal.render.KubeadmSettings;
import io.kha.internal.render.SettingGroup;
import io.kha.internal.render.SettingLines;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Op;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Where the founder is gone, takes the settings in force from kubeadm's ConfigMaps, before a change overwrites those. With a copy of the
 * {@link InitDocument}, that only finds a change that reached the ConfigMaps and was then reverted.
 */
public final class SettingsRecovered extends FixedReadsStep implements MaintenanceStep {
    /** The note of a kubelet whose fields nobody knows any more. */
    public static final String MISSED = "fields from before the host's absence";

    private static final String ALREADY = "the node has the new settings already";

    /** What kubeadm and kha add to the definition's settings. */
    private static final List<String> ADDED = List.of(
            "--authorization-mode=Node,RBAC",
            "--shutdown-delay-duration=5s",
            "certificatesDir=/etc/kubernetes/pki",
            "imageRepository=registry.k8s.io",
            "imageRepository=k8s.gcr.io");

    public SettingsRecovered() {
        super(StepId.SETTINGS_RECOVERED, "the node has a record of the settings in effect", SettingNotes::reads);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        if (!Roles.isNode(seen)) {
            return Decision.satisfied();
        }
        if (!ControlPlane.allAnswer(fleet)
                || ControlPlane.existing(fleet).isEmpty()
                || InitDocument.founder(fleet).isPresent()) {
            return Decision.of(ALREADY, SettingsStored.notes(seen, fleet));
        }
        var text = "";
        if (!Pending.upgrade(fleet) && fleet.answers(Fleet.API)) {
            // A restore finishes a move of the endpoint, and has no API yet.
            text = new MissedSettings(SettingGroup.ENDPOINT, fleet).showMove()
                    ? Known.asked(() -> configMaps(fleet)).orElse("")
                    : configMaps(fleet);
        }
        var lasting = cluster.masters().contains(seen.host())
                ? KubeadmSettings.changed(text, cluster, seen.host())
                : List.<String>of();
        if (!lasting.isEmpty()) {
            return KubeadmRun.settingsRefusal(seen, fleet, lasting, "the ConfigMap kubeadm-config");
        }
        var stored = SettingLines.in(text, cluster)
                .filter(lines -> !lines.lines(SettingGroup.ENDPOINT).isEmpty());
        var recovered = notes(stored, seen, fleet);
        return Decision.of(
                recovered.isEmpty()
                        ? ALREADY
                        : "the settings in effect differ from the definition, and this node has no record of them; the master that ran kubeadm init had one, but is gone",
                Lists.concat(recovered, SettingsStored.notes(seen, fleet)));
    }

    /** The same plan may bring the API back; the next plan then compares. */
    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return unknown.host().equals(Fleet.API)
                ? Decision.satisfied()
                : MaintenanceStep.super.bound(seen, fleet, unknown);
    }

    /** Whether the nodes lack a setting of the definition because the last apply was interrupted. This step notes that later. */
    public static boolean isMissed(String name, SettingGroup group, Fleet fleet) {
        return History.of(fleet).newest().filter(last -> !last.ended()).isPresent()
                && SettingNotes.wanted(fleet).lines(group).stream()
                        .filter(line -> SettingLines.name(line).equals(name))
                        .anyMatch(new MissedSettings(group, fleet)::contains);
    }

    private static String configMaps(Fleet fleet) {
        return String.join(
                "\n---\n",
                ApiLists.clusterConfiguration(fleet),
                ApiLists.value(
                        fleet, ApiLists.configMap(Release.of(fleet.cluster()).kubeletConfigMap()), "kubelet"),
                ApiLists.value(fleet, ApiLists.configMap("kube-proxy"), "config.conf"));
    }

    private static List<Op> notes(Optional<SettingLines> stored, Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var definition = SettingNotes.wanted(fleet);
        var ops = new ArrayList<Op>();
        for (var group : SettingNotes.groups(seen.host(), cluster)) {
            if (group == SettingGroup.KUBELET_FLAGS || SettingNotes.isNoted(group, seen)) {
                continue;
            }
            var wanted = definition.lines(group);
            var original = SettingNotes.original(group, seen, fleet);
            if (!original.orElse(wanted).equals(wanted)) {
                continue; // the change is known, and the ConfigMaps may be ahead of this node
            }
            boolean guessed = original.isEmpty() && stored.isPresent();
            var named = wanted.stream().map(SettingLines::name).toList();
            // These two ConfigMaps have every default, so only fields that the definition names can be compared.
            var filled = group == SettingGroup.KUBELET || group == SettingGroup.KUBE_PROXY;
            var missed = new MissedSettings(group, fleet);
            var lines = stored.orElse(definition).lines(group).stream()
                    .filter(line -> named.contains(SettingLines.name(line))
                            || (!ADDED.contains(line) && (!filled || line.startsWith("imageRepository="))))
                    .filter(line -> !guessed || !wanted.contains(line) || !missed.contains(line))
                    .map(line -> original.isEmpty() ? missed.withEndpointOf(seen, line) : line)
                    .collect(Collectors.toSet());
            if (group == SettingGroup.KUBELET
                    && guessed
                    && lines.equals(wanted)
                    && Apiservers.existing(fleet).stream()
                            .anyMatch(master -> SettingNotes.isNoted(group, fleet.seen(master)))) {
                lines = Set.of(MISSED);
            }
            // A ConfigMap lacks a master's own address, and edits by hand that the definition has taken in.
            if (!lines.equals(wanted)
                    && !SettingsStored.hasAll(group, SettingLines.changed(lines, wanted), seen.host(), fleet)) {
                ops.addAll(SettingNotes.write(group, lines, seen));
            }
        }
        return ops;
    }
}
