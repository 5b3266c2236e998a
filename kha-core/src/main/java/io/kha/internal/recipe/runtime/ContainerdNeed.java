package io.kha.internal.recipe.runtime;

import static io.kha.internal.recipe.runtime.RuntimeCheck.byHand;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Version;
import io.kha.internal.recipe.base.OsRelease;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.runtime.RuntimeCheck.Unfit;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.ContainerdConfig;
import io.kha.step.Seen;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Engine;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Which hosts get containerd and runc from the projects' releases: those without containerd, those whose containerd is too old for the
 * kubelet, and those that have an older one from kha (but see {@link EarlierRuntime}). The answers do not depend on the inventory, so they can decide what is downloaded.
 */
public final class ContainerdNeed {
    static final String SERVICE = "containerd.service";

    /** systemd prefers this unit to a package's, and an administrator can still mask or replace it. */
    static final String UNIT = "/usr/local/lib/systemd/system/" + SERVICE;

    /** The oldest containerd that {@link RuntimeCheck} accepts. */
    private static final String OLDEST = "1.6";

    private static final String ADMINISTRATORS_UNIT = "/etc/systemd/system/" + SERVICE;
    private static final List<String> DOCKER = List.of("docker.socket", "docker.service");

    /** Settings for what containerd 2.0 has removed, by its RELEASES.md. */
    private static final Pattern ONLY_VERSION_1 = Pattern.compile(
            "(?m)^[ \\t]*(runtime_type\\s*=\\s*[\"']io\\.containerd\\.(?:runc\\.v1|runtime\\.v1\\.linux)[\"']"
                    + "|snapshotter\\s*=\\s*[\"']aufs[\"']|systemd_cgroup\\s*=\\s*true)");

    private ContainerdNeed() {}

    /** The hosts that may need the files; none unless the definition downloads. */
    public static List<Host> hosts(Cluster cluster) {
        return applies(cluster) ? Where.nodes(cluster) : List.of();
    }

    private static boolean applies(Cluster cluster) {
        return cluster.runtime().engine() == Engine.CONTAINERD
                && cluster.downloads().isPresent();
    }

    /** The reads for all other methods. */
    public static List<Read<?>> reads() {
        var reads = new ArrayList<Read<?>>(OsRelease.READS);
        reads.addAll(List.of(
                SentPrograms.NOTE,
                new Read.Unit(SERVICE),
                Read.text(UNIT),
                Read.file(ADMINISTRATORS_UNIT),
                Read.text(ContainerdConfig.PATH),
                RuntimeCheck.CONTAINERD,
                RuncOnKernel.KERNEL));
        DOCKER.forEach(unit -> reads.add(new Read.Unit(unit)));
        for (var project : RuntimeProject.values()) {
            reads.add(project.question());
            project.paths().forEach(path -> reads.add(Read.file(path)));
        }
        return reads;
    }

    /** The projects whose files a host needs; empty for a host that keeps what it has, or is refused. */
    public static List<RuntimeProject> of(Seen seen, Cluster cluster) {
        return isFromKha(seen, cluster) && refusal(seen, cluster).isEmpty() ? due(seen, cluster) : List.of();
    }

    /** Whether the host has its containerd from kha, or is to get it. */
    public static boolean isFromKha(Seen seen, Cluster cluster) {
        return applies(cluster)
                && (cluster.masters().contains(seen.host()) || cluster.workers().contains(seen.host()))
                && (wasSent(seen)
                        || isAbsent(seen)
                        || (seen.get(RuntimeCheck.CONTAINERD).ok() && RuntimeCheck.isTooOld(seen, cluster)));
    }

    private static boolean wasSent(Seen seen) {
        return seen.get(SentPrograms.NOTE).exists();
    }

    private static boolean isAbsent(Seen seen) {
        var unit = seen.unit(SERVICE);
        return !unit.exists() || (!unit.isActive() && !hasProgram(seen));
    }

    private static boolean hasProgram(Seen seen) {
        return seen.get(RuntimeCheck.CONTAINERD).exit() != CommandAnswer.NO_PROGRAM;
    }

    /** A program is never replaced by an older one. */
    private static List<RuntimeProject> due(Seen seen, Cluster cluster) {
        var sent = SentPrograms.of(seen);
        return Stream.of(RuntimeProject.values())
                .filter(project -> EarlierRuntime.kept(project, seen, cluster).isEmpty())
                .filter(project -> !isHeld(project, seen, cluster))
                .filter(project -> {
                    int order = sent.version(project, seen)
                            .map(has -> has.compareTo(project.wanted(cluster)))
                            .orElse(-1);
                    return order < 0
                            || (order == 0 && !sent.differing(project, seen).isEmpty());
                })
                .toList();
    }

    /** A held worker keeps a runtime that is whole and fit, so that one drain brings it together with the kubelet. */
    private static boolean isHeld(RuntimeProject project, Seen seen, Cluster cluster) {
        if (!cluster.holdsVersion(seen.host())) {
            return false;
        }
        var sent = SentPrograms.of(seen);
        return sent.version(project, seen)
                        .filter(has -> project == RuntimeProject.CONTAINERD
                                ? has.compareTo(Version.parse(OLDEST + ".0")) >= 0
                                : !RuncOnKernel.failsNow(seen))
                        .isPresent()
                && sent.differing(project, seen).isEmpty();
    }

