package io.kha.internal.recipe.etcdmember;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.internal.logs.LastErrors;
import io.kha.internal.nodes.Runtimes;
import io.kha.internal.recipe.base.Expiry;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.pki.CaExpiry;
import io.kha.internal.recipe.runtime.ContainerdPlaced;
import io.kha.internal.recipe.state.DiskFault;
import io.kha.internal.recipe.state.Repairs;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.EtcdUnit;
import io.kha.internal.step.Finding.Rank;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Read;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What keeps a kubelet or a member of etcd from running.
 *
 * @param byHand the way out that needs no plan
 */
public record StartFault(Rank rank, Diagnostic cause, Remedies byHand, Cure cure) {
    public static final String FREE_SPACE =
            "free space there. `du -xh DIRECTORY | sort -h | tail` shows what uses the space";

    /** etcd allocates its log in files of this size. */
    private static final int WAL_MIB = 64;

    private static final List<String> LOGGING = List.of("etcd", "kubelet");
    private static final Read.Command LOGS = LastErrors.read(LastErrors.LATELY, LOGGING);
    private static final Pattern NOT_THE_DATA = Pattern.compile(
            "certificate|\\.crt|\\.key|tls:|no space left"
                    + "|read-only file system|permission denied|address already in use|cannot assign|flag provided|for flag|verify flags|at step EXEC");

    public enum Cure {
        APPLY,
        BY_HAND,
        /** Of a {@link DiskFault}, which plans report for every kind of host. */
        DISK_REPAIR,
        /** The member's data may be damaged. */
        UNKNOWN
    }

    private StartFault(Rank rank, String what, Remedies byHand, Cure cure) {
        this(rank, Diagnostics.of(what), byHand, cure);
    }

    public String what() {
        return cause.what();
    }

    /** What to do first. */
    public Remedies next(Object hosts) {
        return cure == Cure.APPLY ? Remedy.APPLY.run() : byHand(hosts);
    }

    /** The way out for these hosts. That for certificates is a renewal, whose hosts are the absent ones. */
    public Remedies byHand(Object hosts) {
        return rank == Rank.CERTIFICATE ? byHand : byHand.on(hosts);
    }

    public static List<Read<?>> nodeReads(Cluster cluster) {
        return List.of(new Read.Unit(Runtimes.unit(cluster.runtime())), new Read.Unit(Names.KUBELET));
    }

    /** The container runtime or the kubelet, if it does not run. */
    public static Optional<StartFault> ofNode(Seen seen, Cluster cluster) {
        return ofRuntime(seen, cluster).or(() -> ofUnit(seen, Names.KUBELET, Rank.KUBELET));
    }

    public static Optional<StartFault> ofRuntime(Seen seen, Cluster cluster) {
        return ofUnit(seen, Runtimes.unit(cluster.runtime()), Rank.RUNTIME);
    }

    private static Optional<StartFault> ofUnit(Seen seen, String unit, Rank rank) {
        var name = unit.replace(".service", "");
        return switch (seen.unit(unit).active()) {
            case "inactive" ->
                Optional.of(new StartFault(
                        rank,
                        name + " is stopped",
                        Remedies.of("run ", Remedies.command(List.of(), "systemctl start " + name), " there"),
                        Cure.APPLY));
            case "activating", "failed" ->
                Optional.of(new StartFault(
                        rank,
                        Diagnostics.of(name + " fails to start").withDetail(": ", lastWords(seen, name)),
                        readLog(name),
                        Cure.BY_HAND));
            default -> Optional.empty();
        };
    }

    private static String lastWords(Seen seen, String program) {
        return Known.orEmpty(() -> logs(seen).whyEnded(program)).orElse("");
    }

    private static LastErrors logs(Seen seen) {
        return new LastErrors(seen.host().name(), LOGGING, seen.get(LOGS).out());
    }

    private static Remedies readLog(String unit) {
        return Remedies.of(
                "run ",
                Remedies.inspect(List.of(), "journalctl -eu " + unit),
                " there, and fix the error that it shows");
    }

    /** What {@link #ofMember} uses. */
    public static List<Read<?>> reads(Cluster cluster) {
        return Lists.concat(
                EtcdData.reads(cluster),
                nodeReads(cluster),
                List.of(
                        new Read.Unit(EtcdUnit.NAME),
                        new FreeSpace(cluster.etcd().dataDir()).read(),
                        LOGS));
    }

    /** Has a plan read why a member has stopped working. A plan for a healthy etcd reads no logs. */
    public static void investigate(Host host, Fleet planned) {
        var fleet = planned.advisory();
        var seen = fleet.seen(host);
        if (Known.orElse(() -> isDown(seen, fleet), false)) {
            try {
                Known.asked(() -> seen.get(LOGS));
            } catch (UnknownRead u) {
                throw u.with(reads(fleet.cluster()));
            }
        }
    }

    private static boolean isDown(Seen seen, Fleet fleet) {
        return EtcdData.exists(seen, fleet.cluster())
                && !EtcdMember.of(seen.host(), fleet).healthy(seen);
    }

