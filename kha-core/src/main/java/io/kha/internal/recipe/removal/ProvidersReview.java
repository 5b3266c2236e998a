package io.kha.internal.recipe.removal;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.internal.adoption.Neighbours;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.state.Providers;
import io.kha.internal.recipe.state.Repairs;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Reviewer.Draft;
import io.kha.internal.step.StepId;
import io.kha.internal.step.Trait;
import io.kha.internal.util.Lists;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** What hosts that come and go mean for an endpoint and for static pods that kha does not run. */
public final class ProvidersReview {
    private static final Read.Api PODS = new Read.Api("/api/v1/namespaces/kube-system/pods");

    private final Fleet fleet;
    private final Providers providers;
    private final String endpoint;
    private final List<Host> wiped;
    private final List<Host> going;
    private final List<Host> joining;
    private final List<Diagnostic> problems = new ArrayList<>();

    private ProvidersReview(Draft plan) {
        fleet = plan.fleet();
        providers = Providers.of(fleet);
        endpoint = "the endpoint " + fleet.cluster().endpoint().hostPort();
        wiped = hosts(plan, id -> Trait.RESETS_HOST.isOf(id) && !Trait.DESTROYS_CLUSTER.isOf(id));
        going = Lists.concat(wiped, StepId.REPAIR_DRAINED.isAmong(plan.steps()) ? Repairs.toDrain(fleet) : List.of());
        boolean runs = fleet.cluster().masters().stream().anyMatch(this::isNode);
        joining = hosts(plan, Trait.ADDS_MASTERS::isOf).stream()
                .filter(host -> runs && !isNode(host))
                .toList();
    }

    private boolean isNode(Host host) {
        return Known.orElse(() -> fleet.seen(host).get(Roles.KUBELET).exists(), false);
    }

    private List<Host> hosts(Draft plan, Predicate<String> step) {
        var names = plan.steps().stream()
                .filter(it -> step.test(it.id()))
                .map(it -> it.host())
                .toList();
        return Where.withLeaving(fleet.cluster()).stream()
                .filter(host -> names.contains(host.name()))
                .toList();
    }

    public static List<Diagnostic> refusals(Draft plan) {
        var review = new ProvidersReview(plan);
        if (review.changesHosts() && Providers.isForeign(plan.fleet().cluster())) {
            review.providers.ask();
            review.lastProviders();
        }
        review.rebuilds(plan);
        return review.problems;
    }

    /** For a plan that {@link #refusals} has read the masters for, and has let pass. */
    public static List<Diagnostic> warnings(Draft plan) {
        var review = new ProvidersReview(plan);
        if (review.changesHosts()) {
            if (Providers.isForeign(plan.fleet().cluster())) {
                review.changedProviders();
            }
            review.pods();
        }
        review.reboots(review.hosts(plan, StepId.UPGRADE_HOST.id()::equals));
        return review.problems;
    }

    private boolean changesHosts() {
        return !going.isEmpty() || !joining.isEmpty();
    }

    /** A rebuilt master needs the endpoint to get its API back, and a DaemonSet needs that API. */
    private void rebuilds(Draft plan) {
        var rebuilt = plan.steps().stream()
                .filter(step ->
                        !HostScript.subjects("rebuild", plan.ops().apply(step)).isEmpty())
                .map(step -> step.host())
                .toList();
        var all = rebuilt.isEmpty() ? List.<Providers.Provider>of() : providers.all();
        if (!all.isEmpty()
                && all.stream().allMatch(it -> rebuilt.contains(it.host().name()) && providers.isDaemonSet(it))) {
            problems.add(Reported.error(
                            fleet,
                            "endpoint",
                            "the restore would wipe every host on which kube-vip's DaemonSet provides the endpoint",
                            Remedies.of("first give the masters kube-vip as a static pod, which a restore keeps"))
                    .withDetail(". ", "Its pods cannot start again without the endpoint"));
        }
    }

    private void reboots(List<Host> updated) {
        for (var host : updated) {
            providers
                    .at(host)
                    .map(providers::notAtBoot)
                    .filter(units -> !units.isEmpty())
                    .ifPresent(units -> warn(
                            host.name(),
                            "after a reboot the host no longer provides the endpoint, because a service does not start at boot",
                            "first run `systemctl enable " + String.join(" ", units) + "` on it"));
        }
    }

    private void lastProviders() {
        var cluster = fleet.cluster();
        var staying = providers.working().stream()
                .filter(it -> !going.contains(it.host()))
                .toList();
        var last = going.stream()
                .filter(host -> staying.isEmpty() && provides(host))
                .toList();
        var listed = fleet.answering(cluster.masters()).stream()
                .filter(master ->
                        !going.contains(master) && providers.omitting(master).isEmpty());
        if (!last.isEmpty()) {
            // A tool that kha does not know looks like an address that somebody has added by hand.
            boolean added = last.stream().anyMatch(providers::hasAddedAddress);
            problems.add(Reported.error(
                            fleet,
                            "endpoint",
                            endpoint + " would be down without " + names(last),
                            Remedies.of(
                                            added
                                                    ? "first move the address to a master that stays"
                                                    : "keep the host until a master that stays provides the endpoint")
                                    .or(
                                            "or first move the cluster to another endpoint, such as ",
                                            Remedy.ANY_VIP.mention()))
                    .withDetail(
                            ", ",
                            added
                                    ? "as far as kha can tell: it finds nothing that would move the address"
                                    : "because no other host provides it"));
        } else if (going.stream().anyMatch(host -> providers.omitting(host).isEmpty())
                && !staying.isEmpty()
                && listed.findAny().isEmpty()) {
            problems.add(Reported.error(
                    fleet,
                    "endpoint",
                    "HAProxy at " + endpoint + " lists no master that stays",
                    Remedies.of("first add the masters to HAProxy's configuration, and reload it")));
        }
    }

