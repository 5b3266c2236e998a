package io.kha.internal.recipe.endpoint;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.internal.model.Balancer;
import io.kha.internal.recipe.base.HostAddresses;
import io.kha.internal.recipe.base.IpFailure;
import io.kha.internal.recipe.base.NamedCheck;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NeedsControlPlane;
import io.kha.internal.step.Scope;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;

/** Checks that the VIP is on exactly one host, and that keepalived and the load balancer run on every master. */
public final class VipCheck extends NamedCheck implements NeedsControlPlane {
    private static final Read.Command ADDRESSES = HostAddresses.READ;

    public VipCheck() {
        super("endpoint/vip", Where.when(cluster -> cluster.endpoint().vip().isPresent(), Cluster::masters));
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Lists.concat(services(scope.cluster()), VipTaken.reads(scope), List.of(ADDRESSES));
    }

    /** The reads for {@link #canHold}. */
    public static List<Read<?>> services(Cluster cluster) {
        return Lists.concat(NginxRuns.states(Balancer.of(cluster).orElseThrow()), KeepalivedRuns.states());
    }

    /** Whether a master could serve at the VIP. */
    public static boolean canHold(Seen seen, Cluster cluster) {
        return KeepalivedRuns.runs(seen)
                && NginxRuns.runs(seen, Balancer.of(cluster).orElseThrow());
    }

    /** Whether the output of {@link HostAddresses#READ} contains an address. */
    static boolean has(String addresses, String address) {
        return addresses.contains(" " + address + "/");
    }

    @Override
    public List<Diagnostic> findings(Fleet fleet) {
        var findings = new ArrayList<Diagnostic>();
        var vip = fleet.cluster().endpoint().vip();
        if (vip.isEmpty()) {
            return findings;
        }
        var address = vip.get().address();
        var holders = new ArrayList<Host>();
        var untold = new ArrayList<Host>();
        for (var host : fleet.answering(fleet.cluster().masters())) {
            var seen = fleet.seen(host);
            var addresses = seen.get(ADDRESSES);
            if (!addresses.ok()) {
                untold.add(host);
                findings.add(IpFailure.finding(id(), host, "the host's addresses are unknown", ADDRESSES, addresses));
            } else if (has(addresses.out(), address)) {
                holders.add(host);
            }
            if (!KeepalivedRuns.runs(seen)) {
                findings.add(error(
                        fleet,
                        host.name(),
                        "keepalived does not run",
                        Remedy.APPLY
                                .as("apply a plan")
                                .orAfter(
                                        ", ",
                                        "or read the log on the host: ",
                                        Remedies.inspect(host, "journalctl -u kha-keepalived"))));
            }
            if (!NginxRuns.runs(seen, Balancer.of(fleet.cluster()).orElseThrow())) {
                findings.add(error(
                        fleet,
                        host.name(),
                        "the load balancer does not run",
                        Remedy.APPLY.as("apply a plan").orAfter(", ", "or read nginx's log on the host")));
            }
        }
        var silent = new ArrayList<>(fleet.cluster().masters());
        silent.removeAll(fleet.answering(fleet.cluster().masters()));
        silent.addAll(untold);
        if (holders.isEmpty() && !silent.isEmpty()) {
            findings.add(warning(
                    untold.isEmpty()
                            ? silent.getFirst().name()
                            : "", // a report tells it together with that host's silence
                    "the VIP " + address + " is on none of the masters that kha could check",
                    "check these masters, because one of them may have the VIP: " + silent));
        } else if (holders.isEmpty() && VipTaken.isAnswered(fleet)) {
            var remedy = Remedy.APPLY
                    .as("apply a plan, which takes the VIP from leaving hosts")
                    .or("otherwise, ")
                    .when(!fleet.cluster().leaving().isEmpty())
                    .and(VipTaken.REMEDY);
            findings.add(error(fleet, "", VipTaken.byStranger(fleet.cluster()), remedy));
        } else if (holders.size() != 1) {
            findings.add(
                    error(
                            "",
                            "the VIP " + address + " is on " + (holders.isEmpty() ? "no host" : holders.toString()),
                            holders.isEmpty()
                                    ? "read keepalived's log on the masters, because the load balancer's check fails on every master"
                                    : "check the network between the masters, because they do not receive each other's VRRP packets"));
        }
        return findings;
    }

    @Override
    public boolean isOfEndpoint(Diagnostic finding) {
        return true;
    }
}
