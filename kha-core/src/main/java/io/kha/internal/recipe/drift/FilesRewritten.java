package io.kha.internal.recipe.drift;

import io.kha.Cluster;
import io.kha.Kubeadm;
import io.kha.internal.adoption.StaticPod;
import io.kha.internal.nodes.Runtimes;
import io.kha.internal.objects.LiveObjects;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.EtcdFolder;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.certificates.KubeadmExpired;
import io.kha.internal.recipe.certificates.NodeBack;
import io.kha.internal.recipe.components.KubeletCertificates;
import io.kha.internal.recipe.components.StaticPods;
import io.kha.internal.recipe.etcdmember.EtcdData;
import io.kha.internal.recipe.etcdmember.StackedEtcd;
import io.kha.internal.recipe.kubeadm.SettingNotes;
import io.kha.internal.recipe.node.KubernetesPresent;
import io.kha.internal.recipe.pki.CaFiles;
import io.kha.internal.recipe.settings.FixedSettings;
import io.kha.internal.recipe.settings.SettingsStep;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.recipe.state.RotationNote;
import io.kha.internal.recipe.upgrade.ControlPlaneUpgraded;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.ContainerdConfig;
import io.kha.internal.render.EncryptionConfig;
import io.kha.internal.render.HardenedFiles;
import io.kha.internal.render.KubeadmDocuments;
import io.kha.internal.render.SettingGroup;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Matches;
import io.kha.internal.util.YamlTrees;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Engine;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes a node's lost {@link NodeFile}s again. It needs no API, and works on all hosts at once, because etcd's members need each other. */
public final class FilesRewritten extends NamedStep implements MaintenanceStep {
    private static final Pattern ETCD_MINOR = Pattern.compile("image: \\S*etcd:v?(\\d+\\.\\d+)");

    private final boolean restoring;

    /** @param restoring whether etcd's data is about to be replaced, so that it may be missing */
    public FilesRewritten(boolean restoring) {
        super(StepId.NODE_REWRITTEN, "the node has all files of kubeadm");
        this.restoring = restoring;
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads = Lists.concat(
                LostFiles.READS, new Credentials().reads(scope), List.of(Read.file(StaticPods.INSTANCE_CONFIG)));
        return scope.cluster().holdsVersion(scope.host()) ? Lists.with(reads, KubernetesPresent.KUBELET) : reads;
    }

    /** Without those that other steps write. */
    private List<NodeFile> lost(Seen seen, Fleet fleet) {
        var now = fleet.advisory().seen(seen.host());
        var lost = LostFiles.on(now, fleet.cluster());
        LiveObjects.ask(lost.stream().map(file -> Read.file(file.path())).toList(), now);
        return lost.stream()
                .filter(file -> file.kind() != NodeFile.Kind.SHARED
                        && seen.file(file.path()).equals(now.file(file.path())))
                .filter(file -> !(file.path().equals(NodeFile.CLIENT)
                        && now.file(file.path()).exists()))
                .filter(file -> !(restoring && file.name().equals("etcd") && !EtcdData.exists(now, fleet.cluster())))
                .toList();
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var lost = Roles.isNode(seen) || Roles.hasControlPlane(seen) ? lost(seen, fleet) : List.<NodeFile>of();
        if (lost.isEmpty()) {
            return Decision.satisfied();
        }
        var now = fleet.advisory();
        var ops = new ArrayList<>(List.of(NodeBack.AWAITED.begin()));
        var phases = new LinkedHashSet<String>();
        for (var file : lost) {
            var refusal = refusal(file, restoring, now.seen(seen.host()), now);
            if (refusal.isPresent()) {
                return refusal.get();
            } else if (file.kind() == NodeFile.Kind.KUBELET) {
                ops.addAll(ofKubelet(file.path(), seen, fleet));
            } else if (file.name().equals("etcd") && etcdLagsOrLeads(now.seen(seen.host()), now)) {
                ops.add(kubeadm(now.seen(seen.host()), forEtcd(now.seen(seen.host()), now))
                        .with(List.of(file.path()))
                        .attached(Duration.ofMinutes(5), ApiLists.disturbedAnd(List.of())));
            } else {
                phases.add(file.path().replaceFirst("\\.key$", ".crt"));
            }
        }
        ops.addAll(KubeadmExpired.beforeWriting(phases, seen, fleet));
        if (!phases.isEmpty()) {
            ops.addAll(RotationNote.beforeSigning(seen, fleet.cluster()));
        }
        var script = phases.isEmpty()
                ? HostScript.of("write-again").restarting(seen.host(), fleet.cluster())
                : kubeadm(now.seen(seen.host()), running(now.seen(seen.host()), now));
        var changed = phases.contains(Roles.ADMIN.path()) ? List.of(Roles.ADMIN) : List.<Read.File>of();
        ops.add(script.with(phases).attached(Duration.ofMinutes(5), ApiLists.disturbedAnd(changed)));
        return Decision.change(
                "missing or damaged: " + lost.stream().map(NodeFile::path).collect(Collectors.joining(", ")), ops);
    }

