package io.kha.internal.simulation.scripts;

import io.kha.internal.simulation.host.HostParts;
import io.kha.internal.simulation.host.StaticPods;
import io.kha.testing.Program;
import io.kha.testing.SimulatedHost;
import io.kha.transport.CommandAnswer;
import java.util.List;

/** Stops a part of a host for a drill and puts it back: {@code kha-drill begin|end pod|unit|container NAME}. */
final class DrillProgram implements Program {

    @Override
    public CommandAnswer run(SimulatedHost host, List<String> argv, byte[] input) {
        if (argv.get(1).equals("keep")) {
            return Program.ok("");
        }
        var begins = argv.get(1).equals("begin");
        var name = argv.get(3);
        switch (argv.get(2)) {
            case "pod" -> {
                var manifest = StaticPods.FOLDER + "/" + name + ".yaml";
                var kept = "/etc/kubernetes/kha-drill-" + name + ".yaml";
                move(host, begins ? manifest : kept, begins ? kept : manifest);
            }
            case "unit" -> {
                if (begins) {
                    host.stop(name);
                } else {
                    host.start(name);
                }
            }
            default -> {
                if (begins) {
                    HostParts.of(host).containers.stop(name);
                } else {
                    HostParts.of(host).containers.start(name);
                }
            }
        }
        if (!begins) {
            host.delete(argv.get(0));
        }
        return Program.ok("");
    }

    private static void move(SimulatedHost host, String from, String to) {
        if (host.file(from).isFile()) {
            host.write(to, host.text(from));
            host.delete(from);
        }
    }
}
