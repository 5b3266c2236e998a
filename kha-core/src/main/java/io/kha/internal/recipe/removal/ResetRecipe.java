package io.kha.internal.recipe.removal;

import static io.kha.internal.recipe.base.Order.oneAtATime;
import static io.kha.step.Placement.on;
import static io.kha.step.Placement.onApi;

import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.Plan;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.upgrade.MaintenanceAllowed;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.step.StepId;
import io.kha.step.Recipe;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The recipes of resets. */
public final class ResetRecipe {
    private ResetRecipe() {}

    /** Resets all hosts at once. */
    public static Recipe ofCluster() {
        return Recipe.of(List.of(on(
                Where::withLeaving,
                new HostReset(StepId.DESTROY_CLUSTER, "the cluster is destroyed, with all its data"))));
    }

    /** Resets some hosts of a cluster that goes on. */
    public static Recipe ofHosts(List<Host> hosts) {
        return Recipe.of(List.of(
                onApi(new MaintenanceAllowed(List.of(), _ -> hosts)),
                oneAtATime(_ -> hosts, new NodeStopped(StepId.RESET_DRAINED)).rolling(StepId.RESET_PACED.id()),
                onApi(NodeStopped.gate(StepId.RESET_PACED, _ -> hosts)),
                onApi(new NodesDeleted(StepId.RESET_NODES, _ -> hosts)).after(StepId.RESET_DRAINED.id()),
                on(_ -> hosts, new HostReset(StepId.RESET_HOST, "the host is wiped"))
                        .after(StepId.RESET_NODES.id())));
    }

    /** Warns of what a reset of hosts cannot do without the API. */
    public static Optional<Diagnostic> withoutApi(List<String> hosts, Fleet fleet) {
        return Optional.of(Reported.warning(
                        fleet,
                        "reset",
                        "the Kubernetes API does not answer, so the hosts are not drained, and their Nodes stay",
                        Remedies.of(
                                "if a host should not join again, name it in ",
                                Remedy.LEAVING.on(hosts),
                                " when the API is back")))
                .filter(_ -> !fleet.answers(Fleet.API));
    }

    /** The hosts for which {@link #ofHosts} has made a plan; empty if it is another plan. */
    public static Optional<List<Host>> hosts(Plan plan) {
        if (!StepId.RESET_HOST.isAmong(plan.steps()) && !StepId.RESET_NODES.isAmong(plan.steps())) {
            return Optional.empty();
        }
        var places = plan.steps().stream()
                .flatMap(step -> Stream.concat(
                        Stream.of(step.host()),
                        step.ops().stream().map(op -> op.with().getOrDefault("path", ""))))
                .collect(Collectors.toSet());
        return Optional.of(plan.cluster().hosts().stream()
                .filter(host -> places.contains(host.name())
                        || places.contains(ApiLists.node(host).path()))
                .toList());
    }
}
