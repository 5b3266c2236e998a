package io.kha.internal.recipe.host;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.Kubeadm;
import io.kha.internal.recipe.base.HostAddresses;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.etcdmember.SurvivingMembers;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.MemberFlag;
import io.kha.internal.recipe.state.NodeIdentity;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Finding;
import io.kha.internal.step.Finding.Rank;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.Ip;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Matches;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds masters and etcd members that were set up with another address than the definition's. Neither kubeadm's files nor etcd's members follow. */
record MovedHosts(Fleet fleet) {
    private static final Pattern FLAG = Pattern.compile("--advertise-address=([0-9A-Fa-f.:]+)");
    private static final Pattern ANNOTATION =
            Pattern.compile("advertise-address\\.endpoint: ['\"]?\\[?([0-9A-Fa-f.:]+?)]?:\\d+['\"]?\n");

    static List<Read<?>> reads(Host host, Cluster cluster) {
        var reads = new ArrayList<Read<?>>();
        if (advertises(host, cluster)) {
            reads.addAll(List.of(HostAddresses.READ, Apiservers.MANIFEST));
        }
        if (hasOwnMember(host, cluster)) {
            reads.addAll(List.of(HostAddresses.READ, Read.file(Notes.ETCD_FORMED), NodeIdentity.PEER));
            reads.addAll(MemberFlag.reads(cluster));
        }
        if (!reads.isEmpty()) {
            reads.addAll(Lists.with(NodeIdentity.reads(cluster), Roles.KUBELET));
        }
        return reads;
    }

    /** Whether the host has an apiserver of kubeadm that announces the host's own address. */
    private static boolean advertises(Host host, Cluster cluster) {
        return cluster.binaries().isEmpty()
                && cluster.masters().contains(host)
                && !cluster.kubeadm().extraArgs(Kubeadm.Component.APISERVER).containsKey("advertise-address");
    }

    private static boolean hasOwnMember(Host host, Cluster cluster) {
        return !cluster.etcd().isStacked() && cluster.etcdMembers().contains(host);
    }

    /** The address with which a host was set up. If only the apiserver's flag differs and not kubeadm's annotation, that is a manual edit. */
    private Optional<String> former(Host host) {
        var seen = fleet.advisory().seen(host);
        var manifest = advertises(host, fleet.cluster()) ? seen.text(Apiservers.MANIFEST.path()) : "";
        var annotated = addresses(Matches.of(ANNOTATION, manifest));
        boolean member = hasOwnMember(host, fleet.cluster())
                && seen.file(Notes.ETCD_FORMED).exists();
        return Stream.of(
                        annotated.contains(host.address()) ? annotated : addresses(Matches.of(FLAG, manifest)),
                        addresses(member ? NodeIdentity.peerNames(seen).stream() : Stream.empty()))
                .filter(own -> !own.isEmpty() && !own.contains(host.address()))
                .map(List::getFirst)
                .findFirst();
    }

    private static List<String> addresses(Stream<String> names) {
        return names.flatMap(name -> Ip.address(name).stream())
                .filter(address -> !address.isZero() && !address.isLoopback())
                .map(address -> address.toCanonicalString())
                .toList();
    }

    /** The former address of a host that has moved. A copy of another host's file has that host's address, and an apply repairs it. */
    private Optional<String> moved(Host host) {
        return Known.orEmpty(() -> former(host)
                .filter(former -> hosts().stream()
                        .noneMatch(other ->
                                other.address().equals(former) && former(other).isEmpty()))
                .filter(_ -> !NodeIdentity.isClone(host, fleet)));
    }

    private List<Host> hosts() {
        return fleet.answering(Where.mastersAndEtcd(fleet.cluster()));
    }

    private boolean hasLost(Host host) {
        return moved(host)
                .flatMap(Ip::address)
                .filter(former -> !HostAddresses.of(fleet.seen(host).get(HostAddresses.READ))
                        .has(former))
                .isPresent();
    }

