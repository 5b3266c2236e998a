package io.kha;

import io.kha.internal.userfiles.GivenFile;
import io.kha.internal.util.GivenText;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What kha does with the hosts' operating system beyond what Kubernetes needs. Immutable: every setter returns a new value. Values are
 * checked when a {@link Cluster} is built.
 */
public final class OperatingSystem {
    private static final OperatingSystem AS_FOUND =
            new OperatingSystem(Map.of(), "", false, false, false, Optional.empty(), Map.of());

    private final Map<String, String> repositories;
    private final String trouble;
    private final boolean updated;
    private final boolean selinuxPermissive;
    private final boolean firewallOff;
    private final Optional<HttpProxy> proxy;
    private final Map<String, ConfigFile> files;

    private OperatingSystem(
            Map<String, String> repositories,
            String trouble,
            boolean updated,
            boolean selinuxPermissive,
            boolean firewallOff,
            Optional<HttpProxy> proxy,
            Map<String, ConfigFile> files) {
        this.repositories = Collections.unmodifiableMap(repositories);
        this.trouble = trouble;
        this.updated = updated;
        this.selinuxPermissive = selinuxPermissive;
        this.firewallOff = firewallOff;
        this.proxy = proxy;
        this.files = Collections.unmodifiableMap(files);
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
        return repository(name, GivenText.of(given.bytes()), trouble.isEmpty() ? given.trouble() : trouble);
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
                trouble);
    }

    private OperatingSystem repository(String name, String text, String trouble) {
        var all = new LinkedHashMap<>(repositories);
        all.put(name.strip(), text.isEmpty() || text.endsWith("\n") ? text : text + "\n");
        return new OperatingSystem(all, trouble, updated, selinuxPermissive, firewallOff, proxy, files);
    }

    /** Updates all packages of a host once, before the host becomes part of the cluster. */
    public OperatingSystem update() {
        return new OperatingSystem(repositories, trouble, true, selinuxPermissive, firewallOff, proxy, files);
    }

    /** Makes SELinux permissive: violations are logged, not refused. By default SELinux stays as it is. */
    public OperatingSystem selinuxPermissive() {
        return new OperatingSystem(repositories, trouble, updated, true, firewallOff, proxy, files);
    }

    /** Switches firewalld and ufw off. By default a running firewalld lets in what the cluster needs. */
    public OperatingSystem firewallOff() {
        return new OperatingSystem(repositories, trouble, updated, selinuxPermissive, true, proxy, files);
    }

    /** Sets the proxy for the packages that kha installs and for the container runtime. A change restarts the runtimes, host by host. */
    public OperatingSystem proxy(HttpProxy proxy) {
        return new OperatingSystem(
                repositories,
                trouble,
                updated,
                selinuxPermissive,
                firewallOff,
                Optional.of(Objects.requireNonNull(proxy, "proxy")),
                files);
    }

    /**
     * Gives all hosts a file, before packages are installed. kha does not replace a file with other content that it has not written. It
     * removes the file when the definition drops it, and in a reset. A change restarts those of Kubernetes' programs whose flags, fields or
     * volumes name the file, and nothing else.
     *
     * @param path the absolute path on the hosts
     */
    public OperatingSystem file(String path, ConfigFile file) {
        var all = new TreeMap<>(files);
        all.put(Objects.requireNonNull(path, "path"), Objects.requireNonNull(file, "file"));
        return new OperatingSystem(repositories, trouble, updated, selinuxPermissive, firewallOff, proxy, all);
    }

    /** The files that all hosts get, by their paths. The default is none. */
    public Map<String, ConfigFile> files() {
        return files;
    }

    /** The proxy; empty if kha sets none. */
    public Optional<HttpProxy> proxy() {
        return proxy;
    }

    /** The texts of the files with package repositories, by the names of the files. */
    public Map<String, String> repositories() {
        return repositories;
    }

    /** Why a file could not be read; empty if all could, and always empty in a {@link Cluster}. */
    public String trouble() {
        return trouble;
    }

    /** Whether all packages of a host are updated before the host becomes part of the cluster. */
    public boolean updated() {
        return updated;
    }

    /** Whether SELinux is made permissive. */
    public boolean isSelinuxPermissive() {
        return selinuxPermissive;
    }

    /** Whether firewalld and ufw are switched off. */
    public boolean isFirewallOff() {
        return firewallOff;
    }

    @Override
    public boolean equals(Object o) {
        return o instanceof OperatingSystem s
                && repositories.equals(s.repositories)
                && trouble.equals(s.trouble)
                && updated == s.updated
                && selinuxPermissive == s.selinuxPermissive
                && firewallOff == s.firewallOff
                && proxy.equals(s.proxy)
                && files.equals(s.files);
    }

    @Override
    public int hashCode() {
        return Objects.hash(repositories, trouble, updated, selinuxPermissive, firewallOff, proxy, files);
    }

    @Override
    public String toString() {
        return "operating system " + repositories.keySet() + (updated ? ", updated" : "")
                + (selinuxPermissive ? ", SELinux permissive" : "") + (firewallOff ? ", firewall off" : "")
                + proxy.map(p -> ", " + p).orElse("");
    }
}