    private static HostScript kubeadm(Seen seen, Cluster cluster) {
        return SettingsStep.script("write-again", seen, cluster)
                .defining("has_data", List.of("compgen", "-G", EtcdFolder.path(cluster) + "/wal/*.wal"));
    }

    /** The definition with the version that the master runs: a repair must not upgrade it. */
    private static Cluster running(Seen seen, Fleet fleet) {
        var cluster = RotationNote.withSigner(seen, fleet);
        var version = Pending.imageVersions(seen)
                .findFirst()
                .orElseGet(() -> LostFiles.kubelet(seen, cluster).version().toString());
        return version.equals(cluster.kubernetes().toString()) ? cluster : cluster.with(c -> c.kubernetes(version));
    }

    /** Whether a plan refuses to write a lost file, because the definition changes its settings. */
    static boolean needsFormerSettings(NodeFile file, Seen seen, Fleet fleet) {
        var flags = fleet.cluster().kubeadm().extraArgs(Kubeadm.Component.APISERVER);
        boolean encrypts = file.path().equals(Apiservers.MANIFEST.path()) && flags.containsKey(EncryptionConfig.FLAG);
        return hasPendingSettings(file, seen, fleet) && !(encrypts && onlyEtcdShowsEncryption(seen, fleet));
    }

    /** A repair has no roll back, so it must not be the first to try new settings. */
    private static boolean hasPendingSettings(NodeFile file, Seen seen, Fleet fleet) {
        return Stream.of(SettingGroup.values())
                .filter(group -> file.name().equals("kube-" + group)
                        || (group == SettingGroup.ENDPOINT && file.kind() == NodeFile.Kind.KUBECONFIG))
                .filter(group -> masters(fleet)
                        .noneMatch(other -> SettingNotes.inForce(group, other, fleet)
                                .equals(Optional.of(SettingNotes.wanted(fleet).lines(group)))))
                .anyMatch(group -> SettingNotes.inForce(group, seen, fleet)
                        .filter(lines -> !revocable(lines, fleet)
                                .equals(revocable(SettingNotes.wanted(group, seen.host(), fleet), fleet)))
                        .isPresent());
    }

    /** Once a master has the keys, no definition without encryption is accepted. */
    private static Set<String> revocable(Set<String> lines, Fleet fleet) {
        return lines.stream()
                .filter(line -> !line.contains(EncryptionConfig.PATH)
                        || masters(fleet)
                                .noneMatch(it -> it.file(EncryptionConfig.PATH).exists()))
                .collect(Collectors.toSet());
    }

    /** Whether somebody has turned encryption on by hand, in manifests that are all lost. */
    private static boolean onlyEtcdShowsEncryption(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var inForce = SettingNotes.inForce(SettingGroup.APISERVER, seen, fleet)
                .orElseGet(() -> SettingNotes.wanted(SettingGroup.APISERVER, seen.host(), fleet));
        var search = new Read.Command(
                List.of(
                        "grep",
                        "-raqE",
                        "k8s:enc:(aescbc|aesgcm|secretbox|kms):v[12]:",
                        EtcdFolder.path(cluster) + "/snap"),
                Duration.ofMinutes(2),
                true);
        return inForce.stream().noneMatch(line -> line.contains(EncryptionConfig.FLAG))
                && masters(fleet)
                        .allMatch(
                                it -> StaticPod.of(it, "kube-apiserver").flags().isEmpty())
                && fleet.answering(cluster.etcdMembers()).stream()
                        .anyMatch(it -> fleet.seen(it).get(search).ok());
    }

