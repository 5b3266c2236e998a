package io.kha.internal.simulation.host;

import io.kha.internal.simulation.base.Changes;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Where a program may run, so that a worker's look for the API does not visit all other workers. Guarded by the fleet's lock. */
public final class ProgramHosts {
    private final SimulatedFleet fleet;
    private final Changes changes;
    private final Map<String, List<SimulatedHost>> byProgram = new HashMap<>();

    ProgramHosts(SimulatedFleet fleet, Changes changes) {
        this.fleet = fleet;
        this.changes = changes;
    }

    /** At least the hosts on which a program runs, in the fleet's order. */
    public List<SimulatedHost> of(String program) {
        for (var name : changes.takeTouched()) {
            var host = fleet.host(name);
            byProgram
                    .entrySet()
                    .removeIf(known -> Processes.mayRun(host, known.getKey())
                            && !known.getValue().contains(host));
        }
        return byProgram.computeIfAbsent(
                program,
                name -> fleet.hosts().stream()
                        .filter(host -> Processes.mayRun(host, name))
                        .toList());
    }
}
