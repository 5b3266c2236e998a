package io.kha.internal.recipe.upgrade;

import io.kha.Cluster;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Settled;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.components.Components;
import io.kha.internal.recipe.kubeadm.SettingNotes;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.HardenedFiles;
import io.kha.internal.render.KubeletState;
import io.kha.internal.render.PoolKubelet;
import io.kha.internal.render.SettingGroup;
import io.kha.internal.render.SettingLines;
import io.kha.internal.render.UnitFiles;
import io.kha.internal.render.UnitProgram;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.Lists;
import io.kha.internal.util.YamlTrees;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.Step;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Drains a node whose kubelet gets or has a static policy for CPUs or memory, when the policy or what it reserves changes. The kubelet
 * then gets its settings as any other does, and starts without its {@link KubeletState}.
 */
public final class KubeletStateRenewed extends DrainingStep {
    private static final Read.File CONFIG = Read.text("/var/lib/kubelet/config.yaml");

    /** Another reservation of memory needs another reservedMemory too. */
    private static final List<String> FIELDS = List.of(
            "cpuManagerPolicy",
            "cpuManagerPolicyOptions",
            "reservedSystemCPUs",
            "kubeReserved/cpu",
            "systemReserved/cpu",
            "memoryManagerPolicy",
            "reservedMemory");

    /** With kubeadm, the last stands for all fields of a pool. */
    private static final List<String> FLAGS = List.of(
            "cpu-manager-policy",
            "cpu-manager-policy-options",
            "reserved-cpus",
            "kube-reserved",
            "system-reserved",
            "memory-manager-policy",
            "reserved-memory",
            PoolKubelet.DROP_INS);

    private final Step withKubeadm;
    private final Step fromBinaries;

    /** Takes the steps that give a kubelet its settings without a drain. */
    public KubeletStateRenewed(Step withKubeadm, Step fromBinaries) {
        super(StepId.SETTINGS_KUBELET_STATE, "the kubelet has its policies for CPUs and memory", "kubelet-state");
        this.withKubeadm = withKubeadm;
        this.fromBinaries = fromBinaries;
    }

    boolean standsInFor(Step step) {
        return step.id().equals(withKubeadm.id()) || step.id().equals(fromBinaries.id());
    }

    private Step setting(Cluster cluster) {
        return cluster.binaries().isEmpty() ? withKubeadm : fromBinaries;
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Where.isNode(scope.cluster(), scope.host())
                ? Lists.concat(
                        super.reads(scope),
                        setting(scope.cluster()).reads(scope),
                        KubeletState.files(scope.cluster()).stream()
                                .map(Read::text)
                                .toList())
                : super.reads(scope);
    }

    @Override
    Optional<String> reason(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var changed = changed(seen, fleet);
        if (!changed.isEmpty()) {
            return Optional.of("the kubelet's CPU and memory manager state must be reset after a change of "
                    + String.join(", ", changed).replace("--" + PoolKubelet.DROP_INS, "its pool's fields"));
        }
        var now = fleet.advisory(); // a saved plan has to go on when the master is half done
        var awaited = cluster.binaries().isEmpty()
                && cluster.masters().contains(seen.host())
                && isNode(seen, fleet)
                && now.answering(cluster.workers()).stream()
                        .map(now::seen)
                        .anyMatch(worker -> !changed(worker, now).isEmpty() && awaitsUpload(worker, seen, now));
        return Optional.of("drained workers get the new kubelet configuration from the masters")
                .filter(_ -> awaited);
    }

    /** While a master has its marker, the ConfigMap may differ from its note. */
    private static boolean awaitsUpload(Seen worker, Seen master, Fleet now) {
        return !noted(SettingGroup.KUBELET, now.seen(master.host()), now).isEmpty()
                || (!noted(SettingGroup.KUBELET, worker, now).isEmpty()
                        && master.get(Unfinished.of(SettingGroup.KUBELET).read())
                                .exists());
    }

    private static boolean isNode(Seen seen, Fleet fleet) {
        return Where.isNode(fleet.cluster(), seen.host())
                && Roles.isNode(fleet.advisory().seen(seen.host()));
    }

    /** The changed fields and flags for which a node has to be drained. */
    private static List<String> changed(Seen seen, Fleet fleet) {
        if (!isNode(seen, fleet) || !isStatic(seen, fleet.cluster())) {
            return List.of();
        }
        if (fleet.cluster().binaries().isPresent()) {
            return Settled.unlessPending(() -> inFiles(seen, fleet.cluster())).orElse(List.of());
        }
        return Lists.concat(noted(SettingGroup.KUBELET, seen, fleet), noted(SettingGroup.KUBELET_FLAGS, seen, fleet))
                .stream()
                .filter(name -> FLAGS.contains(name.replaceFirst("^--", ""))
                        || FIELDS.stream().anyMatch(field -> (name + "/").startsWith(field + "/")))
                .toList();
    }

