package io.kha;

import io.kha.internal.bundle.BundleFile;
import io.kha.internal.bundle.BundleText;
import io.kha.internal.bundle.Entry;
import io.kha.internal.bundle.Index;
import io.kha.internal.bundle.Wishes;
import io.kha.internal.operations.BundleRun;
import io.kha.internal.util.Given;
import io.kha.internal.util.Libraries;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One file with the binaries, images, charts and manifests that a definition would download, for an air-gapped site. There, {@link
 * Downloads#bundle(Path)} builds and upgrades the cluster from it. Files that the definition names by their paths are not in it. Immutable.
 *
 * <pre>{@code
 * System.out.print(Bundle.write(cluster, Path.of("prod.bundle"), o -> o.architectures("amd64", "arm64")));
 * }</pre>
 */
public final class Bundle implements JsonDocument {
    private final Path file;
    private final Index index;

    private Bundle(Path file, Index index) {
        this.file = file;
        this.index = index;
    }

    /** Writes a bundle for hosts with amd64. */
    public static Bundle write(Cluster cluster, Path file) {
        return write(cluster, file, _ -> {});
    }

    /**
     * Downloads what a definition needs, and writes it to a new file. No host is contacted. The definition may already name this file as its
     * bundle. If the call fails, there is no file. Images need skopeo.
     *
     * @throws DownloadFailedException if only binaries are missing, and their sites may answer later
     * @throws KhaException if the file exists or cannot be written, or with all that cannot be downloaded
     * @throws InterruptedRunException if the thread is interrupted
     */
    public static Bundle write(Cluster cluster, Path file, Consumer<? super Options> say) {
        Objects.requireNonNull(cluster, "cluster");
        Objects.requireNonNull(file, "file");
        var wishes = wishes(say);
        try {
            return new Bundle(file, BundleRun.write(cluster, file, wishes));
        } catch (LinkageError e) {
            throw Libraries.mismatch(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedRunException("interrupted; no bundle was written", e);
        }
    }

    /** Tries a definition's downloads for hosts with amd64. */
    public static DownloadReport probe(Cluster cluster) {
        return probe(cluster, _ -> {});
    }

    /**
     * Tries all that a definition downloads, without any host, and writes no bundle. Binaries are downloaded even if the cache has them, and
     * unpacked; their pinned digests are compared with the projects' checksum files. Of images, no layers are fetched; they need
     * skopeo. What cannot be had is in the report, and is no exception.
     *
     * @throws KhaException for bad options, or a release before 1.24
     * @throws InterruptedRunException if the thread is interrupted
     */
    public static DownloadReport probe(Cluster cluster, Consumer<? super Options> say) {
        Objects.requireNonNull(cluster, "cluster");
        var wishes = wishes(say);
        try {
            var probed = BundleRun.probe(cluster, wishes);
            return new DownloadReport(probed.found(), probed.failures(), probed.diagnostics());
        } catch (LinkageError e) {
            throw Libraries.mismatch(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedRunException("interrupted while trying the downloads", e);
        }
    }

    private static Wishes wishes(Consumer<? super Options> say) {
        var o = new Options();
        say.accept(o);
        return new Wishes(o.architectures, o.images, o.leftOut, o.helm, o.cache, o.listener);
    }

    /**
     * Reads a bundle, and checks the digests of all its files.
     *
     * @throws KhaException if the file is no bundle, is from a newer kha, or is damaged
     */
    public static Bundle read(Path file) {
        try (var bundle = BundleFile.open(Objects.requireNonNull(file, "file"))) {
            bundle.check();
            return new Bundle(file, bundle.index());
        }
    }

    /** The file. */
    public Path file() {
        return file;
    }

    /** The version of Kubernetes that it is for. */
    public Version kubernetes() {
        return index.kubernetes();
    }

    /** The architectures that it is for, such as {@code amd64}. */
    public List<String> architectures() {
        return index.architectures().stream().map(String::valueOf).toList();
    }

    /** Its binaries, with their versions. */
    public List<String> programs() {
        return index.names(Entry.Kind.PROGRAM);
    }

    /** The full names of its images. */
    public List<String> images() {
        return index.names(Entry.Kind.IMAGE);
    }

    /** Its charts, each as {@code REPOSITORY/CHART VERSION}. */
    public List<String> charts() {
        return index.names(Entry.Kind.CHART);
    }

    /** The URLs of its manifests. */
    public List<String> manifests() {
        return index.names(Entry.Kind.MANIFEST);
    }

    /**
     * The packages that hosts must have, or get from their distribution's repositories, for the families {@code debian} and {@code rhel}.
     * Each package's name leads to the condition under which a host needs it; that is empty if the cluster needs it in any case.
     */
    public Map<String, Map<String, String>> packages() {
        return index.packages();
    }

    /** What may still make the hosts ask a registry, such as a chart whose images are not known. */
    public List<Diagnostic> warnings() {
        return index.warnings();
    }

    /** Returns its list of files with their digests, its packages and its warnings as JSON. */
    @Override
    public String toJson() {
        return index.json();
    }

    /** Returns its content, the packages and the warnings, for a person. */
    @Override
    public String toString() {
        return BundleText.of(file, index);
    }

    /** What goes into a bundle or a probe beyond the definition. Values are checked by the call. Not thread-safe. */
    public static final class Options {
        private List<String> architectures = List.of("amd64");
        private final List<String> images = new ArrayList<>();
        private final List<String> leftOut = new ArrayList<>();
        private Optional<Path> helm = Optional.empty();
        private Optional<Path> cache = Optional.empty();
        private Consumer<? super Event> listener = _ -> {};

        private Options() {}

        /** Sets the architectures of the hosts, such as {@code amd64} and {@code arm64}. The default is amd64. */
        public Options architectures(String... architectures) {
            this.architectures = Given.list("architectures", architectures);
            return this;
        }

        /** Adds images that the definition does not show, such as those of your applications, or those that an operator starts. */
        public Options image(String... names) {
            images.addAll(Given.list("image", names));
            return this;
        }

        /**
         * Leaves out images that the hosts get elsewhere, or never run.
         *
         * @param names names of images, or the beginnings of their full names with a {@code *}: {@code registry.example.org/*}
         */
        public Options withoutImage(String... names) {
            leftOut.addAll(Given.list("withoutImage", names));
            return this;
        }

        /** Sets the Helm that downloads charts and finds their images. The default is that for the masters, which runs only on Linux. */
        public Options helm(Path program) {
            helm = Optional.of(Objects.requireNonNull(program, "helm"));
            return this;
        }

        /** Sets the directory that keeps binaries and images for the next bundle, as {@link Kha.Builder#downloadCache} does. The default is a temporary one. */
        public Options downloadCache(Path folder) {
            cache = Optional.of(Objects.requireNonNull(folder, "folder"));
            return this;
        }

        /** Sets a listener for the progress of downloads, such as {@link Progress#console()}. */
        public Options listener(Consumer<? super Event> listener) {
            this.listener = Objects.requireNonNull(listener, "listener");
            return this;
        }
    }
}
