package io.kha.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kha.Hosts;
import io.kha.testing.SimulatedFleet;
import java.io.BufferedReader;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.StringReader;
import java.util.Map;
import picocli.CommandLine;

/** Terminals for the tests of the manual. Nothing is typed, and their hosts are simulated. */
final class Terminals {
    private Terminals() {}

    static Terminal of(OutputStream screen, SimulatedFleet fleet) {
        var out = new PrintStream(screen, true, UTF_8);
        return new Terminal(
                new BufferedReader(new StringReader("")),
                InputStream.nullInputStream(),
                out,
                out,
                new Window(TerminalPicture.COLUMNS),
                Map.of(),
                (_, _) -> fleet,
                fleet.clock());
    }

    static CommandLine commandLine() {
        return Main.commandLine(
                of(OutputStream.nullOutputStream(), SimulatedFleet.of(Hosts.range("10.0.0.11", 1))), new Output());
    }
}
