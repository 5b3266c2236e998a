package io.kha.internal.recipe.certificates;

import io.kha.Host;
import io.kha.internal.logs.Awaiting;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.Step;
import io.kha.transport.Op;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Waits until a node whose certificates had expired, or whose files were lost, works again. Its Node object proves nothing: after all hosts were off, it still says
 * Ready.
 */
public final class NodeBack extends FixedReadsStep implements MaintenanceStep, Unrepaired.Skipping {
    /** Begun by the steps that replace expired certificates, which cannot wait themselves because the API comes back later. */
    public static final Unfinished AWAITED = new Unfinished("node-back");

    /** A kubelet renews its lease every ten seconds. */
    private static final String RENEWED =
            "was=$(\"$@\") || exit; for turn in 1 2 3 4 5 6; do sleep 2; now=$(\"$@\") || exit; [ \"$was\" = \"$now\" ] || exit 0; done; exit 1";

    private final Unrepaired unrepaired;

    public NodeBack() {
        this(Unrepaired.NONE);
    }

    private NodeBack(Unrepaired unrepaired) {
        super(StepId.KUBELET_REPORTS, "the node is back in service", Lists.with(Roles.reads(), AWAITED.read()));
        this.unrepaired = unrepaired;
    }

    @Override
    public Step inRenewal(Unrepaired skipped) {
        return new NodeBack(skipped);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        if (!seen.get(AWAITED.read()).exists() || !Roles.isNode(seen) || unrepaired.stops(seen.host(), fleet)) {
            return Decision.satisfied();
        }
        var host = seen.host();
        var ops = new ArrayList<Op>();
        if (Roles.isMaster(seen)) {
            ops.add(Apiservers.awaitReady(host, fleet.cluster()));
        }
        ops.add(reports(host));
        ops.add(new Op.Remove(AWAITED.read().path()));
        return Decision.change("the node has new certificates or files", ops);
    }

    /** Waits at the server of the kubelet's kubeconfig: a new endpoint of the definition comes later. */
    public static Op reports(Host host) {
        var reports = List.of(
                "bash",
                "-c",
                RENEWED,
                "reports",
                "kubectl",
                "--kubeconfig=" + Roles.KUBELET.path(),
                "--request-timeout=5s",
                "get",
                "--raw=/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/" + host.name());
        return Awaiting.NODE.until(
                "the kubelet of " + host + " reports to the API (journalctl -u kubelet)",
                reports,
                Duration.ofMinutes(8),
                Duration.ofSeconds(1));
    }
}
