package io.kha.cli;

import java.util.Optional;
import java.util.stream.Stream;

/** Words that are commands in other tools. */
final class Guesses {
    private Guesses() {}

    /** Takes {@code help [COMMAND]} and {@code version} for the options of these names. */
    static String[] asOptions(String... args) {
        if (args.length == 2 && args[0].equals("help") && answer(args[1]).isPresent()) {
            return new String[] {args[1]};
        }
        return args.length > 0 && args[0].matches("help|version")
                ? Stream.concat(Stream.of(args).skip(1), Stream.of("--" + args[0]))
                        .toArray(String[]::new)
                : args;
    }

    /** How kha does what a word asks for. */
    static Optional<String> answer(String word) {
        var way =
                switch (word) {
                    case "upgrade", "update" ->
                        "Change the version after `kubernetes:` in the definition, then run kha apply.";
                    case "create", "install", "build", "deploy", "up" ->
                        "kha init writes a definition, and kha apply builds it.";
                    case "add", "join", "scale" ->
                        "Add the host to `workers` or `masters` in the definition, then run kha apply.";
                    case "remove", "delete", "destroy", "uninstall", "down" ->
                        "To remove a host, move it to `leaving` in the definition, then run kha apply. kha reset --cluster destroys the cluster.";
                    case "diff" -> "kha plan --diff shows every change.";
                    case "get", "list", "nodes", "info" ->
                        "kha status shows the nodes, and kha kubeconfig FILE lets kubectl in.";
                    case "log", "logs" ->
                        "kha diagnose FILE collects the hosts' logs, and --verbose shows what a command does.";
                    default -> null;
                };
        return Optional.ofNullable(way).map(text -> "kha has no command " + word + ". " + text);
    }
}
