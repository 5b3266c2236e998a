package io.kha.cli;

import io.kha.Cluster;
import io.kha.DefinitionFiles;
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
            description = "The cluster's definition; a further file is laid over it. Default: cluster.yaml.")
    private Path[] files = {Path.of("cluster.yaml")};

    private @Nullable Terminal terminal;

    final Subcommand in(Terminal given) {
        terminal = given;
        return this;
    }

    /** Whether the command works without the secrets that only an apply uses. */
    boolean onlyInspects() {
        return false;
    }

    Cluster definition() {
        return onlyInspects() ? files().readForInspection() : files().read();
    }

    /** For a command that writes a definition. */
    final Path onlyFile() {
        if (files.length > 1) {
            throw new KhaException("this command writes one file: give --file only once");
        }
        return files[0];
    }

    final DefinitionFiles files() {
        for (var file : files) {
            if (Files.notExists(file)) {
                throw new KhaException(
                        "no such file: " + file + ". kha init writes a definition, and --file names one that you have."
                                + " If it is lost, kha adopt MASTER gets it back, and kha history MASTER lists the last applies.");
            }
        }
        return DefinitionFiles.of(files).wording(Wording.COMMAND);
    }

    final Terminal terminal() {
        return Objects.requireNonNull(terminal);
    }
}
