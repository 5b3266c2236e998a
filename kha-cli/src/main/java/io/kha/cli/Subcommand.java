package io.kha.cli;

import io.kha.Cluster;
import io.kha.Definition;
import io.kha.KhaException;
import io.kha.Wording;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** A command with a definition's file, which returns its exit code. */
abstract class Subcommand implements Callable<Integer> {
    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description = "The cluster's definition. Default: cluster.yaml.")
    Path file = Path.of("cluster.yaml");

    private @Nullable Terminal terminal;

    final Subcommand in(Terminal given) {
        terminal = given;
        return this;
    }

    final Cluster definition() {
        if (Files.notExists(file)) {
            throw new KhaException(
                    "no such file: " + file + ". kha init writes a definition, and --file names one that you have."
                            + " If it is lost, kha adopt MASTER gets it back, and kha history MASTER lists the last applies.");
        }
        return Definition.read(file, Wording.COMMAND);
    }

    final Terminal terminal() {
        return Objects.requireNonNull(terminal);
    }
}
