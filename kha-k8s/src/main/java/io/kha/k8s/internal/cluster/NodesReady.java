package io.kha.k8s.internal.cluster;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Version;
import io.kha.internal.nodes.KubeletSkew;
import io.kha.internal.objects.Doc;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.Step;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * {@code nodes/ready}: waits until the nodes of all hosts that answer are Ready. Refuses what waiting does not mend: a host that is a node
 * of another name, and a kubelet of another version.
 */
public final class NodesReady extends AwaitReady implements NamedStep.Restoring {
    public static final String NODES = "/api/v1/nodes";

    /** The usual remedy for a kubelet of another version. */
    static final Remedies KEEP = Remedy.APPLY
            .as("apply a plan if the node has missed an upgrade or one was interrupted")
            .or(
                    "otherwise define the version that the nodes have. A kubelet that was replaced by hand needs a restart");

    /** How a host becomes a node that is none: a kubelet registers only when it starts. */
    static Remedies join(Host host) {
        var restart = Remedies.command(host, "systemctl restart kubelet");
        return Remedy.APPLY
                .as("apply the definition to join the host")
                .orAfter(". ", "If the host had joined before, run ", restart, " there");
    }

    private final boolean anyVersion;

    NodesReady() {
        this(false);
    }

    private NodesReady(boolean anyVersion) {
        super(StepId.NODES_READY, "the nodes are Ready", NODES);
        this.anyVersion = anyVersion;
    }

    /** A restore upgrades no kubelet, and its Nodes name the versions of the backup's time at first. */
    @Override
    public Step inRestore() {
        return new NodesReady(true);
    }

    /** The hosts that are nodes. */
    static List<Host> nodes(Cluster cluster) {
        return Stream.concat(cluster.masters().stream(), cluster.workers().stream())
                .distinct()
                .toList();
    }

    @Override
    Decision decideOnAnswers(Seen seen, Fleet fleet) {
        var ready = Doc.list(seen, NODES).stream()
                .filter(node -> node.is("Ready")) // a dead one tells of what was: a join makes it anew
                .collect(Collectors.toMap(Doc::name, Function.identity(), (a, _) -> a));
        var byAddress = new HashMap<String, Doc>();
        ready.values().forEach(node -> NodesAsDefined.addresses(node).forEach(at -> byAddress.putIfAbsent(at, node)));
        boolean upgradeWaits = fleet.postpones(StepId.UPGRADE_KUBELET.id());
        for (var host : fleet.answering(nodes(fleet.cluster()))) {
            var own = ready.get(host.name());
            var refusal = own == null
                    ? otherName(host, byAddress, fleet)
                    : otherVersion(host, own, fleet).filter(_ -> !upgradeWaits && !anyVersion);
            if (refusal.isPresent()) {
                return refusal.get();
            }
        }
        return super.decideOnAnswers(seen, fleet);
    }

    private static Optional<Decision> otherVersion(Host host, Doc node, Fleet fleet) {
        var cluster = fleet.cluster();
        var version = node.text("status", "nodeInfo", "kubeletVersion");
        return version.isEmpty() || KubeletSkew.isAccepted(version, host, fleet)
                ? Optional.empty()
                : Optional.of(Reported.refused(
                        fleet,
                        host.name(),
                        otherVersion(version, cluster),
                        remedy(host, version, fleet.seen(Fleet.API), cluster)));
    }

    /** No apply takes a kubelet back by a minor version. */
    static Remedies remedy(Host host, String version, Seen api, Cluster cluster) {
        Predicate<Version> newer = it -> it.minor() > cluster.kubernetes().minor();
        var has = KubeletSkew.version(version).filter(newer);
        if (has.isEmpty()) {
            return KEEP;
        }
        var upgraded = NodesAsDefined.nodes(api, cluster).entrySet().stream()
                .filter(node -> cluster.masters().contains(node.getKey()))
                .flatMap(node ->
                        KubeletSkew.version(node.getValue().text("status", "nodeInfo", "kubeletVersion")).stream())
                .anyMatch(newer);
        return upgraded
                ? Remedies.of("if the cluster was upgraded, define ", Remedy.SET_VERSION.of(has.get()))
                : Remedies.of(
                        "if the masters were rolled back without this node, reset the host with ",
                        Remedy.RESET_HOSTS.on(host),
                        Remedy.APPLY.as(" and apply"));
    }

    private static Optional<Decision> otherName(Host host, Map<String, Doc> byAddress, Fleet fleet) {
        return Optional.ofNullable(byAddress.get(host.address()))
                .map(n -> Reported.refused(
                        fleet,
                        host.name(),
                        "the node at " + host.address() + " has the name " + n.name(),
                        Remedies.of(
                                        "use that name in the definition: ",
                                        Remedy.HOST.of(n.name(), host.address()).on(host))
                                .or(Remedies.command(List.of(), "kubectl delete node " + n.name())
                                        .as("or if the node no longer exists: kubectl delete node " + n.name()))));
    }

    /** The message about a kubelet that is not of the cluster's version. The steps that install programs use the same words. */
    static String otherVersion(String version, Cluster cluster) {
        return "the node has Kubernetes " + version.replaceFirst("^v", "") + ", not " + cluster.kubernetes();
    }

    @Override
    List<String> names(Fleet fleet) {
        return fleet.answering(nodes(fleet.cluster())).stream().map(Host::name).toList();
    }

    @Override
    String objects(int count) {
        return count == 1 ? "1 node" : count + " nodes";
    }
}
