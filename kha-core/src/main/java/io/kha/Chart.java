package io.kha;

import io.kha.internal.pki.PemText;
import io.kha.internal.userfiles.GivenValues;
import io.kha.internal.util.CheckReturnValue;
import io.kha.internal.util.Given;
import io.kha.internal.util.Shown;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * An add-on that Helm installs: a release of a chart. The {@linkplain Addons#helm(Path) Helm program} runs on a master. Immutable: every
 * setter returns a new value. Values are checked when a {@link Cluster} is built.
 */
@CheckReturnValue
public final class Chart extends Addon {
    private record Source(Optional<Path> path, String repository, String chart, String version) {}

    private Source source = new Source(Optional.empty(), "", "", "");
    private GivenValues values = GivenValues.NONE;
    private Map<String, Secret> secretValues = Map.of();
    private List<String> publicValues = List.of();
    private boolean takeOver;
    private Optional<RegistryLogin> login = Optional.empty();
    private String ca = "";
    private boolean plainHttp;

    private Chart() {}

    private static Chart of(String name, Source source) {
        return with(new Chart(), v -> v.source = source).name(name);
    }

    /**
     * A chart on this machine, which kha sends to a master.
     *
     * @param name the name of the release, an RFC 1123 label of at most 53 characters
     * @param archiveOrFolder an archive from {@code helm package} or {@code helm pull}, or a directory with {@code Chart.yaml}
     */
    public static Chart of(String name, Path archiveOrFolder) {
        var path = Objects.requireNonNull(archiveOrFolder, "chart").toAbsolutePath();
        return of(name, new Source(Optional.of(path), "", "", ""));
    }

    /**
     * A chart that Helm downloads on a master.
     *
     * @param name the name of the release, an RFC 1123 label of at most 53 characters
     * @param repository an http, https or oci URL, without the chart's name
     * @param chart the chart's name in the repository
     * @param version the chart's exact version, such as {@code 1.18.2}
     */
    public static Chart of(String name, String repository, String chart, String version) {
        return of(
                name,
                new Source(
                        Optional.empty(),
                        Given.path("repository", repository),
                        Given.word("chart", chart),
                        Given.word("version", version)));
    }

    /** The same with an address as {@code helm install} takes it, such as {@code oci://registry.example.org/charts/shop}. */
    public static Chart of(String name, String address, String version) {
        var parts = Given.path("chart", address).split("(?<!/)/(?=[^/]*$)", 2);
        return of(name, parts[0], parts.length > 1 ? parts[1] : "", version);
    }

    /**
     * Sets the chart's exact version, and keeps all else. {@link Cluster.Builder#chartVersion} does so within a cluster.
     *
     * @throws IllegalArgumentException for a chart on this machine, whose files tell its version
     */
    public Chart version(String version) {
        if (path().isPresent()) {
            throw new IllegalArgumentException("the chart " + Shown.plain(name())
                    + " is on this machine, so its version cannot be set: replace its files, or name others");
        }
        return with(this, v -> v.source = new Source(path(), repository(), chart(), Given.word("version", version)));
    }

    /** Sets the credentials for an https or oci repository. The default for oci is the registry's {@link Images#login}. */
    public Chart login(String user, Secret password) {
        return with(this, v -> v.login = Optional.of(new RegistryLogin(user, password)));
    }

    /** Sets the CAs of the repository's certificate, in PEM form, in the place of those that the masters trust. */
    public Chart ca(String pem) {
        return with(this, v -> v.ca = Objects.requireNonNull(pem, "ca").isBlank() ? "" : PemText.of(pem));
    }

    /** With true, Helm reaches the chart's OCI registry without TLS, and sends it no credentials. The default is false. */
    public Chart plainHttp(boolean plainHttp) {
        return with(this, v -> v.plainHttp = plainHttp);
    }

    /** Sets the name of the release. */
    public Chart name(String name) {
        return with(this, v -> v.name = Given.word("name", name));
    }

    /** Sets the namespace of the release, which is created if it is missing. The default is {@code default}. */
    public Chart namespace(String namespace) {
        return with(this, v -> v.namespace = Given.word("namespace", namespace));
    }

    /**
     * Adds values, as Helm does with a further file: maps are merged, and lists replaced. Values are maps, lists, strings, numbers and
     * booleans; null removes a default of the chart. In strings, kha replaces {@code
     * {podSubnet}}, {@code {endpointHost}} and {@code {endpointPort}}. Plans hide most strings; see {@link #publicValues(String...)} and {@link #secretValue}.
     *
     * @throws IllegalArgumentException for a value of another type
     */
    public Chart values(Map<String, ?> values) {
        return with(this, v -> v.values = v.values.plus(GivenValues.of(values)));
    }

    /** The same with the text of a values file. */
    public Chart values(String yaml) {
        return with(this, v -> v.values = v.values.plus(GivenValues.of(yaml)));
    }

    /** The same with a values file, which is read now; if it cannot be read, building the cluster fails with the reason. */
    public Chart values(Path file) {
        return values(List.of(Objects.requireNonNull(file, "values")));
    }

    /** The same with several files, merged as Helm merges them: mappings key by key, and in all else the later file wins. */
    public Chart values(List<Path> files) {
        return with(this, v -> v.values = v.values.plus(GivenValues.read(Given.list("values", files))));
    }

    /** Removes these values, such as {@code replicas} or {@code image.tag}, so that the chart's defaults apply. */
    public Chart withoutValues(Collection<String> paths) {
        return with(this, v -> v.values = values.minus(paths));
    }

    /**
     * Adds a value that no plan, log or process list shows. The chart gets it as a string.
     *
     * @param key the keys that lead to the value, such as {@code auth.password} or {@code users[0].key}; write a dot within a key as
     *     {@code \.}. The values need each item of a list that it names, at least as an empty string
     */
    public Chart secretValue(String key, Secret value) {
        return with(
                this,
                v -> v.secretValues =
                        Given.plus(secretValues, Given.word("key", key), Objects.requireNonNull(value, "secretValue")));
    }

    /**
     * Sets the values that plans may show, besides image tags, quantities and others that cannot be secret. A value stays hidden if it looks
     * secret, or shares its text with a {@link #secretValue}. Changing this setting does not upgrade the release.
     *
     * @param keys paths as for {@link #secretValue}, such as {@code ingress.hosts}. Each also covers the values beneath it, unless a further
     *     key suggests a secret
     */
    public Chart publicValues(String... keys) {
        var paths = Given.list("publicValues", keys).stream().map(String::strip).toList();
        return with(this, v -> v.publicValues = paths);
    }

    /** Sets how long an apply waits for the chart's hooks, and then for its workloads. The default is 10 minutes. */
    public Chart timeout(Duration timeout) {
        return with(this, v -> v.timeout = Objects.requireNonNull(timeout, "timeout"));
    }

    /** Lets kha take over a release of this name that it has not installed. The release then has only the definition's values. */
    public Chart takeOver(boolean takeOver) {
        return with(this, v -> v.takeOver = takeOver);
    }

    /**
     * Gives the add-on's namespace a pod security standard before its objects come: {@code privileged}, {@code baseline} or {@code
     * restricted}. Without this setting the namespace gets back the standard that it had. It needs Kubernetes 1.25 or later.
     */
    public Chart podSecurity(String standard) {
        return with(this, v -> v.podSecurity = Given.word("podSecurity", standard));
    }

    /** With false, an apply does not wait for the add-on's pods, and {@link Kha#verify} only warns of those that are missing. */
    public Chart wait(boolean wait) {
        return with(this, v -> v.waits = wait);
    }

    /** The archive or the directory on this machine; empty for a chart from a repository. */
    public Optional<Path> path() {
        return source.path();
    }

    /** The URL of the repository; empty for a chart on this machine. */
    public String repository() {
        return source.repository();
    }

    /** The chart's name in the repository; empty for a chart on this machine. */
    public String chart() {
        return source.chart();
    }

    /** The chart's version in the repository; empty for a chart on this machine. */
    public String version() {
        return source.version();
    }

    /** The chart's own credentials for its repository. */
    public Optional<RegistryLogin> login() {
        return login;
    }

    /** The CAs of the repository's certificate; empty for those that the masters trust. */
    public String ca() {
        return ca;
    }

    /** Whether Helm reaches the chart's OCI registry without TLS. */
    public boolean usesPlainHttp() {
        return plainHttp;
    }

    /** The values without the secret ones. A value can be null. */
    public Map<String, Object> values() {
        return values.tree();
    }

    /** All files that the values were read from, in their order. */
    public List<String> valuesSources() {
        return values.sources();
    }

    /** The secret values by their keys. */
    public Map<String, Secret> secretValues() {
        return secretValues;
    }

    /** The paths of the values that are declared public. */
    public List<String> publicValues() {
        return publicValues;
    }

    /** Whether kha may take over a release that it has not installed. The default is false. */
    public boolean takesOver() {
        return takeOver;
    }

    @Override
    String readError() {
        return values.trouble();
    }

    @Override
    public String toString() {
        return "chart " + name;
    }

    /** Applies a change to the charts among add-ons. */
    static List<Addon> changed(List<Addon> addons, UnaryOperator<Chart> change) {
        return addons.stream()
                .map(addon -> addon instanceof Chart chart ? change.apply(chart) : addon)
                .toList();
    }
}
