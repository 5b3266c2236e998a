package io.kha;

import io.kha.internal.userfiles.GivenFile;
import io.kha.internal.util.Copyable;
import io.kha.internal.util.Given;
import io.kha.internal.util.GivenText;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * What kha does with the hosts' operating system beyond what Kubernetes needs. Immutable: every setter returns a new value. Values are
 * checked when a {@link Cluster} is built.
 */
public final class OperatingSystem {
    private static final OperatingSystem AS_FOUND = new OperatingSystem(new Values());

    private final Values values;

    private static final class Values extends Copyable<Values> {
        Map<String, String> repositories = Map.of();
        String trouble = "";
        boolean updated;
        boolean selinuxPermissive;
        boolean firewallOff;
        Optional<HttpProxy> proxy = Optional.empty();
        Map<String, ConfigFile> files = Map.of();

        List<Object> all() {
            return List.of(repositories, trouble, updated, selinuxPermissive, firewallOff, proxy, files);
        }
    }

    private OperatingSystem(Values values) {
        this.values = values;
    }

    private OperatingSystem with(Consumer<Values> change) {
        return new OperatingSystem(values.with(change));
    }

    /** Leaves SELinux, the firewall, the package repositories and the installed packages as they are. The default. */
    public static OperatingSystem asFound() {
        return AS_FOUND;
    }

    /**
     * Gives the hosts a file with package repositories, for example those of a mirror. The file is read now. A file of the same name on the
     * hosts is replaced, which moves the distribution's own repositories to a mirror. If the file cannot be read, building the cluster fails
     * with the reason.
     *
     * @param file a {@code .repo} file for dnf and yum, or a {@code .list} or {@code .sources} file for apt
     */
    public OperatingSystem repository(Path file) {
        var given = GivenFile.read(Objects.requireNonNull(file, "file")).asText(file);
        var name = file.getFileName() == null ? "" : file.getFileName().toString();
        return repository(
                name, GivenText.of(given.bytes()), values.trouble.isEmpty() ? given.trouble() : values.trouble);
    }

    /**
     * Gives the hosts a file with package repositories.
     *
     * @param name the name of the file on the hosts, such as {@code docker-ce.repo}
     * @param text the text of the file
     */
    public OperatingSystem repository(String name, String text) {
        return repository(
                Objects.requireNonNull(name, "name"),
                GivenText.unmarked(Objects.requireNonNull(text, "text")),
                values.trouble);
    }

    private OperatingSystem repository(String name, String text, String trouble) {
        var all = new LinkedHashMap<>(values.repositories);
        all.put(name.strip(), text.isEmpty() || text.endsWith("\n") ? text : text + "\n");
        return with(v -> {
            v.repositories = Collections.unmodifiableMap(all);
            v.trouble = trouble;
        });
    }

    /** Updates all packages of a host once, before the host becomes part of the cluster. */
    public OperatingSystem update() {
        return with(v -> v.updated = true);
    }

    /** Makes SELinux permissive: violations are logged, not refused. By default SELinux stays as it is. */
    public OperatingSystem selinuxPermissive() {
        return with(v -> v.selinuxPermissive = true);
    }

    /** Switches firewalld and ufw off. By default a running firewalld lets in what the cluster needs. */
    public OperatingSystem firewallOff() {
        return with(v -> v.firewallOff = true);
    }

    /** Sets the proxy for the packages that kha installs and for the container runtime. A change restarts the runtimes, host by host. */
    public OperatingSystem proxy(HttpProxy proxy) {
        return with(v -> v.proxy = Optional.of(Objects.requireNonNull(proxy, "proxy")));
    }

    /**
     * Gives all hosts a file, before packages are installed. kha does not replace a file with other content that it has not written. It
     * removes the file when the definition drops it, and in a reset. A change restarts those of Kubernetes' programs whose flags, fields or
     * volumes name the file, and nothing else.
     *
     * @param path the absolute path on the hosts
     */
    public OperatingSystem file(String path, ConfigFile file) {
        return with(v -> v.files =
                Given.plus(values.files, Objects.requireNonNull(path, "path"), Objects.requireNonNull(file, "file")));
    }

    /** The files that all hosts get, by their paths. The default is none. */
    public Map<String, ConfigFile> files() {
        return values.files;
    }

    /** The proxy; empty if kha sets none. */
    public Optional<HttpProxy> proxy() {
        return values.proxy;
    }

    /** The texts of the files with package repositories, by the names of the files. */
    public Map<String, String> repositories() {
        return values.repositories;
    }

    /** Why a file could not be read; empty if all could, and always empty in a {@link Cluster}. */
    public String trouble() {
        return values.trouble;
    }

    /** Whether all packages of a host are updated before the host becomes part of the cluster. */
    public boolean updated() {
        return values.updated;
    }

    /** Whether SELinux is made permissive. */
    public boolean isSelinuxPermissive() {
        return values.selinuxPermissive;
    }

    /** Whether firewalld and ufw are switched off. */
    public boolean isFirewallOff() {
        return values.firewallOff;
    }

    @Override
    public boolean equals(Object o) {
        return o instanceof OperatingSystem other && values.all().equals(other.values.all());
    }

    @Override
    public int hashCode() {
        return values.all().hashCode();
    }

    @Override
    public String toString() {
        return "operating system " + values.repositories.keySet() + (values.updated ? ", updated" : "")
                + (values.selinuxPermissive ? ", SELinux permissive" : "")
                + (values.firewallOff ? ", firewall off" : "")
                + values.proxy.map(p -> ", " + p).orElse("");
    }
}
