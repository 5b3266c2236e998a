package io.kha.internal.recipe.settings;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Kubeadm;
import io.kha.internal.model.Ip;
import io.kha.internal.model.Release;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Safeguard;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Gives the kubelet of a worker the address that the definition has now. The API reaches the kubelet at the address in its flag. */
public final class KubeletMoved extends NamedStep implements Safeguard {
    private static final String FLAGS = "/var/lib/kubelet/kubeadm-flags.env";
    private static final Pattern ADDRESS = Pattern.compile("--node-ip=([^\\s\"]+)");
    private static final Unfinished UNFINISHED = new Unfinished("address");

    public KubeletMoved() {
        super("settings/address", "the kubelet has the host's address");
    }

    /** The workers whose kubelets have their address from kha, in kubeadm's file. Other kubelets follow it with their other flags. */
    public static List<Host> workers(Cluster cluster) {
        return cluster.binaries().isEmpty()
                        && Release.of(cluster).joins()
                        && !cluster.kubeadm()
                                .extraArgs(Kubeadm.Component.KUBELET)
                                .containsKey("node-ip")
                ? cluster.workers()
                : List.of();
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Lists.with(Roles.reads(), Read.text(FLAGS), UNFINISHED.read());
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        if (!Roles.isNode(seen)) {
            return Decision.satisfied();
        }
        var host = seen.host();
        var other = ADDRESS.matcher(seen.text(FLAGS))
                .results()
                .map(found -> found.group(1))
                .reduce((first, last) -> last)
                .filter(flag -> Stream.of(flag.split(",")).allMatch(address -> isOther(address, host)))
                .map("the kubelet has the address "::concat);
        // All flags: the script removes each one that a definition has ever named.
        var flags = KubeletSet.flags(host, fleet.cluster());
        return UNFINISHED
                .or(seen, other)
                .map(reason -> Decision.change(
                        reason,
                        UNFINISHED.around(List.of(HostScript.of("set-kubelet", "keep", "")
                                .with(flags)
                                .restarting(host, fleet.cluster())
                                .detached(Duration.ofMinutes(15), ApiLists.DISTURBED)))))
                .orElseGet(Decision::satisfied);
    }

    /** With 0.0.0.0 or ::, the kubelet finds an address itself. */
    private static boolean isOther(String address, Host host) {
        return Ip.address(address)
                .filter(ip -> !ip.isZero() && !Ip.address(host.address()).equals(Optional.of(ip)))
                .isPresent();
    }
}
