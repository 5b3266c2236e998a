package io.kha.internal.recipe.settings;

import io.kha.Cluster;
import io.kha.ConfigFile;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.Kubeadm.Component;
import io.kha.internal.adoption.StaticPod;
import io.kha.internal.recipe.base.NamedCheck;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.DefinedFiles;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.ControlPlaneFiles;
import io.kha.internal.render.Patches;
import io.kha.internal.render.UnitFiles;
import io.kha.internal.render.UnitProgram;
import io.kha.internal.step.ClassifyingCheck;
import io.kha.internal.step.Finding;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;

/** {@code settings/files}: hosts have the definition's files, and the control plane is started with them and with the patches. */
public final class DefinedFilesCheck extends NamedCheck implements ClassifyingCheck {
    public DefinedFilesCheck() {
        super(StepId.SETTINGS_FILES.id(), DefinedFilesCheck::checked);
    }

    private static List<Host> checked(Cluster cluster) {
        return cluster.hosts().stream()
                .filter(host -> !DefinedFiles.of(host, cluster).isEmpty()
                        || (cluster.masters().contains(host)
                                && cluster.kubeadm().oidc().isPresent()))
                .toList();
    }

    /** The file with a program's flags. */
    private static Read.File start(Component program, Cluster cluster) {
        var unit = UnitProgram.valueOf(program.name());
        return cluster.binaries().isPresent()
                ? Read.text(UnitFiles.flagFile(unit, cluster))
                : Apiservers.manifest(unit.toString());
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Lists.concat(
                DefinedFiles.reads(DefinedFiles.of(scope.host(), scope.cluster())),
                Patches.TARGETS.stream().map(Apiservers::manifest).toList(),
                ControlPlaneFiles.PROGRAMS.stream()
                        .map(program -> start(program, scope.cluster()))
                        .toList());
    }

    @Override
    public List<Finding> classified(Fleet fleet) {
        var cluster = fleet.cluster();
        var findings = new ArrayList<Diagnostic>();
        for (var host : fleet.answering(List.copyOf(hosts(cluster)))) {
            var seen = fleet.seen(host);
            DefinedFiles.of(host, cluster).forEach((path, file) -> {
                if (!DefinedFiles.has(seen, path, file)) {
                    findings.add(error(
                            fleet,
                            host.name(),
                            path + difference(seen, path, file),
                            Remedy.APPLY.as("apply the definition")));
                }
            });
            if (cluster.masters().contains(host)) {
                ControlPlaneFiles.PROGRAMS.stream()
                        .filter(program -> !hasItsFiles(program, seen, cluster))
                        .forEach(program -> findings.add(error(
                                fleet,
                                host.name(),
                                UnitProgram.valueOf(program.name())
                                        + " is not started with the definition's configuration files and the flags that point to them",
                                Remedy.APPLY
                                        .as("apply the definition")
                                        .or("if the plan has no changes, revert the manual edits in "
                                                + start(program, cluster).path()))));
                Patches.TARGETS.stream()
                        .filter(pod -> Patches.differ(
                                seen.text(Apiservers.manifest(pod).path()), cluster, pod))
                        .forEach(pod -> findings.add(error(
                                fleet,
                                host.name(),
                                "the manifest of " + pod + " was not written with the definition's patches",
                                Remedy.APPLY.as("apply the definition"))));
            }
        }
        return Finding.differences(findings);
    }

    private static String difference(Seen seen, String path, ConfigFile file) {
        if (!seen.get(DefinedFiles.read(path, file)).exists()) {
            return " is missing";
        }
        return DefinedFiles.differsInLineEndings(seen, path, file)
                ? " differs from the definition only in its CRLF line endings"
                : " differs from the definition in its content, mode or owner";
    }

    private static boolean hasItsFiles(Component program, Seen seen, Cluster cluster) {
        var flags = ControlPlaneFiles.flags(cluster, program).entrySet();
        if (cluster.binaries().isPresent()) {
            var text = seen.text(start(program, cluster).path());
            return flags.stream()
                    .allMatch(flag ->
                            UnitFiles.has(text, ControlPlaneFiles.resolved("--" + flag, cluster, program), cluster));
        }
        var pod = StaticPod.of(seen, UnitProgram.valueOf(program.name()).toString());
        var folder = ControlPlaneFiles.folder(cluster, program);
        return pod.flags().entrySet().containsAll(flags)
                && (folder.isEmpty() || folder.equals(pod.hostPath(ControlPlaneFiles.seenAt(program))));
    }
}
