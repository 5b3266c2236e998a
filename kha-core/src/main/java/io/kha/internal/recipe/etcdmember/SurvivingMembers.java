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
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.recipe.state.RunningSettings;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.step.ErrorCodes;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Lists;
import io.kha.transport.Read;
import io.kha.transport.TransportException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
    public static Remedies wayBack(Fleet planned) {
        var fleet = planned.advisory(); // a plan expects etcd to be healthy after its waits
        var members = fleet.cluster().etcdMembers();
        if (ControlPlane.existingCluster(fleet).isEmpty()) {
            return Repairs.backOrForgotten(members, fleet);
        }
        var lost = 2 * fleet.answering(members).size()
                        <= members.size() + fleet.cluster().leaving().size()
                && of(fleet).stream()
                        .noneMatch(host -> EtcdMember.of(host, fleet).mayServe(fleet.seen(host)));
        return lost ? remedy(fleet) : Repairs.wayBackAmong(members, fleet);
    }

    /** What to do about an etcd without a quorum. */
    public static Remedies remedy(Fleet fleet) {
        return repair(fleet).orElseGet(() -> recovery(fleet));
    }

    /** What to do if enough members have their data, and something else keeps them from running. A restore would not cure that. */
    public static Optional<Remedies> repair(Fleet planned) {
        var fleet = planned.advisory();
        var faults = StartFault.ofMembers(fleet);
        if (faults.isEmpty() && Known.orElse(() -> areOnlyDown(fleet), false)) {
            return Optional.of(Remedies.of("etcd's data is in place, so ", start(fleet))
                    .or("if they run, check the network between them")
                    .or("if etcd has lost members that the definition lacks, list them in ", Remedy.LEAVING.mention()));
        }
        if (faults.keySet().stream().allMatch(fault -> fault.cure() == StartFault.Cure.UNKNOWN)
                || !Known.orElse(() -> areEnough(fleet), false)) {
            return Optional.empty();
        }
        return faults.entrySet().stream()
                .map(it -> Remedies.of(
                        "on " + String.join(", ", it.getValue()) + " "
                                + it.getKey().what() + ": ",
                        it.getKey().byHand(it.getValue())))
                .reduce((one, other) -> one.line(". ", "Also, ", other))
                .map(all -> Remedies.of("etcd's data is in place, but ", all));
    }

    public static Remedies start(Fleet fleet) {
        return Remedy.APPLY
                .as("apply a plan to start stopped members")
                .on(Repairs.away(fleet.cluster().etcdMembers(), fleet))
                .and(", or read the members' logs on the hosts");
    }

    /** Whether nothing suggests that most members are lost. One or two that run without a quorum miss members that the definition lacks. */
    public static boolean areOnlyDown(Fleet fleet) {
        var cluster = fleet.cluster();
        var survivors = of(fleet);
        boolean stopped = survivors.stream().anyMatch(host -> {
            var member = EtcdMember.of(host, fleet);
            return cluster.etcd().isStacked()
                    ? EtcdHealth.wasNotAsked(fleet.seen(host).get(member.healthRead()))
                    : !member.runs(fleet.seen(host));
        });
        return lead(fleet) > cluster.leaving().size() && (stopped || survivors.size() > 2);
    }

    /** Whether most members answer and have their data. A host that has yet to join does not count. */
    public static boolean areEnough(Fleet fleet) {
        return lead(fleet) > 0;
    }

    private static int lead(Fleet fleet) {
        int lead = 0;
        for (var host : fleet.cluster().etcdMembers()) {
            if (fleet.answers(host) && EtcdData.isWhole(fleet.seen(host), fleet.cluster())) {
                lead++;
            } else if (!fleet.answers(host)
                    || fleet.seen(host).file(Notes.ETCD_FORMED).exists()) {
                lead--;
            }
        }
        return lead;
    }

    /** What to do while kha has read too little to tell whether data is lost: a member's host refuses the login, or none answers. */
    public static Optional<Remedies> readFirst(Fleet fleet) {
        var members = fleet.cluster().etcdMembers();
        var refusing = members.stream().filter(host -> fleet.refuses(host)).toList();
        var other = refusing.stream()
                .flatMap(host -> fleet.connectionError(host).stream())
                .filter(it -> it.kind() != TransportException.Kind.AUTHENTICATION)
                .findFirst();
        if (other.isPresent()) {
            var host = other.get().host();
            return Optional.of(Remedies.manual(
                    other.get().kind() == TransportException.Kind.HOST_KEY
                            ? "first find out which machine answers as " + host
                                    + ". If it is yours, for example after a reinstallation, trust its host key, so that kha can look for etcd's data"
                            : "first fix the error of " + host + ", where etcd's state is unknown"));
        }
        if (fleet.answering(members).isEmpty()) {
            return Optional.of((refusing.isEmpty() ? Remedy.REACH.on(members) : Remedy.FIX_LOGIN.on(refusing))
                    .as("check that these hosts are running, and that this machine can log in to them"));
        }
        return refusing.stream()
                .findFirst()
                .map(_ -> Remedy.FIX_LOGIN
                        .on(refusing)
                        .as("first fix the SSH login to "
                                + Lists.few(refusing.stream().map(Host::name).toList())
                                + ", where etcd's state is unknown"));
    }

    /** What to do if too few members may be left. */
    public static Remedies recovery(Fleet fleet) {
        return readFirst(fleet).orElseGet(() -> afterLoss(fleet));
    }

    private static Remedies afterLoss(Fleet fleet) {
        var survivors = of(fleet);
        var silent = Repairs.away(fleet.cluster().etcdMembers(), fleet);
        var out = Repairs.among(silent, fleet.cluster());
        var back =
                out.isEmpty() ? Remedy.REACH.on(silent).when(!silent.isEmpty()) : Repairs.back(silent, fleet.cluster());
        if (Known.orElse(() -> isUnbuilt(fleet.advisory()), false)) {
            return silent.isEmpty()
                    ? Remedies.of("finish the first build: ", Remedy.APPLY.run())
                    : Repairs.backOrForgotten(silent, fleet);
        }
        if (survivors.isEmpty()) {
            return back.as("bring more than half of etcd's members back with their data")
                    .or(
                            Remedy.RESTORE.as("or restore a backup, or a snapshot that "),
                            Remedy.SNAPSHOTS.mention(),
                            " lists",
                            silent.isEmpty() ? "" : ", but only if the disks of the unreachable members are lost");
        }
        var expired = survivors.stream()
                .anyMatch(host -> Expiry.passed(Stream.of(CERTIFICATE), fleet.seen(host), fleet)
                        .isPresent());
        var first = expired && (silent.isEmpty() || Known.orElse(() -> areEnough(fleet), true))
                ? Remedies.of(
                        "etcd's certificates have expired. If more than half of its members have their data, first ",
                        StartFault.renewal(fleet))
                : back.as("if more than half of etcd's members can come back with their data, start them")
                        .and(Remedies.of(" and ", Remedy.END_REPAIR.mention(out))
                                .when(!out.isEmpty()));
        var keepOff = Remedy.KEEP_OFF.on(silentWithLeaving(fleet)).line(", ");
        if (cannotBeSaved(fleet)) {
            var forget = Remedies.of(Remedy.FORGET.of(silentWithLeaving(fleet)), " or put clean hosts in their place");
            return first.orAfter(". ", "If not, and you have a backup, ", keepOff, forget)
                    .line(", ", "then ", Remedy.RESTORE.run())
                    .or(Repairs.startOver(silent, forget, fleet));
        }
        var names = Lists.few(silent.stream().map(Host::name).toList());
        var edit = out.isEmpty()
                ? Remedies.of("move " + names + " to ", Remedy.LEAVING.on(silent), " (kha then notices if they boot)")
                : Remedies.of(Remedy.FORGET.of(silent), " or put clean hosts in their place");
        var others = survivors.subList(1, survivors.size());
        var newer = Remedies.NONE.line(", ", "which reports whether one of " + others + " has newer data");
        return first.orAfter(". ", "If not, ", keepOff, "save the data of the surviving member " + survivors.getFirst())
                .and(" with ", Remedy.BACKUP_FROM.of(survivors.getFirst()), newer.when(!others.isEmpty()))
                .and(Remedies.NONE.line(", ", edit).when(!silent.isEmpty()))
                .and(Known.orElse(() -> unfinishedEdits(fleet.advisory()), Remedies.NONE))
                .line(", ", "then ", Remedy.RESTORE.run());
    }

    /** Whether no host that answers shows that there ever was a cluster. */
    private static boolean isUnbuilt(Fleet fleet) {
        return ControlPlane.existingCluster(fleet).isEmpty()
                && fleet.answering(fleet.cluster().hosts()).stream()
                        .noneMatch(host -> fleet.seen(host).get(Roles.KUBELET).exists());
    }

    private static List<Host> silentWithLeaving(Fleet fleet) {
        return Repairs.away(
                Lists.concat(fleet.cluster().etcdMembers(), fleet.cluster().leaving()), fleet);
    }

    /** Whether no control plane is left beside the lost members, so that no backup can be made. */
    public static boolean cannotBeSaved(Fleet planned) {
        var fleet = planned.advisory();
        var cluster = fleet.cluster();
        var silent = silentWithLeaving(fleet);
        return !silent.isEmpty()
                && silent.containsAll(ControlPlane.away(fleet))
                && Known.orElse(
                        () -> fleet.answering(Lists.concat(cluster.masters(), cluster.leaving())).stream()
                                .map(fleet::seen)
                                .noneMatch(seen -> Roles.isMaster(seen) || new RunningSettings(seen, cluster).known()),
                        false);
    }

    /** That backup gets the version and the endpoint that a master runs with, and its restore needs them in the definition. */
    private static Remedies unfinishedEdits(Fleet fleet) {
        var cluster = fleet.cluster();
        var running = ControlPlane.existing(fleet).map(master -> new RunningSettings(fleet.seen(master), cluster));
        var version = running.map(RunningSettings::version)
                .filter(has -> !has.equals(cluster.kubernetes().toString()))
                .map(has -> Remedies.of(", with ", Remedy.SET_VERSION.of(has)));
        var endpoint = running.map(RunningSettings::endpoint)
                .filter(has -> !has.equals(cluster.endpoint().hostPort()))
                .map(has -> Remedies.of(", ", Remedy.SET_ENDPOINT.of(has)));
        var edits = version.orElse(Remedies.NONE).and(endpoint.orElse(Remedies.NONE));
        return Remedies.NONE.line(", ", Remedy.AS_IN_BACKUP, edits).when(!edits.isEmpty());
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
                                    : Repairs.silence(named, fleet)),
                    best.map(other -> Remedies.of(
                                    "back up from the surviving member " + other.getKey() + ", with ",
                                    Remedy.BACKUP_FROM.of(other.getKey())))
                            .orElse(Remedies.of("bring back a member with its data")
                                    .orAfter(", ", Remedy.RESTORE.as("or restore a backup"))));
        }
        if (EtcdLog.NEWER.compare(best.get().getValue(), own) > 0) {
            var newer = best.get().getKey();
            throw Remedies.of("use ", Remedy.BACKUP_FROM.of(newer))
                    .orAfter(
                            ". ",
                            Remedies.manual("If that data turns out to be damaged, move " + EtcdFolder.path(cluster)
                                    + " aside on " + newer),
                            Remedy.BACKUP_FROM.of(name).as(", and back up from " + name))
                    .exception(
                            ErrorCode.UNSAFE_CHANGE,
                            cluster.wording(),
                            "no backup was made, because the surviving member " + newer + " has newer data than "
                                    + name);
        }
        return named;
    }
}
