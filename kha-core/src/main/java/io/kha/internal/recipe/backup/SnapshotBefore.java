package io.kha.internal.recipe.backup;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.PlannedStep;
import io.kha.internal.nodes.Runtimes;
import io.kha.internal.recipe.base.Distribution;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.Settled;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.etcd.EtcdAlarms;
import io.kha.internal.recipe.etcdmember.EtcdContainer;
import io.kha.internal.recipe.etcdmember.EtcdData;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.etcdmember.EtcdProgram;
import io.kha.internal.recipe.etcdmember.EtcdStatus;
import io.kha.internal.recipe.etcdmember.Etcdctl;
import io.kha.internal.recipe.etcdmember.FreeSpace;
import io.kha.internal.recipe.etcdmember.SurvivingMembers;
import io.kha.internal.recipe.identity.Ownership;
import io.kha.internal.recipe.pki.CaFiles;
import io.kha.internal.recipe.pki.EncryptionFile;
import io.kha.internal.recipe.state.Machine;
import io.kha.internal.recipe.state.RotationNote;
import io.kha.internal.recipe.state.RunningSettings;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.ControlPlaneFiles;
import io.kha.internal.render.EtcdArguments;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Reviewer;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.step.StepWithId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Placement;
import io.kha.step.Seen;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Keeps a checked snapshot with the keys on one or two masters, before an operation changes anything. */
public record SnapshotBefore(SnapshotOccasion occasion) implements MaintenanceStep, Reviewer {
    /** How many snapshots a master keeps. */
    private static final int KEPT = 3;

    /** How long a snapshot serves an operation that has not changed anything yet. */
    private static final Duration FRESH = Duration.ofHours(1);

    /** The stages of an upgrade take one run, or some maintenance windows. The first snapshot within each time stays. */
    private static final List<Duration> STAGES = List.of(Duration.ofDays(1), Duration.ofDays(30));

    private static final FreeSpace SPACE = new FreeSpace("/var/lib/kha");

    /**
     * The step, and one at which every host waits for it. No other step names them, so a recipe may leave them out.
     * Masters decide in turn, because the free room changes while one of them works.
     */
    public static List<Placement> placements(SnapshotOccasion occasion, String... after) {
        var step = new SnapshotBefore(occasion);
        return List.of(
                Placement.on(Where.ownEtcd(Cluster::masters), step).after(after).rolling(""),
                Placement.on(Where.ownEtcd(Cluster::hosts), new Awaited(occasion.awaited(), step.id()))
                        .after(step.id()));
    }

    /** Also announces what the masters' step reads of members. */
    private record Awaited(StepId stepId, String shownAs) implements StepWithId, MaintenanceStep {

        @Override
        public String title() {
            return "the host has waited for the snapshot";
        }

        @Override
        public List<Read<?>> reads(Scope scope) {
            if (!scope.cluster().etcdMembers().contains(scope.host())) {
                return List.of();
            }
            var member = EtcdMember.of(scope);
            return Lists.concat(member.reads(), EtcdData.reads(scope.cluster()), List.of(member.healthRead()));
        }

        @Override
        public Decision decide(Seen seen, Fleet fleet) {
            return Decision.satisfied();
        }
    }

    @Override
    public String id() {
        return occasion.step().id();
    }

