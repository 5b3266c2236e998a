package io.kha;

import io.kha.internal.userfiles.ContentOrigin;
import io.kha.internal.userfiles.GivenFile;
import io.kha.internal.util.CheckReturnValue;
import io.kha.internal.util.Given;
import io.kha.internal.util.GivenText;
import io.kha.internal.util.LineEndings;
import io.kha.internal.util.Lists;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What kha does with the hosts' operating system beyond what Kubernetes needs. Immutable: every setter returns a new value. Values are
 * checked when a {@link Cluster} is built.
 */
@CheckReturnValue
public final class OperatingSystem extends Setting {

    private Map<String, String> repositories = Map.of();
    private transient List<ContentOrigin> origins = List.of(); // of repositories
    private String readError = "";
    private boolean updated;
    private boolean selinuxPermissive;
    private boolean firewallOff;
    private Optional<HttpProxy> proxy = Optional.empty();
    private Map<String, ConfigFile> files = Map.of();
    private List<String> packages = List.of();
    private List<String> debianPackages = List.of();
    private List<String> rhelPackages = List.of();
    private List<String> services = List.of();
    private List<String> modules = List.of();
    private Map<String, String> sysctl = Map.of();
    private Map<String, String> hosts = Map.of();
    private List<String> ports = List.of();
    private ContainerdSettings containerd = ContainerdSettings.asFound();

    private OperatingSystem() {}

    /** Leaves SELinux, the firewall, the package repositories and the installed packages as they are. The default. */
    public static OperatingSystem asFound() {
        return new OperatingSystem();
    }

    /**
     * Gives the hosts a file with package repositories, for example those of a mirror. The file is read now. A file of the same name on the
     * hosts is replaced, which moves the distribution's own repositories to a mirror. If the file cannot be read, building the cluster fails
     * with the reason. Plans do not show its text, as they do for {@link #repository(String, String)}.
     *
     * @param file a {@code .repo} file for dnf and yum, or a {@code .list} or {@code .sources} file for apt
     */
    public OperatingSystem repository(Path file) {
        var given = GivenFile.read(Objects.requireNonNull(file, "file")).asText(file);
        var name = file.getFileName() == null ? "" : file.getFileName().toString();
        var added = repository(name, GivenText.of(given.bytes()), readError.isEmpty() ? given.trouble() : readError);
        var origin = new ContentOrigin(
                "system.repositories." + name.strip(),
                Objects.requireNonNull(added.repositories().get(name.strip())),
                Map.of("file", file.toAbsolutePath().toString()));
        return with(added, v -> v.origins = Lists.with(v.origins, origin));
    }

