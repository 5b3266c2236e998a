package io.kha.internal.recipe;

import io.kha.Host;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Restarts the kubelet of a worker whose node is gone, as after a restore that did not name the worker. A kubelet registers its node only
 * when it starts.
 */
final class WorkerRegistered implements Safeguard {
    static final String ID = "kubelet/registered";

    @Override
    public String id() {
        return ID;
    }

    @Override
    public String title() {
        return "the API has the worker's node";
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Stream.concat(KubeadmRun.nodeReads().stream(), Stream.of(new Read.Unit(KubeletRuns.UNIT)))
                .toList();
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var host = seen.host();
        var now = Memo.unchanged(fleet);
        if (!KubeadmRun.node(now.seen(host))
                || !now.seen(host).unit(KubeletRuns.UNIT).isActive()
                || !fleet.answers(Fleet.API)
                || isListed(host, now)) {
            return Decision.satisfied();
        }
        var node = UnitHealth.get(
                KubeadmRun.KUBELET.path(),
                "https://" + fleet.cluster().endpoint().hostPort(),
                NodesDeleted.node(host).path());
        return Decision.change(
                "the kubelet runs, but its node was deleted",
                new Op.Exec(
                        List.of("systemctl", "restart", KubeletRuns.UNIT),
                        null,
                        null,
                        Duration.ofMinutes(2),
                        ApiLists.DISTURBED),
                new Op.Await(host + " has registered its node", node, Duration.ofMinutes(3), Duration.ofSeconds(1)));
    }

    /** Looks at the list's text, because parsing it for every worker would cost the square of their number. */
    private static boolean isListed(Host host, Fleet fleet) {
        var list = fleet.seen(Fleet.API).get(ApiLists.NODES);
        return list.status() != 200 || list.body().contains("\"" + host.name() + "\"");
    }
}
