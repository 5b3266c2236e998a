package io.kha.internal.definition;

import static io.kha.internal.definition.Scalars.SWITCH;

import io.kha.ContainerdSettings;
import io.kha.OperatingSystem;
import io.kha.internal.util.Shown;
import java.util.List;

/** The keys for the hosts' operating system. */
final class SystemSettings {
    private static final Codec<List<String>> NAMES = new ListCodec<>(Scalars.TEXT);

    private static final Section<ContainerdSettings, ContainerdSettings> CONTAINERD = Section.of(
                    ContainerdSettings::asFound)
            .optional(
                    "root",
                    "/data/containerd",
                    "The directory in which containerd stores images and containers. Default: the host's current setting, usually /var/lib/containerd.",
                    Scalars.TEXT,
                    ContainerdSettings::root,
                    ContainerdSettings::root)
            .key(
                    "runtimes",
                    "{nvidia: /usr/bin/nvidia-container-runtime}",
                    "Additional containerd runtimes, keyed by handler name. Each value is the path of a runc-compatible binary, or the runtime type of a shim.",
                    new MapCodec<>(Scalars.TEXT, name -> name + ": /usr/bin/crun"),
                    ContainerdSettings::runtimes,
                    ContainerdSettings::runtimes)
            .optional(
                    "defaultRuntime",
                    "runc",
                    "The runtime for pods without a RuntimeClass. Default: the host's current setting, usually runc.",
                    Scalars.TEXT,
                    ContainerdSettings::defaultRuntime,
                    ContainerdSettings::defaultRuntime);

    /** The keys that a pool has too. */
    static final Section<OperatingSystem, OperatingSystem> OF_POOL = Section.of(OperatingSystem::asFound)
            .key(
                    "packages",
                    "[cryptsetup]",
                    "Packages to install that have the same name on Debian-based and RHEL-based hosts.",
                    NAMES,
                    OperatingSystem::packages,
                    (system, names) -> system.packages(names.toArray(String[]::new)))
            .key(
                    "debianPackages",
                    "[nfs-common]",
                    "Additional packages to install on Debian-based hosts.",
                    NAMES,
                    OperatingSystem::debianPackages,
                    (system, names) -> system.debianPackages(names.toArray(String[]::new)))
            .key(
                    "rhelPackages",
                    "[nfs-utils]",
                    "Additional packages to install on RHEL-based hosts.",
                    NAMES,
                    OperatingSystem::rhelPackages,
                    (system, names) -> system.rhelPackages(names.toArray(String[]::new)))
            .key(
                    "services",
                    "[iscsid]",
                    "systemd units to start, and to enable at boot.",
                    NAMES,
                    OperatingSystem::services,
                    (system, names) -> system.services(names.toArray(String[]::new)))
            .key(
                    "modules",
                    "[dm_crypt]",
                    "Kernel modules to load, now and at each boot.",
                    NAMES,
                    OperatingSystem::modules,
                    (system, names) -> system.modules(names.toArray(String[]::new)))
            .key(
                    "sysctl",
                    "{vm.max_map_count: 262144}",
                    "Kernel parameters (sysctls) to set, now and at each boot.",
                    new MapCodec<>(Scalars.SYSCTL, name -> name + ": 1"),
                    OperatingSystem::sysctl,
                    OperatingSystem::sysctl)
            .key(
                    "ports",
                    "[443/tcp, 30000-32767/udp]",
                    "Ports to open for all source addresses in firewalld or ufw, if that firewall is active.",
                    NAMES,
                    OperatingSystem::ports,
                    (system, names) -> system.ports(names.toArray(String[]::new)))
            .key(
                    "containerd",
                    "{root: /data/containerd}",
                    "containerd's data directory and additional runtimes.",
                    new SectionCodec<>(CONTAINERD),
                    OperatingSystem::containerd,
                    OperatingSystem::containerd);

    static final Section<OperatingSystem, OperatingSystem> SYSTEM = OF_POOL.key(
                    "repositories",
                    "{docker-ce.repo: {file: docker-ce.repo}}",
                    "Package repository files to write on the hosts, keyed by file name: .repo for dnf and yum, .list or .sources for apt.",
                    new MapCodec<>(RepositoryCodec.CODEC, name -> "{file: " + Shown.plain(name) + "}"),
                    OperatingSystem::repositories,
                    (system, files) -> {
                        var all = system;
                        for (var file : files.entrySet()) {
                            all = all.repository(file.getKey(), file.getValue());
                        }
                        return all;
                    })
            .key(
                    "files",
                    "{/etc/sysctl.d/90-own.conf: {file: sysctl.conf}}",
                    "Files to write on all hosts, keyed by their path on the host.",
                    FileSettings.FILES,
                    OperatingSystem::files,
                    (system, files) ->
                            FileSettings.added(system, files, (to, file) -> to.file(file.getKey(), file.getValue())))
            .key(
                    "hosts",
                    "{cluster-endpoint: 10.0.0.80}",
                    "Names to add to /etc/hosts on all hosts, each with its IP address.",
                    new MapCodec<>(Scalars.TEXT, name -> name + ": 10.0.0.80"),
                    OperatingSystem::hosts,
                    OperatingSystem::hosts)
            .key(
                    "update",
                    "true",
                    "Whether all packages of a host are updated once, before the host becomes part of the cluster. Default: false.",
                    SWITCH,
                    OperatingSystem::updated,
                    (system, on) -> on ? system.update() : system)
            .key(
                    "selinuxPermissive",
                    "true",
                    "Whether SELinux is made permissive. Default: false, which leaves SELinux as it is.",
                    SWITCH,
                    OperatingSystem::isSelinuxPermissive,
                    (system, on) -> on ? system.selinuxPermissive() : system)
            .key(
                    "firewallOff",
                    "true",
                    "Whether kha turns firewalld and ufw off. If they stay on, kha allows the cluster's traffic in firewalld, but you must add the rules for ufw yourself. Default: false.",
                    SWITCH,
                    OperatingSystem::isFirewallOff,
                    (system, on) -> on ? system.firewallOff() : system)
            .optional(
                    "proxy",
                    "http://proxy.example.org:3128",
                    "The HTTP proxy for packages and images, as an address or as a mapping with url, user, password and noProxy.",
                    AccessSettings.PROXY,
                    OperatingSystem::proxy,
                    OperatingSystem::proxy);

    private SystemSettings() {}
}
