package io.kha.internal.recipe.host;

import io.kha.Cluster;
import io.kha.internal.recipe.base.CommandOutput;
import io.kha.internal.recipe.base.HostFiles;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.Remedy;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Seen;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Refuses hosts that kubeadm or the kubelet would refuse as a node, before anything is changed. */
public final class NodeRequirements {
    private static final String PROCESSOR = "/sys/devices/system/cpu/cpu";
    private static final Pattern MEMORY = Pattern.compile("(?m)^MemTotal:\\s*(\\d{1,15}) kB");

    private static final Pattern BEFORE_419 = Pattern.compile("[1-3]\\.|4\\.1?[0-8]\\b|4\\.9\\b");

    /** The memory that a master needs, in MiB: kubeadm's ControlPlaneMem. */
    private static final long MASTER_MEMORY = 1700;

    private NodeRequirements() {}

    static Optional<Decision> refusal(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        if (!Where.isNode(cluster, seen.host())
                || seen.get(Roles.KUBELET).exists()) { // already a node, whose kubelet runs
            return Optional.empty();
        }
        var files = HostFiles.of(seen);
        return ofVersion(seen, cluster)
                .or(() -> cluster.masters().contains(seen.host())
                        ? processors(seen, cluster, files.keySet())
                                .or(() -> memory(seen, cluster, files.getOrDefault("/proc/meminfo", "")))
                        : Optional.empty());
    }

    /** The requirements that depend on the version, and so count for an upgrade too. */
    public static Optional<Decision> ofVersion(Seen seen, Cluster cluster) {
        return cgroups(seen, cluster, HostFiles.of(seen).keySet()).or(() -> kernel(seen, cluster));
    }

    /** Kubelets support cgroups v2 from 1.19 on, and v1 up to 1.34, or longer if the kubelet's configuration allows it. */
    private static Optional<Decision> cgroups(Seen seen, Cluster cluster, Set<String> files) {
        boolean two = files.contains("/sys/fs/cgroup/cgroup.controllers");
        boolean one = !two && files.contains("/sys/fs/cgroup/memory");
        if (two && !Release.of(cluster).runsOnCgroups2()) {
            return refused(
                    seen,
                    "the host has cgroups of version 2, which the kubelet supports from 1.19 on",
                    "boot the host with systemd.unified_cgroup_hierarchy=0 on the kernel's command line, or use a newer"
                            + " Kubernetes");
        }
        return one
                        && Release.of(cluster).refusesCgroups1()
                        && !Boolean.FALSE.equals(
                                cluster.node(seen.host()).kubelet().get("failCgroupV1"))
                ? refused(
                        seen,
                        "the host has cgroups of version 1, with which the kubelet does not start from 1.35 on",
                        "boot the host with systemd.unified_cgroup_hierarchy=1 on the kernel's command line; or allow version 1: "
                                + Remedy.CGROUPS_V1.in(cluster))
                : Optional.empty();
    }

    private static Optional<Decision> kernel(Seen seen, Cluster cluster) {
        if (!Release.of(cluster).needsLinux419() || ignored(cluster, "SystemVerification")) {
            return Optional.empty();
        }
        var release = CommandOutput.of(seen, KernelModules.RELEASE).strip();
        return BEFORE_419.matcher(release).lookingAt()
                ? refused(
                        seen,
                        "the host has Linux " + release + ", but kubeadm " + cluster.kubernetes()
                                + " needs 4.19 or later",
                        "use Kubernetes 1.34 or later, or 1.31; or skip kubeadm's check: "
                                + Remedy.IGNORE_PREFLIGHT.in(cluster, "SystemVerification"))
                : Optional.empty();
    }

    private static Optional<Decision> processors(Seen seen, Cluster cluster, Set<String> files) {
        return files.contains(PROCESSOR + 0) && !files.contains(PROCESSOR + 1) && !ignored(cluster, "NumCPU")
                ? refused(
                        seen,
                        "the host has one processor, but kubeadm needs two on a master",
                        "add a processor, or allow one: " + Remedy.IGNORE_PREFLIGHT.in(cluster, "NumCPU"))
                : Optional.empty();
    }

    private static Optional<Decision> memory(Seen seen, Cluster cluster, String told) {
        var total = MEMORY.matcher(told);
        return Release.of(cluster).checksMemory()
                        && total.find()
                        && Long.parseLong(total.group(1)) / 1024 < MASTER_MEMORY
                        && !ignored(cluster, "Mem")
                ? refused(
                        seen,
                        "the host has " + Long.parseLong(total.group(1)) / 1024 + " MiB of memory, but kubeadm needs "
                                + MASTER_MEMORY + " on a master",
                        "add memory, or allow less: " + Remedy.IGNORE_PREFLIGHT.in(cluster, "Mem"))
                : Optional.empty();
    }

    private static boolean ignored(Cluster cluster, String check) {
        return cluster.binaries().isPresent()
                || cluster.kubeadm().ignorePreflight().stream().anyMatch(check::equalsIgnoreCase);
    }

    private static Optional<Decision> refused(Seen seen, String what, String remedy) {
        return Optional.of(Decision.refused(seen.host().name(), what, remedy));
    }
}
