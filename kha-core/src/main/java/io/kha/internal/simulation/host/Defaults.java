package io.kha.internal.simulation.host;

import io.kha.internal.simulation.base.Json;
import io.kha.testing.Program;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import io.kha.transport.CommandAnswer;
import io.kha.transport.FileState.Kind;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The programs of a bare Debian that steps ask. */
public final class Defaults {
    private Defaults() {}

    public static void register(SimulatedFleet fleet) {
        fleet.program("true", (_, _, _) -> Program.ok(""));
        fleet.program("hostname", (host, _, _) -> Program.ok(host.name() + "\n"));
        fleet.program("id", (_, _, _) -> Program.ok("0\n"));
        fleet.program(
                "uname",
                (host, argv, _) -> Program.ok(
                        argv.contains("-m")
                                ? HostParts.of(host).machine + "\n"
                                : argv.contains("-r") ? HostParts.of(host).kernel.release + "\n" : "Linux\n"));
        fleet.program(
                "modprobe",
                (host, argv, _) -> argv.contains("--verbose")
                        ? HostParts.of(host).kernel.toLoad(argv.getLast())
                        : Program.failed(HostParts.of(host).kernel.has(argv.getLast()) ? 0 : 1, ""));
        fleet.program("yum", (_, _, _) -> Program.ok("Complete!\n"));
        Accounts.register(fleet);
        fleet.program("grep", Defaults::grep);
        fleet.program("date", (host, _, _) -> Program.ok(host.now().getEpochSecond() + "\n"));
        fleet.program("df", Defaults::df);
        fleet.program("mount", Disks::mount);
        fleet.program("cat", Defaults::cat);
        fleet.program("ls", Defaults::ls);
        fleet.program("rm", (host, argv, _) -> {
            if (!argv.get(1).equals("-rf")) {
                return unknown(argv);
            }
            argv.stream().filter(word -> word.startsWith("/")).forEach(host::delete);
            return Program.ok("");
        });
        fleet.program("pgrep", Defaults::pgrep);
        fleet.program("test", Defaults::test);
        fleet.program("ln", (host, argv, _) -> {
            if (!argv.get(1).equals("-sfn")) {
                return unknown(argv);
            }
            host.link(argv.get(3), argv.get(2));
            return Program.ok("");
        });
        fleet.program("curl", Defaults::curl);
        fleet.program("systemctl", Defaults::systemctl);
        fleet.program("swapoff", (host, _, _) -> {
            host.write(
                    "/proc/swaps", host.text("/proc/swaps").lines().findFirst().orElse("") + "\n");
            return Program.ok("");
        });
        fleet.program("apt-cache", Defaults::aptCache);
        fleet.program("apt-config", (_, _, _) -> Program.ok(""));
        Containerd.register(fleet);
    }

    /** Every issuer of tokens answers. */
    private static CommandAnswer curl(SimulatedHost host, List<String> argv, byte[] input) {
        if (!host.installed("curl").installed()) {
            return Program.failed(CommandAnswer.NO_PROGRAM, "curl: command not found\n");
        }
        var url = argv.getLast();
        int end = url.indexOf("/.well-known/openid-configuration");
        return end < 0
                ? Program.failed(6, "curl: (6) Could not resolve host\n")
                : Program.ok(Json.object().put("issuer", url.substring(0, end)).toString());
    }

    /** Knows the processes of units. */
    private static CommandAnswer pgrep(SimulatedHost host, List<String> argv, byte[] input) {
        if (argv.size() != 3 || !argv.get(1).equals("-f")) {
            return unknown(argv);
        }
        var commands = HostParts.of(host).units.launches().values().stream().map(it -> String.join(" ", it.argv()));
        return commands.anyMatch(Pattern.compile(argv.get(2)).asPredicate())
                ? Program.ok("1\n")
                : Program.failed(1, "");
    }

    private static CommandAnswer df(SimulatedHost host, List<String> argv, byte[] input) {
        var out = new StringBuilder("Filesystem     1024-blocks    Used Available Capacity Mounted on\n");
        var parts = HostParts.of(host);
        long free = HostParts.of(host).files.full() ? 0 : parts.freeKib;
        long used = parts.diskKib - free;
        var missing = new StringBuilder();
        for (var path : argv.stream().filter(a -> a.startsWith("/")).toList()) {
            if (host.file(path).exists()) {
                out.append("/dev/vda1 " + parts.diskKib + " " + used + " " + free + " " + used * 100 / parts.diskKib
                        + "% /\n");
            } else {
                missing.append("df: " + path + ": No such file or directory\n");
            }
        }
        return new CommandAnswer(missing.isEmpty() ? 0 : 1, out.toString(), missing.toString());
    }

    private static CommandAnswer ls(SimulatedHost host, List<String> argv, byte[] input) {
        if (argv.size() != 3 || !argv.get(1).equals("-1")) {
            return unknown(argv);
        }
        var folder = argv.get(2);
        return !host.file(folder).exists()
                ? Program.failed(2, "ls: cannot access '" + folder + "': No such file or directory")
                : Program.ok(host.below(folder).stream()
                        .map(path -> path.substring(folder.length() + 1).replaceFirst("/.*", "") + "\n")
                        .distinct()
                        .sorted()
                        .collect(Collectors.joining()));
    }

    private static CommandAnswer cat(SimulatedHost host, List<String> argv, byte[] input) {
        var path = argv.get(1);
        if (path.equals("/proc/filesystems")) {
            return Program.ok("nodev\tproc\n\text4\n"
                    + (HostParts.of(host).kernel.modules().contains("overlay") ? "nodev\toverlay\n" : ""));
        }
        return host.file(path).isFile()
                ? Program.ok(host.text(path))
                : Program.failed(1, "cat: " + path + ": No such file or directory");
    }

