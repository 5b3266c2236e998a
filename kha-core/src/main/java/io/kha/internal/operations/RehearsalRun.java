package io.kha.internal.operations;

import io.kha.Backup;
import io.kha.Cluster;
import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.KhaException;
import io.kha.Rehearsal;
import io.kha.Secret;
import io.kha.internal.engine.Engine;
import io.kha.internal.engine.HostLocks;
import io.kha.internal.engine.Redactor;
import io.kha.internal.model.ClusterParts;
import io.kha.internal.recipe.backup.BackupContents;
import io.kha.internal.recipe.backup.RehearsalHost;
import io.kha.internal.recipe.backup.SavedEtcd;
import io.kha.internal.recipe.backup.SnapshotName;
import io.kha.internal.recipe.foreign.ExistingEtcdLimits;
import io.kha.internal.recipe.identity.ClusterIdentity;
import io.kha.internal.recipe.pki.OwnEncryption;
import io.kha.internal.recipe.state.RunningSettings;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.render.EncryptionConfig;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.step.ErrorCodes;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Inventory;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.Shown;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Op;
import io.kha.transport.OpResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** Rehearses one backup. All work on the master is a single operation, so nothing has to be cleaned up by a later one. */
public final class RehearsalRun {
    private static final String NOT_REHEARSED = "the backup was not rehearsed: ";

    private final Engine engine;
    private final Cluster cluster;
    private final Inventories inventories;
    private final Instant begun;
    private final Redactor redactor;
    private final List<String> failures = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    public RehearsalRun(Engine engine, Cluster cluster, Inventories inventories) {
        ExistingEtcdLimits.requireOwnEtcd(cluster);
        if (!Release.of(cluster).bindsTokens()) {
            throw refused(
                    ErrorCode.UNSUPPORTED,
                    "a rehearsal needs Kubernetes 1.21 or later: restore the backup onto spare hosts instead");
        }
        this.engine = engine;
        this.cluster = cluster;
        this.inventories = inventories;
        this.begun = engine.source().now();
        this.redactor = Redactor.of(cluster);
    }

    private static KhaException refused(ErrorCode code, String why) {
        return code.exception(NOT_REHEARSED + why);
    }

    private static KhaException noRoom(IOException e) {
        return refused(
                ErrorCode.LOCAL_IO,
                "this machine's temporary directory cannot hold a copy of the backup (" + e.getMessage()
                        + "): make room there, or name another with -Djava.io.tmpdir");
    }

    /** By way of a backup's file, as a restore takes it. */
    public Rehearsal of(Host host, SnapshotName name) throws InterruptedException {
        try (var file = UnnamedFile.make()) {
            var backup = Backup.at(file.path());
            try {
                new BackupRun(engine, cluster, Inventory.EMPTY, backup).copy(host, name, file.path());
            } catch (IOException | UnknownRead e) {
                throw refused(
                        Diagnostics.code(e, ErrorCode.BACKUP_PROBLEM),
                        "the snapshot " + name + " cannot be copied: " + e.getMessage());
            }
            return of(backup);
        } catch (IOException e) {
            throw noRoom(e);
        }
    }

    public Rehearsal of(Backup backup) throws InterruptedException {
        BackupFile.requirePresent(backup);
        try (var input = new RehearsalInput()) {
            BackupFile read;
            try {
                read = BackupFile.read(backup, input.next("snapshot.db.gz"), cluster.wording());
            } catch (IOException e) {
                failures.add(BackupFile.name(backup) + " cannot be read: " + BackupFile.cause(e));
                return report(Optional.empty(), Optional.empty(), "");
            }
            read.contents().keys().values().forEach(redactor::learn);
            return hasFiles(read.contents())
                    ? onAMaster(read, input)
                    : report(Optional.empty(), Optional.of(read.contents().taken()), "");
        } catch (UncheckedIOException e) {
            throw noRoom(Objects.requireNonNull(e.getCause()));
        } catch (IOException e) {
            throw noRoom(e);
        }
    }

    private boolean hasFiles(BackupContents contents) {
        BackupContents.paths(cluster).stream()
                .filter(path -> !contents.keys().containsKey(path))
                .forEach(path -> failures.add("the backup lacks " + path + ", which a restore needs"));
        return failures.isEmpty();
    }

    private Rehearsal onAMaster(BackupFile read, RehearsalInput input) throws IOException, InterruptedException {
        var inventory = cluster.etcd().isStacked() ? Inventory.EMPTY : inventories.fetched(cluster);
        var fleet = engine.read(
                cluster, inventory, cluster.masters(), master -> new RehearsalHost(master, cluster, inventory).reads());
        var host = choose(fleet, input.size(), read.bytes());
        var running = new RunningSettings(fleet.seen(host.master()), cluster);
        var contents = read.contents();
        compare(contents, fleet.seen(host.master()), running.version());
        for (var file : keys(contents, running).entrySet()) {
            input.next(file.getKey()).write(file.getValue().reveal());
        }
        for (var program : host.programs(fleet).entrySet()) {
            Files.copy(program.getValue().path(), input.next(program.getKey()));
        }
        var result = execute(host.master(), host.run(input.content(), input.files(), contents, running));
        if (result.exit() == RehearsalHost.BAD_BACKUP) {
            failures.add(result.err().strip());
        } else if (!result.ok()) {
            throw refused(
                    ErrorCode.OPERATION_FAILED,
                    host.master() + ": "
                            + (result.exit() == CommandAnswer.NO_TIME
                                    ? "it took too long, or was killed"
                                    : redactor.clean(result.err().strip())));
        }
        return report(Optional.of(host.master().name()), Optional.of(contents.taken()), result.out());
    }

