package io.kha.internal.simulation.host;

import io.kha.testing.SimulatedHost;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The time in which an etcd member or an apiserver that restarts serves nobody. Guarded by the fleet's lock. */
public final class Restarts {

    public static final String ETCD = "etcd";
    public static final String APISERVER = "kube-apiserver";
    public static final List<String> BOTH = List.of(ETCD, APISERVER);

    /** How long a restart takes. With zero, nobody can notice one. */
    public Duration time = Duration.ZERO;

    /** The programs that are down, by host. */
    private Map<String, List<String>> down = Map.of();

    /** Keeps these programs of a host down for that time, and shows the fleet to its observer meanwhile. */
    public static void of(SimulatedHost host, Collection<String> programs) {
        var fleet = FleetParts.of(host);
        programs.forEach(program -> fleet.observer().restarted(host, program));
        var serving = BOTH.stream().filter(programs::contains).toList();
        if (!fleet.restarts.time.isZero() && !serving.isEmpty()) {
            whileDown(fleet, Map.of(host.name(), serving), () -> {
                fleet.elapse(fleet.restarts.time);
                fleet.observer().restarting(host, serving);
            });
        }
    }

    /** Does something while these programs are down too. */
    public static void whileDown(FleetParts fleet, Map<String, List<String>> programs, Runnable work) {
        var before = fleet.restarts.down;
        var all = new HashMap<>(before);
        all.putAll(programs);
        fleet.changing(() -> fleet.restarts.down = all);
        try {
            work.run();
        } finally {
            fleet.changing(() -> fleet.restarts.down = before);
        }
    }

    boolean isDown(SimulatedHost host, String program) {
        return down.getOrDefault(host.name(), List.of()).contains(program);
    }
}
