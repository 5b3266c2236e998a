package io.kha.internal.recipe.host;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Kubeadm;
import io.kha.internal.recipe.base.CommandOutput;
import io.kha.internal.recipe.base.HostAddresses;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.remedy.Retry;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Ip;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Read;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Refuses a host without its defined address on any interface, such as a machine behind a floating IP. etcd, the API and the kubelet cannot
 * use such an address. Also refuses a master that has lost the address with which kubeadm set it up.
 */
public final class HostAddress extends NamedStep {
    private static final Pattern ADVERTISED = Pattern.compile("--advertise-address=([0-9A-Fa-f.:]+)");

    public HostAddress() {
        super(StepId.HOST_ADDRESS, "the host has its address");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return advertises(scope.host(), scope.cluster())
                ? List.of(HostAddresses.READ, Apiservers.MANIFEST)
                : List.of(HostAddresses.READ);
    }

    /** Whether the host has an apiserver of kubeadm that announces the host's own address. */
    private static boolean advertises(Host host, Cluster cluster) {
        return cluster.binaries().isEmpty()
                && cluster.masters().contains(host)
                && !cluster.kubeadm().extraArgs(Kubeadm.Component.APISERVER).containsKey("advertise-address");
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var answer = seen.get(HostAddresses.READ);
        if (answer.exit() == CommandAnswer.NO_PROGRAM) {
            return Decision.satisfied(); // without ip(8) this cannot be checked
        }
        if (!answer.ok()) {
            throw CommandOutput.unknown(seen, HostAddresses.READ);
        }
        var host = seen.host();
        var addresses = HostAddresses.of(answer);
        if (addresses.has(Ip.address(host.address()).orElseThrow())) {
            return fleet.cluster()
                    .dualStack()
                    .flatMap(dual -> dual.addressOf(host))
                    .filter(second -> !addresses.has(Ip.address(second).orElseThrow()))
                    .map(second -> lacks(host, second, addresses))
                    .orElseGet(
                            () -> advertises(host, fleet.cluster()) ? unmoved(seen, addresses) : Decision.satisfied());
        }
        var others = addresses.others();
        var name = fleet.cluster().dnsName(host);
        return Reported.refused(
                fleet,
                host.name(),
                "the host does not have the address " + host.address()
                        + name.map(" of "::concat).orElse("") + "; found: "
                        + (others.isEmpty() ? "none" : String.join(", ", others)),
                ownAddress(host, name.orElse(host.address()), others.isEmpty() ? "10.0.0.11" : others.getFirst()));
    }

    private static Decision lacks(Host host, String second, HostAddresses addresses) {
        var others = addresses.others().stream()
                .filter(own -> own.contains(":") == second.contains(":"))
                .toList();
        return Decision.refused(
                host.name(),
                "the host does not have its second address " + second + "; found in that family: "
                        + (others.isEmpty() ? "none" : String.join(", ", others)),
                "give the host this address, or put an address that the host has in dualStack");
    }

    /** etcd would tell too, but not where the master had its only member. */
    private static Decision unmoved(Seen master, HostAddresses addresses) {
        return ADVERTISED
                .matcher(master.text(Apiservers.MANIFEST.path()))
                .results()
                .flatMap(flag -> Ip.address(flag.group(1)).stream())
                .filter(former -> !former.isZero() && !addresses.has(former))
                .findFirst()
                .map(former -> Retry.after(Decision.refused(
                        master.host().name(),
                        "the master's address was " + former + " and is now "
                                + master.host().address() + ", but a master cannot change its address",
                        "give the host its former address again, also in the definition or in DNS; to move a master, replace it"
                                + ". If " + Apiservers.MANIFEST.path()
                                + " is a copy of another master's, delete it instead, and apply")))
                .orElseGet(Decision::satisfied);
    }

    private static Remedies ownAddress(Host host, String reached, String own) {
        return Remedies.of(
                        "define the host with its own address: ",
                        Remedy.HOST.mention(host.name(), own),
                        ", and ",
                        Remedy.REACHED_AT.of(own, reached))
                .on(host);
    }
}
