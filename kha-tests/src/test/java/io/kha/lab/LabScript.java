package io.kha.lab;

import io.kha.Cluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The script {@code lab}: power cuts, cables, and commands on the hosts as root. Tests run in the folder of this module. */
final class LabScript {
    private final String script = Path.of("lab", "lab").toAbsolutePath().toString();

    /** All at the same moment. They lose what they have not synced. */
    void crash(String... hosts) {
        run(Stream.concat(Stream.of("crash"), Stream.of(hosts)).toArray(String[]::new));
    }

    void boot(String... hosts) {
        run(Stream.concat(Stream.of("boot"), Stream.of(hosts)).toArray(String[]::new));
    }

    /** A new disk at the same address. */
    void wipe(String host) {
        run("wipe", host);
    }

    /** An ordinary restart of all at once. */
    void reboot(String... hosts) {
        run(Stream.concat(Stream.of("reboot"), Stream.of(hosts)).toArray(String[]::new));
    }

    /** Copies the host's disk, and restarts it for that. */
    void snapshot(String host) {
        run("snapshot", host);
    }

    void revert(String host) {
        run("revert", host);
    }

    void install(String host, String debianPackage) {
        run("install", host, debianPackage);
    }

    void cut(String host) {
        run("cut", host);
    }

    void heal(String host) {
        run("heal", host);
    }

    /** Gives all hosts coreutils and a sudo that are written in Rust. */
    void rust() {
        run("rust");
    }

    /** Gives a virtual machine SELinux, enforcing, and NetworkManager. */
    void selinux(String host) {
        run("selinux", host);
    }

    /** Takes the container runtime off these hosts, or off all. */
    void strip(String... hosts) {
        run(Stream.concat(Stream.of("strip"), Stream.of(hosts)).toArray(String[]::new));
    }

    /** Puts releases on the site and into the registry, unless they are there. */
    void fillSite(String... releases) {
        run(Stream.concat(Stream.of("site", "fill"), Stream.of(releases)).toArray(String[]::new));
    }

    /** Switches the site and the registry {@code on} or {@code off}. */
    String site(String state) {
        return run("site", state);
    }

    /** A shell's command line on a host. */
    String ssh(String host, String command) {
        return run("ssh", host, command);
    }

    /** What a command line prints on a host, or why it could not run. */
    String attempt(String host, String command) {
        return Command.run(List.of(script, "ssh", host, command)).out();
    }

    /** Gives the hosts an empty repository of apt, because an update fails on a host that has none. */
    void emptyRepository(Cluster cluster) {
        var command = "mkdir -p /srv/empty /etc/apt/sources.list.d && touch /srv/empty/Packages"
                + " && echo 'deb [trusted=yes] file:/srv/empty ./' >/etc/apt/sources.list.d/empty.list";
        cluster.hosts().forEach(host -> ssh(host.name(), command));
    }

    private String run(String... arguments) {
        var argv = new ArrayList<>(List.of(script));
        argv.addAll(List.of(arguments));
        return Command.run(argv).orFail("lab " + String.join(" ", arguments));
    }
}
