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
        description = "Lists recent applies and their changes, or prints an earlier definition.",
        footer = {"%nExamples:", "  kha history", "  kha history 10.0.0.11 --revision 7 > earlier.yaml"})
final class History extends HostsCommand {

    private static final int EDITS = 5;

    @Parameters(
            arity = "0..1",
            paramLabel = "MASTER",
            description = "The address of any master. Default: the masters in the definition.")
    private @Nullable String master;

    @Option(names = "--port", paramLabel = "N", description = "The SSH port of that master. Default: 22.")
    private int port = 22;

    @Option(
            names = "--backup",
            paramLabel = "FILE",
            description = "Read the history from this backup instead of the hosts. Use - for standard input.")
    private @Nullable Path backup;

    @Mixin
    private BackupKey key = new BackupKey();

    @Option(names = "--revision", paramLabel = "N", description = "Print the cluster definition of revision N.")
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
            var lines = all.stream()
                    .map(it -> it + (it.equals(all.getLast()) ? "" : edits(it)))
                    .collect(Collectors.joining("\n"));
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

    private static String edits(Revision revision) {
        var edits = revision.edits();
        var indent = "\n     ";
        var more = indent + "and " + (edits.size() - EDITS) + " more: see kha history --revision " + revision.number();
        return edits.isEmpty()
                ? indent + "no setting changed"
                : edits.stream()
                        .limit(EDITS)
                        .map(Object::toString)
                        .collect(Collectors.joining(indent, indent, edits.size() > EDITS ? more : ""));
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
        var end =
                addons ? "If the files of an add-on are lost, move its name to addons.keep to keep it running.\n" : "";
        return revision.needs().isEmpty()
                ? ""
                : revision.needs().entrySet().stream()
                        .map(need -> terminal.shown("  " + need.getKey() + ": " + need.getValue()) + "\n")
                        .collect(Collectors.joining(
                                "",
                                "The history does not store these files and secrets. Supply those that this machine lacks:\n",
                                end));
    }
}
