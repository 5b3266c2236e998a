package io.kha.cli;

import io.kha.Definition;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Transport;
import java.io.BufferedReader;
import java.io.InputStream;
import java.io.Reader;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** The calls from which bin/runtime makes the AOT cache. The JVM takes its classes only from kha.jar, so this one is there too. */
final class Training {
    private Training() {}

    /** Takes the port of an sshd on the loopback. The working directory has the keys that {@link TrainingHosts} names. */
    public static void main(String[] args) {
        System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "off");
        var none = SimulatedFleet.of(List.of());
        kha(none, "init");
        kha(none, "validate");
        var cluster = Definition.read(Path.of("cluster.yaml"));
        var fleet = SimulatedFleet.of(cluster);
        // TLS checks the cluster's certificates by the real clock.
        fleet.advance(Duration.between(fleet.clock().instant(), Instant.now()).minusDays(1));
        kha(fleet, "apply", "--yes");
        var hosts = new TrainingHosts(fleet, cluster, Integer.parseInt(args[0]));
        kha(hosts, "plan");
        kha(hosts, "plan", "--json");
        kha(hosts, "apply", "--yes");
        kha(hosts, "status");
        kha(hosts, "verify");
        Main.main(new String[] {"--version"});
    }

    private static void kha(Transport hosts, String... args) {
        var terminal = new Terminal(
                new BufferedReader(Reader.nullReader()),
                InputStream.nullInputStream(),
                System.out,
                System.err,
                Window.NONE,
                Map.of(),
                (_, _) -> hosts,
                Clock.systemUTC());
        if (Main.run(terminal, args) != Main.DONE) {
            System.exit(Main.FAILED);
        }
    }
}
