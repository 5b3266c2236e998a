package io.kha.internal.recipe.addons;

import io.kha.Chart;
import io.kha.Cluster;
import io.kha.Loss;
import io.kha.internal.model.ChartValues;
import io.kha.internal.model.NetworkAddons;
import io.kha.internal.model.NetworkChart;
import io.kha.internal.model.NetworkValues;
import io.kha.internal.nodes.NetworkAgents;
import io.kha.internal.recipe.identity.OtherNetworks;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Shown;
import io.kha.step.Decision;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The changes of a network's chart that cost running pods their network. */
final class NetworkChanges {
    private NetworkChanges() {}

    /** The revision that Helm replaces, if both it and the chart are this project's. */
    private static Optional<Revision> upgraded(Chart chart, NetworkChart project, Fleet fleet) {
        return ChartState.upgraded(chart, fleet)
                .filter(_ -> NetworkChart.of(chart).equals(Optional.of(project)))
                .filter(before -> before.chart().startsWith(project.chart("").chart() + " "));
    }

    /** Cilium's manual allows upgrades and rollbacks only between neighbouring minor versions. */
    static Optional<Decision> refusal(Chart chart, Fleet fleet) {
        var to = NetworkChart.version(chart)
                .filter(_ ->
                        NetworkAddons.project(fleet.cluster().network(), chart).isPresent());
        return upgraded(chart, NetworkChart.CILIUM, fleet)
                .flatMap(before -> NetworkChart.version(before.chart().replace(' ', '-')))
                .flatMap(from -> to.filter(it -> Math.abs(it.minor() - from.minor()) > 1)
                        .map(it -> Decision.refused(
                                "network.cilium",
                                "the cluster has Cilium " + from
                                        + ", and Cilium can change only one minor version at a time, not to " + it,
                                "apply the newest release of 1."
                                        + (from.minor() + Integer.signum(it.minor() - from.minor())) + " first")));
    }

    static List<Loss> losses(Chart chart, String step, Fleet now) {
        return besideAnother(chart, now)
                .or(() -> NetworkChart.of(chart)
                        .flatMap(project -> upgraded(chart, project, now).flatMap(before -> {
                            var after = ChartValues.of(chart, now.cluster());
                            return addresses(project, before.values(), after)
                                    .or(() -> services(before.values(), after, now.cluster()));
                        })))
                .map(what -> List.of(Loss.of(Loss.NETWORK, Fleet.API.name(), chart.name(), step, what)))
                .orElse(List.of());
    }

    /** For a network of charts of which none is installed. Manifests show their agents, and their steps look at those. */
    private static Optional<String> besideAnother(Chart chart, Fleet now) {
        var network = now.cluster().network().addons();
        return network.contains(chart)
                        && !chart.takesOver()
                        && network.stream()
                                .allMatch(addon -> addon instanceof Chart each && !Releases.isInstalled(each, now))
                ? OtherNetworks.unexplained(now).map(NetworkAgents::beside)
                : Optional.empty();
    }

    /** Neither network moves a running pod to another address. A pool can be added. */
    private static Optional<String> addresses(NetworkChart project, JsonNode before, JsonNode after) {
        var next = NetworkValues.addressing(project, after);
        var changes = NetworkValues.addressing(project, before).entrySet().stream()
                .filter(it -> !next.getOrDefault(it.getKey(), it.getValue()).equals(it.getValue()))
                .map(it -> it.getKey() + " changes from " + it.getValue() + " to " + next.get(it.getKey()));
        var kept = NetworkValues.pools(project, after).values().stream()
                .flatMap(List::stream)
                .toList();
        var gone = NetworkValues.pools(project, before).values().stream()
                .flatMap(List::stream)
                .filter(pool -> !kept.contains(pool))
                .map("the values no longer have the pool "::concat);
        return Optional.of(Shown.plain(Stream.concat(changes, gone).collect(Collectors.joining("; "))))
                .filter(words -> !words.isEmpty())
                .map(words -> words + ", so running pods can lose their network until they are recreated");
    }

    private static Optional<String> services(JsonNode before, JsonNode after, Cluster cluster) {
        return !cluster.serviceProxy().isKubeProxy()
                        && NetworkValues.replacesKubeProxy(before)
                        && !NetworkValues.replacesKubeProxy(after)
                ? Optional.of(
                        "the values turn off the kube-proxy replacement, and the cluster has no kube-proxy, so Services stop working")
                : Optional.empty();
    }
}