    @Override
    public String title() {
        return "an etcd snapshot is saved before the " + occasion.kind();
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads = new ArrayList<>(RunningSettings.reads());
        reads.addAll(Ownership.READS);
        reads.addAll(List.of(EncryptionFile.READ, EncryptionFile.REWRITE.read(), SnapshotName.LIST, SPACE.read()));
        Stream.concat(BackupContents.PATHS.stream(), BackupContents.paths(scope.cluster()).stream())
                .map(Read::file)
                .forEach(reads::add);
        ControlPlaneFiles.all(scope.cluster()).keySet().forEach(path -> reads.add(Read.file(path)));
        reads.addAll(occasion.reads());
        return reads;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var operation = occasion.due(fleet).map(which -> occasion.kind() + "-" + which);
        if (operation.isEmpty()) {
            return Decision.satisfied();
        }
        var cluster = fleet.cluster();
        var known = BackupContents.masters(fleet);
        int most = known.stream()
                .mapToInt(master -> keys(fleet.seen(master), cluster).size())
                .reduce(1, Math::max);
        var masters = known.stream()
                .filter(master -> keys(fleet.seen(master), cluster).size() == most)
                .toList();
        var holders = known.stream()
                .filter(master -> has(operation.get(), fleet.seen(master), fleet))
                .toList();
        if (masters.isEmpty() || holders.size() >= occasion.copies() || holders.containsAll(masters)) {
            return Decision.satisfied();
        }
        var sources = SurvivingMembers.of(fleet).stream()
                .filter(host -> serves(host, fleet)
                        && EtcdData.trouble(fleet.seen(host), fleet).isEmpty())
                .toList();
        // A stacked etcd's etcdctl is that of the master's own running member.
        var able = masters.stream()
                .filter(master -> cluster.etcd().isStacked() ? sources.contains(master) : !sources.isEmpty())
                .filter(master -> holders.isEmpty() || (!holders.contains(master) && isApproved(master, fleet)))
                .toList();
        if (able.isEmpty() && !holders.isEmpty()) {
            return Decision.satisfied();
        }
        if (able.isEmpty()) {
            return occasion.isIrreversible(fleet) && survivor(masters, fleet).equals(Optional.of(seen.host()))
                    ? Decision.change(
                            "etcd has no quorum, and this member has its newest data",
                            rescue(operation.get(), seen, fleet))
                    : occasion.withoutQuorum(fleet);
        }
        var source = EtcdMember.of(sources.getFirst(), fleet);
        var status = EtcdStatus.of(fleet.seen(source.host()).get(source.statusRead()));
        long needed = FreeSpace.neededMib(2 * status.size());
        var keeper = able.stream()
                .filter(master -> SPACE.mib(fleet.seen(master)) >= needed)
                .findFirst();
        if (keeper.isEmpty() && holders.isEmpty()) {
            return Reported.refused(
                    fleet,
                    "snapshot",
                    "kha keeps a snapshot of etcd on a master before the " + occasion.kind() + ", which needs " + needed
                            + " MiB in /var/lib/kha, but the disks are too full",
                    able.stream()
                            .map(master -> master + " has " + SPACE.mib(fleet.seen(master)) + " MiB free")
                            .collect(Collectors.joining(", ")),
                    Remedies.manual("free disk space on one of these masters. Earlier snapshots are in "
                                    + Notes.SNAPSHOTS)
                            .orAfter(
                                    ". ",
                                    "To save one before you delete its directory, use ",
                                    Remedies.of(Remedy.COPY_SNAPSHOT, Remedies.manual(""))
                                            .on(able)));
        }
        return keeper.equals(Optional.of(seen.host()))
                ? Decision.change(
                        "the " + occasion.kind() + " is about to begin", keep(operation.get(), status, seen, fleet))
                : Decision.satisfied();
    }

    /** A second snapshot never makes a plan stale that was made with only one. */
    private boolean isApproved(Host master, Fleet fleet) {
        return !fleet.leavesOut(id(), master);
    }

    @Override
    public Review review() {
        return new Review(Topic.UPGRADE, ErrorCode.BACKUP_PROBLEM, plan -> {
            boolean applies = !plan.steps().isEmpty()
                    && plan.recipe().placements().stream().anyMatch(it -> equals(it.step()));
            var takers = plan.steps().stream()
                    .filter(occasion.step()::is)
                    .map(PlannedStep::host)
                    .toList();
            return applies
                    ? Known.orEmpty(() -> warning(takers, plan.fleet())).stream()
                            .toList()
                    : List.of();
        });
    }

