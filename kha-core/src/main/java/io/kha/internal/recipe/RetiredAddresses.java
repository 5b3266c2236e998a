package io.kha.internal.recipe;

import io.kha.Addon;
import io.kha.Chart;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.internal.model.NetworkAddons;
import io.kha.internal.objects.AddressUser;
import io.kha.internal.objects.AddressUser.Address;
import io.kha.internal.objects.UnexpectedAnswer;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.state.Providers;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Retry;
import io.kha.internal.step.AllAddons;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Reviewer.Draft;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.Ip;
import io.kha.internal.util.Lists;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Names the workloads that use the address of a leaving master, or the former endpoint. Refuses to take it from one that the cluster needs. */
final class RetiredAddresses {
    private final Draft plan;
    private final Fleet fleet;
    private final Cluster cluster;
    private final List<Diagnostic> problems = new ArrayList<>();

    private RetiredAddresses(Draft plan) {
        this.plan = plan;
        fleet = plan.fleet().advisory();
        cluster = fleet.cluster();
    }

    static List<Diagnostic> problems(Draft plan) {
        var review = new RetiredAddresses(plan);
        if (!plan.steps().isEmpty() && !StepId.DESTROY_CLUSTER.isAmong(plan.steps())) {
            review.masters();
            if (StepId.SETTINGS_ENDPOINT.isAmong(plan.steps())) {
                Providers.ofFormer(plan.fleet()).ifPresent(review::endpoint);
            }
        }
        return review.problems;
    }

    /** A dead master's address is gone already, so nothing holds up its replacement. */
    private void masters() {
        var proxyMoves = StepId.KUBE_PROXY_ENDPOINT.isAmong(plan.steps());
        for (var host : cluster.leaving()) {
            if (isMaster(host)
                    && cluster.hosts().stream().noneMatch(it -> it.address().equals(host.address()))) {
                var users = users(address -> address.isOf(host)).stream()
                        .filter(user -> !(proxyMoves && user.isKubeProxy()))
                        .toList();
                var remedy = "give them the endpoint " + cluster.endpoint().hostPort() + " instead";
                report("the address of " + host.name() + ", which leaves", users, fleet.answers(host), remedy);
            }
        }
    }

    private boolean isMaster(Host host) {
        return fleet.answers(host)
                ? Known.orElse(() -> Roles.isMaster(fleet.seen(host)), false)
                : Known.orEmpty(() -> Optional.ofNullable(ApiLists.nodes(fleet).get(host.name())))
                        .filter(ApiLists::isMaster)
                        .isPresent();
    }

    /** The plan itself takes away only a VIP of kha's and node proxies. It does so after the add-ons have got their new values. */
    private void endpoint(Providers providers) {
        var former = providers.endpoint();
        var old = new Address(former.address(), String.valueOf(former.port()));
        var local = Ip.isLoopback(old.host());
        var portOnly = local || old.host().equals(cluster.endpoint().address());
        var applied = AllAddons.of(cluster).stream().filter(this::isApplied).toList();
        var network = cluster.network();
        var networkMoves = (StepId.NETWORK_MANIFEST.isAmong(plan.steps())
                        || network.addons().stream().anyMatch(applied::contains))
                && (portOnly || !mentions(NetworkAddons.texts(network), old));
        var users = users(it -> it.equals(old) || (!portOnly && it.equals(new Address(old.host(), "")))).stream()
                .filter(user -> !isOwn(user) && !(networkMoves && user.essential()))
                .filter(user -> applied.stream()
                        .noneMatch(addon -> user.release().equals(addon.namespace() + "/" + addon.name())))
                .toList();
        // kha cannot tell which workloads come from a manifest that is about to change.
        var removed = (local || former.vip().isPresent()) && applied.stream().allMatch(Chart.class::isInstance);
        report(
                "the former endpoint " + former.hostPort(),
                users,
                removed,
                (removed ? "give them the address of a master during the move, and " : "give them ")
                        + "the new endpoint " + cluster.endpoint().hostPort() + " afterwards");
    }

    /** Whether kha itself gives a workload the endpoint. */
    private boolean isOwn(AddressUser user) {
        return user.isKubeProxy()
                || user.name().equals("kha-network-policies")
                || (user.name().equals("kube-flannel-ds") && cluster.network().kind() == Cni.Kind.FLANNEL);
    }

    private static boolean mentions(Object texts, Address address) {
        return List.of(texts.toString().split("[^\\w.-]+", -1)).contains(address.host());
    }

    private boolean isApplied(Addon addon) {
        var id = (addon instanceof Chart ? StepId.CHART : StepId.MANIFESTS).ofAddon(addon.name());
        return plan.steps().stream().anyMatch(step -> step.id().equals(id));
    }

    /** None if the API is down: that must not hold up a repair. */
    private List<AddressUser> users(Predicate<Address> goes) {
        Predicate<Address> stays = it -> it.host().equals(cluster.endpoint().address())
                || cluster.masters().stream().anyMatch(it::isOf);
        try {
            return Known.asked(() -> AddressUser.all(fleet.seen(Fleet.API))).orElse(List.of()).stream()
                    .filter(user -> user.loses(goes, stays))
                    .toList();
        } catch (UnexpectedAnswer e) {
            var what = "kha cannot tell which workloads use an address that this plan removes: " + e.what();
            problems.add(Reported.warning(fleet, "network", what, Remedies.of("check them yourself")));
            return List.of();
        }
    }

    private void report(String address, List<AddressUser> users, boolean removed, String remedy) {
        var vital = users.stream().filter(user -> removed && user.essential()).toList();
        if (!vital.isEmpty()) {
            var what = Diagnostics.of("the cluster's network depends on " + address)
                    .withDetail(": ", names(vital));
            problems.add(Reported.error(fleet, "network", what, Retry.after(remedy + ", then plan again")));
        }
        var others = users.stream().filter(user -> !vital.contains(user)).toList();
        if (!others.isEmpty()) {
            var what = "workloads use " + address + ": " + names(others);
            problems.add(Reported.warning(fleet, "network", what, Remedies.of(remedy)));
        }
    }

    private static String names(List<AddressUser> users) {
        return Lists.few(users.stream().map(AddressUser::toString).toList());
    }
}
