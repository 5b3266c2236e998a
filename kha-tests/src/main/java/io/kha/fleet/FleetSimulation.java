package io.kha.fleet;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** The program behind {@code bin/fleet}. Ends with an exception if a check fails. */
public final class FleetSimulation {
    private FleetSimulation() {}

    /** Takes the log file, the number of clusters, the seconds between kills and between nights, whether the lab takes part, and Temporal's address (empty for the test server). */
    public static void main(String[] args) throws Exception {
        var log = Files.writeString(Path.of(args[0]), "");
        var names = Definitions.names(Integer.parseInt(args[1]));
        var background = Executors.newSingleThreadExecutor();
        try (TemporalServer temporal = args[5].isEmpty() ? new LocalTemporal() : RunningTemporal.at(args[5]);
                var hosts = new ChildProcess(log, List.of("-XX:TieredStopAtLevel=4"), HostServer.class)) {
            var server = args[5].isEmpty()
                    ? "Temporal's test server"
                    : "Temporal at " + args[5] + ", namespace "
                            + temporal.client().getOptions().getNamespace();
            System.out.println(
                    "== " + server + ", a process of hosts, " + WorkerPool.SIZE + " workers; their log is " + log);
            var hostsPort = (int) hosts.greeting();
            try (var workers = new WorkerPool(log, temporal.client(), hostsPort)) {
                // The test server's queues are not fair: the first cluster can be the last to end.
                var patience = Duration.ofMinutes(15).plusSeconds(5L * names.size());
                var testbed = new Testbed(new Workflows(temporal.client(), patience), workers, hostsPort);
                System.out.println("\n== " + names.size() + " clusters: plan, approval, apply, verify");
                var lab = Boolean.parseBoolean(args[4]) ? background.submit(() -> LabScenario.run(testbed)) : null;
                new BuildScenario(testbed, names).run(Integer.parseInt(args[2]));
                if (lab != null) {
                    System.out.println(lab.get(30, TimeUnit.MINUTES));
                }
                System.out.println("\n== Nights of " + names.getFirst() + ", every " + args[3] + " s, and a drill");
                NightScenario.run(testbed, names.getFirst(), Duration.ofSeconds(Integer.parseInt(args[3])));
                System.out.println(
                        "\n== An upgrade in waves that tolerates one failure in ten; every fifth cluster has a broken mirror");
                UpgradeScenario.run(testbed, names);
            }
        } finally {
            background.shutdownNow();
        }
    }
}
