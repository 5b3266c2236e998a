package io.kha.internal.recipe.binaries;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Programs;
import io.kha.internal.recipe.base.Distribution;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.OsRelease;
import io.kha.internal.recipe.node.CalicoPlugins;
import io.kha.internal.recipe.node.KubernetesFiles;
import io.kha.internal.recipe.node.VersionSkew;
import io.kha.internal.recipe.state.Machine;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.UnitProgram;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Inventory;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Brings a node the programs of a cluster from binaries. New versions lie beside the running ones, so no restart upgrades by chance. */
public final class ProgramsPlaced extends NamedStep {
    /** SELinux lets systemd start what is beneath a folder {@code bin} in {@code /opt}. */
    static final String FOLDER = "/opt/kubernetes/bin/";

    private static final Pattern STARTED = Pattern.compile("(?m)^ExecStart=(\\S+)");

    public ProgramsPlaced() {
        super(StepId.BINARIES_PROGRAMS, "the Kubernetes binaries are installed");
    }

    /** The program's file on its hosts. */
    public static String path(UnitProgram program, Cluster cluster, Inventory inventory) {
        var sent = inventory.programs().get(program.toString());
        return sent == null
                ? "/usr/bin/" + program
                : FOLDER + program.version(cluster) + "-" + sent.sha256().substring(0, 8) + "/" + program;
    }

    /** The same on a host that has been read: a held worker goes on with the file that its unit names. */
    public static String path(UnitProgram program, Seen seen, Cluster cluster, Inventory inventory) {
        return Pending.heldVersion(program, seen, cluster)
                .flatMap(_ ->
                        STARTED.matcher(seen.text(program.unitPath())).results().findFirst())
                .map(found -> found.group(1))
                .orElseGet(() -> path(program, cluster, Machine.files(seen, inventory)));
    }

    private static Map<String, String> places(Host host, Cluster cluster, Inventory inventory) {
        var places = KubernetesFiles.places(inventory);
        for (var program : UnitProgram.values()) {
            if (places.remove(program.toString()) != null
                    && program.hosts(cluster).contains(host)) {
                places.put(program.toString(), path(program, cluster, inventory));
            }
        }
        return places;
    }

    private static List<String> packages(Cluster cluster) {
        return cluster.binaries().orElseThrow().packages();
    }

    /** The programs that have to be there already. */
    private static Stream<String> present(Host host, Cluster cluster) {
        return cluster.programs() instanceof Programs.Present
                ? Stream.concat(HostUnit.programs(host, cluster).stream(), Stream.of("kubectl"))
                        .map(name -> "/usr/bin/" + name)
                : Stream.empty();
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads = new ArrayList<Read<?>>(OsRelease.READS);
        reads.addAll(Machine.reads(scope.inventory()));
        Machine.choices(scope.inventory())
                .flatMap(files -> places(scope.host(), scope.cluster(), files).values().stream())
                .distinct()
                .forEach(path -> reads.add(Read.file(path)));
        present(scope.host(), scope.cluster()).forEach(path -> reads.add(Read.file(path)));
        reads.addAll(CalicoPlugins.reads(scope.cluster()));
        Distribution.reads(packages(scope.cluster()).stream()).forEach(reads::add);
        return reads;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var refusal = KubernetesFiles.lacking(fleet)
                .or(() -> Stream.of(UnitProgram.APISERVER, UnitProgram.KUBELET)
                        .flatMap(program -> Pending.unitVersion(program, seen, cluster).stream())
                        .flatMap(has -> VersionSkew.refusal(seen, fleet, has).stream())
                        .findFirst());
        if (refusal.isPresent()) {
            return refusal.get();
        }
        var distribution = Distribution.of(seen);
        var packages = packages(cluster).stream()
                .filter(name -> !distribution.has(seen, name))
                .toList();
        if (!packages.isEmpty()) {
            var install = distribution.install(packages); // held, or an update of the host would upgrade Kubernetes
            return Decision.change(
                    "packages are missing",
                    new Op.Install(install.versions(), !distribution.isRedHat(), install.source()));
        }
        var missing = present(seen.host(), cluster)
                .filter(path -> !seen.file(path).exists())
                .toList();
        if (!missing.isEmpty()) {
            return Reported.refused(
                    fleet,
                    seen.host().name(),
                    "the host lacks " + String.join(", ", missing),
                    Remedies.of("install these binaries, list their packages under `binaries` in the definition")
                            .orAfter(", ", "or let kha send them: ", Remedy.PROGRAMS_FOLDER));
        }
        var ops = new ArrayList<Op>();
        var files = Machine.files(seen, fleet.inventory());
        var places = places(seen.host(), cluster, files);
        UnitProgram.NODE.stream()
                .filter(program -> Pending.heldVersion(program, seen, cluster).isPresent())
                .forEach(program -> places.remove(program.toString()));
        places.forEach((name, path) -> {
            if (!CalicoPlugins.has(seen, cluster, name, path)) {
                ops.addAll(NeededOps.file(
                        seen,
                        path,
                        "0755",
                        Objects.requireNonNull(files.programs().get(name))));
            }
        });
        return Decision.of("binaries are missing or not at the defined version", ops);
    }
}