    private Optional<Diagnostic> warning(List<String> takers, Fleet fleet) {
        var names = occasion.due(fleet).stream()
                .flatMap(which -> BackupContents.masters(fleet).stream()
                        .flatMap(master -> SnapshotName.on(fleet.seen(master)).stream()
                                .filter(name ->
                                        isFresh(name, fleet) && name.operation().equals(occasion.kind() + "-" + which))
                                .map(name -> master + ":" + name)))
                .toList();
        if (takers.size() == 1
                && names.isEmpty()
                && occasion.copies() > 1
                && BackupContents.masters(fleet).size() > 1) {
            return Optional.of(Reported.warning(
                            fleet,
                            "snapshot",
                            "only " + takers.getFirst() + " keeps a snapshot before the " + occasion.kind(),
                            Remedies.of("to be able to roll back if that master fails, make a backup first"))
                    .withDetail(": ", "the other masters lack disk space, keys or a working etcd member"));
        }
        return Optional.of(Reported.warning(
                                fleet,
                                "snapshot",
                                "the " + occasion.kind() + " reuses the snapshot of an earlier attempt",
                                Remedies.of("to be able to roll back to what was written since, make a backup first"))
                        .withDetail(": ", String.join(", ", names)))
                .filter(_ -> takers.isEmpty() && !names.isEmpty());
    }

    private static boolean isFresh(SnapshotName name, Fleet fleet) {
        return Duration.between(name.taken(), fleet.now()).abs().compareTo(FRESH) < 0;
    }

    /** Whether a master has a fresh snapshot for the operation, or gets one in this plan, or has just tried in vain. */
    private boolean has(String operation, Seen master, Fleet fleet) {
        return Settled.unlessPending(() -> SnapshotName.on(master).stream()
                                .filter(name -> isFresh(name, fleet))
                                .anyMatch(name -> name.operation().equals(operation))
                        || SnapshotName.failedOn(master).stream()
                                .filter(name -> isFresh(name, fleet))
                                .anyMatch(name -> isAttempt(name, operation)))
                .orElse(true);
    }

    private boolean isAttempt(SnapshotName name, String operation) {
        return occasion.attempted(name.operation()).equals(occasion.attempted(operation));
    }

    /** A member that is about to become a unit, or to get another etcd, may not have the etcdctl that would tell. */
    private boolean serves(Host host, Fleet fleet) {
        var health = fleet.seen(host).get(EtcdMember.of(host, fleet).healthRead());
        return health.ok() || (health.exit() == CommandAnswer.NO_PROGRAM && !occasion.mendsEtcd());
    }

    private static List<String> keys(Seen master, Cluster cluster) {
        return BackupContents.files(master, cluster).stream()
                .filter(path -> master.file(path).exists())
                .toList();
    }

    /** The master whose own member has the best data. Under an alarm, the longest log may be a corrupt member's. */
    private static Optional<Host> survivor(List<Host> masters, Fleet planned) {
        var fleet = planned.advisory();
        var sound = SurvivingMembers.of(fleet).stream()
                .filter(EtcdAlarms.of(fleet)::isSound)
                .toList();
        var best = sound.isEmpty() ? SurvivingMembers.withNewestData(fleet) : sound;
        return masters.stream().filter(best::contains).findFirst();
    }

    private static Op rescue(String operation, Seen seen, Fleet fleet) {
        var part = BackupSnapshot.of(0, seen, fleet.cluster(), BackupSnapshot.Work.REPLAY);
        var status = EtcdStatus.of(seen.get(EtcdMember.of(seen.host(), fleet).statusRead()));
        return HostScript.of(
                        "snapshot-rescue",
                        Notes.SNAPSHOTS,
                        operation,
                        part.folder().path(),
                        about(status, seen, fleet))
                .with(keys(seen, fleet.cluster()))
                .calling("replay", part.replay(seen, fleet))
                .attached(Duration.ofHours(1), Map.of(SnapshotName.LIST, Op.Unsettled.UNSETTLED));
    }

    private static String about(EtcdStatus status, Seen seen, Fleet fleet) {
        var about = SavedEtcd.withVersion(BackupContents.withoutKeys(seen, fleet), status)
                .about();
        keys(seen, fleet.cluster()).forEach(about.putArray("keys")::add);
        Known.orEmpty(() -> RotationNote.of(fleet.advisory()))
                .ifPresent(note -> note.keys()
                        .forEach(key -> about.withArray(BackupContents.ROTATED).add(key.name())));
        return about.toString();
    }

