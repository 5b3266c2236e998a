package io.kha.internal.recipe.upgrade;

import io.kha.Kubeadm;
import io.kha.internal.adoption.NodeFiles;
import io.kha.internal.recipe.base.Distribution;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.components.StaticPods;
import io.kha.internal.recipe.node.KubernetesPackages;
import io.kha.internal.recipe.node.VersionSkew;
import io.kha.internal.recipe.state.Machine;
import io.kha.internal.releases.AcceptedSettings;
import io.kha.internal.releases.AptPackages;
import io.kha.internal.releases.Artifacts;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Asks the new kubelet on each node whether it has the flags that the user gave that node, before anything is upgraded or drained. The plan
 * refuses what is known without asking. A node without such flags is not asked.
 */
public final class KubeletAsked extends FixedReadsStep implements MaintenanceStep {
    private static final List<Read<?>> READS = Lists.with(
            NodeFiles.KUBELET_FLAGS,
            Read.text(Notes.KUBELET_ASKED),
            Read.file(Names.NEXT_KUBELET),
            VersionSkew.HOST_NAME);

    public KubeletAsked() {
        super(StepId.UPGRADE_KUBELET_FLAGS, "the new kubelet accepts the node's flags", READS);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var flags = new TreeSet<String>();
        if (!StaticPods.newKubelet(seen, fleet).isEmpty()) {
            flags.addAll(cluster.node(seen.host()).kubeletArgs().keySet());
            flags.addAll(new NodeFiles(seen).kubeletFlagNames());
            var refusal = VersionSkew.otherHostName(seen, cluster).or(() -> removed(flags, seen, fleet));
            if (refusal.isPresent()) {
                return refusal.get();
            }
        }
        var remove = new Op.Remove(Names.NEXT_KUBELET);
        var note = NeededOps.text(seen, Notes.KUBELET_ASKED, cluster.kubernetes() + " " + flags + "\n");
        if (flags.isEmpty() || note.isEmpty()) {
            return Decision.of(
                    "a kubelet binary that was used to test the flags is still on the host",
                    seen.file(Names.NEXT_KUBELET).exists() ? List.of(remove) : List.of());
        }
        return Decision.change(
                "the node's kubelet has custom flags", Lists.concat(ask(flags, seen, fleet), List.of(remove), note));
    }

    private static Optional<Decision> removed(Set<String> flags, Seen seen, Fleet fleet) {
        var removed = new AcceptedSettings(fleet.cluster().kubernetes())
                .removedFlags(Kubeadm.Component.KUBELET).stream()
                        .filter(flags::contains)
                        .toList();
        if (removed.isEmpty()) {
            return Optional.empty();
        }
        var defined = fleet.cluster().node(seen.host()).kubeletArgs();
        return Optional.of(Reported.refused(
                fleet,
                seen.host().name(),
                "the kubelet " + fleet.cluster().kubernetes() + " does not start with these flags",
                String.join(", ", removed),
                Remedies.of(
                        removed.stream().anyMatch(defined::containsKey)
                                ? Remedies.of(removed.stream()
                                                .map(flag -> Remedies.of(
                                                        KeyEdits.remove("", "kubeadm.extraArgs.kubelet." + flag),
                                                        KeyEdits.remove("", "pools.*.kubeletArgs." + flag)))
                                                .toArray())
                                        .and(Remedy.WITHOUT_CHANGE)
                                        .as(
                                                "remove them from the definition's extraArgs, and apply that with the running version first")
                                : "remove them from " + String.join(" and ", new NodeFiles(seen).placesOf(removed))
                                        + " on the node")));
    }

    /** Downloads the kubelet's package, if the host has another version, without installing it. */
    public static List<Op> packageTried(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        return Artifacts.packages(cluster)
                .filter(apt -> !KubernetesPackages.kubelet(seen, cluster, apt).isEmpty())
                .map(_ -> Lists.<Op>with(ask(Set.of(), seen, fleet), new Op.Remove(Names.NEXT_KUBELET)))
                .orElse(List.of());
    }

    private static List<Op> ask(Set<String> flags, Seen seen, Fleet fleet) {
        var version = fleet.cluster().kubernetes();
        var ops = new ArrayList<Op>();
        var script = HostScript.of("check-kubelet", "v" + version);
        var apt = Artifacts.packages(fleet.cluster()).orElse(null);
        if (apt != null) {
            script = script.with(
                    List.of(Distribution.of(seen).isRedHat() ? "dnf" : "apt", AptPackages.version(apt, version)));
        } else {
            var kubelet = Objects.requireNonNull(
                    Machine.files(seen, fleet.inventory()).programs().get("kubelet"));
            ops.addAll(NeededOps.file(seen, Names.NEXT_KUBELET, "0755", kubelet));
            script = script.with(List.of("sent", ""));
        }
        ops.add(script.with(flags).attached(Duration.ofMinutes(15), Map.of()));
        return ops;
    }
}
