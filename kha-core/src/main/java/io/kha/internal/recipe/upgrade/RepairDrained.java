package io.kha.internal.recipe.upgrade;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Loss;
import io.kha.internal.nodes.NodeRoles;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.recipe.state.Repairs;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.recipe.workloads.DrainGates;
import io.kha.internal.recipe.workloads.DrainsPaced;
import io.kha.internal.recipe.workloads.Workloads;
import io.kha.internal.step.EvictingStep;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.GateCall;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Op;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** Cordons and drains the nodes that are out for repair. A master does that, because their own hosts may be in any state. */
public final class RepairDrained extends FixedReadsStep implements EvictingStep {
    public RepairDrained() {
        super(StepId.REPAIR_DRAINED, "the nodes that are out for repair are drained", Roles.reads());
    }

    public static List<Host> masters(Cluster cluster) {
        return cluster.outForRepair().isEmpty() ? List.of() : cluster.masters();
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        if (!ControlPlane.existing(fleet).equals(Optional.of(seen.host()))) {
            return Decision.satisfied();
        }
        var ops = new ArrayList<Op>();
        var hosts = Repairs.beginning(fleet);
        var drained = Repairs.toDrain(fleet);
        for (var host : hosts) {
            boolean own = isOwnCordon(Repairs.node(host, fleet));
            if (drained.contains(host)) {
                if (!Repairs.node(host, fleet).at("/metadata/annotations").has(NodeRoles.REPAIR)) {
                    ops.addAll(0, GateCall.waits(fleet.cluster(), false, Optional.of(host)));
                }
                ops.add(mark(host, "draining", own));
                ops.add(DrainingStep.drain(
                        host, fleet.cluster(), script -> script.defining("as_node", List.of("as_admin"))));
            }
            ops.add(mark(host, NodeRoles.DRAINED, own));
        }
        return DrainGates.decision("out for repair, but still in service: " + hosts, ops);
    }

    /** The same plan may bring the API back, and warns that it drains nothing. */
    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return Decision.satisfied();
    }

    /** That of an upgrade that has failed on the node is taken over. */
    private static boolean isOwnCordon(JsonNode node) {
        var annotations = node.at("/metadata/annotations");
        return !node.at("/spec/unschedulable").asBoolean(false)
                || annotations.has(NodeRoles.REPAIR_CORDON)
                || annotations.has(DrainsPaced.CORDONED);
    }

    private static Op mark(Host host, String stage, boolean ownCordon) {
        var patch = JsonNodeFactory.instance.objectNode();
        patch.putObject("metadata")
                .putObject("annotations")
                .put(NodeRoles.REPAIR, stage)
                .put(NodeRoles.REPAIR_CORDON, ownCordon ? "true" : null)
                .putNull(DrainsPaced.CORDONED);
        patch.putObject("spec").put("unschedulable", true);
        return HostScript.of("mark-repair", host.name(), stage, patch.toString())
                .attached(Duration.ofMinutes(3), ApiLists.DISTURBED);
    }

    @Override
    public List<Host> drained(Host host, Fleet fleet) {
        return Repairs.toDrain(fleet);
    }

    @Override
    public List<Loss> losses(Seen seen, Fleet fleet) {
        return Repairs.toDrain(fleet).stream()
                .flatMap(host -> new Workloads(fleet).evicted(id(), host).stream())
                .toList();
    }
}
