package io.kha.internal.nodes;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Version;
import io.kha.step.Fleet;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;
import java.util.Optional;

/** How far a worker's kubelet may be behind the control plane. kube-proxy has the version of one of them, so it keeps its own rules too. */
public final class KubeletSkew {
    /** On an adopted node, until its first upgrade: the version that the cluster had. */
    public static final Read.File ADOPTED = Read.text("/var/lib/kha/adopted");

    private KubeletSkew() {}

    /** Whether a node was adopted, and has not been upgraded since. */
    public static boolean wasAdopted(Seen node) {
        return node.get(ADOPTED).exists();
    }

    /** Whether a node keeps the kubelet with which it was adopted. */
    public static boolean isKept(Seen node, Cluster cluster) {
        return node.text(ADOPTED.path()).strip().equals(cluster.kubernetes().toString());
    }

    /** Whether Kubernetes' version skew policy allows a kubelet. */
    public static boolean isAllowed(String kubelet, Version controlPlane) {
        int newest = controlPlane.minor();
        return version(kubelet)
                .filter(has -> has.minor() <= newest && has.minor() >= newest - (newest >= 28 ? 3 : 2))
                .isPresent();
    }

    /** {@link #isAsDefined}, or an adopted node's own kubelet. The masters tell for a host that does not answer. */
    public static boolean isAccepted(String kubelet, Host node, Fleet fleet) {
        var cluster = fleet.cluster();
        return isAsDefined(kubelet, node, cluster)
                || (isAllowed(kubelet, cluster.kubernetes())
                        && fleet.answering(fleet.answers(node) ? List.of(node) : cluster.masters()).stream()
                                .anyMatch(host -> isKept(fleet.seen(host), cluster)));
    }

    /** The oldest minor version of a kubelet. Before 1.29 kubeadm allows less than Kubernetes does (kubernetes#120825). */
    public static int oldest(Version controlPlane) {
        return controlPlane.minor() - (controlPlane.atLeast(1, 29) ? 3 : 1);
    }

    /** Whether workers can be held. The move from Docker, which comes with 1.24 at the latest, changes every kubelet. */
    public static boolean allowsHolding(Version controlPlane) {
        return controlPlane.atLeast(1, 25);
    }

    /** A version as a program or a node tells it; empty if the text is none. */
    public static Optional<Version> version(String text) {
        return Optional.of(text)
                .filter(it -> it.matches("v?1(\\.(0|[1-9]\\d{0,3})){2}(-[a-z]+\\.(0|[1-9]\\d?))?"))
                .map(Version::parse);
    }

    /** Whether a node with this kubelet is as the definition wants it. */
    public static boolean isAsDefined(String kubelet, Host node, Cluster cluster) {
        var defined = cluster.kubernetes();
        return kubelet.equals("v" + defined)
                || (cluster.holdsVersion(node)
                        && version(kubelet)
                                .filter(has -> has.minor() >= oldest(defined) && has.minor() <= defined.minor())
                                .isPresent());
    }
}
