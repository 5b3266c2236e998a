package io.kha.internal.recipe;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Downloads;
import io.kha.Host;
import io.kha.PlannedStep;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.etcdmember.EarlierEtcd;
import io.kha.internal.recipe.runtime.ContainerdNeed;
import io.kha.internal.recipe.state.KeptPrograms;
import io.kha.internal.recipe.state.Machine;
import io.kha.internal.releases.Architecture;
import io.kha.internal.releases.Artifact;
import io.kha.internal.releases.Artifacts;
import io.kha.internal.releases.ReleaseFile;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Retry;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Inventory;
import io.kha.internal.step.Reported;
import io.kha.internal.util.Lists;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The released files that the hosts need, by their processors and by the runtimes that they have. */
public final class NeededFiles {
    /** Where the error is of a plan that was made without a needed file. */
    public static final String LACKING = "downloads";

    private NeededFiles() {}

    /** The reads for {@link #of}. */
    public static List<Read<?>> reads(Host host, Cluster cluster) {
        var reads = new ArrayList<>(Lists.with(KeptPrograms.allReads(), Machine.READ));
        if (cluster.etcdMembers().contains(host)) {
            reads.addAll(EarlierEtcd.reads(cluster));
        }
        return ContainerdNeed.hosts(cluster).contains(host) ? Lists.concat(ContainerdNeed.reads(), reads) : reads;
    }

    /** The files of these artifacts. A host that does not answer needs none. */
    public static Set<ReleaseFile> of(Fleet fleet, List<Artifact> artifacts) {
        var files = new LinkedHashSet<ReleaseFile>();
        for (var artifact : artifacts) {
            for (var host : needing(artifact, fleet)) {
                machine(fleet, host)
                        .flatMap(NeededFiles::released)
                        .ifPresent(its -> files.add(file(artifact, its, fleet)));
            }
        }
        return files;
    }

    private static ReleaseFile file(Artifact artifact, Architecture architecture, Fleet fleet) {
        return artifact == Artifact.ETCD && EarlierEtcd.applies(fleet.cluster())
                ? EarlierEtcd.file(fleet, architecture)
                : ReleaseFile.of(fleet.cluster(), artifact, architecture).in(fleet.inventory());
    }

    private static List<Host> needing(Artifact artifact, Fleet fleet) {
        return fleet.answering(Artifacts.hosts(artifact, fleet.cluster())).stream()
                .filter(host ->
                        artifact.isRuntime() ? needsRuntime(artifact, fleet, host) : !keeps(artifact, fleet, host))
                .toList();
    }

    private static boolean keeps(Artifact artifact, Fleet fleet, Host host) {
        return artifact != Artifact.ETCD
                && artifact != Artifact.HELM
                && Known.asked(() -> KeptPrograms.on(fleet.seen(host), fleet.cluster())
                                && !(artifact == Artifact.KUBEADM
                                        && KeptPrograms.lacksKubeadm(fleet.seen(host), fleet.cluster()))
                                && !(artifact == Artifact.KUBECTL && KeptPrograms.lacksKubectl(fleet.seen(host))))
                        .orElse(false);
    }

    private static boolean needsRuntime(Artifact artifact, Fleet fleet, Host host) {
        // The step that sends the runtime needs the same answers, and reports it.
        return Known.orElse(
                () -> ContainerdNeed.of(fleet.seen(host), fleet.cluster()).stream()
                        .anyMatch(project -> project.artifact() == artifact),
                false);
    }

    private static Optional<String> machine(Fleet fleet, Host host) {
        // A step that sends a program needs the same answer, and reports it.
        return Known.orEmpty(() -> Optional.of(Machine.of(fleet.seen(host))));
    }

    private static Optional<Architecture> released(String machine) {
        return Artifacts.ARCHITECTURES.stream()
                .filter(each -> each.machine().equals(machine))
                .findFirst();
    }

