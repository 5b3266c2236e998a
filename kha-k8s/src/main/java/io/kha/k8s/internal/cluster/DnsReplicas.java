package io.kha.k8s.internal.cluster;

import io.kha.internal.objects.Doc;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.StepId;
import io.kha.k8s.internal.client.Wait;
import io.kha.k8s.internal.objects.ObjectOps;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.List;

/**
 * {@code dns/replicas}: the cluster's DNS has two pods, so that names are still resolved when a node fails. More are left alone. Nothing is
 * done while hosts are accepted as absent.
 */
final class DnsReplicas extends ApiStep {
    private static final int WANTED = 2;

    DnsReplicas() {
        super(StepId.DNS_REPLICAS, "the cluster DNS has two replicas", new Read.Api(DnsSpread.DEPLOYMENT));
    }

    @Override
    Decision decideOnAnswers(Seen seen, Fleet fleet) {
        var deployment = Doc.object(seen, DnsSpread.DEPLOYMENT);
        var hosts = fleet.cluster().hosts();
        return deployment.isEmpty()
                        || deployment.get().number("spec", "replicas") >= WANTED
                        || fleet.answering(hosts).size() < hosts.size()
                ? Decision.satisfied()
                : Decision.change("there is one pod", ops());
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return Decision.change(OPEN, ops());
    }

    private static List<Op> ops() {
        return List.of(
                ObjectOps.merge(
                        "run two DNS pods",
                        DnsSpread.DEPLOYMENT,
                        Content.of("{\"spec\":{\"replicas\":" + WANTED + "}}")),
                Wait.ready("two DNS pods are Ready", DnsSpread.PODS, List.of(), WANTED));
    }
}
