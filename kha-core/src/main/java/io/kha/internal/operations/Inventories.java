package io.kha.internal.operations;

import io.kha.Cancellation;
import io.kha.Cluster;
import io.kha.Downloads;
import io.kha.ErrorCode;
import io.kha.Event;
import io.kha.Plan;
import io.kha.RunEvent;
import io.kha.internal.bundle.BundleSource;
import io.kha.internal.download.DownloadCache;
import io.kha.internal.download.Network;
import io.kha.internal.download.TemporaryFolder;
import io.kha.internal.download.Watcher;
import io.kha.internal.engine.Engine;
import io.kha.internal.engine.LocalRetries;
import io.kha.internal.inventory.DownloadedPrograms;
import io.kha.internal.inventory.InventoryReader;
import io.kha.internal.inventory.ReleaseSites;
import io.kha.internal.inventory.ReleaseSource;
import io.kha.internal.inventory.StandInReleases;
import io.kha.internal.model.UnreadSecrets;
import io.kha.internal.progress.DownloadEvents;
import io.kha.internal.recipe.NeededFiles;
import io.kha.internal.recipe.etcdmember.EarlierEtcd;
import io.kha.internal.releases.Artifact;
import io.kha.internal.releases.Artifacts;
import io.kha.internal.releases.ReleaseFile;
import io.kha.internal.step.Inventory;
import io.kha.internal.util.Lists;
import io.kha.transport.Transport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Gives each call the files of a definition. Only calls that may send programs download, and only what the hosts need. */
public final class Inventories implements AutoCloseable {
    private final InventoryReader reader;
    private final Engine engine;
    private final Transport transport;
    private final Consumer<RunEvent> listener;
    private final @Nullable Path cache;
    private @Nullable TemporaryFolder temporary;

    /** Makes a plan with some files. */
    public interface Planning {
        Plan plan(Inventory inventory) throws InterruptedException;
    }

    /** Without a folder for the cache, downloads are kept until {@link #close()}. */
    public Inventories(
            InventoryReader reader,
            Engine engine,
            Transport transport,
            Consumer<RunEvent> listener,
            @Nullable Path cache) {
        this.reader = reader;
        this.engine = engine;
        this.transport = transport;
        this.listener = listener;
        this.cache = cache;
    }

    /** For a call that sends no program: of those that are downloaded, it gets only the names. */
    public Inventory read(Cluster cluster) {
        return new DownloadedPrograms(reader, cluster).named();
    }

    /** For a plan that is only looked at: what is on this machine. The plan has an error if that is not enough. */
    public Inventory atHand(Cluster cluster) throws InterruptedException {
        UnreadSecrets.refuse(cluster);
        var programs = new DownloadedPrograms(reader, cluster);
        if (programs.artifacts().isEmpty()) {
            return programs.named();
        }
        var watcher = watcher(cluster, _ -> {}, Cancellation.create());
        if (bundle(cluster).isPresent()) {
            return bundled(cluster, programs, watcher);
        }
        var source = source(cluster, watcher);
        return programs.with(withOneEtcd(cluster, atHand(cluster, programs, source)), source);
    }

    private static List<ReleaseFile> atHand(Cluster cluster, DownloadedPrograms programs, ReleaseSource source) {
        return Artifacts.ARCHITECTURES.stream()
                .flatMap(each -> programs.artifacts().stream().map(artifact -> ReleaseFile.of(cluster, artifact, each)))
                .flatMap(file ->
                        (file.artifact() == Artifact.ETCD ? Lists.with(file.earlier(), file) : List.of(file)).stream())
                .filter(source::has)
                .toList();
    }

    /** If this machine has both the default etcd and an earlier one, asks the members which is theirs. */
    private List<ReleaseFile> withOneEtcd(Cluster cluster, List<ReleaseFile> files) throws InterruptedException {
        var etcd = files.stream().filter(file -> file.artifact() == Artifact.ETCD);
        if (etcd.map(ReleaseFile::version).distinct().count() < 2) {
            return files;
        }
        var fleet = engine.read(cluster, cluster.etcdMembers(), _ -> EarlierEtcd.reads(cluster));
        return files.stream()
                .filter(file ->
                        file.artifact() != Artifact.ETCD || file.equals(EarlierEtcd.file(fleet, file.architecture())))
                .toList();
    }

    /** Asks the hosts what they need, and downloads it. */
    public Inventory fetched(Cluster cluster) throws InterruptedException {
        return fetched(cluster, _ -> {}, Cancellation.create());
    }

