package io.kha.internal.render;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A network, mounts and processes of its own for a script: nothing it sets or starts is left when it ends. */
public final class Namespace {
    private static final String APART = "unshare --net --uts --ipc --pid --fork --kill-child --mount-proc";

    private final Tool timeout = Tool.of("timeout");

    /** Found once. A user other than root needs a user namespace too. */
    private static final class Command {
        static final Optional<String> WORKING = Stream.of(APART, APART + " --map-root-user")
                .filter(command -> Tool.of("env").run(words(command, "true")).exit() == 0)
                .findFirst();
    }

    public Namespace() {
        assumeTrue(Command.WORKING.isPresent(), "this user may not make namespaces");
    }

    private static String[] words(String command, String... more) {
        return Stream.concat(List.of(command.split(" ")).stream(), Stream.of(more))
                .toArray(String[]::new);
    }

    /** Runs a script of bash that must succeed; its output. */
    public String run(Path folder, String script) throws IOException {
        return runFile(Files.writeString(folder.resolve("script"), "set -euo pipefail\n" + script));
    }

    String runFile(Path script) {
        return timeout.accepts(words("-v -s KILL 300 " + Command.WORKING.orElseThrow(), "bash", script.toString()));
    }
}
