package io.kha.cli;

import io.kha.DefinitionReader;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.KhaException;
import io.kha.Wording;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "validate",
        description = "Checks the definition and its files, without hosts, network or secrets.",
        footer = {
            "%nExamples:",
            "  kha validate",
            "  kha validate -f base.yaml -f prod.yaml --print",
            "  kha validate --untrusted pr -f pr/cluster.yaml"
        })
final class Validate extends Subcommand {
    @Option(names = "--print", description = "Print the merged definition, without secrets, instead of the warnings.")
    private boolean print;

    @Option(
            names = "--untrusted",
            paramLabel = "DIR",
            description =
                    "For an untrusted pull request: read no files outside this directory, no environment variables and no SSH credentials.")
    private @Nullable Path untrusted;

    @Option(
            names = "--allow",
            paramLabel = "KEY",
            description = "With --untrusted, accept a key such as downloads.mirror or ssh.jump.")
    private String[] allowed = {};

    @Mixin
    private Login login = new Login();

    @Override
    public Integer call() {
        if (untrusted == null ? allowed.length > 0 : print) {
            throw new KhaException(
                    ErrorCode.INVALID_CALL,
                    print ? "give --print without --untrusted and --allow" : "--allow needs --untrusted");
        }
        if (print) {
            var text = files().toYaml();
            printFile(text, Map.of("definition", text));
        } else {
            var warnings = untrusted != null ? confined(untrusted) : trusted();
            terminal().warn(warnings);
            result("The definition is valid.", Map.of("outcome", "valid", "problems", warnings));
        }
        return Main.DONE;
    }

    private List<Diagnostic> trusted() {
        var ssh = login.ssh(terminal().environment());
        return files().validate(ssh::check);
    }

    /** Nothing is contacted, so any address may be named. Variables and URLs give warnings, as when they are missing. */
    private List<Diagnostic> confined(Path folder) {
        var reader = DefinitionReader.confined()
                .wording(Wording.COMMAND)
                .folder(folder)
                .addresses(_ -> true)
                .variables(_ -> null)
                .secrets(_ -> null)
                .manifests(_ -> null)
                .ignore("ssh.key", "ssh.knownHosts", "ssh.config", "ssh.inventory")
                .allow("ssh.user")
                .allow(allowed);
        for (var file : paths()) {
            reader = reader.file(file);
        }
        var found = reader.validate();
        var errors = found.stream().filter(Diagnostic::isError).toList();
        if (!errors.isEmpty()) {
            throw KhaException.listing("the definition is not valid", errors);
        }
        return found;
    }
}