    /** Refuses a plan that lacks a file, and warns of the files that it sends without a digest known beforehand. */
    public static List<Diagnostic> problems(Fleet fleet, List<PlannedStep> steps, Function<PlannedStep, List<Op>> ops) {
        var inventory = fleet.inventory();
        var artifacts = Stream.of(Artifact.values())
                .filter(artifact -> inventory.downloaded().artifacts().contains(artifact.name()))
                .toList();
        if (artifacts.isEmpty()) {
            return List.of();
        }
        var problems = unreleased(fleet, artifacts);
        var needed = of(fleet, artifacts);
        var lacking = needed.stream().filter(file -> !file.isIn(inventory)).toList();
        if (!lacking.isEmpty()) {
            problems.add(
                    fleet.cluster().downloads().flatMap(Downloads::bundle).isPresent()
                            ? Diagnostic.error(
                                    "downloads.bundle",
                                    "the hosts need files for "
                                            + lacking.getFirst().architecture() + ", which the bundle does not have",
                                    "create a bundle for all of the hosts' architectures")
                            : Retry.now(Diagnostic.error(
                                    LACKING, "kha has not downloaded " + listed(lacking), "plan again")));
            return problems;
        }
        if (artifacts.contains(Artifact.ETCD) && EarlierEtcd.applies(fleet.cluster())) {
            EarlierEtcd.warning(fleet).ifPresent(problems::add);
        }
        var sent = new HashSet<Content>();
        steps.forEach(step -> ops.apply(step).forEach(op -> sent.add(op.content())));
        var charts = Artifacts.charts(fleet.cluster()).entrySet().stream()
                .filter(chart -> chart.getValue().isIn(inventory)
                        && Stream.ofNullable(inventory.charts().get(chart.getKey()))
                                .anyMatch(its -> sent.contains(its.file())))
                .map(Map.Entry::getValue);
        var unpinned = Stream.concat(needed.stream().filter(file -> isSent(file, inventory, sent)), charts)
                .filter(file -> file.digest().isEmpty())
                .toList();
        if (!unpinned.isEmpty()) {
            problems.add(unpinned(fleet, unpinned, inventory.downloaded().digests()));
        }
        return problems;
    }

    private static List<Diagnostic> unreleased(Fleet fleet, List<Artifact> artifacts) {
        var hosts = new LinkedHashSet<Host>();
        artifacts.forEach(artifact -> hosts.addAll(needing(artifact, fleet)));
        var problems = new ArrayList<Diagnostic>();
        hosts.forEach(host -> machine(fleet, host)
                .filter(machine -> released(machine).isEmpty())
                .ifPresent(machine -> problems.add(Diagnostic.error(
                        host.name(),
                        "the host is " + machine + ", but kha downloads binaries only for " + Artifacts.ARCHITECTURES,
                        "list binaries that were built for " + machine + " in the definition"))));
        return problems;
    }

    private static boolean isSent(ReleaseFile file, Inventory all, Set<Content> sent) {
        return all.on(file.architecture().machine()).programs().entrySet().stream()
                .filter(program -> file.programs().containsKey(program.getKey())
                        || (file.artifact() == Artifact.CNI && program.getKey().startsWith("cni/")))
                .anyMatch(program -> sent.contains(program.getValue()));
    }

    private static Diagnostic unpinned(Fleet fleet, List<ReleaseFile> files, Map<String, String> digests) {
        var entries = files.stream()
                .filter(file -> !"".equals(digests.get(file.id())))
                .map(file -> "`" + file.id() + ": " + digests.get(file.id()) + "`")
                .collect(Collectors.joining(", "));
        return Reported.warning(
                        fleet,
                        "downloads.digests",
                        "some downloads have no pinned digest",
                        Remedies.of(
                                entries.isEmpty()
                                        ? "plan on real hosts to see the digests, because a simulation downloads nothing"
                                        : "verify these digests, then add them under `downloads.digests` in the definition: "
                                                + entries))
                .withDetail(
                        ". ",
                        "This affects "
                                + Lists.few(files.stream()
                                        .map(ReleaseFile::toString)
                                        .toList()))
                .withDetail(". ", "The site's checksum files detect corruption, but not tampering");
    }

    private static String listed(List<ReleaseFile> files) {
        return files.stream().map(ReleaseFile::toString).collect(Collectors.joining(", "));
    }
}
