package io.kha.internal.recipe.state;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.adoption.Documents;
import io.kha.internal.model.ReadyWorkloads;
import io.kha.internal.nodes.NodeRoles;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.EtcdFolder;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.EtcdUnit;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.TransportException;
import io.kha.transport.TransportException.Kind;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** How far the repairs of hosts are. Their Nodes tell, because a host may be off or installed anew. */
public final class Repairs {
    private Repairs() {}

    /** Those of some hosts that are out for repair. */
    public static List<Host> among(List<Host> hosts, Cluster cluster) {
        return cluster.outForRepair().stream().filter(hosts::contains).toList();
    }

    /** The refusal of work that cannot do without these hosts. */
    public static Decision.Refused refusal(String need, List<Host> out, Fleet fleet) {
        var cluster = fleet.cluster();
        return Reported.refused(
                fleet,
                among(out, cluster).isEmpty() ? out.getFirst().name() : "outForRepair",
                need + ", but " + absence(out, fleet),
                wayBack(out, fleet));
    }

    /** Postpones work that cannot do without these hosts. */
    public static Decision postponement(String need, List<Host> away, Fleet fleet) {
        var remedy = wayBack(away, fleet).and(formerVersion(fleet.advisory()));
        return Reported.postponed(fleet, need + ", but " + absence(away, fleet), remedy);
    }

    /** Two stacked members cannot be upgraded without an outage, and a third joins only with the version in kubeadm's ConfigMap. */
    private static Remedies formerVersion(Fleet fleet) {
        var cluster = fleet.cluster();
        if (!cluster.etcd().isStacked()
                || ControlPlane.allAnswer(fleet)
                || !fleet.answers(Fleet.API)
                || Apiservers.existing(fleet).size() != 2
                || Pending.hasBegun(fleet)) {
            return Remedies.NONE;
        }
        return Pending.manifestVersion(fleet.seen(Apiservers.existing(fleet).getFirst()), cluster)
                .filter(running -> Known.asked(() -> ApiLists.clusterConfiguration(fleet))
                        .map(stored -> asText(Documents.first(stored).path("kubernetesVersion")))
                        .equals(Optional.of("v" + running)))
                .map(running -> Remedies.of(
                        ", go back to ", Remedy.SET_VERSION.of(running), " for that apply, and upgrade afterwards"))
                .orElse(Remedies.NONE);
    }

    /** Says why kha cannot reach these hosts. */
    public static String absence(List<Host> away, Fleet fleet) {
        var out = fleet.cluster().outForRepair();
        return Lists.few(away.stream()
                .map(host -> host + (out.contains(host) ? " is out for repair" : silence(host, fleet)))
                .toList());
    }

    /** The end of a sentence about a host that kha could not read. */
    public static String silence(Host host, Fleet fleet) {
        return switch (failure(host, fleet)) {
            case AUTHENTICATION -> " rejects the login";
            case HOST_KEY -> " has an untrusted host key";
            case REFUSED -> " refuses kha's commands";
            default -> " does not answer";
        };
    }

    /** The same for some of these hosts. */
    public static String silence(List<Host> hosts, Fleet fleet) {
        return regainAccess(hosts, fleet).isPresent() ? " cannot be accessed" : " do not answer";
    }

    private static Kind failure(Host host, Fleet fleet) {
        return fleet.connectionError(host).map(TransportException::kind).orElse(Kind.UNREACHABLE);
    }

    /** The remedy if some of these hosts are up, but kha has no access. They may still serve, so they must stay. */
    public static Optional<Remedies> regainAccess(List<Host> hosts, Fleet fleet) {
        var up = hosts.stream().filter(it -> fleet.refuses(it)).toList();
        return up.stream().findFirst().map(first -> {
            var kind = failure(first, fleet);
            var alike = up.stream().filter(it -> failure(it, fleet) == kind).toList();
            var names = Lists.few(alike.stream().map(Host::name).toList());
            return switch (kind) {
                case AUTHENTICATION -> Remedy.FIX_LOGIN.on(alike).as("first fix the SSH login to " + names);
                case HOST_KEY ->
                    Remedies.manual("first find out which machine answers as " + names
                            + ", and trust its host key only if it is yours");
                default -> Remedies.manual("first fix the error reported for " + names);
            };
        });
    }

