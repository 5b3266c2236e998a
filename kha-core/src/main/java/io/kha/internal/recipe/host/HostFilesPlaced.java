package io.kha.internal.recipe.host;

import io.kha.Cluster;
import io.kha.ConfigFile;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.Kubeadm.Component;
import io.kha.Loss;
import io.kha.internal.nodes.Runtimes;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.pki.OwnEncryption;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.CopiedFiles;
import io.kha.internal.recipe.state.DefinedFiles;
import io.kha.internal.recipe.state.FilesInTurn;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.ContainerdConfig;
import io.kha.internal.render.HostFileReaders;
import io.kha.internal.render.SettingGroup;
import io.kha.internal.step.Destructive;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Reviewer;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Engine;
import io.kha.transport.FileState;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Writes the files that the definition gives to hosts. It takes over a file of others only with the content that it has. */
public final class HostFilesPlaced extends NamedStep implements Destructive, Reviewer {
    private final boolean inTurn;

    /** @param inTurn false in a restore, whose apiservers may need the definition's files to read the restored data */
    public HostFilesPlaced(boolean inTurn) {
        super(StepId.HOST_FILES, "the host has the definition's files");
        this.inTurn = inTurn;
    }

    public static List<Host> hosts(Cluster cluster) {
        return cluster.system().files().isEmpty() ? List.of() : cluster.hosts();
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Lists.concat(
                Roles.reads(),
                DefinedFiles.reads(HostFileReaders.files(scope.host(), scope.cluster())),
                FilesInTurn.reads(scope),
                OwnEncryption.reads(scope));
    }

    /** The files that are left to the restart of the control plane. One that does not run gets them now, because they may mend it. */
    private Set<String> later(Host host, Fleet fleet) {
        var cluster = fleet.cluster();
        var files = FilesInTurn.changed(host, fleet).keySet();
        var restarts =
                inTurn && (cluster.binaries().isPresent() || Release.of(cluster).isMaintained());
        return restarts && !files.isEmpty() && Apiservers.runs(host, fleet) ? files : Set.of();
    }

    @Override
    public List<Loss> losses(Seen seen, Fleet fleet) {
        return later(seen.host(), fleet).isEmpty() ? OwnEncryption.losses(id(), seen, fleet.cluster()) : List.of();
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var files = HostFileReaders.files(seen.host(), fleet.cluster());
        var noted = DefinedFiles.noted(seen);
        var changed = new ArrayList<String>();
        var foreign = new ArrayList<String>();
        var folders = new ArrayList<String>();
        files.forEach((path, file) -> {
            var has = seen.get(DefinedFiles.read(path, file));
            if (has.kind() == FileState.Kind.DIRECTORY) {
                folders.add(path);
            } else if (!has.sha256().equals(file.content().sha256())) {
                boolean writable = !has.exists() || noted.contains(path) || DefinedFiles.mayTakeOver(seen, path, file);
                (writable ? changed : foreign).add(path);
            }
        });
        if (!folders.isEmpty()) {
            return Decision.refused(
                    seen.host().name(),
                    "system.files has the path of a directory: " + String.join(", ", folders),
                    "end the path with the name of the file");
        }
        if (!foreign.isEmpty()) {
            return Reported.refused(
                    fleet,
                    seen.host().name(),
                    "kha would replace files that it did not write",
                    String.join(", ", foreign),
                    Remedies.of(
                            "choose another path in system.files, such as a drop-in file; or first apply the file with its current content, which kha then saves and later restores; or move the file away on the host, if nothing needs it"));
        }
        var later = later(seen.host(), fleet);
        var own = own(seen, fleet.cluster());
        own.keySet().removeAll(later);
        changed.removeAll(later);
        return Decision.of(
                "a file is missing or differs",
                Lists.concat(restarts(changed, seen, fleet.cluster()), DefinedFiles.placed(seen, fleet, own)));
    }

    @Override
    public Review review() {
        return new Review(Topic.FILES_OF_FLAGS, plan -> readableCopies(plan.fleet()));
    }

    /** Names the private copies that stay readable, because only their owner knows whether a narrower mode would break a reader. */
    private static List<Diagnostic> readableCopies(Fleet fleet) {
        var paths = new TreeSet<String>();
        for (var host : fleet.answering(hosts(fleet.cluster()))) {
            HostFileReaders.files(host, fleet.cluster()).forEach((path, file) -> {
                if (Known.orElse(() -> CopiedFiles.staysReadable(fleet.seen(host), path, file), false)) {
                    paths.add(path);
                }
            });
        }
        if (paths.isEmpty()) {
            return List.of();
        }
        var what = Diagnostics.of("all users can read these copied files on the hosts that already have them")
                .withDetail(": ", String.join(", ", paths))
                .withDetail(". ", "New hosts get them with mode 0600");
        return List.of(Reported.warning(fleet, "system.files", what, Remedies.of(Remedy.FILE_MODE)));
    }

    /** A containerd that runs gets its drop-ins from the steps that restart it, which take back what it refuses. */
    private static Map<String, ConfigFile> own(Seen seen, Cluster cluster) {
        var files = HostFileReaders.files(seen.host(), cluster);
        files.keySet()
                .removeIf(path -> ContainerdConfig.isDropIn(path)
                        && cluster.runtime().engine() == Engine.CONTAINERD
                        && Where.isNode(cluster, seen.host())
                        && seen.unit(Runtimes.unit(cluster.runtime())).isActive());
        return files;
    }

    /** Leaves the restarts to the steps that change settings. A unit from binaries needs no marker: it has the digests of its files. */
    private static List<Op> restarts(List<String> changed, Seen seen, Cluster cluster) {
        return Stream.of(Component.values())
                .filter(program -> cluster.binaries().isEmpty()
                        && Roles.isNode(seen)
                        && HostFileReaders.paths(cluster, seen.host(), program).stream()
                                .anyMatch(changed::contains))
                .map(program -> program == Component.KUBELET
                        ? SettingGroup.KUBELET_FLAGS
                        : SettingGroup.valueOf(program.name()))
                .map(group -> Unfinished.of(group).forChangedFile())
                .toList();
    }
}