    /** kubeadm upgrades etcd first, so the data may be of either minor version. Only the newer etcd reads both. */
    private static boolean upgradesEtcd(Seen seen, Fleet fleet) {
        return ControlPlaneUpgraded.kubeadmHasStarted(seen)
                && (!Release.of(fleet.cluster()).isKnown()
                        || StackedEtcd.version(fleet.cluster())
                                .isGreaterThan(StackedEtcd.version(running(seen, fleet))));
    }

    /** The definition with the version whose etcd may open the master's data. */
    private static Cluster forEtcd(Seen seen, Fleet fleet) {
        var running = running(seen, fleet);
        // New settings can bring the next version's manifests before the Raft snapshot that its etcd needs.
        if (seen.get(Pending.UPGRADE.read()).exists() && !ControlPlaneUpgraded.kubeadmHasStarted(seen)) {
            return running.with(
                    c -> c.kubernetes(LostFiles.kubelet(seen, running).version().toString()));
        }
        return upgradesEtcd(seen, fleet) ? fleet.cluster() : running;
    }

    private static boolean etcdLagsOrLeads(Seen seen, Fleet fleet) {
        return !forEtcd(seen, fleet).kubernetes().equals(running(seen, fleet).kubernetes());
    }

    /** Whether a master's etcd has a minor version that neither its Kubernetes nor its upgrade brings. */
    private static boolean hasOtherEtcd(Seen master, Fleet fleet) {
        return Matches.of(ETCD_MINOR, master.text(StackedEtcd.MANIFEST.path()))
                .anyMatch(it -> Stream.of(running(master, fleet), forEtcd(master, fleet))
                        .noneMatch(known -> Release.of(known).mayStack(it)));
    }

    private static Stream<Seen> masters(Fleet fleet) {
        return Apiservers.existing(fleet).stream().map(fleet::seen);
    }

    static Optional<Decision> refusal(NodeFile file, boolean restoring, Seen seen, Fleet fleet) {
        var host = seen.host().name();
        var cluster = fleet.cluster();
        var moved = LostFiles.moved(file, seen, fleet);
        if (moved.isPresent()) {
            return moved.map(it -> Reported.refused(fleet, host, it.sentence(), it.remedy()));
        }
        var copy = Remedies.manual("copy the file from another master, put this host's name and address into it, and ")
                .on(host)
                .and(Remedy.RETRY);
        BiFunction<String, Remedies, Optional<Decision>> refused =
                (why, it) -> Optional.of(Reported.refused(fleet, host, file.path() + " is missing, and " + why, it));
        if (file.path().equals(Apiservers.MANIFEST.path()) && onlyEtcdShowsEncryption(seen, fleet)) {
            // The flag is new to the definition, but not to the cluster, so it is no pending setting.
            if (!cluster.kubeadm().extraArgs(Kubeadm.Component.APISERVER).containsKey(EncryptionConfig.FLAG)) {
                return refused.apply(
                        "with a regenerated manifest the apiserver could not read Secrets, because etcd's database has encrypted values",
                        Remedies.set("kubeadm.extraArgs")
                                .and(Remedy.EXTRA_VOLUMES)
                                .as("add --" + EncryptionConfig.FLAG
                                        + " with the file that the apiserver used, and its volume, to the definition;"
                                        + " or put a copy of the manifest back"));
            }
        } else if (!restoring && hasPendingSettings(file, seen, fleet)) {
            var what = file.path() + " is missing, and the definition changes its settings";
            return Optional.of(Reported.refused(fleet, host, what, Remedies.of("first ", Remedy.WITHOUT_CHANGE)));
        }
        if (file.kind() == NodeFile.Kind.MANIFEST
                && !file.name().equals("etcd")
                && Pending.imageVersions(seen).findAny().isEmpty()
                && masters(fleet)
                        .flatMap(Pending::imageVersions)
                        .anyMatch(it ->
                                !it.equals(running(seen, fleet).kubernetes().toString()))) {
            return refused.apply(
                    "an upgrade has not finished, so its version is unknown",
                    copy.and(
                            "; or take it from kubeadm's newest directory in /etc/kubernetes/tmp, if that has the version that ran last"));
        }
        if (file.name().equals("etcd")) {
            // Without its data, the member of a new manifest would found an empty cluster.
            var trouble = EtcdData.troubleAtStart(seen, fleet);
            if (trouble.isPresent()) {
                return Optional.of(trouble.get());
            }
            var minor = Release.of(forEtcd(seen, fleet)).stackedEtcd();
            if (masters(fleet).anyMatch(it -> hasOtherEtcd(it, fleet))) {
                return refused.apply(
                        "kubeadm would write it with etcd " + minor + ", which another member does not run", copy);
            }
        }
        if (file.path().equals(Apiservers.MANIFEST.path())
                && !KubeadmDocuments.flags(cluster, seen.host(), Kubeadm.Component.APISERVER)
                        .containsKey(EncryptionConfig.FLAG)
                && masters(fleet)
                        .anyMatch(it -> StaticPod.of(it, file.name()).flags().containsKey(EncryptionConfig.FLAG))) {
            return refused.apply(
                    "with a regenerated manifest the apiserver could not read Secrets, because the definition lacks --"
                            + EncryptionConfig.FLAG,
                    copy);
        }
        if (file.path().equals(Apiservers.MANIFEST.path())
                && FixedSettings.undefinedPrefix(fleet).isPresent()) {
            return refused.apply(
                    "with a regenerated manifest the apiserver would find no objects, because the definition lacks "
                            + FixedSettings.PREFIX,
                    copy);
        }
        return Optional.empty();
    }