    /** Prints the lines with a text in all XML files of a folder. */
    private static CommandAnswer grep(SimulatedHost host, List<String> argv, byte[] input) {
        if (argv.get(1).equals("-raqE")) {
            var matches = Pattern.compile(argv.get(2)).asPredicate();
            return Program.failed(
                    host.below(argv.get(3)).stream().map(host::text).anyMatch(matches) ? 0 : 1, "");
        }
        if (argv.get(1).equals("-RHoE")) {
            var part = Pattern.compile(argv.get(3));
            return Program.ok(host.below(argv.get(4)).stream()
                    .filter(path -> path.endsWith(argv.get(2).replace("--include=", "/")))
                    .flatMap(path -> host.text(path)
                            .lines()
                            .flatMap(line -> part.matcher(line).results())
                            .map(found -> path + ":" + found.group() + "\n"))
                    .collect(Collectors.joining()));
        }
        if (argv.contains("--include=accept_ra")) {
            return Program.ok("/proc/sys/net/ipv6/conf/" + FleetParts.of(host).networkInterface + "/accept_ra:1\n");
        }
        if (argv.size() != 5 || !argv.get(2).equals("--include=*.xml")) {
            return unknown(argv);
        }
        var found = host.below(argv.get(4)).stream()
                .filter(path -> path.endsWith(".xml"))
                .flatMap(path -> host.text(path)
                        .lines()
                        .filter(line -> line.contains(argv.get(3)))
                        .map(line -> (argv.get(1).contains("h") ? "" : path + ":") + line + "\n"))
                .collect(Collectors.joining());
        return new CommandAnswer(found.isEmpty() ? 1 : 0, found, "");
    }

    private static CommandAnswer test(SimulatedHost host, List<String> argv, byte[] input) {
        var kind = host.file(argv.get(2)).kind();
        boolean holds = switch (argv.get(1)) {
            case "-e" -> kind != Kind.ABSENT;
            case "-f" -> kind == Kind.FILE;
            case "-d" -> kind == Kind.DIRECTORY;
            default -> throw new IllegalStateException("the simulated test knows no " + argv);
        };
        return Program.failed(holds ? 0 : 1, "");
    }

    private static CommandAnswer systemctl(SimulatedHost host, List<String> argv, byte[] input) {
        if (argv.subList(1, argv.size()).equals(List.of("reload", "docker.service"))) {
            Dockerd.reload(host);
            return Program.ok("");
        }
        if (argv.get(1).equals("cat")) {
            var text = UnitFile.paths(argv.get(2), HostParts.of(host).files).stream()
                    .map(path -> "# " + path + "\n" + host.text(path))
                    .collect(Collectors.joining("\n"));
            return text.isEmpty() ? Program.failed(1, "No files found for " + argv.get(2) + ".\n") : Program.ok(text);
        }
        if (argv.get(1).equals("show") && String.join(" ", argv).contains("InactiveExitTimestampMonotonic")) {
            return Program.ok(HostParts.of(host).units.shown(argv.getLast()));
        }
        if (argv.get(1).equals("show")) {
            var unit = argv.getLast();
            var lines =
                    Stream.ofNullable(HostParts.of(host).units.definition(unit)).flatMap(String::lines);
            return Program.ok(Stream.concat(
                            Stream.of("ActiveState=" + host.unit(unit).active()), lines)
                    .filter(line -> line.matches("(" + argv.get(3).replace(',', '|') + ")=.*"))
                    .collect(Collectors.joining("\n", "", "\n")));
        }
        if (argv.get(1).equals("restart")) {
            HostParts.of(host).units.restart(argv.getLast(), false);
            return Program.ok("");
        }
        if (List.of("stop", "reset-failed").contains(argv.get(1)) && argv.get(2).endsWith(".*")) {
            Stream.of("timer", "service")
                    .map(type -> argv.get(2).replace("*", type))
                    .filter(unit -> host.unit(unit).exists()
                            && host.unit(unit).active().equals(argv.get(1).equals("stop") ? "active" : "failed"))
                    .forEach(HostParts.of(host).units::stop);
            return Program.ok("");
        }
        if (argv.get(1).equals("reload")) {
            return Program.ok("");
        }
        if (!argv.get(1).equals("is-active")) {
            return unknown(argv);
        }
        var active = host.unit(argv.getLast()).active();
        return new CommandAnswer(active.equals("active") ? 0 : 3, active + "\n", "");
    }

    private static CommandAnswer aptCache(SimulatedHost host, List<String> argv, byte[] input) {
        if (argv.size() != 3 || !argv.get(1).equals("policy")) {
            return unknown(argv);
        }
        var name = argv.get(2);
        var installed = host.installed(name);
        return Program.ok(HostParts.of(host)
                .packages
                .offered(name)
                .map(version -> name + ":\n  Installed: " + (installed.installed() ? installed.version() : "(none)")
                        + "\n  Candidate: " + version + "\n")
                .orElse(""));
    }

    /** Fails loudly. */
    public static List<String> unknownWords(List<String> argv) {
        unknown(argv);
        return argv;
    }

    /** Fails loudly. */
    @SuppressWarnings("DoNotCallSuggester") // it stands where an answer is expected
    public static CommandAnswer unknown(List<String> argv) {
        throw new IllegalStateException(
                "the simulated " + argv.getFirst() + " knows no " + argv.subList(1, argv.size()));
    }
}
