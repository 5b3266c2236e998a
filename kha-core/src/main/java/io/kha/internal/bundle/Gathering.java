package io.kha.internal.bundle;

import io.kha.Chart;
import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.DownloadFailedException;
import io.kha.ErrorCode;
import io.kha.KhaException;
import io.kha.internal.download.ImageCache;
import io.kha.internal.download.Network;
import io.kha.internal.download.Routes;
import io.kha.internal.download.Watcher;
import io.kha.internal.inventory.DownloadedPrograms;
import io.kha.internal.inventory.InventoryReader;
import io.kha.internal.inventory.ReleaseSites;
import io.kha.internal.model.ChartValues;
import io.kha.internal.model.Charts;
import io.kha.internal.model.NetworkAddons;
import io.kha.internal.model.NetworkChart;
import io.kha.internal.recipe.NeededPackages;
import io.kha.internal.releases.Architecture;
import io.kha.internal.releases.Artifact;
import io.kha.internal.releases.Artifacts;
import io.kha.internal.releases.Release;
import io.kha.internal.releases.ReleaseFile;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.ContainerdConfig;
import io.kha.internal.userfiles.AllManifests;
import io.kha.internal.userfiles.GivenManifest;
import io.kha.internal.util.Shown;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Downloads all that goes into a bundle. What fails does not stop the rest, so that one message has all problems. */
public final class Gathering {
    private final Cluster cluster;
    private final Wishes wishes;
    private final InventoryReader reader;
    private final Path folder;
    private final Routes routes;
    final ReleaseSites sites;
    final ImageCache registries;
    final DownloadedPrograms programs;

    final List<KhaException> problems = new ArrayList<>();
    final List<Diagnostic> warnings = new ArrayList<>();
    final Set<Entry> entries = new LinkedHashSet<>();
    private final Map<String, Path> files = new HashMap<>();

    /** By their full names, each with whether kubelets pull it even if they have it. A new containerd gets the first pause. */
    private final Map<String, Boolean> images = new LinkedHashMap<>();

    final List<Architecture> architectures;
    private final Needs needs;

    /** What a bundle is written from: its list, and the files by their digests. */
    public record Gathered(Index index, Map<String, Path> files) {}

    interface Part {
        void get() throws IOException, InterruptedException;
    }

    /** What is done with a program or an image. */
    interface Use<T> {
        void of(T thing) throws IOException, InterruptedException;
    }

    /**
     * Downloads nothing yet.
     *
     * @param cluster one that downloads
     * @param wishes checked ones
     * @param folder a temporary one, which has to stay until the bundle is written
     */
    public Gathering(Cluster cluster, Wishes wishes, InventoryReader reader, Path folder, Watcher watcher) {
        this.cluster = cluster;
        this.wishes = wishes;
        this.reader = reader;
        this.folder = folder;
        var cache = wishes.cache().orElse(folder.resolve("downloads"));
        var network = network(cluster);
        this.routes = new Routes(network, watcher);
        this.sites = new ReleaseSites(cache, cluster, watcher);
        this.registries = new ImageCache(cache, network, cluster.images().mirrors(), watcher);
        this.programs = new DownloadedPrograms(reader, cluster);
        this.architectures = Artifacts.ARCHITECTURES.stream()
                .filter(each -> wishes.architectures().contains(each.toString()))
                .toList();
        this.needs = new Needs(
                cluster,
                programs.named(),
                wishes.leftOut().stream()
                        .map(name -> name.endsWith("*") ? name : Needs.full(name))
                        .toList());
    }

    /** The proxy of this machine, and the logins that the hosts have for registries and their mirrors. */
    private static Network network(Cluster cluster) {
        var network = ReleaseSites.network(cluster);
        var servers = new ArrayList<URI>();
        cluster.images().logins().keySet().forEach(registry -> servers.add(URI.create("https://" + registry)));
        cluster.images().mirrors().values().forEach(mirrors -> mirrors.forEach(each -> servers.add(URI.create(each))));
        for (var server : servers) {
            var login = cluster.images().logins().get(server.getRawAuthority());
            network = login == null ? network : network.login(server, login);
        }
        return network;
    }

