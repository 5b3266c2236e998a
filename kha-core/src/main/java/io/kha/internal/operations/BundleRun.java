package io.kha.internal.operations;

import io.kha.Cancellation;
import io.kha.Cluster;
import io.kha.ErrorCode;
import io.kha.KhaException;
import io.kha.internal.bundle.BundleFile;
import io.kha.internal.bundle.Gathering;
import io.kha.internal.bundle.Index;
import io.kha.internal.bundle.Probing;
import io.kha.internal.bundle.Wishes;
import io.kha.internal.definition.ClusterSources;
import io.kha.internal.download.TemporaryFolder;
import io.kha.internal.inventory.InventoryReader;
import io.kha.internal.progress.DownloadEvents;
import io.kha.internal.releases.Artifacts;
import io.kha.internal.util.IoErrors;
import io.kha.internal.util.NewFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Writes a bundle, or tries what would go into it. */
public final class BundleRun {
    private BundleRun() {}

    private static void requireTrusted(Cluster cluster) {
        if (ClusterSources.of(cluster).confined()) {
            throw new KhaException(
                    ErrorCode.NOT_ALLOWED,
                    "the definition was loaded as untrusted: for a bundle, this machine would run the binaries named in `programs` and `addons.helm` of the definition, and contact its"
                            + " registries and repositories: review the definition, and read it as a trusted one");
        }
    }

    /** Returns what can be had, and what cannot. */
    public static Probing.Probed probe(Cluster cluster, Wishes wishes) throws InterruptedException {
        requireTrusted(cluster);
        if (!Artifacts.existFor(cluster.kubernetes())) {
            throw ErrorCode.UNSUPPORTED.exception("kha tries downloads only for Kubernetes 1.24 and later: for "
                    + cluster.kubernetes() + ", a plan checks the binaries that the definition names");
        }
        wishes.require("nothing was tried");
        var watcher = new DownloadEvents(wishes.listener(), Cancellation.create(), cluster.wording());
        try (var reader = new InventoryReader();
                var folder = TemporaryFolder.make()) {
            return new Probing(cluster, wishes, reader, folder.folder(), watcher).all();
        } catch (IOException | UncheckedIOException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            throw ErrorCode.LOCAL_IO.exception(
                    "cannot try the downloads (" + IoErrors.reason(e) + ")",
                    "make sure that the temporary directory has room and can be written",
                    e);
        }
    }

    /** Returns what the new file has. */
    public static Index write(Cluster given, Path file, Wishes wishes) throws InterruptedException {
        requireTrusted(given);
        if (!Artifacts.existFor(given.kubernetes())) {
            throw ErrorCode.UNSUPPORTED.exception("kha writes bundles only for Kubernetes 1.24 and later: for "
                    + given.kubernetes() + ", give the definition a directory of binaries and image archives");
        }
        wishes.require("no bundle was written");
        var cluster = given.with(c -> c.downloads(same -> same)); // as the bundle's setting will
        var watcher = new DownloadEvents(wishes.listener(), Cancellation.create(), cluster.wording());
        try (var reader = new InventoryReader();
                var folder = TemporaryFolder.make()) {
            var gathering = new Gathering(cluster, wishes, reader, folder.folder(), watcher);
            return NewFile.write(file, "bundle", part -> {
                var all = gathering.all();
                try (var channel = FileChannel.open(part, StandardOpenOption.WRITE)) {
                    BundleFile.write(all.index(), all.files(), Channels.newOutputStream(channel));
                    channel.force(true);
                }
                return all.index();
            });
        } catch (IOException | UncheckedIOException e) {
            if (Thread.interrupted()) { // which closes files
                throw new InterruptedException();
            }
            throw ErrorCode.LOCAL_IO.exception(
                    "no bundle was written to " + file + " (" + IoErrors.reason(e) + ")",
                    "make sure that its directory and the temporary one have room and can be written",
                    e);
        }
    }
}
