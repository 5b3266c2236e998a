package io.kha.internal.recipe.endpoint;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.internal.recipe.base.NamedCheck;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NeedsControlPlane;
import io.kha.internal.step.StepId;
import java.util.List;

/** Checks that kha-apiservers runs beside every nginx, where it removes apiservers that are not ready from the load balancer's list. */
public final class ReadyApiserversCheck extends NamedCheck implements NeedsControlPlane {
    public ReadyApiserversCheck() {
        super(StepId.ENDPOINT_APISERVERS.id(), ReadyApiserversCheck::checked, List.of(ReadyApiserversListed.UNIT));
    }

    private static List<Host> checked(Cluster cluster) {
        return cluster.endpoint().vip().isPresent() ? cluster.masters() : ProxyCheck.nodes(cluster);
    }

    /** The findings are warnings, because the endpoint works while no master is down. */
    @Override
    public List<Diagnostic> findings(Fleet fleet) {
        return fleet.answering(List.copyOf(hosts(fleet.cluster()))).stream()
                .filter(host ->
                        !fleet.seen(host).get(ReadyApiserversListed.UNIT).isActive())
                .map(host -> warning(
                        fleet,
                        host.name(),
                        ReadyApiserversListed.UNIT.name() + " does not run, so requests through this"
                                + " load balancer become slow or fail when a master is down",
                        Remedy.APPLY
                                .as("apply a plan")
                                .orAfter(
                                        ", ",
                                        "or run ",
                                        Remedies.command(host, "systemctl start " + ReadyApiserversListed.UNIT.name()),
                                        " on the host")))
                .toList();
    }

    @Override
    public boolean isOfEndpoint(Diagnostic finding) {
        return true;
    }
}