    /** Finds all that the definition needs, and notes what fails. Charts are downloaded on the way, to find their images. */
    void visit(Use<ReleaseFile> withProgram, Use<String> withImage) throws IOException, InterruptedException {
        for (var artifact : programs.artifacts()) {
            for (var architecture : architectures) {
                var file = ReleaseFile.of(cluster, artifact, architecture);
                attempt(() -> withProgram.of(file));
            }
        }
        for (var manifest :
                AllManifests.of(cluster).filter(GivenManifest::isFromUrl).toList()) {
            var file = Files.writeString(Files.createTempFile(folder, "manifest", ""), manifest.text());
            add(Entry.Kind.MANIFEST, Entry.name(manifest.source()), "", file);
        }
        attempt(this::kubeadmImages);
        needs.images().forEach(this::image);
        wishes.images().forEach(name -> image(name, false));
        attempt(this::charts);
        if (NetworkAddons.hasInstallation(cluster.network()) && wishes.images().isEmpty()) {
            warn(
                    ErrorCode.ADDON_PROBLEM,
                    "network",
                    "Calico's operator starts images that its manifests do not name",
                    "add them with " + Remedy.BUNDLE_IMAGE.in(cluster) + ", or give the network as "
                            + Remedy.NETWORK_CALICO.in(cluster));
        }
        for (var image : images.keySet()) {
            if (needs.wants(image)) {
                attempt(() -> withImage.of(image));
            }
        }
    }

    /**
     * Downloads.
     *
     * @throws KhaException with all that could not be had
     */
    public Gathered all() throws IOException, InterruptedException {
        visit(this::program, this::pull);
        requireNoProblems();
        previousPause();
        warnOfPulls();
        return new Gathered(
                new Index(
                        cluster.kubernetes(),
                        architectures,
                        List.copyOf(entries),
                        needs.leftOut(),
                        NeededPackages.byFamily(cluster),
                        warnings),
                files);
    }

    /** A retry helps only if all problems can pass. */
    private void requireNoProblems() {
        if (!problems.isEmpty()) {
            var lasting = problems.stream().filter(it -> !it.retryable()).findFirst();
            var code = lasting.map(KhaException::code).orElse(ErrorCode.DOWNLOAD_FAILED);
            var error = Problems.error(code, "no bundle was written", "", Problems.messages(problems));
            var message = Problems.listed(error.headline(), Problems.messages(problems));
            throw lasting.isPresent()
                    ? KhaException.about(error, message, null)
                    : new DownloadFailedException(error, message, problems.getFirst());
        }
    }

    void warn(ErrorCode code, String where, String what, String remedy) {
        warnings.add(Diagnostic.warning(where, what, remedy).withCode(code));
    }

    void attempt(Part part) throws IOException, InterruptedException {
        try {
            part.get();
        } catch (KhaException e) {
            problems.add(e);
        }
    }

    private void add(Entry.Kind kind, String name, String architecture, Path file) throws IOException {
        var content = reader.content(file);
        entries.add(new Entry(kind, name, architecture, content.size(), content.sha256()));
        files.put(content.sha256(), file);
    }

    private void program(ReleaseFile file) throws IOException, InterruptedException {
        var fetched = sites.fetch(file);
        var architecture = file.architecture().toString();
        entries.add(new Entry(
                Entry.Kind.PROGRAM, Entry.name(file), architecture, Files.size(fetched.file()), fetched.sha256()));
        files.put(fetched.sha256(), fetched.file());
    }

    private void image(String name, boolean alwaysPulled) {
        try {
            images.merge(Needs.full(name), alwaysPulled, Boolean::logicalOr);
        } catch (KhaException e) {
            problems.add(e);
        }
    }

    /** A program for each architecture: the one that the definition names, or else a download. */
    private List<Path> forHosts(Artifact artifact) throws InterruptedException {
        var found = new ArrayList<Path>();
        var name = artifact.toString();
        for (var architecture : architectures) {
            var named = needs.local().on(architecture.machine()).programs().get(name);
            if (named != null && !programs.artifacts().contains(artifact)) {
                found.add(named.path());
            } else {
                var file = ReleaseFile.of(cluster, artifact, architecture);
                var got = sites.get(file).path();
                found.add(artifact.isArchive() ? got.resolve(file.programs().getOrDefault(name, name)) : got);
            }
        }
        return found;
    }

    private void kubeadmImages() throws IOException, InterruptedException {
        if (!needs.lackingForKubeadm(List.of()).isEmpty()) {
            KubeadmImages.of(cluster, forHosts(Artifact.KUBEADM), folder).forEach(name -> image(name, false));
        }
        var known = new ArrayList<>(images.keySet());
        wishes.images().forEach(name -> known.add(Needs.full(name)));
        var lacking = needs.lackingForKubeadm(known);
        if (!lacking.isEmpty()) {
            problems.add(ErrorCode.MISSING_DEPENDENCY.exception(
                    "only kubeadm knows the full names of the images " + String.join(", ", lacking)
                            + ", and it does not run on this machine",
                    "run kha on Linux with the hosts' CPU architecture, or add the images that `kubeadm config images list --kubernetes-version v"
                            + cluster.kubernetes()
                            + "` prints there, with " + Remedy.BUNDLE_IMAGE.in(cluster)));
        }
        image(pause(Release.of(cluster)), false);
    }

