package io.kha.internal.recipe.settings;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Kubeadm;
import io.kha.internal.adoption.ExtraArgs;
import io.kha.internal.nodes.KubeletSkew;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.BatchedStep;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.components.Components;
import io.kha.internal.recipe.components.ServingCertificate;
import io.kha.internal.recipe.kubeadm.SettingNotes;
import io.kha.internal.recipe.network.SharedResolver;
import io.kha.internal.recipe.node.KubernetesFiles;
import io.kha.internal.recipe.node.VersionSkew;
import io.kha.internal.recipe.runtime.ContainerdPlaced;
import io.kha.internal.recipe.state.KeptPrograms;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.KubeadmDocuments;
import io.kha.internal.render.KubeletState;
import io.kha.internal.render.PoolKubelet;
import io.kha.internal.render.SettingGroup;
import io.kha.internal.render.SettingLines;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Scope;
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
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Restarts kubelets with other fields or flags. Masters come first, and write the ConfigMap from which all nodes take the fields. */
public final class KubeletSet extends SettingsStep implements BatchedStep {
    public KubeletSet() {
        super(
                StepId.SETTINGS_KUBELET,
                "the kubelet has its settings",
                SettingGroup.KUBELET,
                SettingGroup.KUBELET_FLAGS);
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        // The script changes the kubelet's files, and only what a step announces is read again after it.
        return Lists.concat(
                super.reads(scope), List.of(ServingCertificate.FILE), FilesInUse.OF_KUBELET.values(), ExtraArgs.READS);
    }

    /** A serving certificate that the definition has dropped goes once the kubelet is set to do without. */
    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        if (!ServingCertificate.isDropped(seen, fleet.cluster())) {
            return super.decide(seen, fleet);
        }
        var removal = Stream.of(
                        KubeletServes.UNFINISHED.read(), ServingCertificate.UNREAD.read(), ServingCertificate.FILE)
                .filter(file -> seen.get(file).exists())
                .<Op>map(file -> new Op.Remove(file.path()))
                .toList();
        var found = ServingCertificate.isConfigured(seen)
                ? Map.of(SettingGroup.KUBELET, KubeletServes.FIELDS)
                : Map.<SettingGroup, String>of();
        var decision = decide(seen, fleet, found, ops -> Lists.concat(ops, removal));
        return decision instanceof Decision.Satisfied
                ? Decision.change("the definition has no serving certificates for kubelets", removal)
                : decision;
    }

    @Override
    Optional<Decision> refusal(List<SettingGroup> due, Seen seen, Fleet fleet) {
        var now = fleet.advisory();
        if (due.contains(SettingGroup.KUBELET) && ContainerdPlaced.isBehind(seen, fleet)) {
            // The upgraded ConfigMap may leave the cgroup driver to the runtime.
            return Optional.of(Decision.refused(
                    seen.host().name(),
                    "the kubelet's configuration would change before the node has the container runtime for Kubernetes "
                            + fleet.cluster().kubernetes(),
                    "finish the upgrade with the former kubelet configuration, and change it afterwards"));
        }
        if (due.contains(SettingGroup.KUBELET)
                && !KubernetesFiles.sent(fleet.cluster())
                && KubeletSkew.isKept(seen, fleet.cluster())
                && KeptPrograms.lacksKubeadm(seen, fleet.cluster())) {
            return Optional.of(Reported.refused(
                    fleet,
                    seen.host().name(),
                    "the node's kubeadm is too old to change the kubelet's fields in this cluster",
                    Remedies.of("let kha send the binaries: ", Remedy.PROGRAMS_FOLDER)));
        }
        return SettingNotes.inForce(SettingGroup.KUBELET_FLAGS, now.seen(seen.host()), now)
                .flatMap(flags -> KubeletState.moved(
                        seen.host(),
                        fleet.cluster(),
                        name -> flags.stream()
                                .filter(flag -> flag.startsWith("--" + name + "="))
                                .map(flag -> flag.split("=", 2)[1])
                                .findFirst()))
                .or(() -> due.contains(SettingGroup.KUBELET)
                        ? VersionSkew.otherHostName(seen, fleet.cluster())
                        : Optional.empty());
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
        var inForce =
                SettingNotes.inForce(SettingGroup.KUBELET_FLAGS, seen, fleet).orElse(Set.of());
        // The script notes the names that it sets. With only the first ones here, the call stays the same when a run is
        // resumed.
        var former = SettingNotes.original(SettingGroup.KUBELET_FLAGS, seen, fleet).orElse(inForce).stream()
                .map(SettingLines::name)
                .sorted()
                .collect(Collectors.joining(" "));
        // It awaits no program: new settings may be what mends a failing kubelet, and it soon tells the kubelet's
        // errors itself. Pods run on, and it waits for its node, so the plan needs no steps on the API.
        var script = script("set-kubelet", seen, cluster);
        BiFunction<String, List<String>, Op.Exec> call = (fields, flags) ->
                script.with(List.of(fields, former)).with(flags).detached(Duration.ofMinutes(15), ApiLists.LEASES);
        var renewed = cluster.masters().contains(seen.host()) ? "upload" : "download";
        var all = flags(seen.host(), cluster);
        var flags = due.contains(SettingGroup.KUBELET_FLAGS) ? all : List.<String>of();
        var ops = new ArrayList<>(StoredKubeletFields.outdated(seen, fleet));
        // Adoption has copied these into kubeadm's file, which a failed change gets back. Here they would win.
        var outdated = inForce.stream()
                .filter(flag -> !flags.isEmpty() && !flags.contains(flag))
                .collect(Collectors.toMap(SettingLines::name, flag -> flag.substring(flag.indexOf('=') + 1)));
        var released = new ExtraArgs(seen).without(outdated);
        released.keySet().removeAll(cluster.system().files().keySet());
        released.forEach((path, text) -> ops.add(NeededOps.rewritten(seen, path, text)));
        // Of fields and flags that change together, a run that stopped at its end may leave one.
        ops.add(call.apply(due.contains(SettingGroup.KUBELET) ? renewed : "keep", flags)
                .partOf(call.apply(renewed, all)));
        if (due.contains(SettingGroup.KUBELET) && cluster.masters().contains(seen.host())) {
            ops.addAll(SharedResolver.afterUpload(seen, cluster));
        }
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
