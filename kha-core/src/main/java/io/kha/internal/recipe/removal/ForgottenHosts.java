package io.kha.internal.recipe.removal;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.internal.definition.Edits;
import io.kha.internal.definition.NormalForm;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.etcdmember.EtcdInstructions;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.etcdmember.EtcdMembership;
import io.kha.internal.recipe.host.HostNames;
import io.kha.internal.recipe.identity.History;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.HostsFile;
import io.kha.internal.render.PodRoutes;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Reviewer.Draft;
import io.kha.internal.step.StepId;
import io.kha.internal.step.Trait;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Refuses a definition that has lost a host which is still a node or a member of etcd. Routes, names, firewalls, load balancers and proxies
 * all follow from the definition's hosts, so its apply would cut that host off.
 */
final class ForgottenHosts {
    private final Fleet fleet;
    private final Cluster cluster;
    private final boolean bridge;
    /** The names and addresses of the definition's hosts. */
    private final Set<String> defined;
    /** Hosts that the masters know and the definition does not: their names by their addresses. */
    private final Map<String, String> lacking = new TreeMap<>();

    private final Set<String> routed = new HashSet<>();

    private ForgottenHosts(Fleet fleet) {
        this.fleet = fleet;
        cluster = fleet.cluster();
        bridge = cluster.network().kind() == Cni.Kind.BRIDGE;
        defined = Where.withLeaving(cluster).stream()
                .flatMap(host -> Stream.of(host.name(), host.address()))
                .collect(Collectors.toSet());
        for (var master : fleet.answering(cluster.masters())) {
            HostsFile.byName(text(master, Names.ETC_HOSTS)).forEach((name, address) -> lacking.put(address, name));
            // A leaving host loses its name at once, and its routes only after its drain.
            PodRoutes.addresses(bridge ? text(master, PodRoutes.SCRIPT) : "").stream()
                    .filter(address -> address.contains(":") == master.address().contains(":"))
                    .forEach(routed::add);
        }
        routed.forEach(address -> lacking.putIfAbsent(address, address));
        lacking.entrySet().removeIf(host -> defined.contains(host.getKey()) || defined.contains(host.getValue()));
    }

    /** A restore says itself what becomes of other hosts. */
    static Optional<Diagnostic> refusal(Draft plan) {
        var balancers = StepId.ENDPOINT_NGINX.isAmong(plan.steps())
                || StepId.ENDPOINT_PROXY.isAmong(plan.steps())
                || StepId.ENDPOINT_PROXY_APISERVERS.isAmong(plan.steps());
        var concerned =
                balancers || StepId.HOST_HOSTS.isAmong(plan.steps()) || StepId.NETWORK_BRIDGE.isAmong(plan.steps());
        if (!concerned || Trait.ENDS_RESTORE.isIn(plan.recipe())) {
            return Optional.empty();
        }
        var hosts = new ForgottenHosts(plan.fleet());
        return hosts.withoutLine().or(() -> hosts.withoutRole(balancers));
    }

    /** Warns of hosts that an unfinished apply has prepared as masters or etcd members, and that this plan forgets. */
    static List<Diagnostic> unjoined(Draft plan) {
        if (!StepId.HOST_HOSTS.isAmong(plan.steps()) || Trait.ENDS_RESTORE.isIn(plan.recipe())) {
            return List.of();
        }
        var fleet = plan.fleet();
        var dropped = History.of(fleet).entries().stream()
                .takeWhile(entry -> !entry.ended())
                .flatMap(entry ->
                        Edits.between(entry.form(), NormalForm.of(fleet.cluster(), fleet.inventory())).stream())
                .filter(edit -> edit.subject().matches("(masters|etcd\\.members)\\..*"))
                .flatMap(edit -> edit.hosts().stream())
                .collect(Collectors.toSet());
        var hosts = new ForgottenHosts(fleet).lacking;
        hosts.values().retainAll(dropped);
        var addresses = new LinkedHashMap<String, String>();
        hosts.forEach((address, name) -> addresses.putIfAbsent(name, address));
        return hosts.isEmpty()
                ? List.of()
                : List.of(Reported.warning(
                                fleet,
                                fleet.cluster().name(),
                                "hosts of an unfinished apply are no longer in the definition, and may keep"
                                        + " the CA keys and kha's services",
                                Remedies.of("to wipe them, name them in ", Remedy.LEAVING.on(addresses)))
                        .withDetail(": ", named(hosts)));
    }