    private void changedProviders() {
        var workers = fleet.cluster().workers();
        if (providers.all().isEmpty() && (!joining.isEmpty() || !workers.containsAll(going))) {
            warn(
                    "endpoint",
                    "kha cannot tell who provides " + endpoint + ", or which masters it reaches",
                    "check that its load balancer does not run on a leaving host, and that it lists the masters of the definition");
        }
        joining.forEach(this::joins);
        for (var host : wiped) {
            if (!Known.orElse(() -> providers.serviceStopped(fleet.seen(host)), List.of())
                    .isEmpty()) {
                warn(
                        host.name(),
                        "this plan stops and disables keepalived, so that the VIP leaves the host",
                        "first move any other address that only this keepalived serves; enable it again if the host rejoins");
            }
        }
    }

    /** kha does not connect to a host that is out for repair, so the API has to tell. */
    private boolean provides(Host host) {
        if (fleet.answers(host)) {
            return providers.at(host).filter(Providers.Provider::works).isPresent();
        }
        return providers.at(host).isPresent()
                || Known.asked(() -> ApiLists.items(fleet, PODS)).orElse(List.of()).stream()
                        .anyMatch(pod ->
                                asText(pod.at("/spec/nodeName")).equals(host.name()) && providers.isKubeVip(pod));
    }

    private void joins(Host master) {
        var first = providers.all().stream().findFirst();
        if (first.isPresent() && providers.at(master).isEmpty()) {
            var daemonSet = providers.isDaemonSet(first.get());
            var hosts =
                    names(providers.all().stream().map(Providers.Provider::host).toList());
            warn(
                    master.name(),
                    daemonSet
                            ? "the new master provides " + endpoint + " only if kube-vip's DaemonSet selects it"
                            : "the new master will not provide " + endpoint + ", which depends on " + hosts,
                    daemonSet ? "check the DaemonSet's node selector and tolerations" : remedy(first.get()));
        }
        var omitting = providers.omitting(master).stream()
                .map(Providers.Provider::host)
                .toList();
        if (!omitting.isEmpty()) {
            warn(
                    master.name(),
                    "HAProxy on " + names(omitting) + " does not list the new master",
                    "add " + master.address() + " to its servers, and reload it");
        }
    }

    private static String remedy(Providers.Provider other) {
        return switch (other.program()) {
            case "" -> "move the cluster to an endpoint that survives the loss of a master";
            case Providers.KHAS_KEEPALIVED -> "define the endpoint as kha's VIP, which kha runs on every master";
            default ->
                "set up " + other.program() + " on it as on " + other.host().name();
        };
    }

    private void pods() {
        var cluster = fleet.cluster();
        var ofMasters = pods(Lists.concat(cluster.masters(), cluster.leaving()).stream()
                .filter(host -> cluster.masters().contains(host)
                        ? isNode(host)
                        : Known.orElse(() -> Roles.isMaster(fleet.seen(host)), false))
                .toList());
        for (var master : joining) {
            without(ofMasters, List.of(master))
                    .ifPresent(pods -> warn(
                            master.name(),
                            "the new master will lack static pods that other masters have: " + pods,
                            "if it needs them, copy their manifests and the files that they mount to the host"));
        }
        var staying =
                cluster.hosts().stream().filter(host -> !wiped.contains(host)).toList();
        for (var host : wiped) {
            without(pods(List.of(host)), staying)
                    .ifPresent(pods -> warn(
                            host.name(),
                            "the reset deletes static pods that kha has found on no host that stays: " + pods,
                            "if the cluster needs them, first copy their manifests to another host"));
        }
    }

    private Optional<String> without(List<String> pods, List<Host> hosts) {
        var lacking = new ArrayList<>(pods);
        lacking.removeAll(pods.isEmpty() ? List.of() : pods(hosts));
        return lacking.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", lacking));
    }

    private List<String> pods(List<Host> hosts) {
        return hosts.stream()
                .flatMap(host ->
                        Known.orElse(() -> Neighbours.of(fleet.seen(host)).names(), List.<String>of()).stream())
                .distinct()
                .toList();
    }

    private void warn(String where, String what, String remedy) {
        problems.add(Reported.warning(fleet, where, what, Remedies.of(remedy)));
    }

    private static String names(List<Host> hosts) {
        return Lists.few(hosts.stream().map(Host::name).toList());
    }
}
