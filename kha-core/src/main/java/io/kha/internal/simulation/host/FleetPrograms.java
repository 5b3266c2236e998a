package io.kha.internal.simulation.host;

import io.kha.internal.simulation.faults.OpFailure;
import io.kha.testing.Daemon;
import io.kha.testing.Program;
import io.kha.testing.SimulatedHost;
import io.kha.transport.CommandAnswer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The programs, daemons and images that the hosts of a fleet can run. Guarded by the fleet's lock. */
public final class FleetPrograms {
    public final Map<String, Program> byName = new TreeMap<>();
    public final Map<String, Daemon> daemons = new TreeMap<>();
    public Predicate<String> registry = _ -> true;
    public Predicate<String> crashing = _ -> false;
    public volatile boolean downloaded;

    Daemon daemon(String program) {
        return daemons.getOrDefault(name(program), (_, _) -> Daemon.State.ACTIVE);
    }

    public void pull(String image) {
        if (!registry.test(image)) {
            throw new OpFailure(125, "Unable to find image '" + image + "' locally: pull access denied");
        }
    }

    CommandAnswer run(SimulatedHost host, List<String> argv, byte[] input) {
        var program = byName.get(name(argv.getFirst()));
        if (program == null) {
            throw new IllegalStateException("the simulated fleet has no program for " + argv + " on " + host
                    + "; teach it one with SimulatedFleet.program");
        }
        if (!HostParts.of(host).hasProgram(argv.getFirst())) {
            return new CommandAnswer(127, "", argv.getFirst() + ": not found");
        }
        if (HostParts.of(host).isForeign(argv.getFirst())) {
            return new CommandAnswer(126, "", argv.getFirst() + ": cannot execute binary file: Exec format error");
        }
        FleetParts.of(host).observer().runs(host, argv);
        try {
            return program.run(host, argv, input);
        } catch (OpFailure e) {
            return new CommandAnswer(e.result().exit(), "", e.result().err());
        }
    }

    private static String name(String program) {
        return program.substring(program.lastIndexOf('/') + 1);
    }
}
