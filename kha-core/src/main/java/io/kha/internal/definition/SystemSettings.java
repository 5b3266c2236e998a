package io.kha.internal.definition;

import static io.kha.internal.definition.Scalars.SWITCH;

import io.kha.OperatingSystem;
import io.kha.internal.util.Shown;

/** The keys for the hosts' operating system. */
final class SystemSettings {
    static final Section<OperatingSystem, OperatingSystem> SYSTEM = Section.of(OperatingSystem::asFound)
            .key(
                    "repositories",
                    "{docker-ce.repo: {file: docker-ce.repo}}",
                    "Files with package repositories that the hosts get, by their names there: .repo for dnf and yum, .list or .sources for apt.",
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
                    "Files that all hosts get, by their paths there.",
                    FileSettings.FILES,
                    OperatingSystem::files,
                    (system, files) ->
                            FileSettings.added(system, files, (to, file) -> to.file(file.getKey(), file.getValue())))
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
                    "Whether firewalld and ufw are switched off. Default: false; a running firewalld lets in what the cluster needs.",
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
