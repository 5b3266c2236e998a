package io.kha.internal.model;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Addon;
import io.kha.Chart;
import io.kha.Version;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The networks that a definition can give by name, with their projects' charts. */
public enum NetworkChart {
    CILIUM("https://helm.cilium.io", "cilium", "", "kube-system", "1.18.0", "1.20.0", 20),
    CALICO("https://docs.tigera.io/calico/charts", "tigera-operator", "v", "tigera-operator", "3.31.0", "3.32.1", 33);

    /** From 3.32 on, Calico's CRDs are a chart of their own. */
    public static final String CALICO_CRDS = "crd.projectcalico.org.v1";

    private static final Pattern VERSION =
            Pattern.compile("(?:^|-)v?((?:0|[1-9]\\d{0,3})(?:\\.(?:0|[1-9]\\d{0,3})){2})(?:\\.tgz)?$");

    /** By pkg/components/calico.go of tigera/operator, without those for Windows, FIPS and the gateways. */
    private static final String CALICO_IMAGES = "calico node third-party-cni-plugins whisker";

    private static final String CALICO_IMAGES_BEFORE_3_33 =
            "apiserver cni csi goldmane kube-controllers node node-driver-registrar pod2daemon-flexvol typha whisker whisker-backend";

    private final String repository;
    private final String chart;
    private final String prefix;
    private final String namespace;
    private final String oldest;
    private final String example;
    private final int newestMinor;

    NetworkChart(
            String repository,
            String chart,
            String prefix,
            String namespace,
            String oldest,
            String example,
            int newestMinor) {
        this.newestMinor = newestMinor;
        this.example = example;
        this.repository = repository;
        this.chart = chart;
        this.prefix = prefix;
        this.namespace = namespace;
        this.oldest = oldest;
    }

    /** The project's chart, under the names that its manual uses. */
    public Chart chart(String version) {
        return Chart.of(toString(), repository, chart, prefix + version.strip().replaceFirst("^v", ""))
                .namespace(namespace);
    }

    /** The first release whose values kha knows. */
    public Version oldest() {
        return Version.parse(oldest);
    }

    /** The last minor version whose values and images kha knows, such as {@code 1.20}. */
    public String newest() {
        return oldest().major() + "." + newestMinor;
    }

    public boolean knows(Version release) {
        return release.compareTo(oldest()) >= 0 && !release.atLeast(oldest().major(), newestMinor + 1);
    }

    /** The last release that was tried. */
    public String example() {
        return example;
    }

    /** The network that a definition gives by this name. */
    public static Optional<NetworkChart> named(String name) {
        return Stream.of(values()).filter(each -> each.toString().equals(name)).findFirst();
    }

    /** The project of any chart, by its name and version. Users' charts that wrap one often have its name too, with other values. */
    public static Optional<NetworkChart> of(Chart chart) {
        var name = VERSION.matcher(source(chart, chart.chart())).replaceFirst("");
        return version(chart)
                .flatMap(version -> Stream.of(values())
                        .filter(each -> each.chart.equals(name)
                                && version.atLeast(each.oldest().major(), 10))
                        .findFirst());
    }

    /** A chart's release, if the definition or the name of its file tells. */
    public static Optional<Version> version(Chart chart) {
        return version(source(chart, chart.version()));
    }

    /** The release with which a text ends, without those that are not final. */
    public static Optional<Version> version(String text) {
        return VERSION.matcher(text).results().findFirst().map(found -> Version.parse(found.group(1)));
    }

    private static String source(Chart chart, String remote) {
        return chart.path().map(path -> String.valueOf(path.getFileName())).orElse(remote);
    }

    /** Whether a chart needs {@link #CALICO_CRDS} first. */
    public static boolean lacksKinds(Chart chart) {
        return of(chart).equals(Optional.of(CALICO))
                && version(chart).filter(it -> it.atLeast(3, 32)).isPresent();
    }

    /** The charts of a network that is given by name. The CRDs that an earlier release has made belong to nobody, and are taken over. */
    public static List<Addon> charts(Chart main) {
        var kinds = Chart.of(main.name() + "-crds", main.repository(), CALICO_CRDS, main.version());
        return lacksKinds(main)
                ? List.of(
                        kinds.namespace(main.namespace())
                                .timeout(main.timeout())
                                .takeOver(true),
                        main)
                : List.of(main);
    }

    /** The images that Calico's operator starts, which its chart does not name; none for a release that kha does not know. */
    public static List<String> operatorImages(Chart chart, JsonNode values) {
        var given = values.path("installation");
        var folder = asText(given.path("registry"), "quay.io").replaceFirst("/?$", "/")
                + asText(given.path("imagePath"), "calico") + "/"
                + given.path("imagePrefix").asString("");
        return version(chart).filter(it -> of(chart).equals(Optional.of(CALICO)) && CALICO.knows(it)).stream()
                .flatMap(version -> Stream.of(
                                (version.atLeast(3, 33) ? CALICO_IMAGES : CALICO_IMAGES_BEFORE_3_33).split(" "))
                        .map(name -> folder + name + ":v" + version))
                .toList();
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
