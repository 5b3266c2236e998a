package io.kha.internal.render;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.util.Lists;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files that only root may read in a hardened cluster. kubeadm and the packages write some of them anew, and always start the kubelet
 * or etcd afterwards. So these units close the files before they start, also after an upgrade by hand.
 */
public final class HardenedFiles {
    public static final String MODE = "0600";

    /** The path of {@link #dropIn} on a node. */
    public static final String DROP_IN = "/etc/systemd/system/kubelet.service.d/20-kha-hardening.conf";

    private static final String PACKAGED = "/usr/lib/systemd/system/";

    private static final List<String> OF_NODES = List.of(
            UnitProgram.KUBELET.unitPath(),
            UnitFiles.KUBEADM_DROP_IN,
            PACKAGED + "kubelet.service",
            PACKAGED + "kubelet.service.d/10-kubeadm.conf",
            "/lib/systemd/system/kubelet.service",
            "/var/lib/kubelet/config.yaml",
            UnitProgram.KUBELET.kubeconfig());

    private static final List<String> OF_UNIT = List.of(EtcdUnit.PATH, EtcdUnit.SETTINGS, PACKAGED + "etcd.service");

    private HardenedFiles() {}

    /** The mode of the units and settings that kha writes for Kubernetes' programs and etcd. */
    public static String mode(Cluster cluster) {
        return cluster.hardening().isPresent() ? MODE : "0644";
    }

    /** The files of a host. It need not have all of them. */
    public static List<String> of(Cluster cluster, Host host) {
        var files = new ArrayList<String>();
        if (cluster.masters().contains(host)) {
            files.addAll(List.of(
                    Kubeconfig.ADMIN, UnitProgram.CONTROLLER_MANAGER.kubeconfig(), UnitProgram.SCHEDULER.kubeconfig()));
            UnitProgram.CONTROL_PLANE.forEach(program -> files.add(
                    cluster.binaries().isPresent()
                            ? UnitFiles.flagFile(program, cluster)
                            : manifest(program.toString())));
        }
        if (cluster.masters().contains(host) || cluster.workers().contains(host)) {
            files.addAll(OF_NODES);
        }
        if (cluster.etcdMembers().contains(host)) {
            files.addAll(cluster.etcd().isStacked() ? List.of(manifest("etcd")) : OF_UNIT);
        }
        return files;
    }

    private static String manifest(String program) {
        return "/etc/kubernetes/manifests/" + program + ".yaml";
    }

    /** The kubelet's drop-in. For a stacked member it also hands over data that root has written, as a restore does. */
    public static String dropIn(Cluster cluster, Host node) {
        var stacked = cluster.etcd().isStacked() && cluster.masters().contains(node);
        return "# Written by kha. kubeadm and packages write some of these files for everybody to read.\n[Service]\n"
                + beforeStart(of(cluster, node), stacked ? EtcdUser.handover(cluster) : List.of());
    }

    /** The lines of a member's unit; empty without hardening. The commands run while no member does, so none of its files is missed. */
    static String etcdUnit(Cluster cluster) {
        return !EtcdUser.isWanted(cluster)
                ? ""
                : "User=" + EtcdUser.NAME + "\nGroup=" + EtcdUser.NAME + "\nSupplementaryGroups=root\n"
                        + "# What comes before the start runs as root, in drop-ins too.\nPermissionsStartOnly=true\n"
                        + beforeStart(OF_UNIT, EtcdUser.handover(cluster));
    }

    /** A file that is missing does not keep the unit from starting. */
    private static String beforeStart(List<String> closed, List<List<String>> more) {
        return Stream.concat(Stream.of(Lists.concat(List.of("chmod", "-f", MODE), closed)), more.stream())
                .map(command -> command.stream()
                        .map(SystemdText::argument)
                        .collect(Collectors.joining(" ", "ExecStartPre=-/bin/", "\n")))
                .collect(Collectors.joining());
    }
}