    private List<Op> keep(String operation, EtcdStatus status, Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var ops = new ArrayList<Op>();
        var etcdctl = new ArrayList<>(etcdctl(seen, fleet, ops));
        if (!EtcdArguments.isPlain(cluster)) { // the apiserver's certificate, which every master has
            etcdctl.addAll(List.of(
                    "--cacert=" + CaFiles.ETCD.certificate(),
                    "--cert=" + PkiFiles.ETCD_CLIENT + PkiFiles.CERTIFICATE,
                    "--key=" + PkiFiles.ETCD_CLIENT + PkiFiles.KEY));
        }
        // The script chooses the member, so that the plan holds if one of them restarts meanwhile.
        var members = cluster.etcdMembers().stream()
                .map(member -> Etcdctl.url(member.address(), cluster))
                .collect(Collectors.joining(" "));
        ops.add(SnapshotFolder.script(
                        "snapshot-keep",
                        Notes.SNAPSHOTS,
                        operation,
                        new RunningSettings(seen, cluster).etcdPrefix(),
                        about(status, seen, fleet),
                        outdated(operation, seen, fleet.now()).stream()
                                .map(SnapshotName::toString)
                                .collect(Collectors.joining(" ")),
                        String.valueOf(occasion.mendsEtcd()),
                        members)
                .with(keys(seen, cluster))
                .defining("etcdctl", etcdctl)
                .attached(Duration.ofHours(1), Map.of(SnapshotName.LIST, Op.Unsettled.UNSETTLED)));
        return ops;
    }

    /** How the master runs etcdctl. Adds the operations that bring it to a master without a member. */
    private static List<String> etcdctl(Seen seen, Fleet fleet, List<Op> ops) {
        var cluster = fleet.cluster();
        if (Runtimes.runsEtcd(cluster) && !cluster.etcd().isStacked()) {
            var source = fleet.answering(cluster.etcdMembers()).stream()
                    .filter(host -> fleet.seen(host).get(EtcdContainer.READ).exists())
                    .findFirst()
                    .orElse(seen.host());
            return EtcdContainer.once(
                    "host",
                    "--volume=" + PkiFiles.FOLDER + ":" + PkiFiles.FOLDER + ":ro",
                    "--volume=/var/lib/kha:/var/lib/kha",
                    "--entrypoint=etcdctl",
                    new EtcdContainer(cluster, source, fleet.inventory()).imageInUse(fleet.seen(source)));
        }
        if (!cluster.etcd().isStacked()) {
            var sent = Machine.files(seen, fleet.inventory()).programs().get("etcdctl");
            if (sent != null) {
                ops.addAll(NeededOps.file(seen, EtcdProgram.path("etcdctl", true), "0755", sent));
            } else if (!Distribution.of(seen).has(seen, "etcd-client")) {
                ops.add(Distribution.of(seen).install(List.of("etcd-client")));
            }
        }
        return Etcdctl.of(cluster, fleet.inventory()).program();
    }

    /** What goes once the new snapshot is whole. Further attempts at one operation replace each other, so they push out neither its first snapshot nor all others. */
    private List<SnapshotName> outdated(String operation, Seen master, Instant now) {
        var all = SnapshotName.on(master);
        var attempts = all.stream().filter(name -> isAttempt(name, operation)).toList();
        var wayBack = STAGES.stream()
                .flatMap(time -> all.stream()
                        .filter(name -> name.kind().equals(StepId.SNAPSHOT_UPGRADE.withoutGroup())
                                && name.taken().plus(time).isAfter(now))
                        .limit(1));
        var spared = Stream.of(attempts.stream().limit(1), all.stream().filter(occasion::needs), wayBack)
                .flatMap(names -> names)
                .toList();
        return Stream.concat(attempts.stream(), all.stream())
                .distinct()
                .filter(name -> !spared.contains(name))
                .limit(Math.max(0, all.size() + 1 - KEPT))
                .toList();
    }
}
