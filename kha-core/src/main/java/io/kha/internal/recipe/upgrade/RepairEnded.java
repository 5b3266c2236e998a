package io.kha.internal.recipe.upgrade;

import io.kha.Host;
import io.kha.internal.nodes.NodeRoles;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.state.Repairs;
import io.kha.internal.recipe.workloads.DrainGates;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.GateCall;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Content;
import io.kha.transport.Op;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Uncordons the nodes that are back from repair, after all steps that bring them up to date. */
public final class RepairEnded extends FixedReadsStep implements MaintenanceStep {
    public RepairEnded() {
        super(StepId.REPAIR_ENDED, "the repaired nodes are back in service", List.of(ApiLists.NODES));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var hosts = Repairs.ending(fleet);
        var ops = new ArrayList<Op>();
        for (var host : Repairs.toUncordon(fleet)) {
            var patch = without(NodeRoles.REPAIR_CORDON);
            patch.putObject("spec").putNull("unschedulable");
            ops.add(merge("uncordon " + host, host, patch));
        }
        // The mark goes last, so that the next apply repeats a gate that has failed.
        hosts.forEach(host -> ops.addAll(GateCall.waits(fleet.cluster(), true, Optional.of(host))));
        hosts.forEach(host -> ops.add(merge(
                "end the repair of " + host + "; a cordon that is not kha's stays", host, without(NodeRoles.REPAIR))));
        return DrainGates.decision("no longer out for repair: " + hosts, ops);
    }

    /** The same plan may make the API or bring it back; then the next one tells. */
    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return Decision.satisfied();
    }

    private static ObjectNode without(String annotation) {
        var patch = JsonNodeFactory.instance.objectNode();
        patch.putObject("metadata").putObject("annotations").putNull(annotation);
        return patch;
    }

    private static Op merge(String what, Host host, ObjectNode patch) {
        return ApiLists.merge(what, ApiLists.node(host).path(), Content.of(patch.toString()), ApiLists.NODES);
    }
}
