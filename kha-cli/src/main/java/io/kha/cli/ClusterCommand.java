package io.kha.cli;

import io.kha.Cluster;
import io.kha.ErrorCode;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Plan;
import io.kha.Report;
import io.kha.RunEvent;
import io.kha.testing.SimulatedFleet;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A command on the cluster that a file defines. */
abstract class ClusterCommand extends HostsCommand {
    @Mixin
    private Login login = new Login();

    @Mixin
    private Cache cache = new Cache();

    @Option(
            names = "--simulated",
            description = "Use hosts in memory, which last as long as this command. No real host is contacted.")
    private boolean simulated;

    /** Whether an apply has begun, which shows its downloads itself. */
    boolean applying;

    abstract int run(Kha kha, Cluster cluster) throws IOException;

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
            throw new KhaException(
                    ErrorCode.INVALID_CALL,
                    "--simulated forgets its hosts, and --simulated-in keeps them: give one of the two");
        }
        checkOptions();
        boolean builds = simulated && needsCluster();
        var cluster = builds ? files().read() : definition();
        if (isSimulated()) {
            login.check(cluster, terminal());
        }
        var hosts =
                simulated ? SimulatedFleet.of(cluster) : hosts(login, folder -> SimulatedFleet.keptIn(folder, cluster));
        try (var kha = Kha.over(hosts, options -> log.addTo(options)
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

    /** Says which stage of an upgrade the next plan is for. */
    final void announce(List<Cluster> stages, int index) {
        var versions =
                stages.stream().map(stage -> stage.kubernetes().toString()).toList();
        people().println("Stage " + (index + 1) + " of " + stages.size() + " (" + String.join(", ", versions)
                + "): Kubernetes " + versions.get(index) + "\n");
    }

    /** Prints a report, and returns its exit code. */
    final int reported(Report report) {
        result(report, report);
        return report.healthy() ? Main.DONE : Main.DIFFERS;
    }

    /** A diff has the lines of files and commands, which a break would falsify. */
    final String shown(Plan plan, boolean diff) {
        return diff ? plan.diff() : terminal().shown(plan.summary());
    }
}
