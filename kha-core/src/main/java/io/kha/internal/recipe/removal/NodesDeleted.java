package io.kha.internal.recipe.removal;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Loss;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.workloads.Workloads;
import io.kha.internal.step.Destructive;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.Reviewer;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.step.StepWithId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Deletes the nodes of hosts that are taken out, also of dead ones. */
public record NodesDeleted(StepId stepId, Function<Cluster, List<Host>> hosts)
        implements StepWithId, MaintenanceStep, Destructive, Reviewer {
    @Override
    public String title() {
        return "the Node objects of removed hosts are deleted";
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return hosts.apply(scope.cluster()).stream()
                .<Read<?>>map(ApiLists::node)
                .toList();
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        return delete(hosts.apply(fleet.cluster()).stream()
                .filter(host -> seen.get(ApiLists.node(host)).status() != 404));
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        // Unlike an apply, a reset does not bring the API back.
        return stepId == StepId.RESET_NODES && !fleet.answers(Fleet.API)
                ? Decision.satisfied()
                : delete(hosts.apply(fleet.cluster()).stream());
    }

    @Override
    public List<Loss> losses(Seen seen, Fleet fleet) {
        var workloads = new Workloads(fleet);
        var going = hosts.apply(fleet.cluster());
        var pods = going.stream()
                .filter(host -> !NodeStopped.evicts(host, fleet))
                .flatMap(host -> workloads.evicted(id(), host).stream());
        return Stream.concat(pods, workloads.volumes(id(), going).stream())
                .distinct()
                .toList();
    }

    public static Decision delete(Stream<Host> nodes) {
        return Decision.of("the nodes exist", nodes.map(NodesDeleted::deletion).toList());
    }

    public static Op deletion(Host node) {
        return new Op.Api(
                "delete the node " + node,
                "DELETE",
                ApiLists.node(node).path(),
                "application/json",
                Content.of(""),
                ApiLists.disturbedAnd(List.of(ApiLists.node(node))));
    }

    @Override
    public Review review() {
        return new Review(
                Topic.DISRUPTION,
                plan -> NodeMarks.warnings(hosts.apply(plan.fleet().cluster()), plan.fleet()));
    }
}
