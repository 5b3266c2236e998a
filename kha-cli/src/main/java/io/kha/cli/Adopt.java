package io.kha.cli;

import io.kha.Definition;
import io.kha.Host;
import io.kha.Wording;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "adopt",
        description = "Writes the definition of an existing kha or kubeadm cluster. Changes nothing.",
        footer = {"%nExample:", "  kha adopt 10.0.0.11 --file prod.yaml"})
final class Adopt extends HostsCommand {
    @Parameters(paramLabel = "MASTER", description = "The address of any control plane node.")
    private String master = "";

    @Option(names = "--port", paramLabel = "N", description = "The SSH port of the hosts. Default: 22.")
    private int port = 22;

    @Mixin
    private Login login = new Login();

    @Override
    int execute() throws IOException {
        var file = onlyFile();
        if (Files.exists(file)) {
            throw new FileAlreadyExistsException(file.toString());
        }
        var secrets = new TreeSet<Path>();
        try (var kha = reader(login, List.of(Host.of(master)))) {
            var last = kha.history(Host.of(master).port(port)).stream().findFirst();
            if (last.isPresent()) {
                Files.writeString(file, last.get().definition(), StandardOpenOption.CREATE_NEW);
                people().println("Wrote " + file + " from the cluster's history. Read it, then run kha plan.");
                people().print("  revision " + last.get() + "\n" + History.needs(last.get(), terminal()));
                document(Map.of("file", file.toString(), "revision", last.get()));
                return Main.DONE;
            }
            var cluster = kha.adopt(Host.of(master).port(port), Wording.COMMAND);
            var problems = Definition.diagnostics(cluster);
            terminal().warn(problems);
            var text = Definition.toYaml(cluster, where -> {
                var name = where.replace('/', '_');
                secrets.add(file.resolveSibling(name));
                return Map.of("file", name);
            });
            Files.writeString(file, text, StandardOpenOption.CREATE_NEW);
            var missing = secrets.stream().map(Path::toString).toList();
            document(Map.of("file", file.toString(), "problems", problems, "secretFiles", missing));
        }
        people().println("Wrote " + file + ". Read it, then run kha plan.");
        if (!secrets.isEmpty()) { // a warning has told what they are
            people().println(
                            "kha did not copy the secrets that the warnings name. Before you plan, put them into these files:");
            secrets.forEach(secret -> people().println("  " + secret));
        }
        return Main.DONE;
    }
}
