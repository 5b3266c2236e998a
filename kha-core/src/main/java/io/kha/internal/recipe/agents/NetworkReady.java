package io.kha.internal.recipe.agents;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Chart;
import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.internal.model.AwaitedPods;
import io.kha.internal.model.ChartValues;
import io.kha.internal.model.EndpointPlaced;
import io.kha.internal.model.NetworkAddons;
import io.kha.internal.model.NetworkChart;
import io.kha.internal.model.NetworkValues;
import io.kha.internal.model.NetworkWorkloads;
import io.kha.internal.model.ReadyWorkloads;
import io.kha.internal.objects.Unmet;
import io.kha.internal.recipe.addons.Releases;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.NamedCheck;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.RepairWaits;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Placement;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * {@code network/ready}: waits for those of the network's pods that no add-on waits for: the DaemonSets of its one manifest, and what
 * Calico's operator makes. That a node is Ready says only that an agent has once written its configuration.
 */
public final class NetworkReady extends NamedStep {
    private NetworkReady() {
        super(StepId.NETWORK_READY, "the CNI plugin's pods are ready");
    }

    /** The steps that follow once the network's objects are as defined. */
    public static List<Placement> placements(Cluster cluster) {
        return NetworkObjects.areGiven(cluster)
                ? List.of(Placement.onApi(new NetworkRestarted()), Placement.onApi(new NetworkReady()))
                : List.of();
    }

    private static List<Op.AwaitCondition> waits(Cluster cluster) {
        var waits = new ArrayList<Op.AwaitCondition>();
        if (!NetworkObjects.areGiven(cluster)) {
            return waits;
        }
        NetworkObjects.ofManifest(cluster).stream()
                .map(NetworkObjects.Item::name)
                .filter(name -> name.kind().equals("DaemonSet"))
                .forEach(name -> waits.add(
                        NetworkWorkloads.await(name.kind(), name.namespace(), name.name(), NetworkObjects.TIMEOUT)));
        var texts = NetworkAddons.texts(cluster.network());
        if (NetworkAddons.hasInstallation(cluster.network())) {
            boolean placed = texts.contains(EndpointPlaced.HOST) && texts.contains("kubernetes-services-endpoint");
            var endpoint = cluster.endpoint();
            waits.addAll(ofCalico(
                    placed ? endpoint.address() : "", placed ? "" + endpoint.port() : "", "", NetworkObjects.TIMEOUT));
        }
        for (var chart : Lists.only(Chart.class, cluster.network().addons())) {
            if (chart.waits()
                    && NetworkChart.of(chart)
                            .filter(NetworkChart.CALICO::equals)
                            .isPresent()) {
                JsonNode values = ChartValues.plain(chart, cluster);
                var host = ChartValues.at(values, NetworkValues.CALICO_ENDPOINT).asString("");
                var port = asText(NetworkValues.effective(values, "kubernetesServiceEndpoint.port"));
                var version = NetworkChart.version(chart).filter(_ -> !values.has("tigeraOperator"));
                waits.addAll(ofCalico(
                        host,
                        host.isEmpty() ? "" : port,
                        version.map(String::valueOf).orElse(""),
                        chart.timeout()));
            }
        }
        return waits;
    }

    private static List<Op.AwaitCondition> ofCalico(String host, String port, String version, Duration limit) {
        return Stream.of("DaemonSet", "Deployment")
                .map(kind -> NetworkWorkloads.ofCalico(kind, List.of(host, port, version), limit))
                .toList();
    }

    private static List<Read<?>> reads(Cluster cluster) {
        var lists = waits(cluster).stream()
                .<Read<?>>map(wait -> new Read.Api(wait.path()))
                .toList();
        return lists.isEmpty() ? lists : Lists.with(lists, ApiLists.NODES);
    }

    /** A node that is out for repair, or that the definition does not have, may be dead, and its pod with it. */
    static Op.AwaitCondition withoutDeadNodes(Op.AwaitCondition wait, Fleet fleet) {
        var others = new HashMap<>(ApiLists.nodes(fleet.advisory()));
        Where.nodes(fleet.cluster()).stream()
                .filter(host -> !fleet.cluster().outForRepair().contains(host))
                .forEach(host -> others.remove(host.name()));
        return NetworkWorkloads.sparing(
                wait,
                others.values().stream()
                        .filter(node -> !ReadyWorkloads.isReady(node))
                        .count());
    }

    private static List<Op.AwaitCondition> waits(Fleet fleet) {
        return fleet.cachedForRun(NetworkReady.class, () -> waits(fleet.cluster())).stream()
                .map(wait -> withoutDeadNodes(wait, fleet))
                .toList();
    }

    private static List<Unmet> lacking(Fleet fleet) {
        return waits(fleet).stream()
                .flatMap(wait -> NetworkWorkloads.lacking(wait, workloads(wait, fleet)).stream())
                .toList();
    }

    private static Stream<JsonNode> workloads(Op.AwaitCondition wait, Fleet fleet) {
        return ApiLists.items(fleet, new Read.Api(wait.path())).stream();
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return reads(scope.cluster());
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var lacking = lacking(fleet);
        if (lacking.isEmpty()
                && Lists.only(Chart.class, fleet.cluster().network().addons()).stream()
                        .anyMatch(chart -> Releases.isDue(chart, fleet))) {
            lacking = List.of(Unmet.of("after Helm has run"));
        }
        return lacking.isEmpty() || !Releases.nodesTakePods(fleet)
                ? Decision.satisfied()
                : Decision.of(Unmet.join("; ", lacking), List.copyOf(waits(fleet)));
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return Decision.of("decided during the apply", List.copyOf(waits(fleet.cluster())));
    }

    /** {@code network/healthy}: the same for {@code verify}. */
    public static final class Check extends NamedCheck {
        public Check() {
            super("network/healthy", cluster -> waits(cluster).isEmpty() ? List.of() : List.of(Fleet.API));
        }

        @Override
        public List<Read<?>> reads(Scope scope) {
            return NetworkReady.reads(scope.cluster());
        }

        @Override
        public List<Diagnostic> findings(Fleet fleet) {
            var stalled = fleet.cluster().outForRepair().isEmpty()
                    ? ""
                    : "if a rollout has stalled at a node that is out for repair, " + RepairWaits.STALLED + "; or ";
            return waits(fleet).stream()
                    .filter(wait -> !NetworkWorkloads.exists(wait, workloads(wait, fleet))
                            || !fleet.cluster().outForRepair().isEmpty()
                            || Releases.nodesTakePods(fleet)) // or other checks tell why
                    .flatMap(wait ->
                            AwaitedPods.in(fleet)
                                    .explained(NetworkWorkloads.lacking(wait, workloads(wait, fleet)))
                                    .stream()
                                    .map(line -> error(
                                            fleet,
                                            "",
                                            "the pod network is not ready: " + line,
                                            Remedies.of(stalled, Remedy.APPLY.as("apply the definition"))
                                                    .or(
                                                            "if that does not help, run ",
                                                            Remedies.inspect(
                                                                    List.of(),
                                                                    "kubectl -n "
                                                                            + wait.names()
                                                                                    .get(1) + " get pods,events")))))
                    .toList();
        }
    }
}
