package io.kha.cli;

import io.kha.Definition;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "schema",
        description = "Prints the JSON Schema by which editors complete and check a definition.",
        footer = {"%nExample:", "  kha schema >cluster.schema.json"})
final class SchemaCommand implements Runnable {
    @Option(
            names = "--partial",
            description = "For files that are laid over each other, and so may lack or remove keys.")
    private boolean partial;

    private final Terminal terminal;

    SchemaCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public void run() {
        terminal.printFile(partial ? Definition.partialSchema() : Definition.schema());
    }
}