    /** Whether so many hosts have lost their addresses that no API is left to replace them. */
    private boolean isDown() {
        var members = fleet.cluster().etcdMembers();
        var masters = fleet.cluster().masters();
        var lost = hosts().stream().filter(this::hasLost).toList();
        return lost.containsAll(masters)
                || 2 * lost.stream().filter(members::contains).count() >= Math.max(1, members.size());
    }

    Optional<Decision> refusal(Seen seen) {
        var host = seen.host();
        return moved(host)
                .map(former -> Reported.refused(fleet, host.name(), what(host, former), remedies(host, former)));
    }

    List<Finding> findings(String check) {
        var found = new ArrayList<Finding>();
        for (var host : hosts()) {
            moved(host).ifPresent(former -> {
                var it = Reported.finding(
                        fleet,
                        Diagnostic.Severity.ERROR,
                        check,
                        host.name(),
                        what(host, former),
                        remedies(host, former));
                var cause = remedies(host, former)
                        .to(
                                Diagnostics.of("the host's address has changed"),
                                fleet.cluster().wording());
                found.add(
                        hasLost(host)
                                ? new Finding(it).root(isDown() ? Rank.OPERATION : Rank.SETTING, cause)
                                : new Finding(it, Finding.Kind.DIFFERS));
            });
        }
        return found;
    }

    private String what(Host host, String former) {
        return fleet.cluster().masters().contains(host)
                ? "the master's address was " + former + " and is now " + host.address()
                        + ", but a master cannot change its address"
                : "the etcd member's address was " + former + " and is now " + host.address()
                        + ", but a member cannot change its address";
    }

    private Remedies remedies(Host host, String former) {
        var cluster = fleet.cluster();
        boolean lost = hasLost(host);
        boolean alone = cluster.masters().size() == 1 && cluster.masters().contains(host);
        return Remedies.manual(
                        lost
                                ? "give the host its former address again, also in the definition or in DNS"
                                : "keep the former address in the definition or in DNS")
                .or(alone || isDown() ? rebuilding(host) : replacing(host, former, lost));
    }

    /** An external etcd must not shrink to two members, so its hosts are replaced by others. */
    private Remedies replacing(Host host, String former, boolean lost) {
        boolean spare = hasOwnMember(host, fleet.cluster());
        var leaving = Remedy.LEAVING.on(Map.of(host.name(), former));
        return lost
                ? Remedies.of(
                        "or replace the host: run ",
                        Remedies.command(host, "systemctl disable --now kubelet"),
                        " there, name it in ",
                        leaving,
                        " with its former address",
                        Remedies.manual(" beside a spare host that takes its place")
                                .when(spare),
                        Remedy.APPLY.as(", and apply"),
                        Remedies.manual(". Then do the same with its new address to wipe it, and add it again"))
                : Remedies.of(
                        "to move the hosts, replace one at a time while they have their former addresses: name one in ",
                        Remedy.LEAVING.mention(),
                        spare
                                ? ", add a spare host, and apply. At its new address, the wiped host is the next spare"
                                : ", apply, and add it again with its new address");
    }

    /** Nothing for an etcd that kha does not run. */
    private Remedies rebuilding(Host host) {
        var members = fleet.answering(fleet.cluster().etcdMembers());
        var newest = members.size() > 1 && isDown() ? withNewestData(host, members) : List.<Host>of();
        return Stream.concat(newest.stream(), members.stream())
                .findFirst()
                .map(survivor -> Remedies.of(
                        "or rebuild the cluster at the new addresses: save the data with ",
                        Remedy.BACKUP_FROM.of(survivor),
                        members.size() > 1 && newest.isEmpty() ? " (it names any member with newer data), " : ", ",
                        Remedy.RESET.run(),
                        ", then ",
                        Remedy.RESTORE.run()))
                .orElse(Remedies.NONE);
    }

    /** Each member asks for its own log first, so that a plan reads all logs in one round. */
    private List<Host> withNewestData(Host asking, List<Host> members) {
        var now = fleet.advisory();
        if (members.contains(asking)) {
            Known.asked(() -> now.seen(asking).get(SurvivingMembers.log(now.cluster())));
        }
        return Known.asked(() -> SurvivingMembers.withNewestData(now)).orElse(List.of());
    }
}
