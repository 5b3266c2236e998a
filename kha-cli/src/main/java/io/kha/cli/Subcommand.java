package io.kha.cli;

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

    final Terminal terminal() {
        return Objects.requireNonNull(terminal);
    }
}
