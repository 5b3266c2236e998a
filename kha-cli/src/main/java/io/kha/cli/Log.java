package io.kha.cli;

import io.kha.ErrorCode;
import io.kha.Kha;
import io.kha.KhaException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Where the library's log goes. */
final class Log {
    @Option(
            names = {"-v", "--verbose"},
            description =
                    "Log each step and command, with its host and time, to standard error. Results then show the ids of steps and checks.")
    boolean verbose;

    @Option(names = "--log", paramLabel = "FILE", description = "Append the verbose log to a file. Secrets are masked.")
    private @Nullable Path file;

    private final List<PrintStream> streams = new ArrayList<>();

    Kha.Builder addTo(Kha.Builder options) {
        streams.forEach(stream -> options.log(stream::println));
        return options;
    }

    /** Runs a command. A full disk under the log does not stop it. */
    int during(String command, Terminal terminal, Callable<Integer> work) throws Exception {
        if (verbose) {
            streams.add(terminal.err());
        }
        if (file == null) {
            return work.call();
        }
        try (var out = open(file)) {
            streams.add(out);
            out.println("# kha log: " + command);
            int exit = Main.FAILED;
            try {
                exit = work.call();
                return exit;
            } catch (KhaException e) {
                String.valueOf(e.getMessage()).strip().lines().forEach(line -> out.println("# " + line));
                throw e;
            } finally {
                out.println("# exit code " + exit);
                if (out.checkError()) {
                    terminal.err().println("Not all of the log could be written to " + file + ".");
                }
            }
        }
    }

    private static PrintStream open(Path file) throws IOException {
        if (BackupKey.isStream(file)) {
            throw new KhaException(ErrorCode.INVALID_CALL, "--log needs a file name. To print the log, use --verbose");
        }
        ClusterCommand.requireReplaceable(file, "#khalog:");
        return new PrintStream(
                Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND),
                true,
                StandardCharsets.UTF_8);
    }
}
