package io.kha.internal.render;

import io.kha.Cluster;
import io.kha.internal.releases.Release;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/** How long kubeadm waits, and how long kha waits for kubeadm. */
public final class KubeadmTimeouts {
    /** Where {@link #upgrade} goes. */
    public static final String UPGRADE = "/run/kha-upgrade.yaml";

    /** The longest of kubeadm's own limits. */
    private static final Duration OWN = Duration.ofMinutes(5);

    private KubeadmTimeouts() {}

    /** The limit for a run with so many long waits in a row. kubeadm has to give up first, because it tells what for. */
    public static Duration limit(Cluster cluster, int waits) {
        return cluster.kubeadm().timeout().orElse(OWN).multipliedBy(waits).plus(OWN);
    }

    /** The field {@code timeouts} of a document. */
    static Optional<Tree> all(Cluster cluster) {
        return text(cluster).filter(_ -> Release.of(cluster).listsTimeouts()).map(time -> {
            var all = new Tree();
            Stream.of(
                            "controlPlaneComponentHealthCheck",
                            "kubeletHealthCheck",
                            "kubernetesAPICall",
                            "etcdAPICall",
                            "tlsBootstrap",
                            "discovery",
                            "upgradeManifests")
                    .forEach(name -> all.set(name, time));
            return all;
        });
    }

    /** The value for the single fields that earlier documents have. */
    static Optional<String> single(Cluster cluster) {
        return text(cluster).filter(_ -> !Release.of(cluster).listsTimeouts());
    }

    private static Optional<String> text(Cluster cluster) {
        return cluster.kubeadm().timeout().map(time -> time.toSeconds() + "s");
    }

    /** The document for {@code kubeadm upgrade}, if it needs one. kubeadm takes no flag for patches beside it. */
    public static Optional<String> upgrade(Cluster cluster, Optional<String> patches) {
        var command = patches.map(folder -> new Tree().set("patches", new Tree().set("directory", folder)));
        return all(cluster)
                .map(timeouts -> Yaml.write(KubeadmApi.of(cluster)
                        .document("UpgradeConfiguration")
                        .set("apply", command)
                        .set("node", command)
                        .set("timeouts", timeouts)));
    }
}
