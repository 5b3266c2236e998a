package io.kha;

import io.kha.internal.util.CheckReturnValue;
import io.kha.internal.util.Given;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * How the machine that runs kha downloads the binaries that a definition names no source for: Kubernetes, etcd, the CNI plugins, crictl,
 * containerd, runc and Helm. The hosts get them over SSH. Immutable: every setter returns a new value. Values are checked when a
 * {@link Cluster} is built.
 */
@CheckReturnValue
public final class Downloads extends Setting {

    private Optional<String> mirror = Optional.empty();
    private Map<String, String> sites = Map.of();
    private Optional<String> user = Optional.empty();
    private Optional<Secret> password = Optional.empty();
    private Optional<HttpProxy> proxy = Optional.empty();
    private Map<String, String> versions = Map.of();
    private Map<String, String> digests = Map.of();
    private Optional<Path> bundle = Optional.empty();

    private Downloads() {}

    /** Downloads from the projects' own sites, without a proxy. */
    public static Downloads defaults() {
        return new Downloads();
    }

    /** Sets a mirror that has a directory for each site: {@code MIRROR/dl.k8s.io/release/..}, {@code MIRROR/github.com/etcd-io/..}, {@code MIRROR/get.helm.sh/..}. */
    public Downloads mirror(String address) {
        return with(this, v -> v.mirror = Optional.of(Given.path("mirror", address)));
    }

    /**
     * Sets the mirror of one site. It goes before {@link #mirror(String)}.
     *
     * @param site {@code dl.k8s.io}, {@code github.com}, {@code get.helm.sh} or {@code helm.cilium.io}
     * @param address what takes the place of {@code https://SITE}
     */
    public Downloads site(String site, String address) {
        var name = Given.word("site", site).toLowerCase(Locale.ROOT);
        return with(this, v -> v.sites = Given.plus(v.sites, name, Given.path("address", address)));
    }

    /** Sets the user for basic authentication at the mirrors. The projects' own sites never get the credentials. */
    public Downloads user(String user) {
        return with(this, v -> v.user = Optional.of(Given.word("user", user)));
    }

    /** Sets the user's password or access token. */
    public Downloads password(Secret password) {
        return with(this, v -> v.password = Optional.of(Objects.requireNonNull(password, "password")));
    }

    /** Sets the proxy of the machine that runs kha, also for manifests from URLs. That of the hosts is {@link OperatingSystem#proxy(HttpProxy)}. */
    public Downloads proxy(HttpProxy proxy) {
        return with(this, v -> v.proxy = Optional.of(Objects.requireNonNull(proxy, "proxy")));
    }

    /**
     * Sets the version of a component, in place of the one that kha chooses for the Kubernetes release.
     *
     * @param component {@code etcd}, {@code cni}, {@code crictl}, {@code containerd}, {@code runc} or {@code helm}
     * @param version such as {@code 3.6.14}
     */
    public Downloads version(String component, String version) {
        var name = Given.word("component", component).toLowerCase(Locale.ROOT);
        var plain = Given.word("version", version).replaceFirst("^v(?=\\d)", "");
        return with(this, v -> v.versions = Given.plus(v.versions, name, plain));
    }

    /**
     * Sets the digest that a file must have, in place of the one that kha knows or the project's checksum file has.
     *
     * @param file its address at the project's site, without {@code https://}: {@code dl.k8s.io/release/v1.37.4/bin/linux/amd64/kubelet}
     * @param sha256 64 hexadecimal digits
     */
    public Downloads digest(String file, String sha256) {
        var name = Given.word("file", file).replaceFirst("^https://", "");
        var plain = Given.word("sha256", sha256).toLowerCase(Locale.ROOT).replaceFirst("^sha256:", "");
        return with(this, v -> v.digests = Given.plus(v.digests, name, plain));
    }

    /**
     * Takes binaries, images, charts and the manifests of URLs from a {@link Bundle}, and downloads nothing. The file has to exist only for
     * plans and applies, so the same definition can write it.
     */
    public Downloads bundle(Path file) {
        return with(this, v -> v.bundle = Optional.of(Objects.requireNonNull(file, "bundle")));
    }

    /** The mirror of all sites; empty if none is set. */
    public Optional<String> mirror() {
        return mirror;
    }

    /** The mirrors of single sites, by site. */
    public Map<String, String> sites() {
        return sites;
    }

    /** The user at the mirrors; empty if they ask for none. */
    public Optional<String> user() {
        return user;
    }

    /** The password at the mirrors; empty if they ask for none. */
    public Optional<Secret> password() {
        return password;
    }

    /** The proxy of the machine that runs kha; empty if none is set. */
    public Optional<HttpProxy> proxy() {
        return proxy;
    }

    /** The versions that are set, by component. */
    public Map<String, String> versions() {
        return versions;
    }

    /** The digests that are set, by file. */
    public Map<String, String> digests() {
        return digests;
    }

    /** The bundle that takes the place of all sites; empty if none is set. */
    public Optional<Path> bundle() {
        return bundle;
    }

    @Override
    public String toString() {
        if (bundle().isPresent()) {
            return "downloads from the bundle " + bundle().get();
        }
        // an address that was not checked yet may have a password
        return "downloads from "
                + mirror().map(address -> address.substring(address.lastIndexOf('@') + 1))
                        .orElse("the projects' sites");
    }
}
