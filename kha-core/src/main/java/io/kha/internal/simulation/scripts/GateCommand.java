package io.kha.internal.simulation.scripts;

import io.kha.internal.simulation.host.FleetParts;
import io.kha.testing.Program;
import io.kha.testing.SimulatedHost;
import io.kha.transport.CommandAnswer;
import java.util.List;
import java.util.NoSuchElementException;

/** The command of a gate. No shell is simulated: its words go to the program that the fleet was taught, and it passes if no program understands them. */
final class GateCommand {
    private GateCommand() {}

    static CommandAnswer run(SimulatedHost host, String command) {
        try {
            return FleetParts.of(host).runProgram(host, List.of(command.strip().split("\\s+")), new byte[0]);
        } catch (IllegalStateException
                | IllegalArgumentException
                | IndexOutOfBoundsException
                | NoSuchElementException _) {
            return Program.ok("");
        }
    }
}
