package io.kha.cli;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Explains commands and options of other tools, from the resource {@code guesses.txt}. */
final class Guesses {
    private Guesses() {}

    /** Turns {@code help [COMMAND]} and {@code version} into the options of these names. */
    static String[] asOptions(String... args) {
        if (args.length == 2 && args[0].equals("help") && table().containsKey(args[1])) {
            return new String[] {args[1]};
        }
        return args.length > 0 && args[0].matches("help|version")
                ? Stream.concat(Stream.of(args).skip(1), Stream.of("--" + args[0]))
                        .toArray(String[]::new)
                : args;
    }

    /** Refuses Terraform's options that would pass as a short option with a value: {@code -out=x} would write the file {@code ut=x}. */
    static void refuseLookalikes(CommandLine kha) {
        kha.getCommandSpec().preprocessor((args, _, _, _) -> {
            for (var word : args) {
                if (word.matches("-(out|input|force|upgrade)(=.*)?") && !args.contains("--")) {
                    throw new CommandLine.ParameterException(kha, "Unknown option: '" + word + "'");
                }
            }
            return false;
        });
    }

    /** Returns what kha lacks and, on a second line, what to do instead. Empty if the refused arguments are no known guess. */
    static Optional<String> answer(CommandLine refusing, String... args) {
        var table = table();
        var kha = refusing.getCommandSpec().root();
        var command = kha.subcommands().get(args[0]);
        if (args.length > 1 && !args[1].startsWith("-") && table.containsKey(args[0] + ":" + args[1])) {
            return said("kha has no command " + args[0] + " " + args[1], table, args[0] + ":" + args[1]);
        }
        if (command == null && !args[0].startsWith("-")) {
            return said("kha has no command " + args[0], table, args[0]);
        }
        var spec = command == null ? kha : command.getCommandSpec();
        return Stream.of(args)
                .map(word -> word.replaceFirst("=.*", ""))
                .filter(word -> word.startsWith("-") && !spec.optionsMap().containsKey(word))
                .flatMap(word -> option(word, spec, table).stream())
                .findFirst();
    }

    /** Explains a word that is neither an option nor a command. picocli gives only its index. */
    static Optional<String> extraArgument(CommandLine.ParameterException e) {
        var command = e.getCommandLine().getCommandSpec();
        if (!(e instanceof CommandLine.UnmatchedArgumentException extra) || extra.isUnknownOption()) {
            return Optional.empty();
        }
        return extra.getUnmatched().stream().findFirst().map(word -> {
            var fact = command.parent() == null
                    ? "kha has no command '" + word + "'"
                    : command.qualifiedName() + " does not take the argument '" + word + "'";
            return word.matches("(?i).*\\.(ya?ml|json)") && command.optionsMap().containsKey("--file")
                    ? fact + ". If that is the definition, write `--file " + word + "`"
                    : fact;
        });
    }

    private static Optional<String> option(String word, CommandSpec command, Map<String, String> table) {
        var name = word.matches("-[^-].+") ? "-" + word : word;
        var fact = command.qualifiedName() + " has no option " + word;
        return command.optionsMap().containsKey(name)
                ? Optional.of(fact + ".\nWrite it with two dashes: `" + name + "`.")
                : said(fact, table, command.name() + ":" + name).or(() -> said(fact, table, name));
    }

    private static Optional<String> said(String fact, Map<String, String> table, String word) {
        return Optional.ofNullable(table.get(word)).map(advice -> fact + ".\n" + advice.replaceAll("[<>]", "`"));
    }

    /** Returns the advice for each word. */
    static Map<String, String> table() {
        var table = new HashMap<String, String>();
        var advice = "";
        for (var line : lines()) {
            if (line.startsWith(" ")) {
                for (var word : line.strip().split(" ", -1)) {
                    table.put(word, advice);
                }
            } else {
                advice = line;
            }
        }
        return table;
    }

    private static List<String> lines() {
        try (var in = Objects.requireNonNull(Guesses.class.getResourceAsStream("guesses.txt"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
