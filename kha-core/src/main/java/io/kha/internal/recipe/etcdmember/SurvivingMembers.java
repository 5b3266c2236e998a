package io.kha.internal.recipe.etcdmember;

import io.kha.Cluster;
import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.internal.recipe.base.EtcdFolder;
import io.kha.internal.recipe.base.Expiry;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.identity.Ownership;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.recipe.state.Repairs;
import io.kha.internal.recipe.state.RunningSettings;
import io.kha.internal.remedy.Help;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.step.ErrorCodes;
import io.kha.internal.step.PlannedFleet;
import io.kha.internal.util.Lists;
import io.kha.step.Fleet;
import io.kha.transport.Read;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The members that still have etcd's data after the quorum is lost, and the way from their disks to a whole cluster. */
public final class SurvivingMembers {
    /** What {@link #remedy} needs of members, beside their data. */
    static final Read.Certificates CERTIFICATE = new Read.Certificates(PkiFiles.ETCD_SERVER + PkiFiles.CERTIFICATE);

    private SurvivingMembers() {}

    /** The read of a member's host for {@link #newest}. It goes through the log, so only a backup asks for it. */
    public static Read<?> log(Cluster cluster) {
        return EtcdLog.read(cluster);
    }

    /** The definition's members that answer and have data. */
    public static List<Host> of(Fleet fleet) {
        return fleet.answering(fleet.cluster().etcdMembers()).stream()
                .filter(host -> EtcdData.exists(fleet.seen(host), fleet.cluster()))
                .toList();
    }

    /** What to do about members that are away. They can only leave an etcd that exists and has a quorum. */
    public static Help wayBack(Fleet planned) {
        var fleet = PlannedFleet.advisory(planned); // a plan expects etcd to be healthy after its waits
        var members = fleet.cluster().etcdMembers();
        if (ControlPlane.existingCluster(fleet).isEmpty()) {
            return Repairs.backOrForgotten(members, fleet);
        }
        var lost = 2 * fleet.answering(members).size() <= members.size()
                && of(fleet).stream()
                        .noneMatch(host -> EtcdMember.of(host, fleet).mayServe(fleet.seen(host)));
        return lost ? Help.of(remedy(fleet)) : Repairs.wayBackAmong(members, fleet);
    }

    /** What to do about an etcd without a quorum. */
    public static String remedy(Fleet fleet) {
        return repair(fleet).orElseGet(() -> recovery(fleet));
    }

    /** What to do if enough members have their data, and something else keeps them from running. A restore would not cure that. */
    public static Optional<String> repair(Fleet planned) {
        var fleet = PlannedFleet.advisory(planned);
        var faults = StartFault.ofMembers(fleet);
        if (faults.keySet().stream().allMatch(fault -> fault.cure() == StartFault.Cure.UNKNOWN)
                || !Known.orElse(() -> areEnough(fleet), false)) {
            return Optional.empty();
        }
        return Optional.of(faults.entrySet().stream()
                .map(it -> "on " + String.join(", ", it.getValue()) + " "
                        + it.getKey().what() + ": " + it.getKey().byHand())
                .collect(Collectors.joining(". Also, ", "etcd's data is in place, but ", "")));
    }

    /** Whether most members answer and have their data. A host that has yet to join does not count. */
    public static boolean areEnough(Fleet fleet) {
        int lead = 0;
        for (var host : fleet.cluster().etcdMembers()) {
            if (fleet.answers(host) && EtcdData.isWhole(fleet.seen(host), fleet.cluster())) {
                lead++;
            } else if (!fleet.answers(host)
                    || fleet.seen(host).file(Notes.ETCD_FORMED).exists()) {
                lead--;
            }
        }
        return lead > 0;
    }

