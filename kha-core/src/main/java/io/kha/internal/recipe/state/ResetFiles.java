package io.kha.internal.recipe.state;

import io.kha.internal.recipe.base.Names;
import io.kha.internal.render.EtcdGuard;
import io.kha.internal.render.EtcdUnit;
import io.kha.internal.render.Keepalived;
import io.kha.internal.render.NginxConfig;
import io.kha.internal.render.PodRoutes;
import io.kha.internal.render.ReadyApiservers;
import io.kha.internal.render.UnitFiles;
import io.kha.internal.render.UnitProgram;
import io.kha.internal.shell.Words;
import io.kha.internal.util.Lists;
import java.util.List;
import java.util.stream.Stream;

/** What a reset deletes, beside the kubelet's folder. In these paths, a star stands for any part of a name. */
public final class ResetFiles {
    private static final String SYSTEMD = "/etc/systemd/system/";

    /** In etcd's folder. */
    public static final List<String> DATA =
            List.of("member", Names.RESTORED, Names.RESTORED + ".db", Names.BEFORE_RESTORE, Names.UNDONE_RESTORE);

    /** They stop in this order, and go with their folders of drop-ins. */
    public static final List<String> UNITS = List.of(
            Keepalived.UNIT_PATH,
            ReadyApiservers.UNIT_PATH,
            NginxConfig.UNIT_PATH,
            EtcdUnit.PATH,
            PodRoutes.UNIT_PATH,
            SYSTEMD + "kha-drill-*.service");

    /** Packages have files of the same names as a cluster from binaries, so these go only if they have kha's first line. */
    public static final List<String> MARKED_UNITS =
            Stream.of(UnitProgram.values()).map(UnitProgram::unitPath).toList();

    public static final List<String> MARKED_SETTINGS =
            List.of(EtcdUnit.SETTINGS, UnitFiles.FLANNELD_SETTINGS, UnitFiles.KUBEADM_DROP_IN);

    /** The first release ran the packages' own nginx and keepalived. A drop-in of kha's shows that. */
    private static final List<String> PACKAGE_DROP_INS =
            List.of(dropIns("nginx.service"), dropIns("keepalived.service"));

    public static final List<String> FILES = Lists.concat(
            List.of("/etc/kubernetes/*", "/etc/kha", "/var/lib/cni", "/var/lib/dockershim", "/run/flannel"),
            List.of("/var/log/pods", "/var/log/containers"),
            List.of("/var/lib/calico", "/var/log/calico", "/run/calico", "/run/nodeagent"),
            List.of("/var/lib/cilium", "/run/cilium", "/var/lib/kube-router"),
            List.of("/opt/cni/bin/cilium-cni", "/etc/sysctl.d/99-zzz-override_cilium.conf"),
            Lists.with(KnownNetworks.NAMES, "kha").stream()
                    .map(network -> "/etc/cni/net.d/*" + network + "*")
                    .toList(),
            List.of(Keepalived.PACKAGES_CHECK, ReadyApiservers.PROGRAM, PodRoutes.SCRIPT, Names.DRILL),
            Stream.of(UnitProgram.values())
                    .map(program -> dropIns(program.unit()))
                    .toList(),
            PACKAGE_DROP_INS,
            List.of(EtcdGuard.path("docker.service"), Names.SYSCTL, Names.SYSCTL_LAST, Names.MODULES),
            List.of(Names.NETWORK_MANAGER, Names.NETWORK_MANAGER_HOOK));

    public static final List<String> LINKS = Stream.of(
                    "cni0 flannel.* flannel-v6.* flannel-wg* kube-ipvs0 kube-dummy-if kube-bridge",
                    "vxlan.calico vxlan-v6.calico cilium_host cilium_net cilium_vxlan cilium_geneve")
            .flatMap(names -> Stream.of(names.split(" ", -1)))
            .map(name -> "/sys/class/net/" + name)
            .toList();

    /**
     * Networks, each with a sign of what only a boot removes. BPF programs on the host's own interface drop its traffic once their pinned
     * maps are gone, and detaching them takes bpftool, unless the script's {@code cilium_goes} holds. SSH may come through WireGuard. IPVS
     * takes ipvsadm.
     */
    public static final List<String> LASTING = List.of(
            "Cilium=/sys/class/net/cilium_*",
            "Cilium=/sys/fs/bpf/tc/globals/cilium_*",
            "Calico=/sys/fs/bpf/tc/globals/cali_*",
            "Calico=/sys/fs/bpf/calico/xdp/*",
            "Calico=/sys/class/net/*.cali",
            "kube-router=/sys/class/net/kube-dummy-if");

    private ResetFiles() {}

    /** Users may have drop-ins of their own in the same folder. */
    private static String dropIns(String unit) {
        return SYSTEMD + unit + ".d/*kha*.conf";
    }

    /** Whether a path is one of {@link #FILES}, or below one. */
    static boolean has(String path) {
        return FILES.stream().anyMatch(pattern -> path.matches(regex(pattern) + "(/.*)?"));
    }

    /** Whether the reset may delete a file. For units and for data, that depends on what its script finds. */
    static boolean mayGo(String path) {
        return has(path)
                || MARKED_SETTINGS.contains(path)
                || path.startsWith(SYSTEMD)
                || path.startsWith("/var/lib/")
                || path.endsWith("/.kube/config");
    }

    /** A path with stars as a regular expression. */
    public static String regex(String pattern) {
        return pattern.replaceAll("[.+(){}$|?]", "\\\\$0").replace("*", "[^/]*");
    }

    /** The lists as arrays of bash. */
    static String arrays(List<String> data, List<String> files, List<String> notes) {
        return array("of_data", data)
                + array("own_units", UNITS)
                + array("marked_units", MARKED_UNITS)
                + array("marked_settings", MARKED_SETTINGS)
                + array("package_drop_ins", PACKAGE_DROP_INS)
                + array("own_files", files)
                + array("links", LINKS)
                + array("lasting", LASTING)
                + array("notes", notes);
    }

    private static String array(String name, List<String> paths) {
        return name + "=(" + Words.quote(paths) + ")\n";
    }
}
