package io.kha.cli;

import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Revision;
import io.kha.Wording;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "history",
        description = "Lists the last applies, or prints the definition of one.",
        footer = {"%nExamples:", "  kha history", "  kha history 10.0.0.11 --revision 7 > earlier.yaml"})
final class History extends HostsCommand {
    @Parameters(
            arity = "0..1",
            paramLabel = "MASTER",
            description = "The address of any master. Default: those of the definition.")
    private @Nullable String master;

    @Option(names = "--port", paramLabel = "N", description = "The port of sshd on that master. Default: 22.")
    private int port = 22;

    @Option(
            names = "--backup",
            paramLabel = "FILE",
            description = "Read a backup's file, or - for standard input, and no host.")
    private @Nullable Path backup;

    @Mixin
    private BackupKey key = new BackupKey();

    @Option(names = "--revision", paramLabel = "N", description = "Print the definition of this apply.")
    private @Nullable Integer number;

    @Mixin
    private Login login = new Login();

    @Override
    boolean onlyInspects() {
        return true;
    }

    @Override
    int execute() throws IOException {
        var all = revisions();
        if (number == null) {
            var lines = all.stream().map(Revision::toString).collect(Collectors.joining("\n"));
            verbatim(all.isEmpty() ? "There is no history. It begins with the next apply." : lines, all);
            return Main.DONE;
        }
        int wanted = number;
        var revision = all.stream()
                .filter(each -> each.number() == wanted)
                .findFirst()
                .orElseThrow(() -> new KhaException(
                        ErrorCode.NOT_FOUND,
                        "the history has no revision " + wanted + ", only "
                                + all.stream().map(Revision::number).toList()));
        printFile(revision.definition(), revision);
        terminal().err().print(needs(revision, terminal()));
        return Main.DONE;
    }

    private List<Revision> revisions() throws IOException {
        if (backup != null && master != null) {
            throw new KhaException(ErrorCode.INVALID_CALL, "name a master or a backup, not both");
        }
        if (backup != null) {
            return Kha.history(key.from(backup, terminal()), Wording.COMMAND);
        }
        if (master != null) {
            try (var kha = reader(login, List.of(Host.of(master)))) {
                return kha.history(Host.of(master).port(port));
            }
        }
        var cluster = definition();
        try (var kha = reader(login, cluster.hosts())) {
            return kha.history(cluster);
        }
    }

    static String needs(Revision revision, Terminal terminal) {
        var addons = revision.needs().keySet().stream().anyMatch(key -> key.startsWith("addons.install"));
        var end = addons ? "An add-on whose files are lost goes on running if you move its name to addons.keep.\n" : "";
        return revision.needs().isEmpty()
                ? ""
                : revision.needs().entrySet().stream()
                        .map(need -> terminal.shown("  " + need.getKey() + ": " + need.getValue()) + "\n")
                        .collect(Collectors.joining("", "The definition needs what the history does not have:\n", end));
    }
}
