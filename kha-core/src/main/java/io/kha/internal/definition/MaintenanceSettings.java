package io.kha.internal.definition;

import io.kha.Gate;
import io.kha.Maintenance;
import io.kha.SnapshotTimer;
import io.kha.internal.userfiles.GivenManifest;
import java.time.Duration;
import java.util.List;

/** The keys for taking nodes out of service, and for snapshots by a timer. */
final class MaintenanceSettings {
    private static final Section<SnapshotTimer, SnapshotTimer> SNAPSHOTS = Section.by(
                    Duration.ofHours(1),
                    "every",
                    "30m",
                    "The time between two snapshots of a member: whole minutes that divide an hour, or whole hours that divide a day.",
                    Scalars.TIME_SPAN,
                    (SnapshotTimer timer) -> timer.every(),
                    interval -> SnapshotTimer.every(interval))
            .key(
                    "keep",
                    "5",
                    "How many snapshots each member keeps. Default: 5.",
                    Scalars.NUMBER,
                    SnapshotTimer::keep,
                    SnapshotTimer::keep)
            .optional(
                    "folder",
                    "/srv/snapshots",
                    "The folder in which each member makes a folder for its snapshots. Default: they are in /var/lib/kha/backups/timer.",
                    Scalars.TEXT,
                    SnapshotTimer::folder,
                    SnapshotTimer::folder);

    private static final Codec<Gate> JOB = new ManifestCodec<>(
            "Gate.job",
            Gate::job,
            url -> Gate.job(url.toString()),
            Gate::job,
            gate -> new GivenManifest(gate.source(), gate.text(), gate.trouble()));

    private static final Codec<List<Gate>> GATES = new ListCodec<>(new KindsCodec<Gate>(List.of(
            tried(
                    Gate.Kind.COMMAND,
                    Section.by(
                            "true",
                            "command",
                            "mountpoint /data",
                            "A command that bash runs as root on the node. It passes with the exit status 0.",
                            Scalars.TEXT,
                            Gate::text,
                            Gate::command)),
            tried(
                    Gate.Kind.JOB,
                    Section.<Gate, Gate>by(
                            Gate.job(""),
                            "job",
                            "storage-check.yaml",
                            "The file or the text of a Job's manifest. It passes when a copy of the Job completes.",
                            JOB,
                            gate -> gate.timeout(Gate.command("").timeout()),
                            gate -> gate)),
            kind(
                    Gate.Kind.PAUSE,
                    Section.<Gate, Duration>by(
                            Duration.ofMinutes(1),
                            "pause",
                            "2m",
                            "A time to wait.",
                            Scalars.TIME_SPAN,
                            gate -> gate.timeout(),
                            Gate::pause)),
            tried(
                    Gate.Kind.CODE,
                    Section.by(
                            "code",
                            "code",
                            "alerts",
                            "The name of a gate that a Java program gives. Without that program, plans that need the gate are refused.",
                            Scalars.TEXT,
                            Gate::text,
                            Gate::withoutCode)))));

    static final Section<Maintenance, Maintenance> MAINTENANCE = Section.of(Maintenance::defaults)
            .key(
                    "maxUnavailable",
                    "25%",
                    "How many workers may be out of service at once: a number or a share. Default: 1.",
                    Scalars.TEXT,
                    Maintenance::maxUnavailable,
                    Maintenance::maxUnavailable)
            .key(
                    "holdWorkers",
                    "true",
                    "Whether workers keep their version of Kubernetes while the control plane is upgraded. Default: false.",
                    Scalars.SWITCH,
                    Maintenance::holdWorkers,
                    Maintenance::holdWorkers)
            .key(
                    "upgradeThrough",
                    "[1.35.6]",
                    "The releases that an upgrade over several minor versions goes through. Default: the newest that kha knows of each.",
                    new ListCodec<>(Scalars.TEXT),
                    Maintenance::upgradeThrough,
                    Maintenance::upgradeThrough)
            .key(
                    "acceptPdbs",
                    "[shop/postgres-main-pdb]",
                    "PodDisruptionBudgets that an operator resolves during a drain, as namespace/name. They refuse no plan; drains still respect them.",
                    new ListCodec<>(Scalars.TEXT),
                    Maintenance::acceptPdbs,
                    Maintenance::acceptPdbs)
            .key(
                    "drainTimeout",
                    "30m",
                    "How long a drain may take before the apply fails. Default: 10m.",
                    Scalars.TIME_SPAN,
                    Maintenance::drainTimeout,
                    Maintenance::drainTimeout)
            .key(
                    "beforeDrain",
                    "[{pause: 30s}]",
                    "Gates that have to pass before each node is drained. Default: none.",
                    GATES,
                    m -> m.beforeDrain(),
                    Maintenance::beforeDrain)
            .key(
                    "afterReturn",
                    "[{command: mountpoint /data}]",
                    "Gates that have to pass when a drained node is back. Default: none.",
                    GATES,
                    m -> m.afterReturn(),
                    Maintenance::afterReturn)
            .optional(
                    "hostUpdate",
                    "2026-12",
                    "A name for an update of all hosts. A host that has not had this update is drained, updated, and rebooted if needed.",
                    Scalars.TEXT,
                    Maintenance::hostUpdate,
                    Maintenance::hostUpdate)
            .optional(
                    "snapshots",
                    "{every: 30m}",
                    "Snapshots that every member of etcd takes by a timer. Default: none.",
                    new SectionCodec<>(SNAPSHOTS),
                    Maintenance::snapshots,
                    Maintenance::snapshots);

    private MaintenanceSettings() {}

    private static KindsCodec.Kind<Gate> kind(Gate.Kind kind, Section<Gate, Gate> section) {
        return new KindsCodec.Kind<>(Gate.class, section, gate -> gate.kind() == kind);
    }

    private static KindsCodec.Kind<Gate> tried(Gate.Kind kind, Section<Gate, Gate> section) {
        return kind(
                kind,
                section.key(
                        "timeout",
                        "30m",
                        "For how long the gate is tried on each node. Default: 10m.",
                        Scalars.TIME_SPAN,
                        Gate::timeout,
                        Gate::timeout));
    }
}
