package io.kha.examples.bench;

import io.kha.Cluster;
import io.kha.Definition;
import io.kha.Host;
import io.kha.Hosts;
import io.kha.Kha;
import io.kha.testing.SimulatedFleet;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * What the standard recipe costs with few and with many workers, on hosts in memory that answer at once. Times are the CPU time of the
 * whole process, with garbage collection and the simulation. The few are measured last, when the JVM is at its quickest.
 */
final class ScaleBench {
    private static final int WARM_TURNS = 3;
    private static final int TURNS = 3;

    /** The clock of a process is coarse, so a definition is read until so many hosts were. */
    private static final int HOSTS_READ = 20_000;

    private enum Figure {
        READ("reading the definition, ms"),
        PLAN("plan, ms"),
        APPLY("apply, ms"),
        NO_OP("plan with nothing to do, ms"),
        DIFF("diff(), kB"),
        JSON("toJson(), kB"),
        HEAP("heap after the apply, MiB"),
        ADDED("one more worker: plan and apply, ms"),
        WRITTEN("one more worker: other workers changed");

        private final String label;

        Figure(String label) {
            this.label = label;
        }
    }

    private final Map<Figure, Double> figures = new EnumMap<>(Figure.class);

    private ScaleBench() {}

    /** NETWORK FEW MANY */
    public static void main(String[] args) {
        var network = args[0];
        int few = Integer.parseInt(args[1]);
        int many = Integer.parseInt(args[2]);
        turns(network, few, WARM_TURNS);
        var large = turns(network, many, 1);
        var small = turns(network, few, TURNS);
        System.out.printf("%-40s %10d %10d %7s%n", network + ", workers", few, many, "ratio");
        for (var figure : Figure.values()) {
            double first = mean(small, figure);
            double second = mean(large, figure);
            var ratio = first == 0 ? "" : "%.1f".formatted(second / first);
            System.out.printf("  %-38s %10.0f %10.0f %7s%n", figure.label, first, second, ratio);
        }
    }

    /** Three masters behind a VIP, and workers that are listed one by one. */
    static String definition(String network, int workers) {
        return """
                name: bench
                kubernetes: 1.36.2
                masters: [10.0.0.1, 10.0.0.2, 10.0.0.3]
                endpoint: {vip: 10.0.0.10}
                network: {%s: 100.64.0.0/10}
                programs: {apt: {uri: "https://packages.example.org/k8s"}}
                workers:
                """.formatted(network)
                + Hosts.range("10.0.1.1", workers).stream()
                        .map(host -> "- " + host.address() + "\n")
                        .collect(Collectors.joining());
    }

    /** The workers of a cluster on which something was executed since the fleet's log was cleared. */
    static List<Host> changed(SimulatedFleet fleet, Cluster cluster) {
        var names = fleet.log().stream().map(executed -> executed.host()).collect(Collectors.toSet());
        return cluster.workers().stream()
                .filter(host -> names.contains(host.name()))
                .toList();
    }

    private static List<ScaleBench> turns(String network, int workers, int count) {
        var turns = new ArrayList<ScaleBench>();
        while (turns.size() < count) {
            var turn = new ScaleBench();
            turn.run(network, workers);
            turns.add(turn);
        }
        return turns;
    }

    private static double mean(List<ScaleBench> turns, Figure figure) {
        return turns.stream()
                .mapToDouble(turn -> turn.figures.getOrDefault(figure, Double.NaN))
                .average()
                .orElseThrow();
    }

    private void run(String network, int workers) {
        var cluster = read(definition(network, workers), Math.max(1, HOSTS_READ / workers));
        var grown = Definition.parse(definition(network, workers + 1));
        var fleet = SimulatedFleet.of(grown);
        try (var kha = Kha.over(fleet)) {
            build(kha, cluster);
            var again = timed(Figure.NO_OP, () -> kha.plan(cluster));
            if (!again.isUpToDate()) {
                throw new IllegalStateException("the apply has left something to do: " + again);
            }
            fleet.forget();
            timed(Figure.ADDED, () -> kha.apply(kha.plan(grown)).orThrow());
            figures.put(Figure.WRITTEN, (double) changed(fleet, cluster).size());
        }
    }

    private Cluster read(String definition, int times) {
        var cluster = timed(Figure.READ, () -> {
            for (int i = 1; i < times; i++) {
                Definition.parse(definition);
            }
            return Definition.parse(definition);
        });
        figures.computeIfPresent(Figure.READ, (_, all) -> all / times);
        return cluster;
    }

    private void build(Kha kha, Cluster cluster) {
        var plan = timed(Figure.PLAN, () -> kha.plan(cluster));
        figures.put(Figure.DIFF, plan.diff().length() / 1e3);
        figures.put(Figure.JSON, plan.toJson().length() / 1e3);
        timed(Figure.APPLY, () -> kha.apply(plan).orThrow());
        System.gc();
        figures.put(
                Figure.HEAP,
                ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() / 1048576.0);
    }

    private <T> T timed(Figure figure, Supplier<T> work) {
        var system = (com.sun.management.OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        System.gc(); // so that no part pays for the one before it
        long began = system.getProcessCpuTime();
        var result = work.get();
        figures.put(figure, (system.getProcessCpuTime() - began) / 1e6);
        return result;
    }
}
