package io.kha.internal.definition;

import static io.kha.internal.definition.Scalars.PATH;
import static io.kha.internal.definition.Scalars.TEXT;

import io.kha.Addon;
import io.kha.Addons;
import io.kha.Chart;
import io.kha.Manifests;
import io.kha.Secret;
import io.kha.internal.util.GivenText;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The keys for add-ons. */
final class AddonSettings {
    /** The line end that editors and `echo` leave in a file is no part of a value of one line. */
    private static final Codec<Secret> SECRET = new ContentCodec<>(
            true,
            bytes -> Secret.of(GivenText.of(bytes).replaceFirst("^(.*)\\R\\z", "$1")),
            secret -> "",
            ContentCodec.Flaw::ofText);

    /** The keys that say where a chart is come first, because their values replace the chart. */
    private static final Section<Chart, Chart> LOCAL = withSettings(Section.<Chart, Path>by(
            Path.of(""),
            "chart",
            "cert-manager-v1.18.2.tgz",
            "A Helm chart on the machine that runs kha: an archive, or a folder with Chart.yaml.",
            PATH,
            chart -> chart.path().orElseThrow(),
            path -> Chart.of("", path)));

    private static final Section<Chart, Chart> REMOTE = withRepository(Section.<Chart, String>by(
                    "",
                    "repository",
                    "https://charts.example.org",
                    "The repository from which a master downloads a Helm chart: an http, https or oci URL.",
                    TEXT,
                    Chart::repository,
                    url -> Chart.of("", url, "", ""))
            .required(
                    "chart",
                    "cert-manager",
                    "The chart's name in the repository.",
                    TEXT,
                    Chart::chart,
                    (chart, name) -> Chart.of("", chart.repository(), name, "")));

    private static final Section<Chart, Chart> OCI = withRepository(Section.<Chart, String>by(
            "",
            "chart",
            "oci://registry.example.org/charts/shop",
            "The address of a Helm chart in a registry, from which a master downloads it.",
            TEXT,
            chart -> chart.repository() + "/" + chart.chart(),
            address -> Chart.of("", address, "")));

    private static final Manifests NO_MANIFESTS = Manifests.of("", "");

    private static final Section<Manifests, Manifests> MANIFESTS = Section.<Manifests, Manifests>by(
                    NO_MANIFESTS,
                    "manifests",
                    "shop.yaml",
                    "Kubernetes objects: a file or a folder on the machine that runs kha, an http or https URL, or their text.",
                    ManifestCodec.ADDON,
                    addon -> addon.timeout(NO_MANIFESTS.timeout())
                            .namespace(NO_MANIFESTS.namespace())
                            .podSecurity("")
                            .wait(true),
                    addon -> addon)
            .required("name", "shop", "The name of the add-on.", TEXT, Manifests::name, Manifests::name)
            .key(
                    "timeout",
                    "20m",
                    "How long an apply waits for each workload, Job or APIService. Default: 10m.",
                    Scalars.TIME_SPAN,
                    Manifests::timeout,
                    Manifests::timeout)
            .key(
                    "namespace",
                    "shop",
                    "The namespace of the objects that name none, which is created if it is missing. Default: default.",
                    TEXT,
                    Manifests::namespace,
                    Manifests::namespace)
            .key(
                    "podSecurity",
                    "privileged",
                    "The pod security standard of the add-on's namespace: privileged, baseline or restricted. Default: the namespace keeps its own.",
                    TEXT,
                    Manifests::podSecurity,
                    Manifests::podSecurity)
            .key(
                    "wait",
                    "false",
                    "Whether an apply waits for the add-on's pods. Default: true.",
                    Scalars.SWITCH,
                    Manifests::waits,
                    (addon, wait) -> addon.wait(wait.booleanValue()));

    private static final KindsCodec.Kind<Chart> FROM_REPOSITORY =
            new KindsCodec.Kind<>(Chart.class, REMOTE, chart -> chart.path().isEmpty());

    /** Only read: such a chart is written with its repository. */
    private static final KindsCodec.Kind<Chart> FROM_ADDRESS =
            new KindsCodec.Kind<>(Chart.class, OCI, chart -> false, "oci://");

    private static final KindsCodec.Kind<Chart> FROM_PATH = new KindsCodec.Kind<>(Chart.class, LOCAL, chart -> true);

    static final Codec<Chart> CHART = new KindsCodec<>(List.of(FROM_REPOSITORY, FROM_ADDRESS, FROM_PATH));

    static final Codec<Addon> ADDON = new KindsCodec<>(List.of(
            new KindsCodec.Kind<>(Manifests.class, MANIFESTS, addon -> true),
            FROM_REPOSITORY,
            FROM_ADDRESS,
            FROM_PATH));