    private static Optional<String> otherConfig(Fleet fleet) {
        return fleet.answering(Where.nodes(fleet.cluster())).stream()
                .map(fleet.advisory()::seen)
                .filter(node ->
                        Roles.isNode(node) && LostFiles.listed(node, "whole").contains(NodeFile.CONFIG))
                .map(node -> node.text(NodeFile.CONFIG))
                .filter(text -> !YamlTrees.ifReadable(text).isEmpty())
                .findFirst();
    }

    private List<Op> ofKubelet(String path, Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var mode = HardenedFiles.mode(cluster);
        return switch (path) {
            // Another node's file gets the kubelet going. Then the step for its settings has kubeadm write this host's.
            case NodeFile.CONFIG ->
                List.of(
                        Unfinished.of(SettingGroup.KUBELET).forChangedFile(),
                        NeededOps.written(
                                path,
                                mode,
                                Content.of(new BorrowedConfig(seen, fleet.advisory(), !restoring)
                                        .from(otherConfig(fleet)))));
            case NodeFile.FLAGS -> List.of(NeededOps.written(path, mode, Content.of(flags(seen, cluster))));
            case NodeFile.CA -> List.of(NeededOps.written(path, mode, CaFiles.CLUSTER.trusted(fleet)));
            case NodeFile.CLIENT ->
                List.of(
                        KubeletCertificates.client(seen.host(), fleet),
                        HostScript.of("renew-kubelet", "client")
                                .restarting(seen.host(), cluster)
                                .attached(Duration.ofMinutes(3), Map.of()));
            default -> List.of(StaticPods.instanceConfig(cluster));
        };
    }

    /** Only init and join write this file, and their phases do not run on a worker that has joined. */
    private static String flags(Seen seen, Cluster cluster) {
        var kubelet = LostFiles.kubelet(seen, cluster);
        var flags = new TreeMap<>(Map.of("hostname-override", seen.host().name()));
        if (cluster.runtime().engine() == Engine.DOCKER || Pending.moveToContainerd(seen, cluster)) {
            flags.put("network-plugin", "cni");
            flags.put("pod-infra-container-image", ContainerdConfig.sandbox(cluster, List.of()));
        } else if (!kubelet.writesInstanceConfig()) {
            flags.put("container-runtime-endpoint", Runtimes.criSocket(cluster.runtime(), kubelet.version()));
            if (!kubelet.version().atLeast(1, 24)) {
                flags.put("container-runtime", "remote");
            }
        }
        flags.putAll(KubeadmDocuments.flags(cluster, seen.host(), Kubeadm.Component.KUBELET));
        return flags.entrySet().stream()
                .map(flag -> ("--" + flag).replaceAll("[\"\\\\]", "\\\\$0"))
                .collect(Collectors.joining(" ", "KUBELET_KUBEADM_ARGS=\"", "\"\n"));
    }
}
