package io.kha.internal.recipe.settings;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.releases.Release;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Ip;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Matches;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Gives the kubelet of a worker the address that the definition has now, and that of any node its second address. The API reaches the kubelet at the address in its flag. */
public final class KubeletMoved extends FixedReadsStep implements MaintenanceStep {
    private static final String FLAGS = "/var/lib/kubelet/kubeadm-flags.env";
    private static final Pattern ADDRESS = Pattern.compile("--node-ip=([^\\s\"]+)");
    private static final Unfinished UNFINISHED = new Unfinished("address");

    public KubeletMoved() {
        super(
                StepId.SETTINGS_ADDRESS,
                "the kubelet has the host's address",
                Lists.with(Roles.reads(), Read.text(FLAGS), UNFINISHED.read()));
    }

    /** The nodes whose kubelets have their address from kha, in kubeadm's file. Other kubelets follow it with their other flags. */
    public static List<Host> nodes(Cluster cluster) {
        var nodes = cluster.dualStack().isPresent() ? Where.nodes(cluster) : cluster.workers();
        return cluster.binaries().isEmpty() && Release.of(cluster).joins()
                ? nodes.stream()
                        .filter(host -> !cluster.node(host).kubeletArgs().containsKey("node-ip"))
                        .toList()
                : List.of();
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        if (!Roles.isNode(seen)) {
            return Decision.satisfied();
        }
        var host = seen.host();
        var other = Matches.of(ADDRESS, seen.text(FLAGS))
                .reduce((_, last) -> last)
                .filter(flag -> hasMoved(List.of(flag.split(",")), host, fleet.cluster()))
                .map("the kubelet has the address "::concat);
        // All flags: the script removes each one that a definition has ever named.
        var flags = KubeletSet.flags(host, fleet.cluster());
        return UNFINISHED
                .or(seen, other)
                .map(reason -> Decision.change(
                        reason,
                        UNFINISHED.around(List.of(
                                HostScript.of("set-kubelet", "keep", "")
                                        .with(flags)
                                        .restarting(host, fleet.cluster())
                                        .detached(Duration.ofMinutes(15), ApiLists.DISTURBED),
                                HostScript.of(
                                                "node-moved",
                                                host.name(),
                                                fleet.cluster().endpoint().hostPort(),
                                                host.address())
                                        .detached(Duration.ofMinutes(5), ApiLists.DISTURBED)))))
                .orElseGet(Decision::satisfied);
    }

    private static boolean hasMoved(List<String> flag, Host host, Cluster cluster) {
        if (flag.stream().allMatch(address -> isOther(address, host.address()))) {
            return !cluster.masters().contains(host); // etcd and the certificates have a master's first address too
        }
        return cluster.dualStack()
                .flatMap(dual -> dual.addressOf(host))
                .filter(second -> flag.stream().allMatch(address -> isOther(address, second)))
                .isPresent();
    }

    /** With 0.0.0.0 or ::, the kubelet finds an address itself. */
    private static boolean isOther(String address, String own) {
        return Ip.address(address)
                .filter(ip -> !ip.isZero() && !Ip.address(own).equals(Optional.of(ip)))
                .isPresent();
    }
}
