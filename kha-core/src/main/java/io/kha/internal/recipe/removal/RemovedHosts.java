package io.kha.internal.recipe.removal;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Diagnostic;
import io.kha.PlannedStep;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.endpoint.KeepalivedRuns;
import io.kha.internal.recipe.etcdmember.EtcdInstructions;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.host.HostNames;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.render.Keepalived;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Reviewer.Draft;
import io.kha.internal.step.Trait;
import io.kha.internal.util.Lists;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Warns of hosts that were removed from the definition but are still part of the cluster: as nodes, etcd members or peers of
 * keepalived.
 */
public final class RemovedHosts {

    private RemovedHosts() {}

    /** The refusal of a plan that would cut such hosts off; otherwise a warning for each kind of leftover, with the way out. */
    public static List<Diagnostic> problems(Draft plan) {
        return ForgottenHosts.refusal(plan)
                .map(List::of)
                .orElseGet(() -> Lists.concat(ForgottenHosts.unjoined(plan), warnings(plan.fleet(), plan.steps())));
    }

    /** Whether the plan is refused for such hosts. */
    public static boolean areCutOff(Draft plan) {
        return ForgottenHosts.refusal(plan).isPresent();
    }

    /** That refusal even beside the error of a silent host, whose advice to plan without it would be in vain. */
    public static List<Diagnostic> besideSilentHosts(Draft plan) {
        var fleet = plan.fleet();
        return fleet.answers(Fleet.API) && !fleet.cluster().hosts().stream().allMatch(fleet::answers)
                ? ForgottenHosts.refusal(plan).stream().toList()
                : List.of();
    }

    private static List<Diagnostic> warnings(Fleet fleet, List<PlannedStep> steps) {
        var all = new ArrayList<Diagnostic>();
        all.addAll(known(() -> nodes(fleet)));
        all.addAll(members(fleet));
        all.addAll(peers(fleet));
        if (Trait.ENDS_RESTORE.isAmong(steps)) {
            all.replaceAll(
                    warning -> Diagnostic.warning(
                            warning.where(),
                            warning.what(),
                            "add them to the definition, or switch them off before the apply. Otherwise they keep running as a second cluster"));
        }
        return all;
    }

    private static List<Diagnostic> nodes(Fleet fleet) {
        var cluster = fleet.cluster();
        var hosts = Stream.concat(Where.nodes(cluster).stream(), cluster.leaving().stream())
                .flatMap(h -> Stream.of(h.name(), h.address()))
                .collect(Collectors.toSet());
        var dropped = new HashSet<String>();
        fleet.answering(cluster.masters())
                .forEach(master -> dropped.addAll(HostNames.dropped(fleet.seen(master), cluster)));
        var names = new ArrayList<String>();
        var shown = new ArrayList<String>();
        var joined = new ArrayList<String>();
        for (var node : ApiLists.items(fleet, ApiLists.NODES)) {
            var name = ApiLists.name(node);
            var addresses = ApiLists.addresses(node);
            if (hosts.contains(name) || addresses.stream().anyMatch(hosts::contains)) {
                continue;
            }
            if (ApiLists.isMaster(node) || addresses.stream().anyMatch(dropped::contains)) {
                names.add(name);
                shown.add(ApiLists.isMaster(node) ? name + " (control plane)" : name);
            } else {
                joined.add(name);
            }
        }
        var warnings = new ArrayList<Diagnostic>();
        if (!names.isEmpty()) {

            warnings.add(Reported.warning(
                    fleet,
                    cluster.name(),
                    "these nodes are in the cluster but not in the definition: " + String.join(", ", shown)
                            + (cluster.network().kind() == Cni.Kind.BRIDGE ? "; no route leads to their pods" : ""),
                    wayOut(cluster, names, ApiLists.withAddresses(fleet, names))));
        }
        if (!joined.isEmpty() && Pending.upgrade(fleet)) {
            warnings.add(
                    Diagnostic.warning(
                            cluster.name(),
                            "the upgrade leaves out nodes that kha did not join: " + String.join(", ", joined),
                            "afterwards drain each, run `kubeadm upgrade node` there with the new kubeadm, and give it the new kubelet"));
        }
        return warnings;
    }

    private static List<Diagnostic> members(Fleet fleet) {
        for (var host : fleet.answering(fleet.cluster().etcdMembers())) {
            var member = EtcdMember.of(host, fleet);
            var found = known(() -> {
                var list = member.membership(fleet.seen(host));
                var strangers = list.forgotten(fleet.cluster());
                return strangers.isEmpty()
                        ? List.of()
                        : List.of(Reported.warning(
                                fleet,
                                fleet.cluster().name(),
                                "these etcd members are not in the definition but count for the quorum: "
                                        + String.join(", ", strangers),
                                list.wayOut(
                                        fleet.cluster(), EtcdInstructions.addOrLeave(list.withAddresses(strangers)))));
            });
            if (!found.isEmpty()) {
                return found;
            }
        }
        return List.of();
    }

    private static List<Diagnostic> peers(Fleet fleet) {
        if (fleet.cluster().endpoint().vip().isEmpty()) {
            return List.of();
        }
        var retired = new LinkedHashSet<String>();

        for (var master : fleet.answering(fleet.cluster().masters())) {
            known(() -> {
                var file = KeepalivedRuns.config(fleet.seen(master));
                retired.addAll(Keepalived.retired(fleet.seen(master).text(file), fleet.cluster()));
                return List.of();
            });
        }
        return retired.isEmpty()
                ? List.of()
                : List.of(Reported.warning(
                        fleet,
                        fleet.cluster().name(),
                        "the VIP may be on a host that is no longer a master, because keepalived still has the peers "
                                + String.join(", ", retired),
                        wayOut(fleet.cluster(), retired, retired)));
    }

    /** For hosts by their names or addresses. */
    private static Remedies wayOut(Cluster cluster, Collection<String> hosts, Object leaving) {
        var kept = cluster.hosts().stream()
                .filter(host -> hosts.contains(host.name()) || hosts.contains(host.address()))
                .toList();
        return kept.isEmpty() ? EtcdInstructions.addOrLeave(leaving) : EtcdInstructions.otherRole(kept);
    }

    /** Gives no warnings if the answers they need are unknown. */
    private static List<Diagnostic> known(Supplier<List<Diagnostic>> told) {
        return Known.orElse(told, List.of());
    }
}
