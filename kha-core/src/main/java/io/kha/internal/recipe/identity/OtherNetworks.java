package io.kha.internal.recipe.identity;

import io.kha.Cni;
import io.kha.Host;
import io.kha.internal.model.NetworkAddons;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.recipe.state.KnownNetworks;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.remedy.Retry;
import io.kha.internal.render.BridgeCni;
import io.kha.internal.render.Flanneld;
import io.kha.internal.shell.Words;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Refuses hosts that have another network than the definition's. */
public final class OtherNetworks {
    private static final String FOLDER = "/etc/cni/net.d/";

    private static final String BRIDGE = "bridge";
    private static final Read.Command NAMES = Read.passing("ls", "-1", "/etc/cni/net.d");
    private static final Read.File REBOOT = Read.text(Names.REBOOT_NEEDED);
    private static final Read.File CILIUM = Read.file("/sys/class/net/cilium_host");
    public static final List<Read<?>> READS = List.of(NAMES, REBOOT, CILIUM);

    private OtherNetworks() {}

    private static Seen now(Host host, Fleet fleet) {
        return fleet.beforePlan().seen(host);
    }

    /** On a host that is no node yet: what a network has left in the kernel. Only its own cluster's agent takes that over. */
    public static Optional<Decision> inKernel(Seen seen, Fleet fleet) {
        var now = now(seen.host(), fleet);
        var left = now.get(REBOOT).text();
        if (left == null && !now.get(CILIUM).exists()) {
            return Optional.empty();
        }
        var ownership = new Ownership(fleet);
        return ownership.masters().stream()
                        .anyMatch(master -> left == null
                                || ownership
                                        .of(master)
                                        .id()
                                        .equals(ClusterIdentity.of(left, Stream.of())
                                                .id()))
                ? Optional.empty()
                : Optional.of(Retry.after(Decision.refused(
                        seen.host().name(),
                        "parts of an earlier cluster's network are still in the kernel, where they can misdirect the traffic of pods and Services",
                        "reboot the host, then plan again")));
    }

    /** On a host that is no node yet: configurations that the runtime would take, for good or until the network has written its own. */
    public static Optional<Decision> configured(Seen seen, Fleet fleet, boolean claimed) {
        var network = fleet.cluster().network();
        var own = network.kind() == Cni.Kind.BRIDGE
                ? BridgeCni.PATH
                : network.kind() == Cni.Kind.FLANNEL
                        ? FOLDER + "10-flannel.conflist"
                        : "the configuration of the defined CNI plugin";
        // The runtime takes the first file by name. Only the bridge's is there before the node gets pods.
        boolean early = network.kind() == Cni.Kind.BRIDGE;
        var others = new ArrayList<>(files(seen.host(), fleet));
        others.removeIf(path -> path.endsWith(".cilium_bak")
                || path.endsWith("-loopback.conf") // gives no address, so pods wait for the network
                || (early && path.compareTo(own) >= 0 && KnownNetworks.in(path).isEmpty())
                || KnownNetworks.in(path).stream().anyMatch(KnownNetworks.of(network)::contains)
                || NetworkAddons.texts(network).contains(path.substring(FOLDER.length()))
                || fleet.cluster().system().files().containsKey(path)
                // A second network of the cluster, such as Multus. Podman's file comes with its package.
                || (ofMasters(fleet).contains(path) && !path.contains("podman")));
        return others.isEmpty()
                        || !isInstalled(fleet)
                        || (claimed
                                && (ControlPlane.existing(fleet).isPresent()
                                        || seen.file(Notes.REBUILT).exists()))
                ? Optional.empty()
                : Optional.of(Reported.refused(
                        fleet,
                        seen.host().name(),
                        "the host has the CNI configuration of another network, which the runtime may use instead of "
                                + own + ", so pods would not start or be unreachable",
                        String.join(", ", others),
                        Remedies.of("use another host")
                                .or(
                                        "or, if nobody needs that network, run ",
                                        Remedies.command(seen.host(), "rm " + Words.quote(others))
                                                .as("`rm " + String.join(" ", others) + "`"))));
    }

    /** A network that the masters run, if nothing shows that it is the definition's. */
    public static Optional<String> unexplained(Fleet fleet) {
        var wanted = KnownNetworks.of(fleet.cluster().network());
        var all = ofMasters(fleet).stream()
                .filter(path -> path.compareTo(FOLDER + "11") < 0)
                .map(OtherNetworks::network)
                .toList();
        return all.stream().findFirst().filter(_ -> Collections.disjoint(wanted, all));
    }

    /** The name of a configuration's network; its path if kha does not know it. */
    private static String network(String path) {
        return path.startsWith(BridgeCni.PATH)
                ? BRIDGE
                : KnownNetworks.in(path).stream().findFirst().orElse(path);
    }

    /** On a master: a known network runs, and the definition would install another beside it. Where that is not certain, steps name the loss. */
    public static Optional<Decision> replaced(Seen seen, Fleet fleet) {
        var network = fleet.cluster().network();
        var running = files(seen.host(), fleet).stream()
                .map(OtherNetworks::network)
                .filter(name -> !name.startsWith(FOLDER))
                .toList();
        if (running.isEmpty() || !fleet.cluster().masters().contains(seen.host()) || !isInstalled(fleet)) {
            return Optional.empty();
        }
        var wanted = network.kind() == Cni.Kind.BRIDGE ? List.of(BRIDGE) : KnownNetworks.of(network);
        var all = ofMasters(fleet).stream().map(OtherNetworks::network).toList();
        return (wanted.isEmpty() ? all.stream().allMatch(BRIDGE::equals) : Collections.disjoint(wanted, all))
                ? Optional.of(
                        Reported.refused(
                                fleet,
                                seen.host().name(),
                                "the cluster runs the network " + running.getFirst()
                                        + ", and the definition has another, so pods would lose their network",
                                Remedies.of("keep the running network in the definition")
                                        .or("or rebuild the cluster after ", Remedy.RESET_CLUSTER)
                                        .or(
                                                "to migrate as the new CNI plugin's manual describes, define the network as none, and name its add-ons in addons.keep")))
                : Optional.empty();
    }

    private static boolean isInstalled(Fleet fleet) {
        var network = fleet.cluster().network();
        return network.kind() == Cni.Kind.NONE
                ? network.manifest().isPresent() || !network.addons().isEmpty()
                : !Flanneld.isUsed(fleet.cluster());
    }

    private static List<String> files(Host host, Fleet fleet) {
        return now(host, fleet)
                .get(NAMES)
                .out()
                .lines()
                .filter(name -> name.matches(".*\\.(conf|conflist|json|cilium_bak)"))
                .map(name -> FOLDER + name)
                .toList();
    }

    private static List<String> ofMasters(Fleet fleet) {
        return fleet.beforePlan().answering(fleet.cluster().masters()).stream()
                .filter(master -> now(master, fleet).get(Roles.KUBELET).exists())
                .flatMap(master -> files(master, fleet).stream())
                .toList();
    }
}
