package io.kha.internal.recipe.node;

import io.kha.AptPrograms;
import io.kha.Cluster;
import io.kha.Programs;
import io.kha.internal.adoption.KubeletCommand;
import io.kha.internal.model.Charts;
import io.kha.internal.nodes.KubeletSkew;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.state.KeptPrograms;
import io.kha.internal.recipe.state.Machine;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.releases.Artifacts;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.HardenedFiles;
import io.kha.internal.render.KubeletUnit;
import io.kha.internal.render.UnitFiles;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Inventory;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.userfiles.ProgramFolder;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Content;
import io.kha.transport.Engine;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sends kubeadm, kubelet, kubectl, the CNI plugins and the kubelet's unit from the controller if they are missing or differ. */
public final class KubernetesFiles extends NamedStep {
    public static final String UNIT = "/etc/systemd/system/kubelet.service";

    public KubernetesFiles() {
        super(StepId.KUBERNETES_FILES, "the Kubernetes binaries are installed");
    }

    private static final Read.Command CRICTL = Read.command("crictl", "--version");

    /**
     * Whether the host must have its own crictl: up to 1.30 kubeadm's preflight fails without it (kubernetes/kubeadm#3064), and the
     * controller has none to send.
     */
    private static boolean wantsCrictl(Cluster cluster, Inventory inventory) {
        return Release.of(cluster).needsCrictl()
                && cluster.runtime().engine() != Engine.DOCKER
                && !inventory.programs().containsKey("crictl");
    }

    public static boolean sent(Cluster cluster) {
        return switch (cluster.programs()) {
            case Programs.Folder _, Programs.Archive _ -> true;
            case AptPrograms _, Programs.Present _ -> Artifacts.includeKubernetes(cluster);
        };
    }

    /** The path of each program on the host; the etcd steps send etcd's programs. */
    public static Map<String, String> places(Inventory inventory) {
        var places = new LinkedHashMap<String, String>();
        for (var name : new TreeSet<>(inventory.programs().keySet())) {
            if (name.startsWith("cni/")) {
                places.put(name, "/opt/cni/bin/" + name.substring(4));
            } else if (!name.startsWith("etcd") && !name.startsWith(Artifacts.RUNTIME) && !name.equals(Charts.HELM)) {
                places.put(name, "/usr/bin/" + name);
            }
        }
        return places;
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        if (!sent(scope.cluster())) {
            return List.of();
        }
        var reads = new ArrayList<Read<?>>(
                List.of(Read.text(UNIT), Read.text(UnitFiles.KUBEADM_DROP_IN), new Read.Unit("kubelet.service")));
        reads.addAll(Lists.concat(KeptPrograms.READS, KeptPrograms.KUBECTL, List.of(KeptPrograms.KUBEADM)));
        reads.addAll(Machine.reads(scope.inventory()));
        if (wantsCrictl(scope.cluster(), scope.inventory())) {
            reads.add(CRICTL);
        }
        if (scope.cluster().holdsVersion(scope.host())) {
            reads.add(KubernetesPresent.KUBELET);
        }
        reads.addAll(CalicoPlugins.reads(scope.cluster()));
        places(scope.inventory()).values().forEach(path -> reads.add(Read.file(path)));
        return List.copyOf(reads);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        if (!sent(fleet.cluster())) {
            return Decision.satisfied();
        }
        var programs = Machine.files(seen, fleet.inventory()).programs();
        var lacking = lacking(fleet);
        if (lacking.isPresent()) {
            return lacking.get();
        }
        if (KeptPrograms.on(seen, fleet.cluster())) {
            var kubectl = KeptPrograms.lacksKubectl(seen) ? programs.get("kubectl") : null;
            var sent = Lists.concat(
                    kubeadm(seen, fleet),
                    kubectl == null ? List.<Op>of() : NeededOps.file(seen, "/usr/bin/kubectl", "0755", kubectl));
            return Decision.of(
                    sent.isEmpty() ? "the kubelet would not start at boot" : "kubectl is missing or kubeadm too old",
                    Lists.concat(sent, NeededOps.enabled(seen, "kubelet.service")));
        }
        var upgrade = Roles.isNode(seen) && !kubelet(seen, fleet).isEmpty();
        var refusal = upgrade
                ? VersionSkew.refusal(seen, fleet, KubernetesPresent.version(seen.get(KubernetesPresent.KUBELET)))
                : Optional.<Decision>empty();
        if (refusal.isPresent()) {
            return refusal.get();
        }
        if (wantsCrictl(fleet.cluster(), fleet.inventory())
                && (!Roles.isNode(seen) || Pending.moveToContainerd(seen, fleet.cluster()))
                && seen.get(CRICTL).exit() == CommandAnswer.NO_PROGRAM) {
            return Reported.refused(
                    fleet,
                    seen.host().name(),
                    "the host has no crictl, which kubeadm " + fleet.cluster().kubernetes() + " needs, and "
                            + fleet.cluster().programs() + " has none to send",
                    Remedies.of("install crictl on the host (Debian's package cri-tools)")
                            .orAfter(
                                    ", ",
                                    "or let kha send it: ",
                                    Remedy.PROGRAMS_FOLDER,
                                    " with a directory that has crictl next to kubeadm"));
        }
        var ops = new ArrayList<Op>();
        places(fleet.inventory()).forEach((name, path) -> {
            var program = programs.get(name);
            var waits = upgrade && name.equals("kubelet"); // until the node is drained
            if (program != null && !waits && !CalicoPlugins.has(seen, fleet.cluster(), name, path)) {
                ops.addAll(NeededOps.file(seen, path, "0755", program));
            }
        });
        var before = ops.size();
        var mode = HardenedFiles.mode(fleet.cluster());
        ops.addAll(NeededOps.file(seen, UNIT, mode, Content.of(KubeletUnit.unit())));
        if (Release.of(fleet.cluster()).joins()) {
            ops.addAll(extraArgsKept(seen));
            ops.addAll(NeededOps.file(seen, UnitFiles.KUBEADM_DROP_IN, mode, Content.of(KubeletUnit.dropIn())));
        }
        if (ops.size() > before || seen.unit("kubelet.service").needsReload()) {
            ops.add(new Op.Unit("kubelet.service", Op.Unit.Action.RELOAD));
        }
        ops.addAll(NeededOps.enabled(seen, "kubelet.service"));
        return Decision.of("binaries are missing or not at the defined version", ops);
    }