    /** The faults of all members with their hosts, the deepest first. */
    public static Map<StartFault, List<String>> ofMembers(Fleet planned) {
        var fleet = planned.advisory();
        return fleet.answering(fleet.cluster().etcdMembers()).stream()
                .flatMap(host -> ofMember(fleet.seen(host), fleet).map(it -> Map.entry(it, host.name())).stream())
                .sorted(Comparator.comparing(it -> it.getKey().rank()))
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey,
                        LinkedHashMap::new,
                        Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
    }

    /** Why a member that has data is not healthy, as far as that has been read. Empty for one that only waits for the others. */
    public static Optional<StartFault> ofMember(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        return Known.orEmpty(() -> !isDown(seen, fleet)
                ? Optional.empty()
                : Known.orEmpty(() -> ofDisk(seen, cluster))
                        .or(() -> ofCertificate(seen, fleet))
                        .or(() -> Known.orEmpty(() -> ofKubeletCertificate(seen, fleet)))
                        .or(() -> ofStarter(seen, cluster))
                        .or(() -> ofLogs(seen, cluster)));
    }

    private static Optional<StartFault> ofDisk(Seen seen, Cluster cluster) {
        var folder = cluster.etcd().dataDir();
        return new FreeSpace(folder).mib(seen) < WAL_MIB
                ? Optional.of(new StartFault(
                        Rank.DISK, "the disk of " + folder + " is full", Remedies.manual(FREE_SPACE), Cure.BY_HAND))
                : DiskFault.of(seen, cluster).stream()
                        .filter(DiskFault::stopsEtcd)
                        .findFirst()
                        .map(disk -> new StartFault(Rank.DISK, disk.what(), disk.remedies(), Cure.DISK_REPAIR));
    }

    /** Unlike an apply, a renewal works whatever else the definition has pending. */
    static Remedies renewal(Fleet fleet) {
        var away = Repairs.away(fleet.cluster().hosts(), fleet);
        return CaExpiry.expired(fleet)
                .map(CaExpiry::remedy)
                .orElse(away.isEmpty() ? Remedy.RENEW.run() : Remedy.RENEW_WITHOUT.run(away));
    }

    private static Optional<StartFault> ofCertificate(Seen seen, Fleet fleet) {
        return Expiry.passed(Stream.of(SurvivingMembers.CERTIFICATE), seen, fleet)
                .map(_ -> new StartFault(
                        Rank.CERTIFICATE, "etcd's certificates have expired", renewal(fleet), Cure.APPLY));
    }

    private static Optional<StartFault> ofKubeletCertificate(Seen seen, Fleet fleet) {
        return Expiry.passed(
                        Stream.of(new Read.Certificates("/var/lib/kubelet/pki/kubelet-client-current.pem")),
                        seen,
                        fleet)
                .filter(_ -> fleet.cluster().etcd().isStacked())
                .map(_ -> new StartFault(
                        Rank.CERTIFICATE, "the kubelet's certificate has expired", renewal(fleet), Cure.APPLY));
    }

    private static Optional<StartFault> ofStarter(Seen seen, Cluster cluster) {
        if (!cluster.etcd().isStacked()) {
            // etcd's unit is activating while it waits for a quorum, so only its log tells whether it fails.
            return Runtimes.runsEtcd(cluster)
                    ? ofRuntime(seen, cluster)
                    : ofUnit(seen, EtcdUnit.NAME, Rank.COMPONENT).filter(fault -> fault.cure() == Cure.APPLY);
        }
        return seen.get(StackedEtcd.MANIFEST).exists()
                ? Known.orEmpty(() -> ContainerdPlaced.damagedRunc(seen))
                        .map(what -> new StartFault(
                                Rank.RUNTIME, what, Remedies.manual("install a working runc there"), Cure.APPLY))
                        .or(() -> ofNode(seen, cluster))
                : Optional.of(new StartFault(
                        Rank.SETTING,
                        StackedEtcd.MANIFEST.path() + " is missing",
                        Remedies.manual("put the file back, or let an apply write it"),
                        Cure.APPLY));
    }

    private static Optional<StartFault> ofLogs(Seen seen, Cluster cluster) {
        var logs = logs(seen);
        var runtime = cluster.runtime().toString();
        return logs.whyNotStarted("etcd")
                .map(why -> new StartFault(
                        Rank.RUNTIME,
                        Diagnostics.of(runtime + " cannot start etcd").withDetail(": ", why),
                        readLog(runtime),
                        Cure.BY_HAND))
                .or(() -> logs.whyEnded("etcd")
                        .map(why -> new StartFault(
                                Rank.COMPONENT,
                                Diagnostics.of("etcd exits").withDetail(": ", why),
                                Remedies.manual("fix that error. ")
                                        .and(Remedy.DIAGNOSE.mention(), " collects the whole log"),
                                NOT_THE_DATA.matcher(why).find() ? Cure.BY_HAND : Cure.UNKNOWN)));
    }
}
