package io.kha.internal.recipe.network;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.internal.recipe.base.HostAddresses;
import io.kha.internal.recipe.base.NamedCheck;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.etcdmember.Etcdctl;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.Flanneld;
import io.kha.internal.render.UnitProgram;
import io.kha.internal.step.ClassifyingCheck;
import io.kha.internal.step.Finding;
import io.kha.internal.step.Finding.Kind;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Inventory;
import io.kha.internal.step.NeedsControlPlane;
import io.kha.internal.step.Scope;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Checks that Docker's bridge on every node has the subnet that etcd has for the node, to which the other nodes route. */
public final class FlannelLeasesCheck extends NamedCheck implements ClassifyingCheck, NeedsControlPlane {
    private static final String LEASES = Flanneld.PREFIX + "/subnets";

    /** A key and the host in its value, in the output of either API. */
    private static final Pattern LEASE = Pattern.compile("(?s)/subnets/([\\d.]+)-(\\d+).*?PublicIP\\W+([\\d.]+)");

    public FlannelLeasesCheck() {
        super("flanneld/subnets", Where.when(Flanneld::isUsed, Cluster::hosts));
    }

    private static Read.Command leases(Cluster cluster, Inventory inventory) {
        return Read.passing(Etcdctl.of(cluster, inventory)
                .ofFlanneld(List.of("--output=json", "ls", LEASES), List.of("get", "--prefix", LEASES))
                .toArray(String[]::new));
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return scope.cluster().etcdMembers().contains(scope.host())
                ? List.of(HostAddresses.READ, leases(scope.cluster(), scope.inventory()))
                : List.of(HostAddresses.READ);
    }

    @Override
    public List<Finding> classified(Fleet fleet) {
        var cluster = fleet.cluster();
        if (!Flanneld.isUsed(cluster)) {
            return List.of();
        }
        var told = fleet.answering(cluster.etcdMembers()).stream()
                .map(member -> fleet.seen(member).get(leases(cluster, fleet.inventory())))
                .filter(CommandAnswer::ok)
                .findFirst();
        if (told.isEmpty()) {
            return List.of(new Finding(
                    error(
                            "",
                            "no etcd member lists " + LEASES,
                            "make etcd healthy, then restart flanneld on the nodes"),
                    Kind.NEEDS_QUORUM));
        }
        var leases = LEASE.matcher(told.get().out())
                .results()
                .collect(Collectors.toMap(
                        found -> found.group(3),
                        found -> found.group(1) + "/" + found.group(2),
                        (a, b) -> a + " and " + b));
        var findings = new ArrayList<Diagnostic>();
        for (var node : fleet.answering(UnitProgram.FLANNELD.hosts(cluster))) {
            var own = DockerBridge.address(fleet.seen(node))
                    .map(address -> address.toPrefixBlock().toCanonicalString())
                    .orElse("no address");
            var leased = leases.getOrDefault(node.address(), "no subnet");
            if (!own.equals(leased)) {
                findings.add(error(
                        fleet,
                        node.name(),
                        "docker0 has " + own + ", but etcd has " + leased
                                + " for the host, so other nodes do not reach its pods",
                        Remedies.of(
                                "run ",
                                Remedies.command(node, "systemctl restart flanneld"),
                                " on the host, then ",
                                Remedy.APPLY.as("apply a plan"))));
            }
        }
        return findings.stream().map(Finding::new).toList();
    }
}
