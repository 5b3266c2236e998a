package io.kha.internal.recipe;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Highlight;
import io.kha.Host;
import io.kha.PlannedStep;
import io.kha.Version;
import io.kha.internal.nodes.KubeletSkew;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.node.VersionSkew;
import io.kha.internal.recipe.state.Repairs;
import io.kha.internal.step.Reviewer.Draft;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The effects on nodes that were held or out for repair. Their Nodes tell these, and the operations do not. */
record NodeEffects(Draft plan, PlanHosts hosts) {
    List<Highlight> highlights() {
        return Lists.concat(Known.orElse(this::upgrades, List.of()), Known.orElse(this::uncordons, List.of()));
    }

    /** Only of nodes that are behind the control plane: an edit shows the versions of the others. */
    private List<Highlight> upgrades() {
        var names = plan.steps().stream()
                .filter(step -> StepId.UPGRADE_KUBELET.is(step) && runs("drain", step))
                .map(PlannedStep::host)
                .toList();
        if (names.isEmpty()) {
            return List.of();
        }
        var fleet = plan.fleet().advisory();
        var wanted = fleet.cluster().kubernetes();
        var running = VersionSkew.running(fleet).orElse(wanted);
        var nodes = ApiLists.nodes(fleet);
        var behind = new TreeMap<Version, List<String>>();
        for (var name : names) {
            Optional.ofNullable(nodes.get(name))
                    .flatMap(node -> KubeletSkew.version(asText(node.at("/status/nodeInfo/kubeletVersion"))))
                    .filter(has -> has.compareTo(running) < 0 && has.compareTo(wanted) < 0)
                    .ifPresent(has ->
                            behind.computeIfAbsent(has, _ -> new ArrayList<>()).add(name));
        }
        return behind.entrySet().stream()
                .map(same -> Effects.effect(
                        "upgrade",
                        same.getValue(),
                        "upgrades " + hosts.counted(same.getValue(), "node") + " from " + same.getKey() + " to "
                                + wanted))
                .toList();
    }

    private boolean runs(String script, PlannedStep step) {
        return !HostScript.subjects(script, plan.ops().apply(step)).isEmpty();
    }

    private List<Highlight> uncordons() {
        var repaired = StepId.REPAIR_ENDED.isAmong(plan.steps()) ? Repairs.toUncordon(plan.fleet()) : List.<Host>of();
        var calledOff = plan.steps().stream().filter(step -> runs("uncordon", step) && !runs("drain", step));
        var names = Stream.concat(repaired.stream().map(Host::name), calledOff.map(PlannedStep::host))
                .distinct()
                .toList();
        return names.isEmpty()
                ? List.of()
                : List.of(Effects.effect("uncordon", names, "uncordons " + hosts.counted(names, "node")));
    }
}
