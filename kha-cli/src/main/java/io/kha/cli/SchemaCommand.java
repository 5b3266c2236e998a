package io.kha.cli;

import io.kha.Definition;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "schema",
        description = "Prints the JSON Schema of a definition, for completion and validation in editors.",
        footer = {"%nExample:", "  kha schema >cluster.schema.json"})
final class SchemaCommand implements Runnable {
    @Option(
            names = "--partial",
            description = "Print the schema for base and overlay files, which may omit or remove keys.")
    private boolean partial;

    private final Terminal terminal;
    private final Output output;

    SchemaCommand(Terminal terminal, Output output) {
        this.output = output;
        this.terminal = terminal;
    }

    @Override
    public void run() {
        var schema = partial ? Definition.partialSchema() : Definition.schema();
        if (output.isJson()) {
            output.set(schema);
            output.print(terminal::printFile);
        } else {
            terminal.printFile(schema);
        }
    }
}