    /** The same, with a further listener. */
    public Inventory fetched(Cluster cluster, Consumer<? super Event> progress, Cancellation cancellation)
            throws InterruptedException {
        UnreadSecrets.refuse(cluster);
        var programs = locally(() -> new DownloadedPrograms(reader, cluster));
        if (bundle(cluster).isPresent()) {
            return locally(() -> bundled(cluster, programs, watcher(cluster, progress, cancellation)));
        }
        if (programs.artifacts().isEmpty()) {
            return programs.named();
        }
        var source = sourceWithCharts(cluster, watcher(cluster, progress, cancellation));
        return fetched(cluster, programs, source);
    }

    private Inventory fetched(Cluster cluster, DownloadedPrograms programs, ReleaseSource source)
            throws InterruptedException {
        var fleet = engine.read(cluster, cluster.hosts(), host -> NeededFiles.reads(host, cluster));
        var files = NeededFiles.of(fleet, programs.artifacts());
        return locally(() -> {
            source.expect(files);
            return programs.with(files, source);
        });
    }

    /** Plans with the files that are on this machine, which spares the hosts a question. If these are not enough, downloads and plans again. */
    public Plan plan(Cluster cluster, Consumer<? super Event> progress, Planning planning) throws InterruptedException {
        UnreadSecrets.refuse(cluster);
        var programs = locally(() -> new DownloadedPrograms(reader, cluster));
        if (programs.artifacts().isEmpty()) {
            return planning.plan(programs.named());
        }
        var watcher = watcher(cluster, progress, Cancellation.create());
        if (bundle(cluster).isPresent()) {
            return planning.plan(locally(() -> bundled(cluster, programs, watcher)));
        }
        var source = sourceWithCharts(cluster, watcher);
        var files = withOneEtcd(cluster, locally(() -> atHand(cluster, programs, source)));
        if (programs.artifacts().stream()
                .allMatch(each -> each.isRuntime() || files.stream().anyMatch(file -> file.artifact() == each))) {
            var plan = planning.plan(locally(() -> programs.with(files, source)));
            if (plan.errors().stream().noneMatch(error -> error.where().equals(NeededFiles.LACKING))) {
                return plan;
            }
        }
        return planning.plan(fetched(cluster, programs, source));
    }

    private ReleaseSource sourceWithCharts(Cluster cluster, Watcher watcher) throws InterruptedException {
        return locally(() -> {
            var source = source(cluster, watcher);
            source.expect(Artifacts.charts(cluster).values());
            return source;
        });
    }

    private <T> T locally(LocalRetries.Work<T> work) throws InterruptedException {
        return engine.local().run("this machine to download, unpack or checksum files", work);
    }

    private static Optional<Path> bundle(Cluster cluster) {
        return cluster.downloads().flatMap(Downloads::bundle);
    }

    /** For simulated hosts too, the bundle has to fit the definition. */
    private Inventory bundled(Cluster cluster, DownloadedPrograms programs, Watcher watcher)
            throws InterruptedException {
        var file = bundle(cluster).orElseThrow();
        return transport.needsDownloads()
                ? BundleSource.inventory(file, cluster, programs, new DownloadCache(cache(), Network.direct(), watcher))
                : programs.with(BundleSource.programs(file, cluster, programs), source(cluster, watcher));
    }

    private Watcher watcher(Cluster cluster, Consumer<? super Event> progress, Cancellation cancellation) {
        return new DownloadEvents(
                event -> engine.local().tell(() -> {
                    engine.tell(cluster, listener, event);
                    progress.accept(event);
                }),
                cancellation,
                cluster.wording());
    }

    private ReleaseSource source(Cluster cluster, Watcher watcher) {
        return transport.needsDownloads()
                ? new ReleaseSites(cache(), cluster, watcher)
                : new StandInReleases(temporary().resolve("stand-ins"));
    }

    /** The folder of the cache of downloads. */
    public Path cache() {
        return cache != null ? cache : temporary().resolve("downloads");
    }

    private Path temporary() {
        try {
            if (temporary == null) {
                temporary = TemporaryFolder.make();
            }
            return temporary.folder();
        } catch (IOException e) {
            throw ErrorCode.LOCAL_IO.exception("cannot make a temporary directory for downloads: " + e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        try (reader) {
            if (temporary != null) {
                temporary.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
