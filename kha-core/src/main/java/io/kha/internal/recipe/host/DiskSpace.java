package io.kha.internal.recipe.host;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.internal.model.ProtectiveValues;
import io.kha.internal.recipe.base.CommandOutput;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.state.DiskFault;
import io.kha.internal.util.Given;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The free space on a host's disks: those of the system, and those with the folders of images, of the kubelet and of etcd. */
public final class DiskSpace {
    public static final Read.Command SYSTEM = Read.passing("df", "-Pk", "/etc", "/usr", "/var/lib");
    private static final Pattern LINE = Pattern.compile(".*?\\s(\\d{1,15})\\s+\\d+\\s+(-?\\d{1,15})\\s+\\S+\\s+(/.*)");

    private static final long LEAST_MIB = 256;

    /** About what a master's images, programs and etcd take. */
    private static final long BUILD_MIB = 1024;

    /** An upgrade adds the images of the next release. */
    private static final long NEW_NODE_MIB = 2 * BUILD_MIB;

    private static final long ADVISED_MIB = 10 * 1024;

    /** The kubelet's default for {@code imagefs.available}. */
    private static final int EVICTS_BELOW_PERCENT = 15;

    private record Disk(long sizeMib, long freeMib, String mount) {
        String free() {
            return "only " + freeMib + " MiB are free on " + mount;
        }
    }

    private DiskSpace() {}

    static List<Read<?>> reads(Host host, Cluster cluster) {
        return List.of(SYSTEM, data(host, cluster), DiskFault.read(host, cluster));
    }

    /** df leaves out a folder that does not exist yet, so its parents follow it. On a node, the first line is the disk of images. */
    private static Read.Command data(Host host, Cluster cluster) {
        var argv = new LinkedHashSet<>(List.of("df", "-Pk"));
        for (var folder : DiskFault.directories(host, cluster)) {
            var path = ("/" + folder).replaceAll("/+", "/");
            while (argv.add(path) && !path.equals("/") && !path.equals("/var/lib")) {
                path = path.substring(0, Math.max(1, path.lastIndexOf('/')));
            }
        }
        return Read.passing(argv.toArray(String[]::new));
    }

    /** Refuses a host on which kha could not even write its files. */
    static Optional<Decision> ofSystem(Seen seen) {
        return full(seen, disks(seen, SYSTEM, CommandOutput.of(seen, SYSTEM))).stream()
                .findFirst();
    }

    /** What is free on a disk of the system that may not take even a few small files. Empty if there is none, or if that is unknown. */
    public static Optional<String> exhausted(Seen seen) {
        return Known.orEmpty(() -> disks(seen, SYSTEM, CommandOutput.of(seen, SYSTEM)).stream()
                .filter(disk -> disk.freeMib() < 1)
                .map(Disk::free)
                .findFirst());
    }

    /** Refuses a new host whose disks cannot take what the build brings. */
    static Optional<Decision> ofNewHost(Seen seen, Cluster cluster) {
        var disks = ofData(seen, cluster);
        var images = disks.getFirst();
        return Where.isNode(cluster, seen.host()) && images.freeMib() < NEW_NODE_MIB
                ? Optional.of(Decision.refused(
                        seen.host().name(),
                        images.free() + ", but a new node needs " + NEW_NODE_MIB + " for its images and binaries",
                        "enlarge the file system or free space, so that " + ADVISED_MIB / 1024 + " GiB are free"))
                : full(seen, disks).stream().findFirst();
    }

    /** Warns of a new node that can be built, but has little room for pods. */
    static Optional<Diagnostic> warning(Seen seen, Cluster cluster) {
        var images = ofData(seen, cluster).getFirst();
        var fields = Given.merged(
                ProtectiveValues.kubelet(cluster), cluster.node(seen.host()).kubelet());
        boolean evicts = (!(fields.get(ProtectiveValues.EVICTION) instanceof Map<?, ?> thresholds)
                        || (EVICTS_BELOW_PERCENT + "%").equals(thresholds.get("imagefs.available")))
                && (images.freeMib() - BUILD_MIB) * 100 < images.sizeMib() * EVICTS_BELOW_PERCENT;
        if (images.freeMib() < NEW_NODE_MIB || (images.freeMib() >= ADVISED_MIB && !evicts)) {
            return Optional.empty(); // the first is refused
        }
        long wanted =
                Math.max(ADVISED_MIB, evicts ? 2 * NEW_NODE_MIB + images.sizeMib() * EVICTS_BELOW_PERCENT / 100 : 0);
        return Optional.of(Diagnostic.warning(
                seen.host().name(),
                images.free() + ", where the node keeps its images"
                        + (evicts
                                ? ", and the kubelet evicts pods once less than " + EVICTS_BELOW_PERCENT + "% are free"
                                : ", which leaves little space for the images of your pods and of upgrades"),
                "enlarge the file system or free space, so that " + (wanted + 1023) / 1024 + " GiB are free"));
    }

    /** The full disks that only the runtime, the kubelet or etcd use. A plan goes on in spite of them: it may be what frees them. */
    static List<Decision> ofPrograms(Seen seen, Cluster cluster) {
        var system = disks(seen, SYSTEM, CommandOutput.of(seen, SYSTEM)).stream()
                .map(Disk::mount)
                .toList();
        return full(
                seen,
                ofData(seen, cluster).stream()
                        .filter(disk -> !system.contains(disk.mount()))
                        .toList());
    }

    private static List<Decision> full(Seen seen, List<Disk> disks) {
        return disks.stream()
                .filter(disk -> disk.freeMib() < LEAST_MIB)
                .map(disk ->
                        Decision.refused(seen.host().name(), disk.free(), "free at least " + LEAST_MIB + " MiB there"))
                .distinct()
                .toList();
    }

    private static List<Disk> ofData(Seen seen, Cluster cluster) {
        var read = data(seen.host(), cluster);
        var answer = seen.get(read);
        return disks(seen, read, answer.exit() == 1 ? answer.out() : CommandOutput.of(seen, read));
    }

    private static List<Disk> disks(Seen seen, Read.Command read, String table) {
        var lines = table.lines().skip(1).map(LINE::matcher).toList();
        if (lines.isEmpty() || !lines.stream().allMatch(line -> line.matches())) {
            throw CommandOutput.unknown(seen, read);
        }
        return lines.stream()
                .map(line -> new Disk(
                        Long.parseLong(line.group(1)) / 1024, Long.parseLong(line.group(2)) / 1024, line.group(3)))
                .toList();
    }
}
