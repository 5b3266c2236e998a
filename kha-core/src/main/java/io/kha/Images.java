package io.kha;

import io.kha.internal.util.CheckReturnValue;
import io.kha.internal.util.Given;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The source of the container images. Hosts pull images, unless {@link #archives} contain them. Immutable: every setter returns a new
 * value. Values are checked when a {@link Cluster} is built.
 */
@CheckReturnValue
public final class Images extends Setting {
    private Optional<String> repository = Optional.empty();
    private List<Path> archives = List.of();
    private Map<String, List<String>> mirrors = Map.of();
    private Map<String, RegistryLogin> logins = Map.of();

    private Images() {}

    /** Pulls all images, Kubernetes' own from kubeadm's default repository. The default. */
    public static Images pulled() {
        return new Images();
    }

    /**
     * Sets the repository of Kubernetes' own images, for example {@code registry.example.org/k8s}. The image of the pods' sandbox, {@code
     * pause}, comes from there too, unless containerd was configured before kha: then set it in containerd's configuration ({@code
     * sandbox_image}, in containerd 2 {@code sandbox}). Other images have settings of their own: {@link Cni#image}, {@link
     * Cni#pluginImage}, {@link Etcd#image(String)}, {@link Nginx#image(String)}.
     */
    public Images repository(String repository) {
        return with(this, v -> v.repository = Optional.of(Given.path("repository", repository)));
    }

    /**
     * Sets image archives on the machine that runs kha, or directories of archives. The archives are in Docker's format, with or without gzip.
     * Every host loads the images that it needs and lacks. Workers do not get the images of the control plane, nor the images that the
     * cluster names for etcd and nginx.
     */
    public Images archives(Path... archives) {
        return with(this, v -> v.archives = Given.list("archives", archives));
    }

    /**
     * Sets the mirrors of a registry, for example {@code mirror("docker.io", "https://mirror.example.org")}. Hosts ask the mirrors in this
     * order, then the registry itself. Replaces the mirrors that were set for this registry before.
     *
     * <p>With containerd, kha adds the mirrors to the registry's {@code hosts.toml}. With Docker, which has mirrors only for {@code
     * docker.io}, they become the {@code registry-mirrors} in {@code daemon.json}. Other settings in these files stay. A registry that the
     * definition no longer names keeps its mirrors on the hosts.
     */
    public Images mirror(String registry, String... addresses) {
        Objects.requireNonNull(addresses, "mirrors");
        var name = Given.word("registry", registry).toLowerCase(Locale.ROOT);
        var all = new TreeMap<>(mirrors);
        all.put(
                name,
                Given.list("mirrors." + name, Arrays.asList(addresses)).stream()
                        .map(address -> Given.path("mirrors." + name, address))
                        .toList());
        all.values().removeIf(List::isEmpty);
        return with(this, v -> v.mirrors = Collections.unmodifiableMap(all));
    }

    /**
     * Sets the credentials for a registry or a mirror, with which all pods of the cluster can pull from there. Credentials that the definition no longer has are
     * removed from the hosts.
     *
     * @param registry the host, with its port if images or the mirror's address name one: {@code registry.example.org:5000}, {@code docker.io}
     */
    public Images login(String registry, String user, Secret password) {
        var name = Given.word("registry", registry).toLowerCase(Locale.ROOT);
        return with(this, v -> v.logins = Given.plus(logins, name, new RegistryLogin(user, password)));
    }

    /** The credentials by registry. The default is none. */
    public Map<String, RegistryLogin> logins() {
        return logins;
    }

    /** The repository of Kubernetes' own images; empty for kubeadm's default. */
    public Optional<String> repository() {
        return repository;
    }

    /** The image archives and directories, as given. */
    public List<Path> archives() {
        return archives;
    }

    /** The addresses of the mirrors by registry. The default is none. */
    public Map<String, List<String>> mirrors() {
        return mirrors;
    }

    @Override
    public String toString() {
        return repository.orElse("pulled")
                + (archives.isEmpty() ? "" : " " + archives)
                + (mirrors.isEmpty() ? "" : " mirrors " + mirrors)
                + (logins.isEmpty() ? "" : " logins " + logins.keySet());
    }
}