    static final Section<Addons, Addons> ADDONS = Section.of(Addons::none)
            .optional(
                    "helm",
                    "linux-amd64/helm",
                    "The Helm program on the machine that runs kha, which kha sends to the masters; {arch} in its path stands for their"
                            + " architecture. Charts need it unless the definition downloads.",
                    PATH,
                    Addons::helm,
                    Addons::helm)
            .key(
                    "install",
                    "[{name: shop, manifests: shop.yaml}]",
                    "The add-ons, in the order of their installation. An apply removes those that are dropped from the list.",
                    new ListCodec<>(ADDON),
                    Addons::all,
                    Addons::install)
            .key(
                    "purge",
                    "[cert-manager]",
                    "The names of dropped add-ons whose CustomResourceDefinitions, namespaces and volume claims are deleted with them."
                            + " Default: these stay.",
                    new ListCodec<>(TEXT),
                    Addons::purged,
                    (addons, names) -> addons.purge(names.toArray(String[]::new)))
            .key(
                    "keep",
                    "[shop]",
                    "The names of add-ons that kha has installed, and that an apply neither changes nor removes. Adoption writes them.",
                    new ListCodec<>(TEXT),
                    Addons::kept,
                    (addons, names) -> addons.keep(names.toArray(String[]::new)));

    private AddonSettings() {}

    private static Section<Chart, Chart> withRepository(Section<Chart, Chart> source) {
        return withSettings(source.required(
                        "version",
                        "1.18.2",
                        "The chart's exact version.",
                        TEXT,
                        Chart::version,
                        (chart, version) -> Chart.of("", chart.repository(), chart.chart(), version)))
                .optional(
                        "login",
                        "{user: kha, password: {file: charts-password}}",
                        "The login for the repository. Default for oci: that of images.login for the registry.",
                        new SectionCodec<>(AccessSettings.LOGIN),
                        Chart::login,
                        (chart, login) -> chart.login(login.user(), login.password()))
                .key(
                        "ca",
                        "{file: charts-ca.crt}",
                        "The authorities of the repository's certificate. Default: those that the masters trust.",
                        ContentCodec.CERTIFICATE,
                        Chart::ca,
                        Chart::ca)
                .key(
                        "plainHttp",
                        "true",
                        "Whether the chart's OCI registry has no TLS. It then gets no login. Default: false.",
                        Scalars.SWITCH,
                        Chart::usesPlainHttp,
                        Chart::plainHttp);
    }

    private static Section<Chart, Chart> withSettings(Section<Chart, Chart> source) {
        return withSettings(source, "", "default");
    }

    /** The settings of a network's chart, of which none is required. */
    static Section<Chart, Chart> ofNetwork(Chart usual) {
        return withSettings(Section.of(() -> usual), " Default: " + usual.name() + ".", usual.namespace());
    }

    private static Section<Chart, Chart> withSettings(Section<Chart, Chart> source, String ofName, String namespace) {
        return source.required(
                        "name", "cert-manager", "The name of the release." + ofName, TEXT, Chart::name, Chart::name)
                .key(
                        "namespace",
                        "cert-manager",
                        "The namespace of the release, which is created if it is missing. Default: " + namespace + ".",
                        TEXT,
                        Chart::namespace,
                        Chart::namespace)
                .optional(
                        "values",
                        "{replicaCount: 2}",
                        "The chart's values: a mapping, a file on the machine that runs kha, a list of files of which later ones win, or the text of a file. Plans show their keys, booleans and numbers of up to three digits.",
                        new ValuesCodec(),
                        ValuesCodec::of,
                        ValuesCodec::with)
                .key(
                        "secretValue",
                        "{auth.password: {file: password}}",
                        "Values that are kept out of the definition, by their paths, such as auth.password or users[0].key.",
                        new MapCodec<>(SECRET, key -> key + ": {file: password}"),
                        Chart::secretValues,
                        AddonSettings::withSecrets)
                .key(
                        "timeout",
                        "20m",
                        "How long an apply waits for the chart's hooks, and then for its workloads. Default: 10m.",
                        Scalars.TIME_SPAN,
                        Chart::timeout,
                        Chart::timeout)
                .key(
                        "takeOver",
                        "true",
                        "Whether kha may take over a release of this name that it has not installed. Default: false.",
                        Scalars.SWITCH,
                        Chart::takesOver,
                        Chart::takeOver)
                .key(
                        "podSecurity",
                        "privileged",
                        "The pod security standard of the add-on's namespace: privileged, baseline or restricted. Default: the namespace keeps its own.",
                        TEXT,
                        Chart::podSecurity,
                        Chart::podSecurity)
                .key(
                        "wait",
                        "false",
                        "Whether an apply waits for the add-on's pods. Default: true.",
                        Scalars.SWITCH,
                        Chart::waits,
                        (addon, wait) -> addon.wait(wait.booleanValue()));
    }

    private static Chart withSecrets(Chart chart, Map<String, Secret> secrets) {
        var with = chart;
        for (var secret : secrets.entrySet()) {
            with = with.secretValue(secret.getKey(), secret.getValue());
        }
        return with;
    }
}
