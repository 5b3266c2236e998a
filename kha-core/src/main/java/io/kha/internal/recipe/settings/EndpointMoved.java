package io.kha.internal.recipe.settings;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.logs.Awaiting;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.BatchedStep;
import io.kha.internal.recipe.base.Disruptive;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.Outage;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.endpoint.EndpointReached;
import io.kha.internal.recipe.kubeadm.SettingNotes;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.recipe.state.Repairs;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.SettingGroup;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Reviewer;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Op;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Points a node's kubeconfigs at another endpoint, while the former endpoint still answers. */
public final class EndpointMoved extends SettingsStep implements BatchedStep, Disruptive, Reviewer {
    public EndpointMoved() {
        super(StepId.SETTINGS_ENDPOINT, "the node uses the API endpoint", SettingGroup.ENDPOINT);
    }

    @Override
    public Set<Outage> outages(Host host, Cluster cluster, List<Op> ops) {
        return Set.of(Outage.ENDPOINT_MOVED);
    }

    private static Stream<String> inUse(Seen seen, Fleet fleet) {
        return SettingNotes.inForce(SettingGroup.ENDPOINT, seen, fleet).stream()
                .flatMap(Set::stream)
                .map(line -> line.substring(line.indexOf('=') + 1));
    }

    /** The addresses at which nodes look for the API. */
    static Stream<String> addressesInUse(Fleet fleet) {
        return fleet.answering(Where.nodes(fleet.cluster())).stream()
                .map(fleet::seen)
                .filter(Roles::isNode)
                .flatMap(seen -> inUse(seen, fleet))
                .map(endpoint -> endpoint.replaceAll("\\[|]?:\\d+$", ""))
                .distinct()
                .sorted();
    }

    @Override
    Optional<Decision> refusal(List<SettingGroup> due, Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        if (!seen.host().equals(ControlPlane.existing(fleet).orElse(null))) {
            return Optional.empty();
        }
        if (!Where.nodes(cluster).stream().allMatch(fleet::answers)) {
            return Optional.of(Reported.refused(
                    fleet,
                    "endpoint",
                    "a move of the endpoint needs all nodes, and some" + Repairs.silence(Where.nodes(cluster), fleet),
                    Repairs.wayBackAmong(Where.nodes(cluster), fleet)));
        }
        // A host that is dead, or has never joined, needs no endpoint to leave.
        if (fleet.answering(cluster.leaving()).stream()
                .map(fleet.advisory()::seen)
                .anyMatch(it -> it.get(Roles.KUBELET).exists()
                        || it.file(Notes.ETCD_FORMED).exists())) {
            var former = inUse(seen, fleet).findFirst();
            return Optional.of(Reported.refused(
                    fleet,
                    "endpoint",
                    "a move of the endpoint needs all nodes, and some are leaving",
                    Remedies.of(former.map(Remedy.SET_ENDPOINT::of).orElse(Remedies.NONE), Remedy.APPLY)
                            .as("remove the leaving nodes first, by an apply with the present endpoint"
                                    + former.map(" "::concat).orElse(""))));
        }
        return Optional.empty();
    }

    @Override
    public Review review() {
        return new Review(
                Topic.NETWORK,
                plan -> StepId.SETTINGS_ENDPOINT.isAmong(plan.steps())
                        ? EndpointReached.beforeMove(plan.fleet()).stream().toList()
                        : List.of());
    }

    @Override
    List<Op> before(List<SettingGroup> due, Seen seen, Fleet fleet) {
        return List.of(EndpointReached.await(fleet.cluster()));
    }

    @Override
    List<Op> work(List<SettingGroup> due, Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        return List.of(HostScript.of("set-endpoint", cluster.endpoint().hostPort())
                .awaiting(Awaiting.API.and(Awaiting.NODE))
                .restarting(seen.host(), cluster)
                .detached(Duration.ofMinutes(20), ApiLists.disturbedAnd(List.of(Roles.ADMIN))));
    }
}
