package io.kha.internal.recipe.components;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.model.KubeletServing;
import io.kha.internal.pki.LeafCheck;
import io.kha.internal.pki.LeafRequest;
import io.kha.internal.recipe.base.HostAddresses;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.pki.CaFiles;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.internal.util.Ip;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The serving certificate that kha keeps for a kubelet of kubeadm, and whether kubelet and apiserver are set to use it. */
public final class ServingCertificate {
    public static final Read.File FILE = Read.file(KubeletServing.FILE);

    /** From a renewal until the kubelet has restarted. */
    public static final Unfinished UNREAD = new Unfinished("kubelet-certificate");

    private static final Read.Certificates CERTIFICATE = new Read.Certificates(KubeletServing.FILE);
    private static final Read.File CONFIG = Read.text("/var/lib/kubelet/config.yaml");
    private static final String FLAGS = "/var/lib/kubelet/kubeadm-flags.env";
    private static final Pattern ADDRESSES = Pattern.compile("--node-ip=([^\\s\"]+)");

    private ServingCertificate() {}

    /** The nodes that are to have one. */
    public static List<Host> nodes(Cluster cluster) {
        return KubeletServing.isAdded(cluster) ? Where.nodes(cluster) : List.of();
    }

    public static List<Read<?>> reads(Scope scope) {
        var ca = CaFiles.CLUSTER;
        return Lists.concat(
                Roles.reads(),
                List.of(FILE, CERTIFICATE, CONFIG, UNREAD.read()),
                scope.cluster().masters().contains(scope.host())
                        ? List.of(
                                Read.file(ca.key()),
                                Read.file(ca.certificate()),
                                Read.text(ca.certificate()),
                                Apiservers.MANIFEST)
                        : List.of());
    }

    /** Whether the kubelet's configuration names the file. */
    public static boolean isConfigured(Seen seen) {
        return seen.text(CONFIG.path()).contains(KubeletServing.FILE);
    }

    /** Whether a host is a node now, and has a configuration without the file. A node that the plan only makes gets the right one. */
    public static boolean isUnused(Host host, Fleet fleet) {
        var now = fleet.advisory().seen(host);
        return Roles.isNode(now) && now.get(CONFIG).exists() && !isConfigured(now);
    }

    /** Whether a host has the file, and the definition no use for it. */
    public static boolean isDropped(Seen seen, Cluster cluster) {
        return !KubeletServing.isOn(cluster)
                && seen.get(FILE).exists()
                && !cluster.node(seen.host()).kubelet().containsValue(KubeletServing.FILE);
    }

    /** Whether a master's apiserver checks the certificates of kubelets now. */
    public static boolean isChecked(Host master, Fleet fleet) {
        return fleet.advisory()
                .seen(master)
                .text(Apiservers.MANIFEST.path())
                .contains("--" + KubeletServing.FLAG + "=");
    }

    /** Whether a host is a master now, and has an apiserver that does not. */
    public static boolean isUnchecked(Host master, Fleet fleet) {
        var now = fleet.advisory().seen(master);
        return Roles.isMaster(now) && now.get(Apiservers.MANIFEST).exists() && !isChecked(master, fleet);
    }

    /** Why a node needs a new certificate, in words; empty if it does not, or if no master with the authority answers. */
    public static Optional<String> reasonToRenew(Seen seen, Fleet fleet, Duration renewBefore) {
        var file = seen.get(FILE);
        if (!file.isFile()) {
            return Optional.of("the certificate is missing");
        }
        if (!file.mode().equals("0600") || !file.owner().equals(NeededOps.ROOT)) {
            return Optional.of("the key has the mode " + file.mode() + " and the owner " + file.owner());
        }
        return CaFiles.CLUSTER
                .masterWithKey(fleet)
                .flatMap(master -> LeafCheck.reasonToRenew(
                        seen.get(CERTIFICATE),
                        request(seen.host(), List.of(), fleet.cluster()),
                        fleet.seen(master).text(CaFiles.CLUSTER.certificate()),
                        fleet.now(),
                        renewBefore));
    }

    /** Writes a new certificate, which the kubelet reads when it starts. */
    public static Op issue(Seen seen, Fleet fleet) {
        var request = request(seen.host(), inUse(seen, fleet), fleet.cluster());
        return KubeletCertificates.issue("serving", KubeletServing.FILE, request, seen.host(), fleet);
    }

    /** Renews the certificate that a node has, if it is due, with the same names. */
    public static List<Op> renewal(Seen seen, Fleet fleet) {
        var has = seen.get(CERTIFICATE);
        var request = request(seen.host(), List.of(), fleet.cluster());
        return Roles.isNode(seen) && CaFiles.CLUSTER.isDue(has, request, fleet)
                ? List.of(
                        UNREAD.begin(),
                        KubeletCertificates.issue("serving", FILE.path(), request.namedAs(has), seen.host(), fleet))
                : List.of();
    }

    private static LeafRequest request(Host node, List<String> further, Cluster cluster) {
        return KubeletCertificates.serving(node, Lists.concat(KubeletServing.names(cluster, node), further))
                .validity(cluster.pki().leafValidity());
    }

    /** Apiservers ask a kubelet at its former address until it has reported the new one. An address that the host has lost may be another's. */
    private static List<String> inUse(Seen seen, Fleet fleet) {
        var now = fleet.advisory().seen(seen.host());
        return ADDRESSES
                .matcher(now.text(FLAGS))
                .results()
                .flatMap(flag -> Stream.of(flag.group(1).split(",")))
                .filter(word -> Ip.address(word)
                        .filter(address ->
                                HostAddresses.of(now.get(HostAddresses.READ)).has(address))
                        .isPresent())
                .toList();
    }
}
