package io.kha.internal.simulation.host;

import io.kha.Version;
import io.kha.testing.Daemon;
import io.kha.testing.Launch;
import io.kha.testing.Program;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import io.kha.transport.CommandAnswer;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** containerd and runc, with the versions that their files carry, as {@code containerd 1.7.24} or as a line {@code v1.7.24}. */
public final class Containerd implements Daemon {
    static final String USUAL = "2.1.9";

    private static final String CONFIGURATION = "/etc/containerd/config.toml";
    private static final String RELEASED = "/usr/local/bin/containerd";

    private Containerd() {}

    static void register(SimulatedFleet fleet) {
        fleet.daemon("containerd", new Containerd());
        fleet.programWhenInstalled("containerd", Containerd::run);
        fleet.programWhenInstalled(
                "runc",
                (host, _, _) -> Program.ok(
                        "runc version " + version("runc", HostParts.of(host).program("runc"), "1.1.15") + "\n"));
    }

    private static String version(String program, String file, String usual) {
        var found = Pattern.compile("(?m)(?:" + program + " |^v(?=[\\d.]+$))(\\d{1,4}\\.\\d{1,4}\\.\\d{1,4})")
                .matcher(file);
        return found.find() ? found.group(1) : usual;
    }

    @Override
    public void started(SimulatedHost host, Launch launch) {
        HostParts.of(host).containerd =
                version("containerd", host.text(launch.argv().getFirst()), USUAL);
    }

    @Override
    public State state(SimulatedHost host, Launch launch) {
        return State.ACTIVE;
    }

    /** Whether the containerd that runs can run a kubelet's pods. Packages bring the shim and runc; a release's program does not. */
    public static boolean serves(SimulatedHost host, int kubelet) {
        var version = Version.parse(HostParts.of(host).containerd);
        return (kubelet < 26 || version.atLeast(1, 6))
                && !(version.atLeast(2, 0) && host.text(CONFIGURATION).contains("\"io.containerd.runc.v1\""))
                && (!HostParts.of(host).hasProgram(RELEASED)
                        || (HostParts.of(host).hasProgram("containerd-shim-runc-v2")
                                && HostParts.of(host).hasProgram("runc")));
    }

    private static CommandAnswer run(SimulatedHost host, List<String> argv, byte[] input) {
        var version = Version.parse(version("containerd", HostParts.of(host).program("containerd"), USUAL));
        var words = argv.subList(1, argv.size());
        if (words.equals(List.of("--version"))) {
            return Program.ok("containerd github.com/containerd/containerd v" + version + " 0000000\n");
        }
        if (words.equals(List.of("config", "default"))) {
            return Program.ok(head(host, version) + "    max_concurrent_downloads = 3\n");
        }
        if (!words.equals(List.of("config", "dump"))) {
            return Defaults.unknown(argv);
        }
        var told = host.text(CONFIGURATION)
                .lines()
                .filter(line -> line.matches("\\s*(disabled_plugins|bin_dirs?|sandbox(_image)?)\\s*=.*"))
                .map(line -> line + "\n")
                .collect(Collectors.joining());
        return Program.ok(head(host, version) + told + "      SystemdCgroup = "
                + driver(host).equals("systemd") + "\n");
    }

    /** What shows the version in a dump. The usual package shows none, and so passes with every release of Kubernetes. */
    private static String head(SimulatedHost host, Version version) {
        if (version.atLeast(2, 0)) {
            return HostParts.of(host).hasProgram(RELEASED) ? "version = 3\n" : "version = 2\n";
        }
        return "version = 2\n  [plugins.\"io.containerd.grpc.v1.cri\"]\n"
                + (version.atLeast(1, 6) ? "    enable_unprivileged_ports = false\n" : "")
                + (version.atLeast(1, 5) ? "      config_path = \"\"\n" : "");
    }

    public static String driver(SimulatedHost host) {
        return host.text(CONFIGURATION).contains("SystemdCgroup = true") ? "systemd" : "cgroupfs";
    }
}
