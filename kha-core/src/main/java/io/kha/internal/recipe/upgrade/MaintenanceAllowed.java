package io.kha.internal.recipe.upgrade;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.PlannedStep;
import io.kha.internal.model.Draft;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.etcd.FullEtcd;
import io.kha.internal.recipe.identity.Leaving;
import io.kha.internal.recipe.pki.EncryptionFile;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.recipe.state.Repairs;
import io.kha.internal.recipe.workloads.DrainGates;
import io.kha.internal.recipe.workloads.PlannedDrains;
import io.kha.internal.recipe.workloads.Webhooks;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Reviewer;
import io.kha.internal.step.StepId;
import io.kha.internal.step.Trait;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Refuses, before anything starts, what only the API shows: drains that cannot end, masters that an upgrade leaves behind, wrong leaving hosts. */
public final class MaintenanceAllowed extends FixedReadsStep implements MaintenanceStep, Reviewer {
    private final List<DrainingStep> steps;
    private final Function<Cluster, List<Host>> leaving;

    public MaintenanceAllowed(List<DrainingStep> steps, Function<Cluster, List<Host>> leaving) {
        // No reads: most plans drain nothing.
        super(StepId.MAINTENANCE_ALLOWED, "the cluster allows the maintenance", List.of());
        this.steps = steps;
        this.leaving = leaving;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var going = leaving.apply(cluster);
        if (going.stream().anyMatch(cluster.masters()::contains) && going.containsAll(Apiservers.existing(fleet))) {
            return Reported.refused(
                    fleet,
                    "masters",
                    "no master with a control plane would be left",
                    Remedies.of("leave a master out").or(Remedy.RESET_CLUSTER, " destroys the whole cluster"));
        }
        if (!fleet.answers(Fleet.API)) {
            return Decision.satisfied(); // the same plan may bring the API back
        }
        var upgrade = !steps.isEmpty() && Pending.upgrade(fleet);
        if (upgrade) {
            RemovedApis.reads(fleet).forEach(seen::get); // for the plan's warnings
        }
        var drained = Stream.concat(
                        going.stream().filter(host -> Leaving.runsPods(host, fleet)),
                        DrainingStep.due(steps, fleet).stream())
                .map(Host::name)
                .collect(Collectors.toSet());
        Webhooks.read(fleet, drained); // for the plan's warnings
        return (upgrade || (!steps.isEmpty() && EncryptionFile.isOutdated(fleet))
                        ? masterLeftBehind(fleet, upgrade ? "an upgrade" : "a change of encryption keys")
                        : Optional.<Decision>empty())
                .or(() -> wrongHost(fleet))
                .orElseGet(Decision::satisfied);
    }

    @Override
    public Review review() {
        return new Review(Topic.DISRUPTION, plan -> Lists.concat(DrainGates.missingNamespaces(plan), forecast(plan)));
    }

    /** A drain that cannot end refuses a plan. If the plan also repairs the cluster, only the drains wait. */
    private List<Diagnostic> forecast(Draft plan) {
        var problems = PlannedDrains.forecast(plan).stream()
                .map(it -> it.isError() ? Diagnostics.coded(ErrorCode.DRAIN_BLOCKED, it) : it)
                .toList();
        var planned = plan.steps().stream().map(PlannedStep::id).collect(Collectors.toSet());
        if (planned.stream().anyMatch(Trait.JOINS::isOf)
                || Stream.of(StepId.STACKED_DEAD_MEMBERS, StepId.KUBEADM_RENEWED)
                        .map(StepId::id)
                        .anyMatch(planned::contains)) {
            problems.stream()
                    .filter(Diagnostic::isError)
                    .findFirst()
                    .ifPresent(error -> steps.forEach(drain ->
                            plan.postpone(drain.id(), error.where() + ": " + error.what(), Remedies.of(error))));
        }
        return problems;
    }

    private static Optional<Decision> masterLeftBehind(Fleet fleet, String work) {
        if (!ControlPlane.allAnswer(fleet)) {
            return Optional.empty(); // the work is postponed
        }

        var known = Stream.concat(Apiservers.existing(fleet).stream(), Leaving.deadNodes(fleet))
                .map(Host::name)
                .toList();
        return ApiLists.items(fleet, ApiLists.NODES).stream()
                .filter(ApiLists::isMaster)
                .map(ApiLists::name)
                .filter(name -> !known.contains(name))
                .findFirst()
                .map(name -> staysBehind(name, fleet, work));
    }

