package io.kha.internal.recipe.runtime;

import io.kha.Diagnostic;
import io.kha.internal.recipe.base.Distribution;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.render.ContainerdConfig;
import io.kha.internal.render.TomlText;
import io.kha.internal.step.Reviewer;
import io.kha.step.Seen;
import io.kha.transport.FileState;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Names runtimes whose programs a host lacks, and those that a plan takes away. containerd itself starts in both cases. */
final class FurtherRuntimes {
    private FurtherRuntimes() {}

    /** Where a runtime's program may be. containerd makes a shim's name of the last two words of its type. */
    static List<Read.File> places(String runtime) {
        var shim = runtime.replaceFirst(".*\\.([^.]+)\\.([^.]+)$", "/containerd-shim-$1-$2");
        return runtime.startsWith("/")
                ? List.of(Read.file(runtime))
                : Stream.of("/usr/local/bin", "/usr/local/sbin", "/usr/bin", "/usr/sbin", "/opt/containerd/bin")
                        .map(folder -> Read.file(folder + shim))
                        .toList();
    }

    static List<Diagnostic> problems(Reviewer.Draft plan) {
        return ContainerdSet.hosts(plan.fleet().cluster()).stream()
                .filter(host -> !plan.fleet().leavesEdits(host))
                .flatMap(host ->
                        Known.orElse(() -> problems(plan.fleet().seen(host), plan), List.<Diagnostic>of()).stream())
                .toList();
    }

    private static List<Diagnostic> problems(Seen seen, Reviewer.Draft plan) {
        var cluster = plan.fleet().cluster();
        var settings = ContainerdFile.settings(seen, cluster);
        boolean isNode = seen.get(Roles.KUBELET).exists();
        boolean installs = !Distribution.of(seen).missing(seen, cluster).isEmpty();
        var all = new ArrayList<Diagnostic>();
        settings.runtimes().forEach((name, what) -> {
            if ((!isNode && what.matches(".*/runc|io\\.containerd\\.runc\\.v2")) // these come with containerd
                    || places(what).stream()
                            .anyMatch(file -> cluster.system().files().containsKey(file.path())
                                    || (seen.get(file).exists()
                                            && seen.get(file).kind() != FileState.Kind.DIRECTORY))) {
                return;
            }
            boolean isDefault = name.equals(settings.defaultRuntime().orElse(""));
            // A shim may be elsewhere in the PATH of containerd's unit.
            all.add(Diagnostic.of(
                    isDefault && !installs && what.startsWith("/")
                            ? Diagnostic.Severity.ERROR
                            : Diagnostic.Severity.WARNING,
                    seen.host().name(),
                    "the runtime " + name + " lacks its binary "
                            + places(what).getFirst().path()
                            + (installs ? "; unless a package of this plan brings it, " : ", so ")
                            + (isDefault ? "no new pod starts" : "pods of its RuntimeClass do not start"),
                    "correct system.containerd.runtimes, or install the binary, for example by system.packages"));
        });
        new TomlText(isNode ? seen.text(ContainerdConfig.PATH) : "")
                .added().stream()
                        .filter(key -> key.indexOf("runtime_type") > 0)
                        .map(key -> key.get(key.indexOf("runtime_type") - 1))
                        .filter(name ->
                                !name.equals("runc") && !settings.runtimes().containsKey(name))
                        .distinct()
                        .forEach(name -> all.add(Diagnostic.warning(
                                seen.host().name(),
                                "containerd loses the runtime " + name
                                        + ", so pods of its RuntimeClass will not start again",
                                "if pods still need it, keep it in system.containerd.runtimes")));
        return all;
    }
}
