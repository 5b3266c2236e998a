package io.kha.cli;

import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "validate",
        description = "Checks the definition and its files, without hosts, network or secrets.",
        footer = {"%nExamples:", "  kha validate", "  kha validate -f base.yaml -f prod.yaml --print"})
final class Validate extends Subcommand {
    @Option(
            names = "--print",
            description = "Print all files as one definition, without secrets, instead of the warnings.")
    private boolean print;

    @Mixin
    private Login login = new Login();

    @Override
    public Integer call() {
        if (print) {
            var text = files().toYaml();
            printFile(text, Map.of("definition", text));
        } else {
            var warnings = files().validate(login.ssh(terminal().environment())::check);
            warnings.forEach(warning -> terminal().err().println(terminal().shown("warning: " + warning)));
            result("The definition is valid.", Map.of("outcome", "valid", "problems", warnings));
        }
        return Main.DONE;
    }
}
