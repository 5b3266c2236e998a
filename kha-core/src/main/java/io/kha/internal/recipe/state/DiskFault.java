package io.kha.internal.recipe.state;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Kubeadm;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.Templates;
import io.kha.internal.shell.Words;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Engine;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Stream;

/**
 * A disk of the runtime, the kubelet or etcd that takes no writes.
 *
 * @param remedies their actions have no hosts yet, so equal faults of several hosts are equal
 * @param hangs whether writes hang, rather than fail
 */
public record DiskFault(String headline, List<String> details, Remedies remedies, boolean hangs, boolean stopsEtcd) {
    private static final String SCRIPT = Templates.text("disk-faults");

    public String what() {
        return String.join(": ", Lists.concat(List.of(headline), details));
    }

    /** Whether a host has a fault before the plan. An apply that skips the host has not read its disks yet. */
    public static boolean isOn(Host host, Fleet fleet) {
        var seen = fleet.advisory().seen(host);
        return Known.asked(() -> seen.get(read(host, fleet.cluster()))).isPresent()
                && !of(seen, fleet.cluster()).isEmpty();
    }

    /** On a node, the first is the directory of images. */
    public static List<String> directories(Host host, Cluster cluster) {
        var all = new ArrayList<String>();
        if (Where.isNode(cluster, host)) {
            all.add(
                    cluster.runtime().engine() == Engine.DOCKER
                            ? "/var/lib/docker"
                            : cluster.node(host).system().containerd().root().orElse("/var/lib/containerd"));
            all.add(cluster.kubeadm()
                    .extraArgs(Kubeadm.Component.KUBELET)
                    .getOrDefault("root-dir", "/var/lib/kubelet"));
        }
        if (cluster.etcdMembers().contains(host)) {
            all.add(cluster.etcd().dataDir());
        }
        return all;
    }

    public static Read.Command read(Host host, Cluster cluster) {
        return Read.passing(Lists.concat(List.of("bash", "-c", SCRIPT, "disk-faults"), directories(host, cluster))
                .toArray(String[]::new));
    }

    private static Stream<String> lines(String kind, Seen seen, Cluster cluster) {
        return Known.orElse(() -> seen.get(read(seen.host(), cluster)).out(), "")
                .lines()
                .filter(line -> line.startsWith(kind + "\t"))
                .map(line -> line.substring(kind.length() + 1));
    }

    /** The node's services in which I/O hangs. But for etcd, the cause may be a pod's volume. */
    public static List<String> blocked(Seen seen, Cluster cluster) {
        return lines("blocked", seen, cluster)
                .filter(it -> !it.equals("etcd") || cluster.etcdMembers().contains(seen.host()))
                .toList();
    }

    /** The faults that were seen, also by a probe that did not end. */
    public static List<DiskFault> of(Seen seen, Cluster cluster) {
        var stalled = blocked(seen, cluster);
        var readOnly = new LinkedHashMap<String, List<String>>();
        lines("read-only", seen, cluster)
                .map(line -> line.split("\t", -1))
                .filter(words -> words.length == 2)
                .forEach(words -> readOnly.computeIfAbsent(words[1], _ -> new ArrayList<>())
                        .add(words[0]));
        var faults = new ArrayList<DiskFault>();
        if (stalled.contains("etcd")
                || (!stalled.isEmpty()
                        && lines("stalled", seen, cluster).findAny().isPresent())) {
            faults.add(new DiskFault(
                    "the disk is stalled",
                    List.of("I/O hangs in " + String.join(", ", stalled)),
                    Remedies.of("check dmesg for errors, and ", Remedy.REPAIR_DISK),
                    true,
                    stalled.contains("etcd")));
        }
        readOnly.forEach((mount, directories) -> faults.add(new DiskFault(
                "the file system of " + String.join(", ", directories) + " is read-only",
                List.of(),
                Remedies.of("unless dmesg shows disk errors, run ", remount(mount))
                        .or("otherwise ", Remedy.REPAIR_DISK),
                false,
                directories.contains(cluster.etcd().dataDir()))));
        return faults;
    }

    private static Remedies remount(String mount) {
        return Remedies.command(List.of(), "mount -o remount,rw " + Words.shown(mount));
    }
}