    /** kha's drop-in replaces an adopted node's, which may set flags, or read /etc/sysconfig/kubelet as the RPMs' does. */
    private static List<Op> extraArgsKept(Seen seen) {
        if (!KubeletSkew.wasAdopted(seen)
                || seen.get(Read.text(Names.INSTALLERS_DROP_IN)).exists()) {
            return List.of();
        }
        var lines = Stream.of("/etc/", "/usr/lib/", "/lib/")
                .map(folder -> seen.text(UnitFiles.KUBEADM_DROP_IN.replace("/etc/", folder)))
                .filter(text -> !text.isEmpty())
                .limit(1)
                .flatMap(text -> KubeletCommand.joined(text).lines())
                .map(String::strip)
                .filter(line -> line.startsWith("Environment"))
                .filter(line -> KubeletUnit.dropIn().lines().noneMatch(line::equals))
                .map(line -> line + "\n")
                .collect(Collectors.joining());
        return lines.isEmpty() ? List.of() : NeededOps.text(seen, Names.INSTALLERS_DROP_IN, "[Service]\n" + lines);
    }

    /** Refuses a folder or an archive without a program that the cluster needs. */
    public static Optional<Decision> lacking(Fleet fleet) {
        var source = fleet.cluster().programs();
        return ProgramFolder.needed(fleet.cluster().binaries(), fleet.cluster().serviceProxy()).stream()
                .filter(name ->
                        sent(fleet.cluster()) && !fleet.inventory().programs().containsKey(name))
                .findFirst()
                .map(name -> Decision.refused(
                        "programs",
                        name + " is not in " + (source instanceof Programs.Archive archive ? archive.path() : source),
                        "provide a directory or archive that contains this binary"));
    }

    /** Replaces the host's kubeadm if kha sends another. */
    public static List<Op> kubeadm(Seen seen, Fleet fleet) {
        var ours = Machine.files(seen, fleet.inventory()).programs().get("kubeadm");
        var cluster = fleet.cluster();
        return ours == null || (KeptPrograms.on(seen, cluster) && !KeptPrograms.lacksKubeadm(seen, cluster))
                ? List.of()
                : NeededOps.file(seen, "/usr/bin/kubeadm", "0755", ours);
    }

    /** Replaces the host's kubelet if kha sends another. */
    public static List<Op> kubelet(Seen seen, Fleet fleet) {
        var ours = Machine.files(seen, fleet.inventory()).programs().get("kubelet");
        var path = "/usr/bin/kubelet";
        return ours == null
                        || !seen.file(path).isFile()
                        || seen.file(path).sha256().equals(ours.sha256())
                        || KeptPrograms.on(seen, fleet.cluster())
                ? List.of()
                : NeededOps.file(seen, path, "0755", ours);
    }
}
