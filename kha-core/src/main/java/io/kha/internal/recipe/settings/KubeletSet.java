package io.kha.internal.recipe.settings;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Kubeadm;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.BatchedStep;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.components.Components;
import io.kha.internal.recipe.kubeadm.SettingNotes;
import io.kha.internal.recipe.node.VersionSkew;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.render.KubeadmDocuments;
import io.kha.internal.render.PoolKubelet;
import io.kha.internal.render.SettingGroup;
import io.kha.internal.render.SettingLines;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Seen;
import io.kha.transport.Op;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Restarts kubelets with other fields or flags. Masters come first, and write the ConfigMap from which all nodes take the fields. */
public final class KubeletSet extends SettingsStep implements BatchedStep {
    public KubeletSet() {
        super("settings/kubelet", "the kubelet has its settings", SettingGroup.KUBELET, SettingGroup.KUBELET_FLAGS);
    }

    @Override
    Optional<Decision> refusal(List<SettingGroup> due, Seen seen, Fleet fleet) {
        return due.contains(SettingGroup.KUBELET) ? VersionSkew.otherHostName(seen, fleet.cluster()) : Optional.empty();
    }

    @Override
    List<Op> before(List<SettingGroup> due, Seen seen, Fleet fleet) {
        var ops = new ArrayList<Op>();
        if (due.contains(SettingGroup.KUBELET)) {
            ops.addAll(checkFields(
                    "KubeletConfiguration", fleet.cluster().kubeadm().kubelet(), seen, fleet));
        }
        if (due.contains(SettingGroup.KUBELET_FLAGS)) {
            PoolKubelet.dropIn(fleet.cluster(), seen.host())
                    .ifPresent(fields -> ops.add(checkPoolFields(fields, seen, fleet.cluster())));
        }
        if (Roles.isMaster(seen)) {
            ops.addAll(Components.awaitOthers(seen, fleet));
        }
        return ops;
    }

    @Override
    List<Op> work(List<SettingGroup> due, Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var fields = !due.contains(SettingGroup.KUBELET)
                ? "keep"
                : cluster.masters().contains(seen.host()) ? "upload" : "download";
        var inForce =
                SettingNotes.inForce(SettingGroup.KUBELET_FLAGS, seen, fleet).orElse(Set.of());
        // A run that stopped after its note repeats the call that a saved plan shows for a first change. The script has
        // noted later names itself.
        var repeats = due.contains(SettingGroup.KUBELET_FLAGS)
                && inForce.equals(SettingNotes.wanted(SettingGroup.KUBELET_FLAGS, seen.host(), fleet));
        var replaced = repeats
                ? SettingNotes.original(SettingGroup.KUBELET_FLAGS, seen, fleet).orElse(inForce)
                : inForce;
        var former = replaced.stream().map(SettingLines::name).sorted().collect(Collectors.joining(" "));
        var flags = due.contains(SettingGroup.KUBELET_FLAGS) ? flags(seen.host(), cluster) : List.<String>of();
        var ops = new ArrayList<Op>();
        ops.add(script("set-kubelet", seen, cluster)
                .with(List.of(fields, former))
                .with(flags)
                .detached(Duration.ofMinutes(15), ApiLists.DISTURBED));
        inForce.stream()
                .filter(flag -> !flags.isEmpty() && !flags.contains(flag))
                .filter(flag -> flag.startsWith("--" + PoolKubelet.DROP_INS + "=" + PoolKubelet.FOLDER))
                .forEach(flag -> ops.add(new Op.Remove(PoolKubelet.file(flag.split("=", 2)[1]))));
        return ops;
    }

    /** The kubelet would ignore a field that it does not know. kubeadm reads a KubeletConfiguration only beside a document of its own. */
    private static Op checkPoolFields(String fields, Seen seen, Cluster cluster) {
        return HostScript.of("check-fields", "KubeletConfiguration")
                .restarting(seen.host(), cluster)
                .defining("documents", List.of("printf", "%s", KubeadmDocuments.beside(cluster, seen.host(), fields)))
                .attached(Duration.ofMinutes(2), Map.of());
    }

    /** The flags that kha gives a kubelet: the definition's, and the host's address. */
    static List<String> flags(Host host, Cluster cluster) {
        return KubeadmDocuments.flags(cluster, host, Kubeadm.Component.KUBELET).entrySet().stream()
                .map(flag -> "--" + flag)
                .toList();
    }
}