    /** The files that repositories were read from. */
    List<ContentOrigin> origins() {
        return origins;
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
                LineEndings.toLf(GivenText.unmarked(Objects.requireNonNull(text, "text"))),
                readError);
    }

    private OperatingSystem repository(String name, String text, String readError) {
        var all = new LinkedHashMap<>(repositories);
        all.put(name.strip(), text.isEmpty() || text.endsWith("\n") ? text : text + "\n");
        return with(this, v -> {
            v.repositories = Collections.unmodifiableMap(all);
            v.readError = readError;
        });
    }

    /** Updates all packages of a host once, before the host becomes part of the cluster. */
    public OperatingSystem update() {
        return with(this, v -> v.updated = true);
    }

    /** Makes SELinux permissive: violations are logged, not refused. By default SELinux stays as it is. */
    public OperatingSystem selinuxPermissive() {
        return with(this, v -> v.selinuxPermissive = true);
    }

    /** Switches firewalld and ufw off. By default a running firewalld lets in what the cluster needs. */
    public OperatingSystem firewallOff() {
        return with(this, v -> v.firewallOff = true);
    }

    /** Sets the proxy for the packages that kha installs and for the container runtime. A change restarts the runtimes, host by host. */
    public OperatingSystem proxy(HttpProxy proxy) {
        return with(this, v -> v.proxy = Optional.of(Objects.requireNonNull(proxy, "proxy")));
    }

    /**
     * Gives all hosts a file, before packages are installed. kha does not replace a file with other content that it has not written. It
     * removes the file when the definition drops it, and in a reset. A change restarts the Kubernetes components whose flags, fields or
     * volumes name the file, and nothing else.
     *
     * @param path the absolute path on the hosts
     */
    public OperatingSystem file(String path, ConfigFile file) {
        return with(
                this,
                v -> v.files =
                        Given.plus(files, Objects.requireNonNull(path, "path"), Objects.requireNonNull(file, "file")));
    }

    /** Sets packages that have the same name in the families of Debian and of RHEL. kha installs those that are missing, and never removes one. */
    public OperatingSystem packages(String... names) {
        return with(this, v -> v.packages = Given.list("packages", names));
    }

    /** Sets further packages for hosts of the Debian family, such as {@code nfs-common}. */
    public OperatingSystem debianPackages(String... names) {
        return with(this, v -> v.debianPackages = Given.list("debianPackages", names));
    }

    /** Sets further packages for hosts of the RHEL family, such as {@code nfs-utils}. */
    public OperatingSystem rhelPackages(String... names) {
        return with(this, v -> v.rhelPackages = Given.list("rhelPackages", names));
    }

    /** Sets units of systemd that run, now and after each boot, such as {@code iscsid}. One that the definition drops is left running. */
    public OperatingSystem services(String... units) {
        return with(this, v -> v.services = Given.list("services", units));
    }

    /** Sets kernel modules that are loaded, now and at each boot. One that the definition drops stays loaded until the next boot. */
    public OperatingSystem modules(String... names) {
        return with(this, v -> v.modules = Given.list("modules", names));
    }

    /** Adds kernel settings, now and at each boot. One that the definition drops gets the value back that kha found. */
    public OperatingSystem sysctl(Map<String, String> settings) {
        return with(this, v -> v.sysctl = Given.sortedPlus("sysctl", v.sysctl, settings));
    }

    /** Removes these kernel settings. */
    public OperatingSystem withoutSysctl(Collection<String> names) {
        return with(this, v -> v.sysctl = Given.minus(sysctl, names));
    }

    /**
     * Sets ports that a running firewalld opens to all, such as {@code 443/tcp} or {@code 30000-32767/udp}. One that kha has opened is closed
     * when the definition drops it.
     */
    public OperatingSystem ports(String... ports) {
        return with(this, v -> v.ports = Given.list("ports", ports));
    }

    /**
     * Adds names that all hosts resolve by {@code /etc/hosts}, each with its IP address, such as an endpoint's name that DNS does not know.
     * A line that gives such a name another address is commented out until the definition drops the name.
     */
    public OperatingSystem hosts(Map<String, String> addresses) {
        return with(this, v -> v.hosts = Given.sortedPlus("hosts", v.hosts, addresses));
    }

    /** Removes these names for {@code /etc/hosts}. */
    public OperatingSystem withoutHosts(Collection<String> names) {
        return with(this, v -> v.hosts = Given.minus(hosts, names));
    }

    /** The addresses in {@code /etc/hosts} beside those of the cluster's hosts, by their names. The default is none. */
    public Map<String, String> hosts() {
        return hosts;
    }

    /** Sets containerd's directory and further runtimes. A pool's runtimes are added to the cluster's. */
    public OperatingSystem containerd(ContainerdSettings settings) {
        return with(this, v -> v.containerd = Objects.requireNonNull(settings, "containerd"));
    }

    /** Changes the same: {@code .containerd(c -> c.root("/data/containerd"))}. */
    public OperatingSystem containerd(UnaryOperator<ContainerdSettings> change) {
        return containerd(changed("containerd", containerd, change));
    }

    /** containerd's directory and further runtimes. */
    public ContainerdSettings containerd() {
        return containerd;
    }

    /** These settings with those of a pool on top. */
    OperatingSystem under(OperatingSystem pool) {
        return with(sysctl(pool.sysctl()), v -> {
            v.packages = both(packages(), pool.packages());
            v.debianPackages = both(debianPackages(), pool.debianPackages());
            v.rhelPackages = both(rhelPackages(), pool.rhelPackages());
            v.services = both(services(), pool.services());
            v.modules = both(modules(), pool.modules());

            v.ports = both(ports(), pool.ports());
            v.containerd = containerd().under(pool.containerd());
        });
    }

    private static List<String> both(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).distinct().toList();
    }

    /** The packages for hosts of both families. The default is none. */
    public List<String> packages() {
        return packages;
    }

    /** The further packages for hosts of the Debian family. The default is none. */
    public List<String> debianPackages() {
        return debianPackages;
    }

    /** The further packages for hosts of the RHEL family. The default is none. */
    public List<String> rhelPackages() {
        return rhelPackages;
    }

    /** The units of systemd that kha keeps running. The default is none. */
    public List<String> services() {
        return services;
    }

    /** The kernel modules beside those that Kubernetes needs. The default is none. */
    public List<String> modules() {
        return modules;
    }

    /** The kernel settings beside those that Kubernetes needs, by their names. The default is none. */
    public Map<String, String> sysctl() {
        return sysctl;
    }

    /** The open ports beside those that the cluster needs. The default is none. */
    public List<String> ports() {
        return ports;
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
    String readError() {
        return readError;
    }

    @Override
    public String toString() {
        return "operating system " + repositories.keySet() + (updated ? ", updated" : "")
                + (selinuxPermissive ? ", SELinux permissive" : "")
                + (firewallOff ? ", firewall off" : "")
                + proxy.map(p -> ", " + p).orElse("");
    }
}
