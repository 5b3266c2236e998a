package io.kha.cli;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Messages;
import io.kha.Plan;
import io.kha.Report;
import io.kha.RunEvent;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.TransportException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** A command on the cluster that a file defines. */
abstract class ClusterCommand extends HostsCommand {
    /** The options that select the cluster and the way to it, which a suggested command needs too. */
    private static final Set<String> CARRIED = Set.of(
            "--file",
            "--simulated-in",
            "--user",
            "--key",
            "--ssh-config",
            "--system-ssh",
            "--inventory",
            "--known-hosts",
            "--pin",
            "--no-handover",
            "--connect-timeout",
            "--cache");

    @Spec
    private @Nullable CommandSpec spec;

    @Mixin
    private Login login = new Login();

    @Mixin
    private Cache cache = new Cache();

    @Option(
            names = "--simulated",
            description = "Use simulated hosts that are discarded when the command exits. No real host is contacted.")
    private boolean simulated;

    /** Whether an apply has begun, which shows its downloads itself. */
    boolean applying;

    abstract int run(Kha kha, Cluster cluster) throws IOException;

    /** Adds the settings that only this command has. */
    Kha.Builder configure(Kha.Builder options) {
        return options;
    }

    /** Refuses what would fail, or do harm, only after the work on the hosts. */
    void checkOptions() throws IOException {}

    /** Lets a command replace only what an earlier run of it wrote, which begins with this text but for spaces. */
    static void requireReplaceable(Path target, String begin) throws IOException {
        var folder = target.toAbsolutePath().getParent();
        if (folder != null && !Files.isDirectory(folder)) {
            throw new NoSuchFileException(folder.toString());
        }
        if (Files.isDirectory(target)) {
            throw new FileAlreadyExistsException(target.toString());
        }
        if (Files.isRegularFile(target)) {
            try (var in = Files.newInputStream(target)) {
                var found = new String(in.readNBytes(100), StandardCharsets.ISO_8859_1).replaceAll("\\s", "");
                if (!found.isEmpty() && !found.regionMatches(true, 0, begin, 0, begin.length())) {
                    throw new FileAlreadyExistsException(target.toString());
                }
            }
        }
    }

    /** Whether the command applies the plans that it makes. */
    boolean applies() {
        return false;
    }

    /** Whether simulated hosts first get the cluster. */
    boolean needsCluster() {
        return true;
    }

    @Override
    final boolean isSimulated() {
        return simulated || super.isSimulated();
    }

    @Override
    final int execute() throws IOException {
        if (simulated && simulatedIn.isGiven()) {
            throw ErrorCode.INVALID_CALL.exception(
                    "--simulated discards its hosts, but --simulated-in keeps them", "use only one of the two");
        }
        checkOptions();
        boolean builds = simulated && needsCluster();
        var cluster = builds ? files().read() : definition();
        if (isSimulated()) {
            login.check(cluster, terminal());
        }
        if (applies()) {
            login.bePatient();
        }
        var hosts =
                simulated ? SimulatedFleet.of(cluster) : hosts(login, folder -> SimulatedFleet.keptIn(folder, cluster));
        try (var kha = Kha.over(
                hosts,
                options -> configure(log.addTo(options))
                        .author(author())
                        .listener(this::heard)
                        .listener(this::showDownload)
                        .downloadCache(cache.folder(terminal().environment())))) {
            if (builds) {
                terminal().err().println("Building " + cluster.name() + " on simulated hosts first.");
                kha.apply(kha.plan(cluster)).orThrow();
            }
            int exit = run(kha, cluster);
            if (simulated) {
                terminal().err().println("The hosts were simulated, and are gone now. No real host was contacted.");
            } else if (isSimulated() && applying) { // the first notice has scrolled away
                terminal().err().println("The hosts were simulated. No real host was changed.");
            }
            return exit;
        }
    }

    /** Whether ssh may ask on the terminal when it reconnects. Progress that is redrawn would erase the prompt. */
    final boolean sshMayAsk() {
        return !isSimulated() && login.usesSystemSsh(terminal().environment());
    }

    private String author() {
        var given = terminal().environment().getOrDefault("KHA_AUTHOR", "");
        return given.isBlank() ? System.getProperty("user.name", "unknown") : given;
    }

    private void showDownload(RunEvent event) {
        if (!applying && event.event().step().equals("downloads")) {
            terminal().err().println(event.event());
        }
    }

    /** Gets the events of all calls. An apply has its own listener. */
    void heard(RunEvent event) {}

    /** The stages of a definition whose plan was refused. That plan has better advice for unreachable masters. */
    static List<Cluster> stagesAfterRefusal(Kha kha, Cluster cluster) {
        try {
            return kha.stages(cluster);
        } catch (KhaException e) {
            if (e.getCause() instanceof TransportException) {
                return List.of(cluster);
            }
            throw e;
        }
    }

    /** Says which stage of an upgrade the next plan is for. */
    final void announce(List<Cluster> stages, int index) {
        var versions =
                stages.stream().map(stage -> stage.kubernetes().toString()).toList();
        people().println("Stage " + (index + 1) + " of " + stages.size() + " (" + String.join(", ", versions)
                + "): Kubernetes " + versions.get(index) + "\n");
    }

    /** Prints a report, and returns its exit code. */
    final int reported(Report report) {
        result(log.verbose ? report : Messages.of(report), report);
        return report.healthy() ? Main.DONE : Main.DIFFERS;
    }

    /** Repeats the errors of a refused plan on standard error, so that a job's log has them when the result goes to a file. */
    final void explainRefusal(Plan plan) {
        if (json() || !terminal().hasOneReader()) {
            terminal()
                    .warn(plan.diagnostics().stream()
                            .filter(Diagnostic::isError)
                            .toList());
        }
    }

    /** Names the command to run next, on standard error, so that the result stays the last line of standard output. */
    final void next(String purpose, String... words) {
        if (simulated || json()) {
            return;
        }
        var options = Objects.requireNonNull(spec).options().stream()
                .filter(option -> CARRIED.contains(option.longestName()))
                .flatMap(option -> option.originalStringValues().stream()
                        .flatMap(it -> option.typeInfo().isBoolean()
                                ? Stream.of(option.longestName()).filter(_ -> Boolean.TRUE.equals(option.getValue()))
                                : Stream.of(option.longestName(), it)));
        var command = Stream.concat(Stream.of(words), options)
                .map(word -> word.matches("[\\w./:=,+@-]+") ? word : "'" + word.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" "));
        if (command.chars().anyMatch(Character::isISOControl)) {
            return; // such a file name cannot be printed safely, or copied from a screen
        }
        terminal().err().println(terminal().shown("Next, " + purpose + ":") + "\n  kha " + command);
    }

    /** A diff has the lines of files and commands, which a break would falsify. */
    final String shown(Plan plan, boolean diff) {
        var text = diff ? plan.diff() : terminal().shown(plan.summary());
        if (plan.isEmpty() || !plan.errors().isEmpty()) {
            return text;
        }
        var takes = plan.estimate().map(time -> "Takes:    " + Messages.of(time) + "\n");
        return text + takes.orElse("") + "Digest:   " + plan.digest() + "\n";
    }
}
