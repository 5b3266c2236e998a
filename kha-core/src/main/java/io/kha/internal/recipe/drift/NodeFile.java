package io.kha.internal.recipe.drift;

import io.kha.Cluster;
import io.kha.internal.adoption.NodeFiles;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.components.KubeletCertificates;
import io.kha.internal.recipe.components.StaticPods;
import io.kha.internal.recipe.node.NodeFilesWhole;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.releases.Release;
import io.kha.internal.render.Patches;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Read;
import io.kha.transport.RunState;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A file that a node of kubeadm needs. {@link OwnFiles} has those that kha renders itself.
 *
 * @param name the pod, or the last word of kubeadm's phase
 */
record NodeFile(String path, Kind kind, String name) {
    static final String CONFIG = NodeFiles.KUBELET_PATH;
    static final String FLAGS = NodeFiles.FLAGS_PATH;
    static final String CLIENT = KubeletCertificates.PKI + "kubelet-client-current.pem";
    static final String CA = PkiFiles.CLUSTER_CA + PkiFiles.CERTIFICATE;

    /** The reads for {@link #of}. */
    static final List<Read<?>> READS = Lists.with(
            Roles.reads(),
            NodeFilesWhole.FILES,
            new Read.Unit(Names.KUBELET),
            new Read.Run(Names.INIT_RUN),
            new Read.Run(Names.JOIN_RUN));

    enum Kind {
        /** A master's CAs and keys, which the steps of the PKI copy from other masters. */
        SHARED,
        CERTIFICATE,
        KUBECONFIG,
        MANIFEST,
        KUBELET
    }

    /** Whether no running component reads the file. */
    boolean isOnlyForKubeadm() {
        return path.equals(StaticPods.INSTANCE_CONFIG) || name.equals("etcd-healthcheck-client");
    }

    static boolean areKnown(Cluster cluster) {
        return cluster.binaries().isEmpty() && Release.of(cluster).isMaintained();
    }

    /** In the order in which they are written. The role is the host's own, which the definition may contradict. */
    static List<NodeFile> of(Seen seen, Cluster cluster) {
        var all = new ArrayList<NodeFile>();
        boolean master = cluster.masters().contains(seen.host());
        if (!areKnown(cluster) || !(seen.file(marker(seen, cluster)).exists() || isUnmarked(seen))) {
            return all;
        }
        if (master) {
            boolean stacked = cluster.etcd().isStacked();
            pairs(all, Kind.SHARED, "ca front-proxy-ca" + (stacked ? " etcd/ca" : ""));
            all.add(new NodeFile(PkiFiles.TOKEN_KEY, Kind.SHARED, "sa"));
            all.add(new NodeFile(PkiFiles.TOKEN_PUBLIC_KEY, Kind.SHARED, "sa"));
            pairs(
                    all,
                    Kind.CERTIFICATE,
                    "apiserver apiserver-kubelet-client front-proxy-client"
                            + (stacked ? " apiserver-etcd-client etcd/server etcd/peer etcd/healthcheck-client" : ""));
            for (var name : List.of("admin", "controller-manager", "scheduler")) {
                all.add(new NodeFile("/etc/kubernetes/" + name + ".conf", Kind.KUBECONFIG, name));
            }
            Patches.TARGETS.stream()
                    .filter(pod -> stacked || !pod.equals("etcd"))
                    .forEach(
                            pod -> all.add(new NodeFile(Apiservers.manifest(pod).path(), Kind.MANIFEST, pod)));
        } else {
            all.add(new NodeFile(CA, Kind.KUBELET, ""));
        }
        Stream.of(CONFIG, FLAGS, StaticPods.INSTANCE_CONFIG, CLIENT)
                .forEach(path -> all.add(new NodeFile(path, Kind.KUBELET, "")));
        return all;
    }

    static String marker(Seen seen, Cluster cluster) {
        return cluster.masters().contains(seen.host()) ? Notes.MASTER : Notes.WORKER;
    }

    /** Whether kha was stopped between kubeadm's success and its own marker. A reset stops the kubelet. */
    static boolean isUnmarked(Seen seen) {
        var runs = Stream.of(Names.INIT_RUN, Names.JOIN_RUN)
                .map(run -> seen.get(new Read.Run(run)))
                .filter(run -> run.status() != RunState.Status.ABSENT);
        return Known.orElse(
                () -> Roles.withoutMarks(seen).isEmpty()
                        && runs.map(RunState::succeeded)
                                .reduce(Boolean::logicalAnd)
                                .orElse(false)
                        && seen.unit(Names.KUBELET).active().startsWith("activ")
                        && LostFiles.listed(seen, "whole").contains(CLIENT),
                false);
    }

    private static void pairs(List<NodeFile> all, Kind kind, String names) {
        for (var name : names.split(" ", -1)) {
            Stream.of(PkiFiles.CERTIFICATE, PkiFiles.KEY)
                    .forEach(end -> all.add(new NodeFile(PkiFiles.FOLDER + name + end, kind, name.replace('/', '-'))));
        }
    }
}
