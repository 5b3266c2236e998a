package io.kha.internal.recipe.state;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.PlannedStep;
import io.kha.internal.recipe.base.CommandOutput;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.remedy.Retry;
import io.kha.internal.render.KubeletState;
import io.kha.internal.render.ScriptText;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Trait;
import io.kha.internal.util.Shown;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What a host says about the paths that a reset deletes: mounts that are in the way, and what would stay. The functions in {@code
 * reset-scope.sh} find that out, for the plan and again for the reset.
 *
 * @param lines each a word and a path
 */
public record ResetScope(Host host, List<String> lines) {
    public static final String FUNCTIONS =
            ResetFiles.arrays(ResetFiles.DATA, ResetFiles.FILES, Notes.OF_THE_CLUSTER) + ScriptText.of("reset-scope");

    private static final String SURVEY = "set -euo pipefail; export LC_ALL=C\n" + FUNCTIONS + "survey \"$1\"";

    public static Read.Command read(Cluster cluster) {
        return read(cluster, FUNCTIONS);
    }

    private static Read.Command read(Cluster cluster, String functions) {
        var argv = List.of(
                "bash",
                "-c",
                SURVEY.replace(FUNCTIONS, functions),
                "reset-scope",
                cluster.etcd().dataDir());
        return new Read.Command(argv, Duration.ofMinutes(3)); // its work grows with the mounts
    }

    public static ResetScope of(Seen seen, Cluster cluster) {
        return of(seen, cluster, FUNCTIONS);
    }

    /** The same for a reset with other lists of files. */
    public static ResetScope of(Seen seen, Cluster cluster, String functions) {
        return new ResetScope(
                seen.host(),
                CommandOutput.of(seen, read(cluster, functions)).lines().toList());
    }

    /** The paths of one kind; empty if there are none. */
    private Optional<String> paths(String kind) {
        return lines.stream()
                .filter(line -> line.startsWith(kind + " "))
                .map(line -> Shown.visible(line.substring(kind.length() + 1)))
                .reduce((a, b) -> a + ", " + b);
    }

    /** Whether the host was a member of etcd, and the member's data is not in its folder. */
    public boolean lacksData() {
        return paths("absent").isPresent();
    }

    /** The mount points of etcd's folder that /etc/fstab has and that are not mounted; empty unless the member's data is missing. */
    public Optional<String> unmounted() {
        return paths("unmounted");
    }

    public Optional<Decision> refusal() {
        return paths("mount")
                .map(
                        paths -> Retry.after(
                                Decision.refused(
                                        host.name(),
                                        "the reset would delete files on the file system mounted at " + paths,
                                        "unmount it on the host (umount --lazy, if it is in use), then plan again. All files on it stay, including the cluster's files")))
                .or(
                        () -> paths("through")
                                .map(
                                        link -> Retry.after(
                                                Decision.refused(
                                                        host.name(),
                                                        "the reset would delete files on another mount, to which the link "
                                                                + link + " leads",
                                                        "remove the link on the host, then plan again. The cluster's keys stay on that mount until you delete them"))))
                .or(
                        () -> unmounted()
                                .map(
                                        paths -> Retry.after(
                                                Decision.refused(
                                                        host.name(),
                                                        "the reset cannot delete etcd's data, because the disk that /etc/fstab has for "
                                                                + paths + " is not mounted",
                                                        "mount the disk, then plan again; if the disk is lost, or if you want to keep its data, remove its line from /etc/fstab instead"))));
    }

    /** Warns of what the planned resets leave on their hosts. */
    public static List<Diagnostic> warnings(Fleet fleet, List<PlannedStep> steps) {
        var names = steps.stream()
                .filter(step -> Trait.RESETS_HOST.isOf(step.id()))
                .map(PlannedStep::host)
                .collect(Collectors.toSet());
        var warnings = new ArrayList<Diagnostic>();
        for (var host : Where.withLeaving(fleet.cluster())) {
            if (names.contains(host.name())) {
                var scope = of(fleet.seen(host), fleet.cluster());
                scope.paths("absent")
                        .ifPresent(folder -> warnings.add(Reported.warning(
                                        fleet,
                                        host.name(),
                                        "etcd's data is not in " + folder + ", so the reset does not delete it",
                                        Retry.after(
                                                "if there is such a disk, mount it and plan again, or erase it yourself, because it contains the cluster's Secrets"))
                                .withDetail("; ", "it may be on a disk that is not mounted")));
                KubeletState.otherRoot(fleet.cluster())
                        .filter(_ -> Where.isNode(fleet.cluster(), host)
                                || fleet.cluster().leaving().contains(host))
                        .ifPresent(folder -> warnings.add(Diagnostic.warning(
                                host.name(),
                                "the reset does not empty the kubelet's root-dir " + folder
                                        + ", where pods' volumes and Secrets stay mounted",
                                "restart the host after the reset, and then delete that directory")));
                scope.paths("boot")
                        .ifPresent(network -> warnings.add(Diagnostic.warning(
                                host.name(),
                                "parts of " + network + " can stay active in the kernel until the host reboots",
                                "reboot the host after the reset. Until then it can only join this cluster again")));
                scope.paths("link")
                        .ifPresent(links -> warnings.add(Diagnostic.warning(
                                host.name(),
                                "the reset removes the links " + links + ", but not the directories that they lead to",
                                "delete the cluster's keys and data in these directories yourself after the reset")));
            }
        }
        return warnings;
    }
}
