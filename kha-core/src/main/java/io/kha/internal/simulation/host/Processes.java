package io.kha.internal.simulation.host;

import io.kha.testing.Launch;
import io.kha.testing.SimulatedHost;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The processes of a host, whoever started them: units, Docker containers, static pods. Called with the fleet's lock held. */
public final class Processes {
    private Processes() {}

    /** The processes of a program by its name; none while the host is down. */
    public static List<Launch> of(SimulatedHost host, String program) {
        var all = new ArrayList<Launch>();
        var parts = HostParts.of(host);
        if (parts.up && mayRun(host, program) && !FleetParts.of(host).restarts.isDown(host, program)) {
            add(parts.units.processes(), program, all);
            add(parts.containers.launches().values(), program, all);
            if (!program.equals("kubelet")) {
                add(parts.pods.launches(host), program, all);
            }
            all.removeIf(launch -> parts.units.startFiles.fails(host, launch));
        }
        return all;
    }

    static boolean mayRun(SimulatedHost host, String program) {
        return HostParts.of(host).programs.get(() -> started(host)).contains(program);
    }

    /** The programs that may run, whatever other hosts do. So a look for etcd or an apiserver costs a worker next to nothing. */
    private static Set<String> started(SimulatedHost host) {
        var parts = HostParts.of(host);
        return Stream.of(parts.units.started(), parts.containers.created(), parts.pods.defined(host))
                .flatMap(List::stream)
                .filter(launch -> !launch.argv().isEmpty())
                .map(Processes::name)
                .collect(Collectors.toSet());
    }

    private static void add(Collection<Launch> from, String program, List<Launch> to) {
        for (var launch : from) {
            if (name(launch).equals(program)) {
                to.add(launch);
            }
        }
    }

    public static boolean runs(SimulatedHost host, String program) {
        return !of(host, program).isEmpty();
    }

    public static String name(Launch launch) {
        var program = launch.argv().getFirst();
        return program.substring(program.lastIndexOf('/') + 1);
    }
}