    private String pause(Release release) {
        return Needs.full(
                cluster.images().repository().orElse(KubeadmImages.PUBLIC) + "/" + ContainerdConfig.pause(release));
    }

    /** After an upgrade containerd keeps the pause that it was configured with, and a host may have deleted that image. */
    private void previousPause() throws IOException, InterruptedException {
        var image = pause(Release.of(cluster).previous());
        try {
            if (!images.containsKey(image) && needs.wants(image)) {
                pull(image);
            }
        } catch (KhaException e) {
            warn(
                    e.code(),
                    image,
                    "upgraded hosts keep using this pause image, which could not be pulled",
                    "before an upgrade, make sure that the hosts still have the image");
        }
    }

    private void charts() throws IOException, InterruptedException {
        if (Charts.of(cluster).isEmpty()) {
            return;
        }
        var candidates = wishes.helm().isPresent() ? List.of(wishes.helm().get()) : forHosts(Artifact.HELM);
        var helm = LocalProgram.first(candidates, folder, "version").map(LocalHelm::new);
        if (helm.isEmpty() && (wishes.helm().isPresent() || !needs.charts().isEmpty())) {
            throw ErrorCode.MISSING_DEPENDENCY.exception(
                    wishes.helm().map(given -> Shown.plain(given.toString())).orElse("the Helm binary for the masters")
                            + " does not run on this machine, and the charts need a Helm binary here",
                    "name one with " + Remedy.BUNDLE_HELM.in(cluster));
        }
        for (var chart : Charts.of(cluster)) {
            attempt(() -> chart(chart, helm));
        }
    }

    private void chart(Chart chart, Optional<LocalHelm> helm) throws IOException, InterruptedException {
        var where = "chart " + chart.name();
        if (helm.isEmpty()) {
            warn(
                    ErrorCode.ADDON_PROBLEM,
                    where,
                    "the chart's images are not known, because the Helm binary for the masters does not run on this machine",
                    "name a Helm binary with " + Remedy.BUNDLE_HELM.in(cluster) + ", or add the images with "
                            + Remedy.BUNDLE_IMAGE.in(cluster));
            return;
        }
        var released = Artifacts.charts(cluster).get(chart.name());
        var path = released != null
                ? sites.fetch(released).file()
                : chart.path().isPresent() ? chart.path().get() : helm.get().pull(chart, cluster, routes);
        var started = NetworkChart.operatorImages(chart, ChartValues.plain(chart, cluster));
        started.forEach(name -> image(name, false));
        if (started.isEmpty() && NetworkChart.of(chart).equals(Optional.of(NetworkChart.CALICO))) {
            warn(
                    ErrorCode.ADDON_PROBLEM,
                    where,
                    "the images that Calico's operator starts are not known, because kha knows only Calico "
                            + NetworkChart.CALICO.oldest() + " to " + NetworkChart.CALICO.newest(),
                    "make sure that you add them with " + Remedy.BUNDLE_IMAGE.in(cluster)
                            + ". The operator's image lists them if you run it with `--print-images=list`");
        }
        if (chart.path().isEmpty()) {
            add(Entry.Kind.CHART, Entry.name(chart), "", path);
        }
        try {
            helm.get().images(chart, path, cluster).forEach(this::image);
        } catch (KhaException e) {
            warn(
                    e.code(),
                    where,
                    "the chart's images are not known, because `helm template` fails (" + e.getMessage() + ")",
                    "correct the values; or, if the chart needs a cluster, add its images with "
                            + Remedy.BUNDLE_IMAGE.in(cluster));
        }
    }

    private void pull(String image) throws IOException, InterruptedException {
        var words = architectures.stream().map(String::valueOf).toList();
        for (var pulled : registries.pull(image, words).entrySet()) {
            add(Entry.Kind.IMAGE, image, pulled.getKey(), pulled.getValue().file());
        }
    }

    private void warnOfPulls() {
        images.forEach((name, alwaysPulled) -> {
            if (alwaysPulled && !needs.isLeftOut(name)) {
                warn(
                        ErrorCode.ADDON_PROBLEM,
                        name,
                        "kubelets contact the registry for this image even if the node already has it",
                        "set imagePullPolicy: IfNotPresent in its manifest, or in its chart's values");
            }
        });
    }
}
