package io.kha.internal.recipe.agents;

import inet.ipaddr.IPAddress;
import io.kha.Addon;
import io.kha.Chart;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.Manifests;
import io.kha.PlannedStep;
import io.kha.internal.model.ChartValues;
import io.kha.internal.model.NetworkAddons;
import io.kha.internal.model.NetworkChart;
import io.kha.internal.model.NetworkValues;
import io.kha.internal.recipe.addons.Releases;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.state.KnownNetworks;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Reviewer;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.Ip;
import io.kha.internal.util.Lists;
import java.math.BigInteger;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The refusals and warnings about the pods' network that only a whole plan can tell. */
public final class NetworkProblems {
    private static final Pattern ON_DELETE = Pattern.compile("type[:=] ?\"?OnDelete");

    private final Fleet fleet;
    private final Set<String> steps;
    private final List<Addon> addons;
    private final List<Chart> charts;

    private NetworkProblems(Reviewer.Draft plan) {
        fleet = plan.fleet();
        steps = plan.steps().stream().map(PlannedStep::id).collect(Collectors.toSet());
        addons = fleet.cluster().network().addons();
        charts = Lists.only(Chart.class, addons);
    }

    public static List<Diagnostic> of(Reviewer.Draft plan) {
        var it = new NetworkProblems(plan);
        return Stream.of(
                        it.hostInPool(),
                        it.afterKubernetes(),
                        it.absentHost(),
                        it.secondNetwork(),
                        it.formerVip(),
                        it.unknownPods())
                .flatMap(some -> some)
                .toList();
    }

    private boolean isApplied(Addon addon) {
        return steps.contains((addon instanceof Chart ? StepId.CHART : StepId.MANIFESTS).ofAddon(addon.name()));
    }

    private Stream<Diagnostic> warning(boolean holds, String what, Object... remedy) {
        return warning(holds, Diagnostics.of(what), remedy);
    }

    private Stream<Diagnostic> warning(boolean holds, Diagnostic what, Object... remedy) {
        return holds ? Stream.of(Reported.warning(fleet, "network", what, Remedies.of(remedy))) : Stream.empty();
    }

    /** Only for a first installation: the definition of a cluster that has such a pool must still serve to back it up and reset it. */
    private Stream<Diagnostic> hostInPool() {
        var cluster = fleet.cluster();
        return charts.stream()
                .filter(chart -> NetworkChart.of(chart).orElse(null) == NetworkChart.CILIUM && isApplied(chart))
                .filter(chart ->
                        !chart.takesOver() && !Known.orElse(() -> Releases.isInstalled(chart, fleet.advisory()), false))
                .flatMap(chart ->
                        NetworkValues.pools(NetworkChart.CILIUM, ChartValues.plain(chart, cluster)).values().stream())
                .flatMap(pools -> pools.stream().flatMap(pool -> Ip.network(pool).stream()))
                .flatMap(pool -> cluster.hosts().stream()
                        .filter(host -> isInFirstShares(host, pool))
                        .limit(1)
                        .map(host -> Reported.error(
                                fleet,
                                "network",
                                "Cilium would assign pod addresses from " + pool + ", which would make " + host.name()
                                        + " unreachable",
                                Remedies.of("write {podSubnet} in the list ipam.operator.clusterPoolIPv4PodCIDRList")
                                        .or(
                                                "or select Cilium by name, so that kha sets this value: ",
                                                Remedy.NETWORK_CILIUM))));
    }

    /** Cilium gives the nodes their shares from the start of its pool. */
    private boolean isInFirstShares(Host host, IPAddress pool) {
        var end = pool.getValue()
                .add(BigInteger.valueOf(256L * Where.nodes(fleet.cluster()).size()));
        return Ip.address(host.address())
                .filter(it -> pool.contains(it) && it.getValue().compareTo(end) < 0)
                .isPresent();
    }

    private Stream<Diagnostic> afterKubernetes() {
        return warning(
                charts.stream()
                        .anyMatch(chart -> Known.orElse(
                                () -> Pending.upgrade(fleet) && Releases.isOfAnotherVersion(chart, fleet), false)),
                "Kubernetes is upgraded and all nodes are drained before the CNI plugin is upgraded",
                "if the new Kubernetes version needs the newer CNI plugin, upgrade the plugin first in a separate apply");
    }

    private Stream<Diagnostic> absentHost() {
        return warning(
                !fleet.cluster().hosts().stream().allMatch(fleet::answers)
                        && (steps.contains(StepId.NETWORK_MANIFEST.id())
                                || addons.stream().anyMatch(this::isApplied)),
                "while a host is absent, the CNI plugin's pods are neither restarted for a changed ConfigMap nor waited for",
                Remedy.APPLY.as("apply again when the host is back"));
    }

    private Stream<Diagnostic> unknownPods() {
        var system = fleet.cluster().system();
        var unknown = fleet.cluster().network().podSubnet().isEmpty();
        var proxied = system.proxy().filter(proxy -> proxy.noProxy().stream().noneMatch(it -> it.contains("/")));
        return Stream.concat(
                warning(
                        unknown && !system.isFirewallOff() && steps.contains(StepId.HOST_FIREWALL.id()),
                        "the cluster has no pod CIDR, so kha cannot let the pods' traffic through firewalld",
                        "add the CNI plugin's address pools to firewalld's zone `trusted` on each node"),
                warning(
                        unknown && proxied.isPresent() && steps.contains(StepId.HOST_PROXY.id()),
                        "the cluster has no pod CIDR, so requests to pods may go to the HTTP proxy",
                        "add the CNI plugin's address pools to the proxy's `noProxy`"));
    }

    private Stream<Diagnostic> secondNetwork() {
        return fleet.cluster().addons().all().stream()
                .filter(addon ->
                        !fleet.cluster().network().name().equals("none") && isApplied(addon) && isNetwork(addon))
                .map(addon -> Reported.warning(
                                fleet,
                                "add-on " + addon.name(),
                                "this add-on is a second CNI plugin, in addition to the network setting",
                                Remedies.of(
                                        "unless the two plugins are set up to run together, remove the add-on or move it to the network setting"))
                        .withDetail(". ", "Pods use the plugin whose configuration file sorts first"));
    }

    private static boolean isNetwork(Addon addon) {
        return addon instanceof Manifests given
                ? !KnownNetworks.in(given.text()).isEmpty() && !given.text().contains("multus")
                : NetworkChart.of((Chart) addon).isPresent();
    }

    private Stream<Diagnostic> formerVip() {
        return warning(
                steps.contains(StepId.SETTINGS_FORMER_VIP.id())
                        && (!addons.stream().allMatch(Addon::waits)
                                || ON_DELETE
                                        .matcher(NetworkAddons.texts(
                                                        fleet.cluster().network())
                                                + charts.stream()
                                                        .map(Chart::values)
                                                        .toList())
                                        .find()),
                Diagnostics.of(
                                "the former VIP or node proxy is removed before the CNI plugin's pods use the new endpoint")
                        .withDetail(
                                ". ", "The pods have the update strategy OnDelete, or kha is set not to wait for them"),
                "if these pods use the endpoint, first apply a definition with a rolling update and with wait set to true");
    }
}
