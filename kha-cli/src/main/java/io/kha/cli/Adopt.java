package io.kha.cli;

import io.kha.Definition;
import io.kha.DefinitionReader;
import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.Kha;
import io.kha.Wording;
import io.kha.testing.SimulatedFleet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "adopt",
        description = "Writes the definition of an existing kha or kubeadm cluster. Changes nothing.",
        footer = {"%nExample:", "  kha adopt 10.0.0.11 --file prod.yaml", "  kha adopt --edits"})
final class Adopt extends HostsCommand {
    @Parameters(paramLabel = "MASTER", arity = "0..1", description = "The address of any control plane node.")
    private String master = "";

    @Option(
            names = "--edits",
            description = "Instead of MASTER: add the manual edits that verify reports to the existing definition.")
    private boolean edits;

    @Option(names = "--port", paramLabel = "N", description = "The SSH port of the hosts. Default: 22.")
    private int port = 22;

    @Mixin
    private Login login = new Login();

    @Override
    int execute() throws IOException {
        var file = onlyFile();
        if (edits != master.isEmpty()) {
            throw ErrorCode.INVALID_CALL.exception(
                    "give either MASTER or --edits",
                    "name a master to write a new definition, or use --edits for one that exists");
        }
        if (edits) {
            return addEdits(file);
        }
        if (Files.exists(file)) {
            throw ErrorCode.LOCAL_IO.exception(
                    file + " exists, and kha does not overwrite it",
                    "name another file with --file, or use kha adopt --edits to add manual edits to this one");
        }
        var secrets = new TreeSet<Path>();
        try (var kha = reader(login, List.of(Host.of(master)))) {
            var last = kha.history(Host.of(master).port(port)).stream().findFirst();
            if (last.isPresent()) {
                Definition.create(file, last.get().definition());
                people().println("Wrote " + file + " from the cluster's history. Read it, then run kha plan.");
                people().print("  revision " + last.get() + "\n" + History.needs(last.get(), terminal()));
                people().print(localSources(last.get().definition()));
                document(Map.of("file", file.toString(), "revision", last.get()));
                return Main.DONE;
            }
            var cluster = kha.adopt(Host.of(master).port(port), Wording.COMMAND);
            var problems = cluster.warnings();
            terminal().warn(problems);
            Definition.write(file, cluster);
            var _ = Definition.toYaml(
                    cluster,
                    where -> { // only tells which secrets there are
                        secrets.add(file.resolveSibling(where.replaceAll("[/:\\\\]", "_")));
                        return Map.of("file", where);
                    });
            var written = secrets.stream().map(Path::toString).toList();
            document(Map.of("file", file.toString(), "problems", problems, "secretFiles", written));
        }
        people().println("Wrote " + file + ". Read it, then run kha plan.");
        if (!secrets.isEmpty()) {
            people().println("It refers to these files with the cluster's secrets. Keep them out of version control:");
            secrets.forEach(secret -> people().println("  " + secret));
        }
        return Main.DONE;
    }

    /** The lines that make a plan read from this machine. They come from the text, because a master can forge its list of needs. */
    private String localSources(String definition) {
        var lines = definition.lines().toList();
        var reader = DefinitionReader.confined().addresses(_ -> true).text("history", definition);
        var found = reader.validate().stream()
                .filter(it -> it.code().equals(ErrorCode.NOT_ALLOWED))
                .flatMapToInt(it -> it.line().stream())
                .filter(number -> number <= lines.size())
                .distinct()
                .mapToObj(number ->
                        "  line " + number + ": " + lines.get(number - 1).strip())
                .map(line -> terminal().shown(line) + "\n")
                .collect(Collectors.joining());
        return found.isEmpty()
                ? ""
                : "A master wrote these lines. Check them, because kha plan will use them:\n" + found;
    }

    private int addEdits(Path file) throws IOException {
        var cluster = definition();
        try (var kha = Kha.over(hosts(login, folder -> SimulatedFleet.keptIn(folder, cluster)), log::addTo)) {
            var edited = kha.adoptEdits(cluster);
            var problems = edited.warnings();
            terminal().warn(problems);
            var diff = Definition.write(file, edited);
            var text = diff.isEmpty()
                    ? "No edits to add to " + file + "."
                    : diff + "\nChanged " + file + ". Read it, then run kha apply.";
            verbatim(text, Map.of("file", file.toString(), "problems", problems, "diff", diff));
        }
        return Main.DONE;
    }
}