    /** Whether a policy is to be static, or has been. */
    private static boolean isStatic(Seen seen, Cluster cluster) {
        var node = cluster.node(seen.host());
        return Stream.of("cpu", "memory")
                        .flatMap(kind -> Stream.of(
                                node.kubelet().get(kind + "ManagerPolicy"),
                                node.kubeletArgs().get(kind + "-manager-policy")))
                        .anyMatch(policy -> "static".equalsIgnoreCase(String.valueOf(policy)))
                || KubeletState.files(cluster).stream()
                        .map(seen::text)
                        .anyMatch(state -> state.contains("\"static\"") || state.contains("\"Static\""));
    }

    private static List<String> noted(SettingGroup group, Seen seen, Fleet fleet) {
        return SettingNotes.inForce(group, seen, fleet)
                .map(was -> SettingLines.changed(was, SettingNotes.wanted(group, seen.host(), fleet)))
                .orElse(List.of());
    }

    private static List<String> inFiles(Seen seen, Cluster cluster) {
        var node = cluster.node(seen.host());
        JsonNode wanted = JsonTrees.JSON.valueToTree(node.kubelet());
        var fields = YamlTrees.ifReadable(seen.text(CONFIG.path())).stream()
                .flatMap(was ->
                        FIELDS.stream().filter(field -> !was.at("/" + field).equals(wanted.at("/" + field))));
        var unit = seen.text(UnitFiles.flagFile(UnitProgram.KUBELET, cluster));
        var flags = FLAGS.stream()
                .filter(flag -> node.kubeletArgs().containsKey(flag)
                        ? !UnitFiles.has(
                                unit, "--" + flag + "=" + node.kubeletArgs().get(flag), cluster)
                        : unit.contains("--" + flag + "="))
                .map("--"::concat);
        return unit.isEmpty() ? List.of() : Stream.concat(fields, flags).toList();
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var unfit = StaticPolicies.refusal(seen.host(), cluster.node(seen.host()));
        if (unfit.isPresent()
                && Where.isNode(cluster, seen.host())
                && (!isNode(seen, fleet)
                        || due(seen, fleet).isPresent())) { // a kubelet that runs so has it from elsewhere
            return unfit.get();
        }
        if (due(seen, fleet).isEmpty()) {
            var now = fleet.advisory();
            return changed(now.seen(seen.host()), now).isEmpty()
                    ? super.decide(seen, fleet)
                    : apart(seen, fleet, "another change that starts the kubelet without a drain");
        }
        if (setting(cluster).decide(seen, fleet) instanceof Decision.Blocked blocked) {
            return blocked;
        }
        return cluster.binaries().isPresent()
                        && !hasBegun(seen)
                        && Components.of(cluster).hasOtherKubelet(seen, fleet)
                ? apart(seen, fleet, "another version")
                : super.decide(seen, fleet);
    }

    /** Any restart in this step deletes the kubelet's state, which running pods need. */
    @Override
    boolean needsDrain(Seen seen, Fleet fleet) {
        return super.needsDrain(seen, fleet)
                || (hasBegun(seen) && setting(fleet.cluster()).decide(seen, fleet) instanceof Decision.Change);
    }

    /** The settings stay due until the node is back, so that a run which goes on decides as the first did. */
    @Override
    List<Op> ordered(List<Op> ops) {
        var marker = new Unfinished("").read().path();
        return ops.stream()
                .sorted(Comparator.comparing(
                        op -> op instanceof Op.Remove file && file.path().startsWith(marker)))
                .toList();
    }

    private static Decision apart(Seen seen, Fleet fleet, String other) {
        return Reported.refused(
                fleet,
                seen.host().name(),
                "the kubelet's settings for CPUs or memory change together with " + other,
                Remedies.manual("")
                        .and(Remedy.APPLY.as("apply the definition without the change of these settings first")));
    }

    @Override
    List<Op> work(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var reload = new Op.Unit(Names.KUBELET, Op.Unit.Action.RELOAD);
        return Lists.concat(
                List.of(
                        NeededOps.written(
                                KubeletState.DROP_IN,
                                HardenedFiles.mode(cluster),
                                Content.of(KubeletState.dropIn(cluster))),
                        reload),
                setting(cluster).decide(seen, fleet) instanceof Decision.Change change ? change.ops() : List.<Op>of(),
                List.of(new Op.Remove(KubeletState.DROP_IN), reload));
    }
}
