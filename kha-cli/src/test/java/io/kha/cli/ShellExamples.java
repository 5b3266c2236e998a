package io.kha.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import picocli.CommandLine;

/** Parses the commands of the manual. It runs none of them. */
final class ShellExamples {
    private static final Pattern PROGRAM = Pattern.compile(
            "(kha|mvn|java|git|kubectl|kubeadm|helm|ctr|crictl|etcdctl|curl|openssl|ssh|scp|sudo|apt|apt-get|tar|rclone"
                    + "|terraform|tofu|systemctl|journalctl|source|export|alias|cd|cp|mv|rm|mkdir) |\\./|bin/|[A-Z_]+=");
    private static final Pattern TOKEN = Pattern.compile(
            "#.*|[$<]\\(|\\d?[<>]+ *&?[^\\s|;()]+|[|&;()]|(?:'[^']*'|\"[^\"]*\"|\\$\\((?!kha )[^)]*\\)|[^\\s|&;()<>])++");
    private static final Pattern PLACEHOLDER = Pattern.compile("[A-Z][A-Z_:,.-]*|\\$.*");

    private final CommandLine kha = Terminals.commandLine();
    private final List<String> proofParts;

    ShellExamples() throws IOException {
        // Otherwise a missing value, which a sentence may leave out, would hide a wrong option.
        kha.getSubcommands().values().forEach(it -> it.getCommandSpec().parser().collectErrors(true));
        proofParts = Pattern.compile("(?m)^ +\"\\$1\" (\\S+) \\d")
                .matcher(Files.readString(Path.of("../kha-tests/proof/parts.sh")))
                .results()
                .map(part -> part.group(1))
                .toList();
    }

    /** Reports each problem with its line. */
    void check(Example example, BiConsumer<Integer, String> problems) throws IOException {
        boolean inline = example.mark().equals(Example.INLINE);
        boolean console =
                example.mark().equals("console") || example.beginning().startsWith("$ ");
        var script = new StringBuilder();
        int number = example.line();
        for (var line : example.text().split("(?<!\\\\)\n")) {
            var typed = !console ? line : line.startsWith("$ ") ? line.substring(2) : "";
            script.append(typed).append('\n');
            for (var words : commands(typed.replace("\\\n", " "))) {
                for (var problem : problems(words.getFirst(), words.subList(1, words.size()), inline)) {
                    problems.accept(number, String.join(" ", words) + ": " + problem);
                }
            }
            number += line.split("\n", -1).length;
        }
        if (!inline
                && (console
                        || example.mark().equals("sh")
                        || PROGRAM.matcher(example.beginning()).lookingAt())) {
            var bash = new ProcessBuilder("bash", "-n", "-c", script.toString())
                    .redirectErrorStream(true)
                    .start();
            var said = new String(bash.getInputStream().readAllBytes(), UTF_8);
            if (bash.onExit().join().exitValue() != 0) {
                problems.accept(example.line(), said.strip());
            }
        }
    }

    /** The words of each command of a line, from its program on, without redirections. */
    private static List<List<String>> commands(String line) {
        var commands = new ArrayList<List<String>>();
        var words = new ArrayList<String>();
        commands.add(words);
        for (var tokens = TOKEN.matcher(line); tokens.find(); ) {
            var token = tokens.group();
            if (token.matches("[$<]\\(|[|&;()]")) {
                words = new ArrayList<>();
                commands.add(words);
            } else if (!token.matches("#.*|\\d?[<>].*|\\.\\.\\.?")
                    && !(words.isEmpty()
                            && token.matches(
                                    "\\w+=.*|sudo|env|time|exec|if|then|else|do|while|until|[!{-]|run:|script:"))) {
                words.add(token.replaceAll("['\"]|^\\[|]$", ""));
            }
        }
        commands.removeIf(List::isEmpty);
        return commands;
    }

    private List<String> problems(String program, List<String> arguments, boolean inline) {
        if (program.matches("(\\./)?bin/[\\w.-]+") && Files.notExists(Path.of("..", program))) {
            return List.of("there is no such script");
        }
        if (program.endsWith("bin/proof")) {
            return arguments.stream()
                    .filter(part -> !proofParts.contains(part)
                            && !part.matches("--list|--mark|--stalest|\\d+|release-check")
                            && !isPlaceholder(part))
                    .map(part -> "there is no part " + part)
                    .toList();
        }
        return program.matches("(.*bin/|\\./)?kha") && !arguments.isEmpty() ? parsed(arguments, inline) : List.of();
    }

    private List<String> parsed(List<String> arguments, boolean inline) {
        var problems = new ArrayList<String>();
        try {
            var words = arguments.stream().map(word -> word.equals("COMMAND") ? "plan" : word);
            for (var result = kha.parseArgs(Guesses.asOptions(words.toArray(String[]::new)));
                    result != null;
                    result = result.subcommand()) {
                result.unmatched().forEach(word -> problems.add("kha does not take " + word));
                result.errors().stream()
                        .filter(e -> !(inline && e instanceof CommandLine.MissingParameterException))
                        .filter(e -> !(e instanceof CommandLine.ParameterException it && isPlaceholder(it.getValue())))
                        .forEach(e -> problems.add(e.getMessage()));
            }
        } catch (CommandLine.ParameterException e) {
            problems.add(e.getMessage());
        }
        return problems.stream().limit(1).toList();
    }

    private static boolean isPlaceholder(String word) {
        return word != null && PLACEHOLDER.matcher(word).matches();
    }
}
