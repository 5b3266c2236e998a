package io.kha.internal.bundle;

import io.kha.Cluster;
import io.kha.ErrorCode;
import io.kha.KhaException;
import io.kha.internal.download.DownloadCache;
import io.kha.internal.download.Fetched;
import io.kha.internal.inventory.DownloadedPrograms;
import io.kha.internal.inventory.ReleaseSource;
import io.kha.internal.releases.Architecture;
import io.kha.internal.releases.ReleaseFile;
import io.kha.internal.step.Inventory;
import io.kha.internal.userfiles.GivenManifest;
import io.kha.transport.Content;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** Takes from a bundle what a definition would download. Each file is unpacked into the cache once, and compared with its digest then. */
public final class BundleSource implements ReleaseSource {
    private static final int LARGEST_MANIFEST = 128 << 20;

    private final Index index;
    private final DownloadCache cache;
    private final Map<Entry, Fetched> unpacked = new HashMap<>();

    private BundleSource(Index index, DownloadCache cache) {
        this.index = index;
        this.cache = cache;
    }

    /** The manifest of a URL, or its trouble; empty if the bundle is still to be written. */
    public static Optional<GivenManifest> manifest(Path file, URI url) {
        if (!Files.isRegularFile(file)) {
            return Optional.empty();
        }
        var name = Entry.name(url.toString());
        try (var bundle = BundleFile.open(file)) {
            var entry = bundle.index()
                    .find(Entry.Kind.MANIFEST, name, "")
                    .orElseThrow(() -> ErrorCode.DOWNLOAD_REFUSED.exception(
                            "the bundle lacks this URL's manifest",
                            "name a new file in downloads.bundle, and write that bundle"));
            var text = new String(bundle.bytes(entry, LARGEST_MANIFEST), StandardCharsets.UTF_8);
            return Optional.of(new GivenManifest(
                    url.toString(), text, GivenManifest.of(text).trouble()));
        } catch (KhaException e) {
            var oneLine = KhaException.about(e.diagnostics().getFirst()).getMessage();
            return Optional.of(new GivenManifest(url.toString(), "", String.valueOf(oneLine)));
        }
    }

    /**
     * The files of a definition with those of its bundle, for all of the bundle's architectures.
     *
     * @throws KhaException if the bundle is damaged, or lacks something that the definition needs
     */
    public static Inventory inventory(Path file, Cluster cluster, DownloadedPrograms programs, DownloadCache cache)
            throws InterruptedException {
        try (var bundle = BundleFile.open(file)) {
            var files = fitting(file, bundle.index(), cluster, programs);
            var source = new BundleSource(bundle.index(), cache);
            source.unpack(bundle);
            return source.withImagesAndCharts(programs.with(files, source), cluster);
        }
    }

    /** The bundle's programs for a definition, after the same comparison of the two. Unpacks nothing. */
    public static List<ReleaseFile> programs(Path file, Cluster cluster, DownloadedPrograms programs) {
        try (var bundle = BundleFile.open(file)) {
            return fitting(file, bundle.index(), cluster, programs);
        }
    }

    private static List<ReleaseFile> fitting(Path file, Index index, Cluster cluster, DownloadedPrograms programs) {
        var needs = new Needs(cluster, programs.named(), index.leftOut());
        var problems = new ArrayList<String>();
        var files = index.architectures().stream()
                .flatMap(each -> programs.artifacts().stream().map(artifact -> ReleaseFile.of(cluster, artifact, each)))
                .map(chosen -> chosen.orEarlier(any -> entry(index, any).isPresent()))
                .toList();
        var images = index.names(Entry.Kind.IMAGE);
        if (index.kubernetes().equals(cluster.kubernetes())) { // or all these would follow from the version
            files.forEach(each -> lack(index, each).ifPresent(problems::add));
            needs.lackingForKubeadm(images).forEach(name -> problems.add("it lacks Kubernetes' image " + name));
        } else {
            problems.add("it is for Kubernetes " + index.kubernetes() + ", not " + cluster.kubernetes());
        }
        needs.images().keySet().stream()
                .map(Needs::full)
                .filter(name -> needs.wants(name) && !images.contains(name) && !needs.doesWithout(name, images))
                .forEach(name -> problems.add("it lacks the image " + name));
        needs.charts().stream()
                .map(Entry::name)
                .filter(name -> index.find(Entry.Kind.CHART, name, "").isEmpty())
                .forEach(name -> problems.add("it lacks the chart " + name));
        Problems.requireNone(
                ErrorCode.DOWNLOAD_REFUSED,
                "the bundle " + file + " does not match the definition",
                "name a new file in downloads.bundle, and write it on a machine with Internet access",
                problems);
        return files;
    }

    private static Optional<Entry> entry(Index index, ReleaseFile file) {
        return index.find(
                Entry.Kind.PROGRAM, Entry.name(file), file.architecture().toString());
    }

    private static Optional<String> lack(Index index, ReleaseFile file) {
        var entry = entry(index, file);
        return entry.isEmpty()
                ? Optional.of("it lacks " + file)
                : file.digest()
                        .filter(pinned -> !pinned.equals(entry.get().sha256()))
                        .map(pinned -> "its " + file + " has the SHA-256 "
                                + entry.get().sha256() + ", not the pinned " + pinned);
    }

    private void unpack(BundleFile bundle) throws InterruptedException {
        var damages = new ArrayList<String>();
        for (var entry : index.entries()) {
            if (entry.kind() != Entry.Kind.MANIFEST) {
                cache.take(entry.fileName(), entry.sha256(), entry.size(), out -> {
                            var damage = bundle.copy(entry, out);
                            damage.ifPresent(damages::add);
                            return damage.isEmpty();
                        })
                        .ifPresent(fetched -> unpacked.put(entry, fetched));
            }
        }
        bundle.require(damages);
    }

    private Fetched fetched(Entry entry) {
        return Objects.requireNonNull(unpacked.get(entry));
    }

    @Override
    public boolean has(ReleaseFile file) {
        return entry(index, file).isPresent();
    }

    @Override
    public Got get(ReleaseFile file) throws InterruptedException {
        var fetched = fetched(entry(index, file).orElseThrow());
        return new Got(file.artifact().isArchive() ? cache.unpacked(fetched) : fetched.file(), fetched.sha256());
    }

    /** The list of files has the names and digests of images, so no plan has to read gigabytes. */
    private Inventory withImagesAndCharts(Inventory files, Cluster cluster) {
        var charts = new TreeMap<>(files.charts());
        var archives = new ArrayList<>(files.archives());
        var needs = new Needs(cluster, files, List.of());
        for (var chart : needs.charts()) {
            var entry = index.find(Entry.Kind.CHART, Entry.name(chart), "").orElseThrow();
            charts.put(chart.name(), new Inventory.Chart(content(entry), ""));
        }
        index.all(Entry.Kind.IMAGE).filter(image -> needs.wants(image.name())).forEach(image -> {
            var machine = Architecture.valueOf(image.architecture().toUpperCase(Locale.ROOT))
                    .machine();
            archives.add(new Inventory.Archive(content(image), List.of(image.name()), Map.of(image.name(), machine)));
        });
        return new Inventory(files.binaries(), archives, charts, files.downloaded());
    }

    private Content.Local content(Entry entry) {
        return new Content.Local(fetched(entry).file(), entry.size(), entry.sha256());
    }
}
