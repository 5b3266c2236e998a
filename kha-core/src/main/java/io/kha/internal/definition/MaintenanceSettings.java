package io.kha.internal.definition;

import io.kha.Gate;
import io.kha.Maintenance;
import io.kha.SnapshotTimer;
import io.kha.internal.userfiles.GivenManifest;
import io.kha.internal.userfiles.ReadErrors;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The keys for taking nodes out of service, and for snapshots by a timer. */
final class MaintenanceSettings {
    private static final Section<SnapshotTimer, SnapshotTimer> SNAPSHOTS = Section.by(
                    Duration.ofHours(1),
                    "every",
                    "30m",
                    "The interval between snapshots on each etcd member. Use whole minutes that divide an hour, such as 15m, or whole hours that divide a day, such as 6h.",
                    Scalars.TIME_SPAN,
                    (SnapshotTimer timer) -> timer.every(),
                    interval -> SnapshotTimer.every(interval))
            .key(
                    "keep",
                    "5",
                    "How many snapshots each etcd member keeps. Default: 5.",
                    Scalars.NUMBER,
                    SnapshotTimer::keep,
                    SnapshotTimer::keep)
            .optional(
                    "folder",
                    "/srv/snapshots",
                    "A directory on the etcd hosts. Each etcd member writes its snapshots to a subdirectory of it. Default: snapshots are kept in /var/lib/kha/backups/timer.",
                    Scalars.TEXT,
                    SnapshotTimer::folder,
                    SnapshotTimer::folder);

    private static final Codec<Gate> JOB = new ManifestCodec<>(
            "Gate.job",
            Gate::job,
            url -> Gate.job(url.toString()),
            Gate::job,
            gate -> new GivenManifest(gate.source(), gate.text(), ReadErrors.of(gate)));

    private static final Codec<List<Gate>> GATES = new ListCodec<>(new KindsCodec<Gate>(List.of(
            tried(
                    Gate.Kind.COMMAND,
                    Section.by(
                            "true",
                            "command",
                            "mountpoint /data",
                            "A command that bash runs as root on the node. The gate passes when the command exits with status 0.",
                            Scalars.TEXT,
                            Gate::text,
                            Gate::command)),
            tried(
                    Gate.Kind.JOB,
                    Section.<Gate, Gate>by(
                            Gate.job(""),
                            "job",
                            "storage-check.yaml",
                            "A Job manifest, as a file or inline YAML. kha runs a copy of the Job, and the gate passes when that copy completes.",
                            JOB,
                            gate -> gate.timeout(Gate.command("").timeout()),
                            gate -> gate)),
            kind(
                    Gate.Kind.PAUSE,
                    Section.<Gate, Duration>by(
                            Duration.ofMinutes(1),
                            "pause",
                            "2m",
                            "A fixed time to wait before kha continues.",
                            Scalars.TIME_SPAN,
                            gate -> gate.timeout(),
                            Gate::pause)),
            tried(
                    Gate.Kind.CODE,
                    Section.by(
                            "code",
                            "code",
                            "alerts",
                            "The name of a gate that a Java application implements. Outside that application, kha refuses any plan that needs the gate.",
                            Scalars.TEXT,
                            Gate::text,
                            Gate::withoutCode)))));

    static final Section<Maintenance, Maintenance> MAINTENANCE = Section.of(Maintenance::defaults)
            .key(
                    "maxUnavailable",
                    "25%",
                    "How many workers may be out of service at once, as a number or a percentage. Default: 1.",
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
                    "The intermediate Kubernetes releases for an upgrade across several minor versions. Default: the newest patch release that kha knows of each minor version.",
                    new ListCodec<>(Scalars.TEXT),
                    Maintenance::upgradeThrough,
                    Maintenance::upgradeThrough)
            .key(
                    "acceptPdbs",
                    "[shop/postgres-main-pdb]",
                    "PodDisruptionBudgets, as namespace/name, that should not make kha refuse a plan although they allow no eviction. Use this when an operator moves the pods during a drain. Drains still respect these PDBs.",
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
                    "Gates (your own checks) that must pass before each node is drained. Default: none.",
                    GATES,
                    m -> m.beforeDrain(),
                    (maintenance, gates) -> maintenance.beforeDrain(gates.toArray(Gate[]::new)))
            .key(
                    "afterReturn",
                    "[{command: mountpoint /data}]",
                    "Gates (your own checks) that must pass after a drained node is back in service. Default: none.",
                    GATES,
                    m -> m.afterReturn(),
                    (maintenance, gates) -> maintenance.afterReturn(gates.toArray(Gate[]::new)))
            .optional(
                    "hostUpdate",
                    "2026-12",
                    "A name of your choice for a round of operating system updates. Each host that has not had the update with this name is drained, updated, and rebooted if needed. Change the name to start another round.",
                    Scalars.TEXT,
                    Maintenance::hostUpdate,
                    Maintenance::hostUpdate)
            .optional(
                    "snapshots",
                    "{every: 30m}",
                    "Scheduled etcd snapshots, which a systemd timer takes on every etcd member. The word none turns them off. Default: every 12 hours, unless etcd is an existing one.",
                    new OrNoneCodec<>(new SectionCodec<>(SNAPSHOTS)),
                    m -> Optional.of(m.snapshots()).filter(timer -> timer.isPresent() || m.isSnapshotsOff()),
                    (m, timer) -> timer.map(m::snapshots).orElseGet(m::noSnapshots));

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
                        "How long kha keeps trying the gate on each node. Default: 10m.",
                        Scalars.TIME_SPAN,
                        Gate::timeout,
                        Gate::timeout));
    }
}
