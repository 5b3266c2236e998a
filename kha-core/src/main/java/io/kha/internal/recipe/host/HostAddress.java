package io.kha.internal.recipe.host;

import io.kha.Host;
import io.kha.internal.recipe.base.CommandOutput;
import io.kha.internal.recipe.base.HostAddresses;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Ip;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Read;
import java.util.List;

/**
 * Refuses a host without its defined address on any interface, such as a machine behind a floating IP. etcd, the API and the kubelet cannot
 * use such an address. Also refuses a master or etcd member that was set up with another address.
 */
public final class HostAddress extends NamedStep {
    public HostAddress() {
        super(StepId.HOST_ADDRESS, "the host has its address");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Lists.with(MovedHosts.reads(scope.host(), scope.cluster()), HostAddresses.READ);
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
                    .or(() -> new MovedHosts(fleet).refusal(seen))
                    .orElseGet(Decision::satisfied);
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

    private static Remedies ownAddress(Host host, String reached, String own) {
        return Remedies.of(
                        "define the host with its own address: ",
                        Remedy.HOST.mention(host.name(), own),
                        ", and ",
                        Remedy.REACHED_AT.of(own, reached))
                .on(host);
    }
}
