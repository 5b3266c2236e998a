package io.kha.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kha.testing.SimulatedFleet;
import io.kha.transport.Transport;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.Reader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Runs the kha command in this JVM, on simulated hosts. It is in the command's package, which has nothing public but {@code main}. */
public final class InProcess {
    private InProcess() {}

    /** Returns the names of all commands. */
    public static Set<String> commands() {
        var terminal = terminal(SimulatedFleet.of(List.of()), Map.of(), OutputStream.nullOutputStream());
        return Main.commandLine(terminal, new Output()).getSubcommands().keySet();
    }

    /** Runs a command, and throws what it has printed unless it exits with 0. */
    public static void run(Transport fleet, Path cache, String... words) {
        var screen = new ByteArrayOutputStream();
        int exit = Main.run(terminal(fleet, Map.of("XDG_CACHE_HOME", cache.toString()), screen), words);
        if (exit != Main.DONE) {
            throw new IllegalStateException("kha " + words[0] + " exits with " + exit + ":\n" + screen.toString(UTF_8));
        }
    }

    private static Terminal terminal(Transport fleet, Map<String, String> environment, OutputStream screen) {
        var out = new PrintStream(screen, true, UTF_8);
        var in = new BufferedReader(Reader.nullReader());
        return new Terminal(
                in, InputStream.nullInputStream(), out, out, Window.NONE, environment, (_, _) -> fleet, fleet.clock());
    }
}
