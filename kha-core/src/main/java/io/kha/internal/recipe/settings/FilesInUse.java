package io.kha.internal.recipe.settings;

import io.kha.Kubeadm.Component;
import io.kha.internal.adoption.Neighbours;
import io.kha.internal.adoption.StaticPod;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.host.RepositoriesPlaced;
import io.kha.internal.recipe.kubeadm.SettingNotes;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.render.ControlPlaneFiles;
import io.kha.internal.render.HostFileReaders;
import io.kha.internal.render.Patches;
import io.kha.internal.render.SettingGroup;
import io.kha.internal.render.UnitProgram;
import io.kha.internal.step.Fleet;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds what still names a file of a host: the definition, or a program that the plan does not restart. */
record FilesInUse(Seen seen, Fleet fleet) {
    static final Map<SettingGroup, Read.File> OF_KUBELET = Collections.unmodifiableMap(new TreeMap<>(Map.of(
            SettingGroup.KUBELET, Read.text("/var/lib/kubelet/config.yaml"),
            SettingGroup.KUBELET_FLAGS, Read.text("/var/lib/kubelet/kubeadm-flags.env"))));

    private static final Pattern PATH = Pattern.compile("(?<![\\w./])/[\\w./@+-]+");

    /** What names a path, in words; empty if nothing does. */
    Optional<String> user(String path) {
        var cluster = fleet.cluster();
        var named = new TreeMap<String, Stream<String>>();
        for (var program : Component.values()) {
            if (HostFileReaders.runs(cluster, seen.host(), program)) {
                defined(program, named);
                if (cluster.binaries().isEmpty()) { // a unit has only the definition's flags
                    named.put("the running " + UnitProgram.valueOf(program.name()), running(program, path));
                }
            }
        }
        if (cluster.etcdMembers().contains(seen.host())) {
            cluster.etcd().extraArgs().forEach((flag, value) -> named.put("etcd's flag " + flag, paths(value)));
        }
        if (Where.isNode(cluster, seen.host())) {
            named.put(
                    "a runtime of system.containerd",
                    cluster.node(seen.host()).system().containerd().runtimes().values().stream());
            Neighbours.of(fleet.advisory().seen(seen.host()))
                    .using(path)
                    .forEach(pod -> named.put("the static pod " + pod, Stream.of(path)));
        }
        if (cluster.masters().contains(seen.host())) {
            named.put(
                    "a file or patch of the control plane",
                    ControlPlaneFiles.all(cluster).values().stream()
                            .flatMap(file -> paths(new String(file.content().inline(), StandardCharsets.UTF_8)
                                    .replaceAll("(?m)^\\s*#.*", ""))));
        }
        named.put("a repository of system.repositories", RepositoriesPlaced.keyFiles(cluster));
        return named.entrySet().stream()
                .filter(user -> user.getValue().anyMatch(path::equals))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    private static Stream<String> paths(String text) {
        return PATH.matcher(text).results().map(MatchResult::group);
    }

    private void defined(Component program, Map<String, Stream<String>> named) {
        var cluster = fleet.cluster();
        var node = cluster.node(seen.host());
        var its = UnitProgram.valueOf(program.name()) + "'s ";
        (program == Component.KUBELET ? node.kubeletArgs() : cluster.kubeadm().extraArgs(program))
                .forEach((flag, value) -> named.put(
                        its + "flag " + flag,
                        paths(value).map(path -> HostFileReaders.onHost(path, cluster, program))));
        cluster.kubeadm()
                .extraVolumes(program)
                .forEach(volume -> named.put(its + "volume " + volume.mountPath(), Stream.of(volume.hostPath())));
        if (program == Component.KUBELET) {
            node.kubelet().forEach((field, value) -> named.put(its + "field " + field, paths(String.valueOf(value))));
        }
    }

    /** The paths that a program of kubeadm is started with, as after an edit by hand. A plan does not foresee the files that kubeadm writes. */
    private Stream<String> running(Component program, String path) {
        var now = fleet.advisory().seen(seen.host());
        if (program == Component.KUBELET) {
            return OF_KUBELET.entrySet().stream()
                    .flatMap(file -> paths(now.text(file.getValue().path()))
                            .filter(each -> each.equals(path) && !isSetAnew(file.getKey(), now)));
        }
        var name = UnitProgram.valueOf(program.name()).toString();
        var manifest = now.text(Apiservers.manifest(name).path());
        var pod = StaticPod.of(now, name);
        return Stream.concat(
                        paths(manifest),
                        pod.flags().values().stream().flatMap(FilesInUse::paths).map(pod::onHost))
                .filter(each -> each.equals(path)
                        && !Patches.differ(manifest, fleet.cluster(), name)
                        && !isSetAnew(SettingGroup.valueOf(program.name()), now));
    }

    private boolean isSetAnew(SettingGroup group, Seen now) {
        var note = SettingNotes.path(group);
        return now.get(Unfinished.of(group).read()).exists() || !seen.text(note).equals(now.text(note));
    }
}