    /** The remedy for hosts that are out for repair, or do not answer. */
    public static Remedies wayBack(List<Host> away, Fleet fleet) {
        var cluster = fleet.cluster();
        var names = Lists.few(away.stream().map(Host::name).toList());
        var leave = Remedies.of("if that cannot be done, move " + names + " to ", Remedy.LEAVING.on(away));
        boolean master = away.stream().anyMatch(cluster.masters()::contains);
        return regainAccess(away, fleet).orElseGet(() -> back(away, cluster).or(leave.withNewMaster(master)));
    }

    /** The same for those of some hosts that are away. */
    public static Remedies wayBackAmong(List<Host> hosts, Fleet fleet) {
        return wayBack(away(hosts, fleet), fleet);
    }

    /** The same while no master that answers has a cluster which they could leave. Other hosts may show one. */
    public static Remedies backOrForgotten(List<Host> hosts, Fleet fleet) {
        var away = away(hosts, fleet);
        var access = regainAccess(away, fleet);
        if (access.isPresent()) {
            return access.get();
        }
        var cluster = fleet.cluster();
        var members = cluster.etcdMembers();
        var survivors = having(Roles::isMaster, cluster.leaving(), fleet);
        if (survivors.isEmpty() && Known.orElse(() -> ControlPlane.canBeStarted(fleet.advisory()), false)) {
            // A lost quorum is an error of its own, with its own remedy.
            return 2 * fleet.answering(members).size() > members.size() ? wayBack(away, fleet) : back(away, cluster);
        }
        if (survivors.isEmpty()
                && Known.orElse(
                        () -> ControlPlane.existing(fleet).isEmpty() && ControlPlane.hasJoinedMember(fleet), false)) {
            return back(away, cluster); // likewise
        }
        var onMasters = members.equals(cluster.masters());
        var leavesTwo =
                !cluster.etcd().isStacked() && onMasters && members.size() + survivors.size() - away.size() == 2;
        var add = Remedy.ADD_MASTER.as("").when(leavesTwo);
        var added = leavesTwo ? " and add a master" : "";
        var keep = Remedies.of(Remedy.KEEP_MASTERS.of(survivors), ", ").when(!survivors.isEmpty());
        var otherwise = back(away, cluster).or("if that cannot be done, ", keep, add);
        if (!survivors.isEmpty() && (!onMasters || survivors.size() > away.size())) {
            return otherwise.and("move " + away + " to ", Remedy.LEAVING.on(away), added);
        }
        if (having(Roles::isNode, Where.withLeaving(cluster), fleet).isEmpty()) {
            boolean lost = away.stream().anyMatch(members::contains);
            return otherwise.and(
                    Remedy.FORGET.of(away), added, wipeUnusedEtcd(fleet).when(lost));
        }
        if (away.containsAll(hosts) && survivors.isEmpty()) {
            // Too little was read to advise a restore.
            return back(away, cluster)
                    .or(
                            "if that cannot be done, put clean hosts in their place, and ",
                            Remedy.PLAN.mention(),
                            " shows how to continue");
        }
        var forget = Remedies.of(Remedy.FORGET.of(Lists.concat(away, away(cluster.leaving(), fleet))), added);
        // A restore's plan shows a surviving master as wiped, so ask what the hosts have now.
        boolean nothingSurvives = Known.orElse(
                () -> ControlPlane.existingCluster(fleet.advisory()).isEmpty(), false);
        var reset = startOver(away, add.and(forget), fleet).when(nothingSurvives);
        return survivors.isEmpty()
                ? otherwise.and(forget, ", then ", Remedy.RESTORE.run()).or(reset)
                : otherwise.and(
                        "save the data with ",
                        Remedy.BACKUP_FROM.of(survivors.getFirst()),
                        ", ",
                        forget,
                        ", then ",
                        Remedy.RESTORE.run());
    }

