package io.kha.cli;

import io.kha.Host;
import io.kha.Kha;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Transport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** A command that works on hosts: real ones, or simulated ones that a folder keeps. */
abstract class HostsCommand extends Subcommand {
    @Mixin
    SimulatedIn simulatedIn = new SimulatedIn();

    @Mixin
    Log log = new Log();

    abstract int execute() throws IOException;

    @Override
    boolean isSimulated() {
        return simulatedIn.folder(terminal()).isPresent();
    }

    @Override
    public final Integer call() throws Exception {
        if (!isSimulated()) {
            Ciphers.preload();
        }
        var name = getClass().getAnnotation(Command.class).name();
        return log.during(name + (isSimulated() ? ", on simulated hosts" : ""), terminal(), this::execute);
    }

    final Transport hosts(Login login, Function<Path, SimulatedFleet> simulated) {
        var folder = simulatedIn.folder(terminal());
        if (folder.isEmpty()) {
            return terminal().hosts().apply(login, terminal().environment());
        }
        terminal()
                .err()
                .println(terminal()
                        .shown("The hosts are simulated, and kept in " + folder.get() + simulatedIn.reminder()
                                + ". No real host is contacted."));
        return simulated.apply(folder.get());
    }

    /** For a command that only reads, and shows warnings. */
    final Kha reader(Login login, List<Host> asked) {
        var it = terminal();
        var hosts = hosts(login, folder -> SimulatedFleet.keptIn(folder, asked));
        return Kha.over(hosts, options -> log.addTo(options).listener(told -> it.warn(told.event())));
    }
}