    /** Why a host that {@link #isFromKha} cannot have the definition's containerd. */
    static Optional<Unfit> refusal(Seen seen, Cluster cluster) {
        return (wasSent(seen)
                        ? incomplete(seen, cluster)
                        : ofDocker(seen, cluster).or(() -> ofOthers(seen, cluster)))
                .or(() -> downloadTooOld(seen, cluster))
                .or(() -> removedSetting(seen, cluster));
    }

    private static String lack(Seen seen, Cluster cluster) {
        return isAbsent(seen)
                ? "the host has no working " + SERVICE
                : "containerd is too old for Kubernetes " + cluster.kubernetes();
    }

    private static Optional<Unfit> ofDocker(Seen seen, Cluster cluster) {
        var remedy = byHand(seen, "install containerd " + OLDEST + " or later from the same source as Docker")
                .or("or, if nothing needs Docker, run ")
                .and(Remedies.command(seen.host(), "systemctl disable --now docker.socket docker.service"));
        return DOCKER.stream()
                .map(seen::unit)
                .filter(unit -> unit.isActive() || unit.enabled().equals("enabled"))
                .findFirst()
                .map(_ -> new Unfit(
                        lack(seen, cluster) + ", and Docker on this host would use the containerd that kha sends",
                        remedy));
    }

    /** What no package has brought is in the way of kha's files, or would hide them. */
    private static Optional<Unfit> ofOthers(Seen seen, Cluster cluster) {
        if (!seen.unit(SERVICE).exists() && hasProgram(seen)) {
            return Optional.of(new Unfit(
                    "the host has the containerd binary, but no unit " + SERVICE,
                    byHand(seen, "add the unit")
                            .or(byHand(seen, "or remove the binary, and kha installs containerd"))));
        }
        var found = Stream.concat(
                        Stream.of(Read.file(ADMINISTRATORS_UNIT), Read.text(UNIT))
                                .filter(unit -> seen.get(unit).isFile()) // a link masks the unit
                                .map(Read.File::path),
                        RuntimeProject.CONTAINERD.paths().stream()
                                .filter(path -> seen.file(path).exists()))
                .toList();
        return found.isEmpty()
                ? Optional.empty()
                : Optional.of(new Unfit(
                        lack(seen, cluster) + ", and kha does not replace files that others have installed: "
                                + String.join(", ", found),
                        byHand(seen, "install containerd " + OLDEST + " or later in the same way")
                                .or(byHand(seen, "or remove these files, and kha installs containerd"))));
    }

    private static Optional<Unfit> incomplete(Seen seen, Cluster cluster) {
        var sent = SentPrograms.of(seen);
        var due = due(seen, cluster);
        return Stream.of(RuntimeProject.values())
                .filter(project ->
                        !due.contains(project) && !sent.missing(project, seen).isEmpty())
                .findFirst()
                .map(project -> {
                    var has = sent.version(project, seen).orElseThrow();
                    return new Unfit(
                            sent.missing(project, seen).getFirst() + " is missing, and the definition's " + project
                                    + " " + project.wanted(cluster) + " is older than the host's " + has,
                            Remedy.DOWNLOAD_VERSION
                                    .of(project.toString(), has)
                                    .as("set the version of " + project + " in the definition's downloads to " + has
                                            + " or later"));
                });
    }

    private static Optional<Unfit> downloadTooOld(Seen seen, Cluster cluster) {
        var oldest = Version.parse(OLDEST + ".0");
        var wanted = RuntimeProject.CONTAINERD.wanted(cluster);
        var has = SentPrograms.of(seen).version(RuntimeProject.CONTAINERD, seen);
        return Stream.concat(Stream.of(wanted), has.stream()).allMatch(version -> version.compareTo(oldest) < 0)
                ? Optional.of(new Unfit(
                        "the definition downloads containerd " + wanted + ", but Kubernetes " + cluster.kubernetes()
                                + " needs " + OLDEST + " or later",
                        Remedies.remove("downloads.versions.containerd")
                                .as("remove containerd's version from the definition's downloads")
                                .or("or set a later one", Remedies.set("downloads.versions.containerd"))))
                : Optional.empty();
    }

    private static Optional<Unfit> removedSetting(Seen seen, Cluster cluster) {
        var wanted = RuntimeProject.CONTAINERD.wanted(cluster);
        return ONLY_VERSION_1
                .matcher(seen.text(ContainerdConfig.PATH))
                .results()
                .filter(_ -> wanted.major() >= 2 && due(seen, cluster).contains(RuntimeProject.CONTAINERD))
                .findFirst()
                .map(found -> new Unfit(
                        ContainerdConfig.PATH + " has " + found.group(1) + ", which containerd " + wanted
                                + " does not support",
                        byHand(
                                        seen,
                                        "change the file to the runtime io.containerd.runc.v2, its option SystemdCgroup and the"
                                                + " snapshotter overlayfs, then ")
                                .and(Remedy.RETRY)));
    }
}