    /** What to do if too few members may be left. */
    public static String recovery(Fleet fleet) {
        var survivors = of(fleet);
        if (survivors.isEmpty()) {
            return "bring more than half of etcd's members back with their data; or restore a backup, or a snapshot that "
                    + Remedy.SNAPSHOTS.in(fleet) + " lists";
        }
        var expired = survivors.stream().anyMatch(host -> Expiry.passed(Stream.of(CERTIFICATE), fleet.seen(host), fleet)
                .isPresent());
        var silent = Repairs.away(fleet.cluster().etcdMembers(), fleet);
        return (expired
                        ? "etcd's certificates have expired. If more than half of its members have their data, first apply the unchanged definition, which renews them; name dead hosts as absent: "
                                + Remedy.PLAN_ABSENT.in(fleet)
                        : "if more than half of etcd's members can come back with their data, start them")
                + ". If not, save the data of the surviving member "
                + survivors.get(0) + " with " + Remedy.BACKUP_FROM.in(fleet, survivors.get(0))
                + (survivors.size() > 1
                        ? ", which reports whether one of " + survivors.subList(1, survivors.size()) + " has newer data"
                        : "")
                + (silent.isEmpty()
                        ? ""
                        : ", " + Remedy.FORGET.in(fleet, silent) + " or put clean hosts in their place")
                + (silent.isEmpty() || silent.stream().anyMatch(fleet.cluster().outForRepair()::contains)
                        ? ""
                        : " (list the deleted hosts under leaving, so that kha notices if they come back)")
                + Known.orElse(() -> unfinishedEdits(PlannedFleet.advisory(fleet)), "")
                + ", then " + Remedy.RESTORE.applied(fleet.cluster())
                + ". Keep lost hosts switched off"
                + (silent.isEmpty()
                        ? ""
                        : ": " + Lists.few(silent.stream().map(Host::name).toList()));
    }

    /** That backup gets the version and the endpoint that a master runs with, and its restore needs them in the definition. */
    private static String unfinishedEdits(Fleet fleet) {
        var cluster = fleet.cluster();
        var running = ControlPlane.existing(fleet).map(master -> new RunningSettings(fleet.seen(master), cluster));
        var version = running.map(RunningSettings::version)
                .filter(has -> !has.equals(cluster.kubernetes().toString()))
                .map(has -> ", with " + Remedy.SET_VERSION.in(cluster, has));
        var endpoint = running.map(RunningSettings::endpoint)
                .filter(has -> !has.equals(cluster.endpoint().hostPort()))
                .map(has -> ", " + Remedy.SET_ENDPOINT.in(cluster, has));
        var edits = version.orElse("") + endpoint.orElse("");
        return edits.isEmpty() ? "" : ", " + Remedy.AS_IN_BACKUP.in(cluster) + edits;
    }

    /** The members with the newest data; none if a log cannot be read, or if they are of several etcds. */
    public static List<Host> withNewestData(Fleet fleet) {
        if (of(fleet).stream().anyMatch(host -> !EtcdLog.isReadable(fleet.seen(host), fleet.cluster()))) {
            return List.of();
        }
        var logs = logs(fleet);
        return logs.entrySet().stream()
                .filter(own -> logs.values().stream()
                        .allMatch(log -> log.etcd().equals(own.getValue().etcd())
                                && EtcdLog.NEWER.compare(log, own.getValue()) <= 0))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static Map<Host, EtcdLog> logs(Fleet fleet) {
        var logs = new LinkedHashMap<Host, EtcdLog>();
        of(fleet).stream()
                .filter(host -> Ownership.isOurs(host, fleet)
                        && EtcdData.trouble(fleet.seen(host), fleet).isEmpty())
                .forEach(host -> EtcdLog.of(fleet.seen(host), fleet.cluster()).ifPresent(log -> logs.put(host, log)));
        return logs;
    }

    /** The member of that name, if it has this cluster's data and no other member of its etcd that answers has newer data. */
    public static Host newest(String name, Fleet fleet) {
        var cluster = fleet.cluster();
        var named = cluster.host(name);
        var logs = logs(fleet);
        var own = logs.get(named);
        if (own != null) {
            logs.values().removeIf(log -> !log.etcd().equals(own.etcd()));
        }
        var best = logs.entrySet().stream().max(Map.Entry.comparingByValue(EtcdLog.NEWER));
        if (own == null || best.isEmpty()) {
            throw ErrorCodes.lacking(
                    fleet,
                    List.of(named),
                    ErrorCode.ETCD_PROBLEM,
                    "no backup was made, because " + name
                            + (fleet.answers(named)
                                    ? " has no WAL of this cluster's etcd in " + EtcdFolder.path(cluster)
                                    : " does not answer")
                            + ": "
                            + best.map(other -> "back up from the surviving member " + other.getKey() + ", with "
                                            + Remedy.BACKUP_FROM.in(fleet, other.getKey()))
                                    .orElse("bring back a member with its data, or restore a backup"));
        }
        if (EtcdLog.NEWER.compare(best.get().getValue(), own) > 0) {
            var newer = best.get().getKey();
            throw ErrorCode.UNSAFE_CHANGE.exception(
                    "no backup was made, because the surviving member " + newer + " has newer data than "
                            + name + ": use " + Remedy.BACKUP_FROM.in(fleet, newer)
                            + ". If that data turns out to be damaged, move " + EtcdFolder.path(cluster)
                            + " aside on " + newer + ", and back up from " + name);
        }
        return named;
    }
}
