package io.kha.cli;

import io.kha.DefinitionReader;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.KhaException;
import io.kha.Problem;
import io.kha.Wording;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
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
    @Option(
            names = "--print",
            description = "Print all files as one definition, without secrets, instead of the warnings.")
    private boolean print;

    @Option(
            names = "--untrusted",
            paramLabel = "FOLDER",
            description = "For a stranger's pull request: read no file outside this folder, and no variable or login.")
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
            for (var it : warnings) {
                terminal()
                        .err()
                        .println(terminal().shown("warning: " + (it.line().isPresent() ? it : it.problem())));
            }
            result("The definition is valid.", Map.of("outcome", "valid", "problems", warnings));
        }
        return Main.DONE;
    }

    /** Programs get the positions as data, and people in words. */
    private List<Diagnostic> trusted() {
        var ssh = login.ssh(terminal().environment());
        return json()
                ? files().diagnostics(ssh::check)
                : coded(ErrorCode.INVALID_DEFINITION, files().validate(ssh::check));
    }

    /** Nothing is contacted, so any address may be named. Variables and URLs give warnings, as when they are missing. */
    private List<Diagnostic> confined(Path folder) {
        var reader = DefinitionReader.confined()
                .wording(Wording.COMMAND)
                .folder(folder)
                .addresses(any -> true)
                .variables(any -> null)
                .secrets(any -> null)
                .manifests(any -> null)
                .ignore("ssh.key", "ssh.knownHosts", "ssh.config", "ssh.inventory")
                .allow("ssh.user")
                .allow(allowed);
        for (var file : paths()) {
            reader = reader.file(file);
        }
        var found = reader.validate();
        var errors = found.stream()
                .filter(it -> it.severity() == Problem.Severity.ERROR)
                .toList();
        if (!errors.isEmpty()) {
            var lines = errors.stream().map(it -> "\n  - " + it).collect(Collectors.joining());
            throw new KhaException(errors, "the definition is not valid:" + lines, null);
        }
        return found;
    }
}
