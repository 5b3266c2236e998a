package io.kha.internal.recipe.node;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Pool;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.render.PoolKubelet;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.List;

/** Writes the drop-in with the fields of a node's pool. The kubelet reads it once a join or a change of settings has given it the flag. */
public final class PoolFieldsPlaced extends NamedStep {
    public PoolFieldsPlaced() {
        super(StepId.KUBELET_POOL, "the pool's kubelet configuration is on the host");
    }

    /** The nodes whose pools have fields. */
    public static List<Host> nodes(Cluster cluster) {
        return Where.nodes(cluster).stream()
                .filter(host ->
                        cluster.node(host).pool().map(Pool::kubelet).stream().anyMatch(fields -> !fields.isEmpty()))
                .toList();
    }

    private static String path(String dropIn) {
        return PoolKubelet.file(PoolKubelet.folder(dropIn));
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return PoolKubelet.dropIn(scope.cluster(), scope.host()).stream()
                .<Read<?>>map(text -> Read.text(path(text)))
                .toList();
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        return Decision.of("the pool's kubelet configuration file is missing or differs", ops(seen, fleet.cluster()));
    }

    public static List<Op> ops(Seen seen, Cluster cluster) {
        return PoolKubelet.dropIn(cluster, seen.host())
                .map(text -> NeededOps.file(seen, path(text), "0600", Content.of(text)))
                .orElse(List.of());
    }
}
