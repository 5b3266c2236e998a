package io.kha.internal.recipe.kubeadm;

import io.kha.internal.adoption.ForeignKubelet;
import io.kha.internal.adoption.NodeFiles;
import io.kha.internal.nodes.KubeletSkew;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.state.KeptPrograms;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.releases.Artifacts;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.HardenedFiles;
import io.kha.internal.render.KubeletUnit;
import io.kha.internal.render.SettingGroup;
import io.kha.internal.render.SettingLines;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.stream.Stream;

/**
 * Makes a {@link ForeignKubelet} one like any other, without a restart. kubeadm's files get its flags and fields at once,
 * which it does not notice. Its unit and binaries change only in an apply that goes on to restart it.
 */
final class KubeletConversion {
    private static final List<String> PROGRAMS = List.of("kubeadm", "kubectl", "kubelet");
    private static final Read.File KEPT = Read.text(Names.INSTALLERS_DROP_IN);

    static final List<Read<?>> READS = Lists.concat(
            List.of(KEPT, new Read.Unit(Names.KUBELET)),
            PROGRAMS.stream()
                    .<Read<?>>map(name -> Read.file(ForeignKubelet.FOLDER + name))
                    .toList());

    private KubeletConversion() {}

    /** Gives kubeadm's file the fields that the kubelet reads from another. */
    static List<Op> fields(Seen seen) {
        return new ForeignKubelet(seen)
                .config()
                .filter(text -> !text.equals(seen.text(NodeFiles.KUBELET_PATH)))
                .map(text -> List.of(NeededOps.rewritten(seen, NodeFiles.KUBELET_PATH, text)))
                .orElse(List.of());
    }

    /** For a node that is adopted already. */
    static Decision decide(Seen seen, Fleet fleet) {
        var kubelet = new ForeignKubelet(seen);
        var cluster = fleet.cluster();
        var reload = new Op.Unit(Names.KUBELET, Op.Unit.Action.RELOAD);
        var mode = HardenedFiles.mode(cluster);
        var unit = NeededOps.written(ForeignKubelet.UNIT.path(), mode, Content.of(KubeletUnit.unit()));
        var now = fleet.advisory().seen(seen.host());
        if (!kubelet.exists()) {
            if (!seen.get(KEPT).exists()) {
                return Decision.satisfied();
            }
            return Decision.of(
                    "the conversion of the kubelet was interrupted",
                    seen.text(ForeignKubelet.UNIT.path()).contains(ForeignKubelet.FOLDER + "kubelet")
                            ? List.of(unit, reload)
                            : now.unit(Names.KUBELET).needsReload() ? List.of(reload) : List.of());
        }
        var ops = new ArrayList<>(Lists.concat(fields(seen), new NodeFiles(seen).withInstallersFlags()));
        var replaced = Pending.isUpgradable(cluster)
                && (!KubeletSkew.isKept(now, cluster) || KeptPrograms.isReleased(now, cluster));
        if (replaced && Artifacts.packages(cluster).isPresent()) {
            return Reported.refused(
                    fleet,
                    seen.host().name(),
                    "the definition asks for packages, but no package can replace the kubelet that another installer has put into "
                            + ForeignKubelet.FOLDER,
                    Remedies.of(
                            "put Kubernetes' binaries into a local directory, and let kha send them: ",
                            Remedy.PROGRAMS_FOLDER));
        }
        if (!replaced && (!hasOtherSettings(now, fleet) || new ForeignKubelet(now).followsKubeadm())) {
            return Decision.of("kubeadm's files lack the flags or fields of the installer's kubelet", ops);
        }
        if (!new ForeignKubelet(now).isConvertible()) {
            return Decision.refused(
                    seen.host().name(),
                    "the kubelet's unit differs from that of kubespray or KubeKey, so kha cannot convert it",
                    "first " + NodeFiles.HAND_OVER);
        }
        var moved = new HashMap<Read<?>, Object>();
        for (var name : PROGRAMS) {
            var file = now.file(ForeignKubelet.FOLDER + name);
            if (file.isFile()) {
                moved.put(Read.file("/usr/bin/" + name), file);
            }
        }
        ops.add(HostScript.of("move-programs", ForeignKubelet.FOLDER, "/usr/bin/")
                .with(PROGRAMS)
                .attached(Duration.ofMinutes(5), moved));
        ops.addAll(NeededOps.text(seen, KEPT.path(), kubelet.otherSettings()));
        // With this file the kubelet is converted. Before, the unit has to stay, because it may have the flags.
        ops.add(NeededOps.written(ForeignKubelet.DROP_IN.path(), mode, Content.of(KubeletUnit.dropIn())));
        ops.addAll(List.of(unit, reload));
        return Decision.change("the installer's kubelet is converted for its next start", ops);
    }

    private static boolean hasOtherSettings(Seen seen, Fleet fleet) {
        return Stream.of(SettingGroup.KUBELET, SettingGroup.KUBELET_FLAGS)
                .anyMatch(group -> Known.orEmpty(() -> SettingNotes.inForce(group, seen, fleet))
                        .map(was -> SettingLines.changed(was, SettingNotes.wanted(group, seen.host(), fleet)))
                        .filter(names -> !names.isEmpty())
                        .isPresent());
    }
}
