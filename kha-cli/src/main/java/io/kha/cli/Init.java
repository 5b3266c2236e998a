package io.kha.cli;

import io.kha.Definition;
import io.kha.Etcd;
import io.kha.Inventory;
import io.kha.KhaException;
import io.kha.Wording;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "init",
        description = "Writes a definition to begin with.",
        footer = {"%nExamples:", "  kha init", "  kha init --inventory inventory/prod/hosts.yaml"})
final class Init extends Subcommand {
    @Option(
            names = "--inventory",
            paramLabel = "FILE",
            description = "Take hosts and pools from this inventory of Ansible or kubespray.")
    private @Nullable Path inventory;

    @Override
    public Integer call() throws IOException {
        var file = onlyFile();
        if (Files.exists(file)) {
            throw new KhaException(file + " exists, and kha does not overwrite it: name another file with --file");
        }
        var text = resource("cluster.yaml");
        if (inventory != null) {
            var found = Inventory.read(inventory, Wording.COMMAND);
            found.warnings()
                    .forEach(warning -> terminal().err().println(terminal().shown(warning)));
            // A parsed text has Java's wording, so the inner build is what reports errors with a file's keys.
            var cluster = Definition.parse(text)
                    .with(c -> found.addTo(c.etcd(Etcd.external())).build(Wording.COMMAND));
            var onMasters = cluster.etcd().members().isEmpty();
            text = resource("from-inventory.yaml")
                    + Definition.toYaml(onMasters ? cluster.with(c -> c.etcd(Etcd.stacked())) : cluster);
        }
        Files.writeString(file, text, StandardOpenOption.CREATE_NEW);
        terminal()
                .out()
                .println("Wrote " + file
                        + (inventory == null
                                ? ". Put your hosts and networks into it, then run kha plan.\nTo try it as it is, run kha apply --simulated."
                                : ". Check its name, version and network, then run kha plan --inventory " + inventory));
        return Main.DONE;
    }

    private static String resource(String name) throws IOException {
        try (var in = Objects.requireNonNull(Init.class.getResourceAsStream(name))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
