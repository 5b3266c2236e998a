package io.kha.k8s.internal.cluster;

import io.kha.Cluster;
import io.kha.Manifests;
import io.kha.internal.objects.Doc;
import io.kha.internal.objects.RolloutStatus;
import io.kha.internal.recipe.workloads.OwnConditions;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.RepairWaits;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.k8s.internal.client.Wait;
import io.kha.k8s.internal.cluster.AddonObjects.Item;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * {@code manifests-ready/NAME}: waits until an add-on's workloads have rolled out, its Jobs are complete and its APIServices are available.
 * Not while hosts are accepted as absent, or nodes wait for a cloud's controller that the user brings.
 */
final class ManifestsReady extends ApiStep {
    private final Manifests addon;
    private final AddonObjects.Cache cache;

    ManifestsReady(Manifests addon, AddonObjects.Cache cache) {
        super(StepId.MANIFESTS_READY, addon.name(), "the add-on " + addon.name() + " is ready");
        this.addon = addon;
        this.cache = cache;
    }

    /** The wait for an object; empty if it serves as soon as it exists, or is told not to run. */
    private static Optional<Op.AwaitCondition> await(Item item, Duration limit, Cluster cluster) {
        var desired = item.assumed();
        var spec = item.object().at("spec");
        if (desired.passing()
                || spec.text("paused").equals("true")
                || spec.text("suspend").equals("true")) {
            return Optional.empty();
        }
        return switch (item.apiVersion() + " " + item.kind()) {
            case "apps/v1 Deployment", "apps/v1 DaemonSet", "apps/v1 StatefulSet" ->
                Optional.of(RepairWaits.excusing(
                        Wait.rolledOut(desired.name() + " has rolled out", desired.path(), limit), cluster));
            case "batch/v1 Job" ->
                Optional.of(
                        cluster.outForRepair().isEmpty()
                                ? Wait.has(desired.name() + " is complete", desired.path(), "Complete", limit)
                                : RepairWaits.excusing(
                                        Wait.rolledOut(desired.name() + " is complete", desired.path(), limit),
                                        cluster));
            case "apiregistration.k8s.io/v1 APIService" ->
                Optional.of(Wait.has(desired.name() + " is available", desired.path(), "Available", limit));
            default -> Optional.empty();
        };
    }

    /** What an object lacks to serve, by the rules of its wait; empty if it serves, or is absent. */
    static Optional<String> lack(Item item, Seen api, Fleet fleet) {
        return lack(item, api, fleet, _ -> "");
    }

    /** Whether an object that does not serve only lacks a node that is out for repair. An APIService goes with its add-on's workloads. */
    static boolean isExcused(Item item, List<Item> all, Seen api, Fleet fleet) {
        return !fleet.cluster().outForRepair().isEmpty()
                && (item.kind().equals("APIService") ? all : List.of(item))
                        .stream()
                                .anyMatch(each -> lack(each, api, fleet).isPresent()
                                        && lack(each, api, fleet, RepairWaits.answers(fleet))
                                                .isEmpty());
    }

    private static Optional<String> lack(Item item, Seen api, Fleet fleet, UnaryOperator<String> get) {
        return await(item, Duration.ZERO, fleet.cluster())
                .flatMap(wait -> Doc.object(api, item.assumed().path())
                        .filter(live -> !new RolloutStatus(item.kind(), live).servesPaused())
                        .flatMap(object -> {
                            var list = "{\"kind\":\"" + item.kind() + "List\",\"items\":[" + object + "]}";
                            return OwnConditions.lacking(wait, list, get)
                                    .orElseGet(() -> Wait.lacking(wait, List.of(object)))
                                    .stream()
                                    .findFirst()
                                    .map(unmet -> item.assumed().name() + ": " + unmet.state());
                        }));
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var own = cache.of(scope.cluster()).of(addon.name()).stream()
                .filter(item -> await(item, addon.timeout(), scope.cluster()).isPresent())
                .<Read<?>>map(item -> new Read.Api(item.assumed().path()))
                .toList();
        return Lists.concat(own, RepairWaits.reads(scope.cluster()));
    }

    @Override
    Decision decideOnAnswers(Seen seen, Fleet fleet) {
        if (!addon.waits() || !RolloutStatus.canBeAwaited(fleet)) {
            return Decision.satisfied();
        }
        var lacks = new ArrayList<String>();
        var waits = new ArrayList<Op>();
        var items = cache.of(fleet.cluster()).of(addon.name());
        for (var item : items) {
            lack(item, seen, fleet)
                    .filter(_ -> !isExcused(item, items, seen, fleet))
                    .ifPresent(lack -> {
                        lacks.add(lack);
                        waits.add(await(item, addon.timeout(), fleet.cluster()).orElseThrow());
                    });
        }
        return Decision.of(String.join("; ", lacks), waits);
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return Decision.of(
                OPEN,
                cache.of(fleet.cluster()).of(addon.name()).stream()
                        .filter(_ -> addon.waits())
                        .<Op>flatMap(item -> await(item, addon.timeout(), fleet.cluster()).stream())
                        .toList());
    }
}