    /** The members that an interrupted first build has started store their peers, and would accept no others. */
    public static Remedies wipeUnusedEtcd(Fleet fleet) {
        var cluster = fleet.cluster();
        var started = having(
                seen -> seen.get(EtcdFolder.read(cluster)).exists()
                        && seen.text(Notes.CLUSTER).strip().equals(cluster.name()),
                cluster.etcdMembers(),
                fleet);
        Predicate<Seen> used = seen -> Roles.isNode(seen)
                || seen.file(Notes.ETCD_FORMED).exists()
                || (started.contains(seen.host()) && EtcdUnit.isAdded(seen.text(EtcdUnit.ENVIRONMENT)));
        boolean unused = !cluster.etcd().isStacked()
                && !started.isEmpty()
                && having(used.negate(), Where.withLeaving(cluster), fleet)
                        .equals(fleet.answering(Where.withLeaving(cluster)));
        return Remedies.of(
                        ". If the first build never finished, also delete etcd's unused data on " + started + " with ",
                        Remedies.command(started, EtcdFolder.wiping(cluster)))
                .when(unused);
    }

    /** The way out for a cluster that has lost its only control plane or its quorum before it was ever used. */
    public static Remedies startOver(List<Host> lost, Remedies edit, Fleet fleet) {
        var reset = lost.isEmpty() ? Remedy.RESET.run() : Remedy.RESET_WITHOUT.run(lost);
        return Remedies.of("if the first build never finished, ", reset, ", ", edit, ", then ", Remedy.APPLY.run())
                .when(FirstBuild.isUnfinished(fleet));
    }

    static List<Host> having(Predicate<Seen> role, List<Host> hosts, Fleet fleet) {
        return fleet.answering(hosts).stream()
                .filter(host -> Known.orElse(() -> role.test(fleet.advisory().seen(host)), false))
                .toList();
    }

    /** Those of some hosts that do not answer. */
    public static List<Host> away(List<Host> hosts, Fleet fleet) {
        return hosts.stream().filter(host -> !fleet.answers(host)).toList();
    }

    /** Brings hosts back into service. */
    public static Remedies back(List<Host> away, Cluster cluster) {
        var each = away.stream()
                .map(host -> (cluster.outForRepair().contains(host) ? Remedy.END_REPAIR : Remedy.REACH).of(host))
                .toList();
        return Remedies.of(each.toArray())
                .as(Lists.few(
                        each.stream().map(it -> it.text(cluster.wording())).toList()));
    }

    /** A host's Node as it is now; a missing node if it has none. */
    public static JsonNode node(Host host, Fleet fleet) {
        return ApiLists.nodes(fleet.advisory()).getOrDefault(host.name(), MissingNode.getInstance());
    }

    /** The hosts that are out for repair, and whose nodes are not cordoned and drained yet. */
    public static List<Host> beginning(Fleet fleet) {
        return fleet.cluster().outForRepair().stream()
                .filter(host -> isInService(node(host, fleet)))
                .toList();
    }

    private static boolean isInService(JsonNode node) {
        return !node.isMissingNode()
                && !(node.at("/spec/unschedulable").asBoolean(false)
                        && asText(node.at("/metadata/annotations").path(NodeRoles.REPAIR))
                                .equals(NodeRoles.DRAINED));
    }

    /** Those of them that are Ready: without a kubelet, no eviction ends. None while the API does not answer. */
    public static List<Host> toDrain(Fleet fleet) {
        return Known.asked(() -> beginning(fleet)).orElse(List.of()).stream()
                .filter(host -> ReadyWorkloads.isReady(node(host, fleet)))
                .toList();
    }

    /** The hosts that are back, and whose nodes are still marked. */
    public static List<Host> ending(Fleet fleet) {
        var nodes = ApiLists.nodes(fleet.advisory());
        return fleet.answering(fleet.cluster().hosts().stream()
                .filter(host -> nodes.getOrDefault(host.name(), MissingNode.getInstance())
                        .at("/metadata/annotations")
                        .has(NodeRoles.REPAIR))
                .toList());
    }

    /** Those of them whose cordon is kha's. */
    public static List<Host> toUncordon(Fleet fleet) {
        return ending(fleet).stream()
                .filter(host -> node(host, fleet).at("/metadata/annotations").has(NodeRoles.REPAIR_CORDON))
                .toList();
    }
}
