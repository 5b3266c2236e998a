package io.kha.k8s.internal.cluster;

import io.kha.Cluster;
import io.kha.Manifests;
import io.kha.internal.step.AllAddons;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.k8s.internal.cluster.AddonObjects.Item;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** {@code manifests-kinds/NAME}: waits until the API serves the kinds that an add-on needs of earlier ones, by a CRD or another apiserver. */
final class KindsServed extends ApiStep {
    private final Manifests addon;
    private final AddonObjects.Cache cache;

    KindsServed(Manifests addon, AddonObjects.Cache cache) {
        super(
                StepId.MANIFESTS_KINDS,
                addon.name(),
                "the API serves the kinds that the add-on " + addon.name() + " uses");
        this.addon = addon;
        this.cache = cache;
    }

    private Stream<Item> foreign(Cluster cluster) {
        return cache.of(cluster).of(addon.name()).stream().filter(Item::foreign);
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return foreign(scope.cluster())
                .<Read<?>>map(item -> new Read.Api(item.discovery()))
                .distinct()
                .toList();
    }

    @Override
    Decision decideOnAnswers(Seen seen, Fleet fleet) {
        var unknown = foreign(fleet.cluster())
                .filter(item -> !seen.api(item.discovery()).found() || item.isUnknownTo(seen))
                .toList();
        if (!unknown.isEmpty() && unknown.getFirst().isUnknownTo(seen) && !mayGetKinds(fleet.cluster())) {
            return Decision.refused(
                    "add-on " + addon.name(),
                    "the cluster has no kind " + unknown.getFirst().kind() + " of "
                            + unknown.getFirst().apiVersion() + ", and no manifest defines it",
                    "correct apiVersion and kind, add the kind's CustomResourceDefinition, or put the add-on that installs it first");
        }
        return Decision.of("an earlier add-on has to install their CRDs", waits(unknown.stream()));
    }

    /** Whether something is installed before the add-on that could define kinds, as charts and operators do. */
    private boolean mayGetKinds(Cluster cluster) {
        return AllAddons.of(cluster).indexOf(addon) > 0
                || cluster.network().manifest().isPresent()
                || cluster.cloudProvider().isPresent();
    }

    private List<Op> waits(Stream<Item> items) {
        return items.<Op>map(item -> new Op.AwaitCondition(
                        "the API serves the kind " + item.kind() + " of " + item.apiVersion(),
                        item.discovery(),
                        List.of(item.kind()),
                        0,
                        "io.kha/Served",
                        addon.timeout(),
                        Duration.ofSeconds(1)))
                .distinct()
                .toList();
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return Decision.of(OPEN, waits(foreign(fleet.cluster())));
    }
}
