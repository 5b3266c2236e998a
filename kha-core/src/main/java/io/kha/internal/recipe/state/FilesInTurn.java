package io.kha.internal.recipe.state;

import io.kha.Cluster;
import io.kha.ConfigFile;
import io.kha.Host;
import io.kha.Kubeadm.Component;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.render.ControlPlaneFiles;
import io.kha.internal.render.HostFileReaders;
import io.kha.internal.render.SettingGroup;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The files of hosts that the control plane reads. A master gets another content with its restart, so a bad one reaches no other master. */
public final class FilesInTurn {
    private static final Read.File BEFORE = Read.file(Notes.FILES_BEFORE);

    private FilesInTurn() {}

    public static Map<String, ConfigFile> of(Host host, Cluster cluster) {
        var files = new TreeMap<>(cluster.system().files());
        files.keySet()
                .retainAll(ControlPlaneFiles.PROGRAMS.stream()
                        .flatMap(program -> HostFileReaders.paths(cluster, host, program).stream())
                        .collect(Collectors.toSet()));
        return files;
    }

    public static List<Read<?>> reads(Scope scope) {
        var files = of(scope.host(), scope.cluster());
        return Lists.concat(
                DefinedFiles.reads(files),
                files.isEmpty() ? List.of() : Apiservers.states(scope.host(), scope.cluster()),
                List.of(BEFORE));
    }

    /** Those that a master has with another content before the plan. */
    public static Map<String, ConfigFile> changed(Host host, Fleet fleet) {
        var now = fleet.advisory().seen(host);
        var files = of(host, fleet.cluster());
        files.entrySet().removeIf(file -> {
            var has = now.get(DefinedFiles.read(file.getKey(), file.getValue()));
            return !Roles.isMaster(now)
                    || !has.isFile()
                    || has.sha256().equals(file.getValue().content().sha256());
        });
        return files;
    }

    /** Writes them before a restart by kubeadm, with copies for its rollback. Those of an earlier attempt have what worked last. */
    public static List<Op> around(Op restart, Seen seen, Fleet fleet) {
        var now = fleet.advisory().seen(seen.host());
        var files = changed(seen.host(), fleet);
        var ops = new ArrayList<Op>();
        for (var path : files.keySet()) {
            var has = now.get(Read.secret(path));
            if (has.secret() != null && !now.file(BEFORE.path() + path).exists()) {
                ops.add(OriginalFiles.written(BEFORE.path() + path, has, has.secret(), fleet));
            }
        }
        if (HostFileReaders.paths(fleet.cluster(), seen.host(), Component.KUBELET).stream()
                .anyMatch(files::containsKey)) {
            ops.add(Unfinished.of(SettingGroup.KUBELET_FLAGS).forChangedFile());
        }
        ops.addAll(DefinedFiles.placed(seen, fleet, files));
        ops.add(restart);
        if (!files.isEmpty() || now.get(BEFORE).exists()) {
            ops.add(NeededOps.command(List.of("rm", "-rf", BEFORE.path()), Duration.ofMinutes(1), Map.of()));
        }
        return ops;
    }
}