    private static Decision staysBehind(String name, Fleet fleet, String work) {
        var cluster = fleet.cluster();
        if (cluster.masters().stream().anyMatch(master -> master.name().equals(name))) {
            var before = Apiservers.existing(fleet).stream()
                    .flatMap(master -> Pending.runningVersion(fleet.seen(master), cluster).stream())
                    .findFirst()
                    .map(version -> "Kubernetes " + version)
                    .orElse("the previous encryption keys");
            return Decision.refused(
                    name,
                    work + " needs all masters, and this master has not finished joining",
                    "finish the join first by applying the definition with " + before + ", then make the change again");
        }
        var remedy = cluster.leaving().stream().anyMatch(host -> host.name().equals(name))
                ? Remedies.of(
                        "a master that answers cannot leave during " + work
                                + ": keep it among the masters until that is finished, or switch it off for good. If it has not begun, you can also let the master leave first, in an apply that changes nothing else")
                : Remedies.of("add all masters to the definition")
                        .orAfter(
                                ". ",
                                "To remove this master, apply the definition with it in ",
                                Remedy.LEAVING.on(name),
                                " first; a dead master can leave in the same apply");
        return Reported.refused(fleet, name, work + " needs all masters, and this master would stay behind", remedy);
    }

    /** A full etcd cannot store that a node has failed, so then the apiserver has to try the kubelet. */
    private static boolean isAlive(Host host, JsonNode node, Fleet planned) {
        var fleet = planned.advisory();
        var kubelet = new Read.Api(ApiLists.node(host).path() + "/proxy/healthz");
        Supplier<Boolean> dead = () -> FullEtcd.isFull(fleet)
                && fleet.seen(Fleet.API).get(kubelet).body().contains("dial tcp");
        return ApiLists.isReady(node) && !Known.asked(dead).orElse(false);
    }

    /** A host that kha cannot read may still run an etcd member that the quorum needs. */
    private static Remedies reachOrStop(Host host, Fleet fleet) {
        var cluster = fleet.cluster();
        var reach = Repairs.regainAccess(List.of(host), fleet)
                .orElseGet(() -> Remedies.of(Remedy.REACH.of("the host").on(host)));
        var away = Repairs.away(Lists.concat(cluster.etcdMembers(), cluster.leaving()), fleet);
        var off = away.size() > 1
                ? "if it runs etcd, keep it on: with other hosts away, the quorum may need it. If it is off, "
                : "or, only if etcd keeps its quorum without it, switch the host off, and ";
        return reach.or(Remedies.manual(off), Remedy.RETRY, " when the node is not Ready, after a minute");
    }

    private static Optional<Decision> wrongHost(Fleet fleet) {
        var hosts = fleet.cluster().leaving();
        var nodes = hosts.isEmpty() ? List.<JsonNode>of() : ApiLists.items(fleet, ApiLists.NODES);
        for (var host : hosts) {
            for (var node : nodes) {
                var name = ApiLists.name(node);
                if (name.equals(host.name()) && !fleet.answers(host) && isAlive(host, node, fleet)) {
                    var byName = Remedies.of("if " + name + " has no DNS record, ", entryOf(node, host))
                            .when(fleet.cluster().dnsName(host).equals(Optional.of(name)));
                    return Optional.of(Reported.refused(
                            fleet,
                            name,
                            "the leaving host" + Repairs.silence(host, fleet) + ", but its node is Ready",
                            byName.or(reachOrStop(host, fleet))));
                }
                if (ApiLists.addresses(node).contains(host.address()) != name.equals(host.name())) {
                    return Optional.of(Reported.refused(
                            fleet,
                            "leaving",
                            "the node " + name + " has the addresses " + ApiLists.addresses(node)
                                    + ", but the leaving host is " + host + " at " + host.address(),
                            entryOf(node, host)));
                }
            }
        }
        return Optional.empty();
    }

    private static Remedies entryOf(JsonNode node, Host host) {
        var addresses = ApiLists.addresses(node);
        var address = addresses.isEmpty() || addresses.contains(host.address()) ? host.address() : addresses.getFirst();
        return Remedies.of(
                "give the leaving host its node's name and address, and keep any SSH settings that it had: ",
                Remedy.NODE_HOST.of(ApiLists.name(node), address));
    }
}