    private RehearsalHost choose(Fleet fleet, long packed, long bytes) {
        var fit = new ArrayList<RehearsalHost>();
        var obstacles = new StringBuilder("no master can run the rehearsal");
        for (var master : cluster.masters()) {
            var host = new RehearsalHost(master, cluster, fleet.inventory());
            host.obstacle(fleet, packed, bytes)
                    .ifPresentOrElse(why -> obstacles.append("\n  " + master + ": " + why), () -> fit.add(host));
        }
        return fit.stream()
                .max(Comparator.comparingLong(host -> host.memory(fleet)))
                .orElseThrow(() -> ErrorCodes.lacking(
                        fleet,
                        cluster.masters(),
                        ErrorCode.HOST_UNFIT,
                        NOT_REHEARSED + redactor.clean(obstacles.toString()),
                        Remedies.NONE));
    }

    /** What a restore would say of the backup. */
    private void compare(BackupContents contents, Seen master, String version) {
        if (ClusterIdentity.of(master).isNotFrom(contents.identity())) {
            throw refused(
                    ErrorCode.OTHER_CLUSTER,
                    "the backup is from a different cluster than these masters of " + cluster.name()
                            + ": use that cluster's definition, or another backup");
        }
        var missing = contents.missingKeys(cluster);
        if (!missing.isEmpty()) {
            failures.add(
                    "the definition lacks an encryption key for the backup's Secrets (" + String.join(", ", missing)
                            + "): add the keys that were in use when the backup was made to encryptionKeys");
        }
        var differences = contents.differences(cluster).values();
        if (!differences.isEmpty()) {
            warnings.add("a restore needs the definition as it was when the backup was made, which differs in "
                    + String.join(", ", differences) + ". This rehearsal used Kubernetes " + version);
        }
        new SavedEtcd(contents)
                .alarm()
                .ifPresent(alarm -> warnings.add("etcd had the alarm " + alarm + " when the backup was made"));
    }

    /** Only from the backup and the definition: the master's own keys will be gone when the backup is needed. */
    private Map<String, Secret> keys(BackupContents contents, RunningSettings running) {
        var keys = new TreeMap<String, Secret>();
        for (var path : List.of(PkiFiles.TOKEN_KEY, PkiFiles.TOKEN_PUBLIC_KEY)) {
            keys.put(
                    path.substring(PkiFiles.FOLDER.length()),
                    Objects.requireNonNull(contents.keys().get(path)));
        }
        var saved = ClusterParts.asBuilt(cluster, contents.builtWith());
        var encryption = EncryptionConfig.isUsed(saved)
                ? Optional.of(EncryptionConfig.of(saved, EncryptionConfig.PLAIN))
                : running.encryptionFile().map(contents.keys()::get);
        if (encryption.filter(OwnEncryption::needsKms).isPresent()) {
            throw refused(
                    ErrorCode.UNSUPPORTED,
                    "the backup's Secrets need a KMS plugin, which a rehearsal cannot reach: restore it onto spare hosts instead");
        }
        encryption.ifPresent(file -> keys.put(RehearsalHost.ENCRYPTION, file));
        return keys;
    }

    private OpResult execute(Host master, Op op) throws InterruptedException {
        var locks = new HostLocks(engine.connections(), cluster);
        try {
            return locks.attempt(master, op).getFirst();
        } finally {
            locks.release();
        }
    }

    private Rehearsal report(Optional<String> host, Optional<Instant> taken, String output) {
        var counts = new TreeMap<String, Long>();
        long objects = 0;
        int kinds = 0;
        for (var line : output.lines().toList()) {
            var words = line.split(" ", 3);
            switch (words[0]) {
                case "count" -> counts.put(Shown.line(words[2]), Long.valueOf(words[1]));
                case "skipped" ->
                    warnings.add(
                            "kinds that need their conversion webhook were not read (" + words[1] + "): " + words[2]);
                case "total" -> {
                    objects = Long.parseLong(words[1]);
                    kinds = Integer.parseInt(words[2]);
                }
                default -> {}
            }
        }
        failures.replaceAll(redactor::clean);
        warnings.replaceAll(redactor::clean);
        var decrypted = output.startsWith("encrypted\n") && counts.containsKey("secrets");
        return new Rehearsal(
                host,
                taken,
                begun,
                Duration.between(begun, engine.source().now()),
                kinds,
                objects,
                counts,
                decrypted,
                failures,
                warnings);
    }
}
