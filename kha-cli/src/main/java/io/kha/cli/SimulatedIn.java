package io.kha.cli;

import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The folder that keeps simulated hosts. */
final class SimulatedIn {
    @Option(
            names = "--simulated-in",
            paramLabel = "DIR",
            description =
                    "Use simulated hosts that are saved in this directory between commands. Default: $KHA_SIMULATED.")
    private @Nullable Path given;

    boolean isGiven() {
        return given != null;
    }

    /** For messages, since the user may have forgotten the variable. */
    String reminder() {
        return isGiven() ? "" : " (KHA_SIMULATED)";
    }

    /** Empty for real hosts. */
    Optional<Path> folder(Terminal terminal) {
        return Optional.ofNullable(given)
                .or(() -> Optional.ofNullable(terminal.environment().get("KHA_SIMULATED"))
                        .filter(name -> !name.isEmpty())
                        .map(Main::path));
    }
}
