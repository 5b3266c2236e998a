package io.kha.cli;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Makes docs/reference/commands.md from picocli's model. */
final class CommandsPage {
    /** An option of so many commands is described once. */
    private static final int COMMON = 6;

    private final Map<String, CommandSpec> commands = new LinkedHashMap<>();
    private final Map<String, Integer> uses = new LinkedHashMap<>();

    CommandsPage(CommandLine kha) {
        kha.getHelp().subcommands().forEach((name, help) -> commands.put(name, help.commandSpec()));
        commands.values().stream()
                .flatMap(CommandsPage::options)
                .forEach(option -> uses.merge(row(option), 1, Integer::sum));
    }

    String text() {
        var page = new StringBuilder("""
                # Commands and options

                `kha COMMAND --help` prints the same for one command, and `kha --version` the version. \
                [The command](command.md) explains exit codes and output.
                """);
        var overview = new ArrayList<String>();
        commands.forEach((name, command) -> overview.add(Markdown.row(
                "[`" + name + "`](#kha-" + name + ")",
                Markdown.escaped(joined(command.usageMessage().description()[0])))));
        page.append(Markdown.table(overview, "command", "what it does"))
                .append("\n## Common options\n\nEach command below names those that it accepts.\n")
                .append(table(uses.keySet().stream().filter(this::isCommon)));
        commands.forEach((name, command) -> page.append(section(name, command)));
        return page.toString();
    }

    private String section(String name, CommandSpec command) {
        var own = Stream.<ArgSpec>concat(command.positionalParameters().stream(), options(command))
                .map(CommandsPage::row)
                .filter(row -> !isCommon(row));
        var common = options(command)
                .filter(option -> isCommon(row(option)))
                .map(option -> "`" + option.longestName() + "`")
                .toList();
        return "\n## kha " + name + "\n\n"
                + Markdown.escaped(joined(command.usageMessage().description())) + "\n"
                + footer(command)
                + table(own)
                + (common.isEmpty() ? "" : "\n[Common options](#common-options): " + String.join(", ", common) + ".\n");
    }

    /** The indented lines of a footer are examples. */
    private static String footer(CommandSpec command) {
        var lines = String.join("\n", command.usageMessage().footer())
                .formatted()
                .lines()
                .filter(line -> !line.matches("(Examples?:)?"))
                .collect(Collectors.partitioningBy(line -> line.startsWith(" "), Collectors.joining("\n")));
        var examples = lines.get(true).stripIndent().replaceAll("(\\S {2,})(?=\\w)", "$1# ");
        return "\n```sh\n" + examples + "\n```\n"
                + (lines.get(false).isEmpty() ? "" : "\n" + Markdown.escaped(lines.get(false)) + "\n");
    }

    private boolean isCommon(String row) {
        return uses.getOrDefault(row, 0) >= COMMON;
    }

    private static Stream<OptionSpec> options(CommandSpec command) {
        return command.options().stream().filter(it -> !it.hidden() && !it.usageHelp() && !it.versionHelp());
    }

    private static String table(Stream<String> rows) {
        return Markdown.table(rows.toList(), "argument", "meaning", "default");
    }

    private static String row(ArgSpec argument) {
        var value = argument.arity().max() == 0
                ? ""
                : argument.paramLabel() + (argument.splitRegex().isEmpty() ? "" : ",..");
        var typed = argument instanceof OptionSpec option
                ? (String.join("`, `", option.names()) + " " + value).strip()
                : value;
        var described = Markdown.Described.of(typed, joined(argument.description()));
        return Markdown.row(
                "`" + typed + "`" + (argument.isMultiValue() ? " (repeatable)" : ""),
                described.meaning(),
                argument.required() && argument.group() == null ? "*required*" : described.byDefault());
    }

    private static String joined(String... lines) {
        return String.join(" ", lines).replace("%n", " ").replace("%%", "%").strip();
    }
}