    /** Nodes that the definition has only as members of etcd. */
    private Optional<Diagnostic> withoutRole(boolean balancersChange) {
        var names = cluster.hosts().stream()
                .filter(host -> !Where.isNode(cluster, host))
                .filter(host -> routed.contains(host.address())
                        ? Known.orElse(() -> Roles.isNode(fleet.seen(host)), true)
                        : balancersChange && Known.orElse(() -> Roles.isMaster(fleet.seen(host)), false))
                .map(Host::name)
                .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(Reported.error(
                                fleet,
                                cluster.name(),
                                "the apply would cut off Kubernetes nodes that the definition lists only as etcd members",
                                EtcdInstructions.otherRole(names))
                        .withDetail(": ", String.join(", ", names)));
    }

    private String text(Host master, String path) {
        return Known.orElse(() -> fleet.seen(master).text(path), "");
    }

    private Optional<Diagnostic> withoutLine() {
        var wanted = new HashSet<>(lacking.keySet());
        wanted.addAll(Known.orElse(this::withUnknownSubnets, Set.of()));
        if (wanted.isEmpty()) {
            return Optional.empty();
        }
        var members = members();
        var nodes = Known.asked(() -> ApiLists.items(fleet, ApiLists.NODES));
        var sure = new TreeMap<String, String>();
        var unsure = new TreeMap<String, String>();
        for (var node : nodes.orElse(List.of())) {
            if (!isDefined(node)) {
                ApiLists.addresses(node).stream()
                        .filter(wanted::contains)
                        .forEach(address -> sure.put(address, ApiLists.name(node)));
            }
        }
        lacking.forEach((address, name) -> {
            if (members.filter(list -> list.mayHave(new Host(name, address, 0), cluster))
                    .isPresent()) {
                sure.putIfAbsent(address, name);
            } else if (nodes.isEmpty() && mayBeNeeded(address, members.isPresent())) {
                unsure.put(address, name);
            }
        });
        return problem(sure, unsure);
    }

    private Optional<Diagnostic> problem(Map<String, String> sure, Map<String, String> unsure) {
        var parts = new ArrayList<String>();
        if (!sure.isEmpty()) {
            parts.add("these are still part of the cluster: " + named(sure));
        }
        if (!unsure.isEmpty()) {
            parts.add("these may still be nodes (the Kubernetes API did not confirm it): " + named(unsure));
        }
        var addresses = new LinkedHashMap<String, String>();
        List.of(sure, unsure).forEach(some -> some.forEach((address, name) -> addresses.putIfAbsent(name, address)));
        return parts.isEmpty()
                ? Optional.empty()
                : Optional.of(Reported.error(
                                fleet,
                                cluster.name(),
                                "the apply would cut off hosts that are not in the definition",
                                Remedies.of("put them back into the definition")
                                        .or(
                                                "or to remove them from the cluster, dead or alive, name them in ",
                                                Remedy.LEAVING.on(addresses)))
                        .withDetail("; ", String.join("; ", parts)));
    }

    /** Earlier releases have forgotten the subnets of such nodes, so a new node could get one of them. */
    private Set<String> withUnknownSubnets() {
        var addresses = new HashSet<String>();
        if (bridge
                && fleet.answering(Where.nodes(cluster)).stream().anyMatch(host -> !Roles.isNode(fleet.seen(host)))) {
            fleet.answering(cluster.masters())
                    .forEach(master -> addresses.addAll(HostNames.dropped(fleet.seen(master), cluster)));
        }
        return addresses;
    }

    private boolean isDefined(JsonNode node) {
        return defined.contains(ApiLists.name(node))
                || ApiLists.addresses(node).stream().anyMatch(defined::contains);
    }

    /** Without the API. The bridge has a route to each node, so a host without one can only be a member of etcd. */
    private boolean mayBeNeeded(String address, boolean membersKnown) {
        return (!bridge || routed.contains(address) || !membersKnown)
                && Known.orElse(() -> ControlPlane.existing(fleet).isPresent(), true);
    }

    private Optional<EtcdMembership> members() {
        return fleet.answering(cluster.etcdMembers()).stream()
                .flatMap(host ->
                        Known.orEmpty(
                                () -> Optional.of(EtcdMember.of(host, fleet).membership(fleet.seen(host))))
                                .stream())
                .filter(EtcdMembership::known)
                .findFirst();
    }

    private static String named(Map<String, String> byAddress) {
        return byAddress.entrySet().stream()
                .map(it -> it.getValue() + (it.getValue().equals(it.getKey()) ? "" : " (" + it.getKey() + ")"))
                .collect(Collectors.joining(", "));
    }
}
