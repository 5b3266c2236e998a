package io.kha.internal.recipe.host;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.internal.recipe.base.CommandOutput;
import io.kha.internal.recipe.base.HostFiles;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Refuses hosts that kubeadm or the kubelet would refuse as a node, before anything is changed. */
public final class NodeRequirements {
    private static final String PROCESSOR = "/sys/devices/system/cpu/cpu";
    private static final Pattern MEMORY = Pattern.compile("(?m)^MemTotal:\\s*(\\d{1,15}) kB");

    /** Missing where the kernel cannot load another one, and a link in newer kernels. */
    static final Read.Command CRASH_KERNEL = Read.passing("cat", "/sys/kernel/kexec_crash_size");

    private static final Pattern BYTES = Pattern.compile("\\d{7,15}");
    private static final Pattern BEFORE_419 = Pattern.compile("[1-3]\\.|4\\.1?[0-8]\\b|4\\.9\\b");

    /** The memory that a master needs, in MiB: kubeadm's ControlPlaneMem. */
    private static final long MASTER_MEMORY = 1700;

    /** What a machine of 1 GiB has left beside its kernel, in MiB. */
    private static final long WORKER_MEMORY = 850;

    private NodeRequirements() {}

    static Optional<Decision> refusal(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        if (!Where.isNode(cluster, seen.host())
                || seen.get(Roles.KUBELET).exists()) { // already a node, whose kubelet runs
            return Optional.empty();
        }
        return ofVersion(seen, fleet)
                .or(() -> cluster.masters().contains(seen.host())
                        ? processors(seen, fleet, HostFiles.of(seen).keySet()).or(() -> memory(seen, fleet))
                        : Optional.empty());
    }

    /** The requirements that depend on the version, and so count for an upgrade too. */
    public static Optional<Decision> ofVersion(Seen seen, Fleet fleet) {
        return cgroups(seen, fleet, HostFiles.of(seen).keySet()).or(() -> kernel(seen, fleet));
    }

    /** Kubelets support cgroups v2 from 1.19 on, and v1 up to 1.34, or longer if the kubelet's configuration allows it. */
    private static Optional<Decision> cgroups(Seen seen, Fleet fleet, Set<String> files) {
        var cluster = fleet.cluster();
        boolean two = files.contains("/sys/fs/cgroup/cgroup.controllers");
        boolean one = !two && files.contains("/sys/fs/cgroup/memory");
        if (two && !Release.of(cluster).runsOnCgroups2()) {
            return refused(
                    seen,
                    fleet,
                    "the host uses cgroup v2, which needs Kubernetes 1.19 or later",
                    Remedies.of("boot the host with systemd.unified_cgroup_hierarchy=0 on the kernel's command line")
                            .orAfter(", ", "or use a newer" + " Kubernetes"));
        }
        return one
                        && Release.of(cluster).refusesCgroups1()
                        && !Boolean.FALSE.equals(
                                cluster.node(seen.host()).kubelet().get("failCgroupV1"))
                ? refused(
                        seen,
                        fleet,
                        "the host uses cgroup v1, with which the kubelet of Kubernetes 1.35 or later does not start",
                        Remedies.of(
                                        "boot the host with systemd.unified_cgroup_hierarchy=1 on the kernel's command line")
                                .or(Remedies.of("or allow version 1: ", Remedy.CGROUPS_V1)
                                        .when(Release.of(cluster).isKnown())))
                : Optional.empty();
    }

    private static Optional<Decision> kernel(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        if (!Release.of(cluster).needsLinux419() || ignored(cluster, "SystemVerification")) {
            return Optional.empty();
        }
        var release = CommandOutput.of(seen, KernelModules.RELEASE).strip();
        return BEFORE_419.matcher(release).lookingAt()
                ? refused(
                        seen,
                        fleet,
                        "the host has Linux " + release + ", but kubeadm " + cluster.kubernetes()
                                + " needs 4.19 or later",
                        Remedies.of("use Kubernetes 1.34 or later")
                                .orAfter(", ", "or 1.31")
                                .or("or skip kubeadm's check: ", Remedy.IGNORE_PREFLIGHT.of("SystemVerification")))
                : Optional.empty();
    }

    private static Optional<Decision> processors(Seen seen, Fleet fleet, Set<String> files) {
        var cluster = fleet.cluster();
        return files.contains(PROCESSOR + 0) && !files.contains(PROCESSOR + 1) && !ignored(cluster, "NumCPU")
                ? refused(
                        seen,
                        fleet,
                        "the host has one CPU, but kubeadm needs two on a master",
                        Remedies.of("add a processor")
                                .orAfter(", ", "or allow one: ", Remedy.IGNORE_PREFLIGHT.of("NumCPU")))
                : Optional.empty();
    }

    private static Optional<Decision> memory(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        return Release.of(cluster).checksMemory() && !ignored(cluster, "Mem")
                ? less(seen, MASTER_MEMORY)
                        .flatMap(has -> refused(
                                seen,
                                fleet,
                                has + ", but kubeadm needs " + MASTER_MEMORY + " on a master",
                                Remedies.of(more(seen))
                                        .orAfter(", ", "or allow less: ", Remedy.IGNORE_PREFLIGHT.of("Mem"))))
                : Optional.empty();
    }

    /** Warns of little memory on a node that kubeadm does not check: a worker, or a master from binaries or of an old release. */
    static Optional<Diagnostic> warning(Seen seen, Cluster cluster) {
        boolean master = cluster.masters().contains(seen.host());
        if (master && cluster.binaries().isEmpty() && Release.of(cluster).checksMemory()) {
            return Optional.empty();
        }
        long needed = master ? MASTER_MEMORY : WORKER_MEMORY;
        return less(seen, needed)
                .map(has -> Diagnostic.warning(
                        seen.host().name(),
                        has + ", but a " + (master ? "master" : "worker") + " should have " + needed,
                        more(seen)));
    }

    /** Says how much memory the host has, if that is less than so many MiB. */
    private static Optional<String> less(Seen seen, long needed) {
        return MEMORY.matcher(HostFiles.of(seen).getOrDefault("/proc/meminfo", ""))
                .results()
                .findFirst()
                .map(total -> Long.parseLong(total.group(1)) / 1024)
                .filter(has -> has < needed)
                .map(has -> "the host has " + has + " MiB of memory"
                        + crashKernel(seen)
                                .map(mib -> ", after " + mib + " were reserved for a crash kernel")
                                .orElse(""));
    }

    private static String more(Seen seen) {
        return "add memory"
                + (crashKernel(seen).isPresent()
                        ? ", or boot the host without crashkernel= on the kernel's command line"
                        : "");
    }

    /** The MiB that are reserved for kdump, and so missing from {@code MemTotal}. */
    private static Optional<Long> crashKernel(Seen seen) {
        return Optional.of(seen.get(CRASH_KERNEL).out().strip())
                .filter(BYTES.asMatchPredicate())
                .map(bytes -> Long.parseLong(bytes) >> 20);
    }

    private static boolean ignored(Cluster cluster, String check) {
        return cluster.binaries().isPresent()
                || cluster.kubeadm().ignorePreflight().stream().anyMatch(check::equalsIgnoreCase);
    }

    private static Optional<Decision> refused(Seen seen, Fleet fleet, String what, Remedies remedy) {
        return Optional.of(Reported.refused(fleet, seen.host().name(), what, remedy));
    }
}
