package io.kha.cli;

import io.kha.Cluster;
import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "simulate",
        description = "Switches simulated hosts off or on, or gives them a cluster to adopt. Never touches real ones.",
        footer = {
            "%nExamples:",
            "  kha simulate --off 10.0.0.11",
            "  kha simulate --on 10.0.0.11",
            "  kha simulate --kubeadm 10.0.0.11,10.0.0.21"
        })
final class Simulate extends Subcommand {
    @Option(names = "--off", paramLabel = "HOST", split = ",", description = "Power off these hosts.")
    private List<String> off = new ArrayList<>();

    @Option(names = "--on", paramLabel = "HOST", split = ",", description = "Boot these hosts.")
    private List<String> on = new ArrayList<>();

    @Option(
            names = "--kubeadm",
            paramLabel = "ADDRESS",
            split = ",",
            description = "Build a cluster on these hosts as plain kubeadm does. The first is its only master.")
    private List<String> kubeadm = new ArrayList<>();

    @Mixin
    private SimulatedIn simulatedIn = new SimulatedIn();

    @Override
    boolean onlyInspects() {
        return true;
    }

    @Override
    public Integer call() {
        var folder = simulatedIn
                .folder(terminal())
                .orElseThrow(() -> ErrorCode.INVALID_CALL.exception(
                        "this command is only for simulated hosts",
                        "name their directory with --simulated-in or KHA_SIMULATED"));
        if (kubeadm.isEmpty() == (off.isEmpty() && on.isEmpty())) {
            throw ErrorCode.INVALID_CALL.exception(
                    kubeadm.isEmpty() ? "no host is named" : "--kubeadm cannot be combined with --off or --on",
                    "give --off HOST or --on HOST, or else --kubeadm ADDRESS");
        }
        if (!kubeadm.isEmpty()) {
            var hosts = kubeadm.stream().distinct().map(Host::of).toList();
            try (var fleet = SimulatedFleet.keptIn(folder, hosts)) {
                fleet.buildWithKubeadm("1.35.8", hosts.getFirst(), hosts.subList(1, hosts.size()));
            }
            people().println("The simulated hosts have a kubeadm cluster. Now run kha adopt " + kubeadm.getFirst());
            document(Map.of("simulated", true, "off", off, "on", on, "kubeadm", kubeadm));
            return Main.DONE;
        }
        if (!Files.isDirectory(folder)) {
            throw ErrorCode.NOT_FOUND.exception(
                    "there are no simulated hosts in " + folder, "check the directory's name, or run kha apply first");
        }
        var cluster = definition();
        try (var fleet = SimulatedFleet.keptIn(folder, cluster)) {
            var crashing = off.stream().map(word -> host(word, fleet, cluster)).toList();
            var booting = on.stream().map(word -> host(word, fleet, cluster)).toList();
            crashing.forEach(fleet::crash);
            booting.forEach(fleet::boot);
            fleet.advance(Duration.ofMinutes(1)); // until Kubernetes notices it
        }
        off.forEach(word -> people().println("The simulated host " + word + " is off."));
        on.forEach(word -> people().println("The simulated host " + word + " is on."));
        document(Map.of("simulated", true, "off", off, "on", on));
        return Main.DONE;
    }

    /** The fleet also has the hosts that are leaving, or have left. */
    private static SimulatedHost host(String word, SimulatedFleet fleet, Cluster cluster) {
        return fleet.hosts().stream()
                .filter(host -> host.name().equals(word) || host.address().equals(word))
                .findFirst()
                .orElseGet(() -> defined(word, fleet, cluster));
    }

    private static SimulatedHost defined(String word, SimulatedFleet fleet, Cluster cluster) {
        try {
            return fleet.host(cluster.host(word).name());
        } catch (NoSuchElementException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }
}
