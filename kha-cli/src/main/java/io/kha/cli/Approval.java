package io.kha.cli;

import io.kha.KhaException;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Asks before anything changes. What destroys wants the cluster's name, so that a wrong file or a habit does not approve it. */
final class Approval {
    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask, unless something is destroyed.")
    private boolean yes;

    @Option(names = "--confirm", paramLabel = "CLUSTER", description = "Do not ask at all. Takes the cluster's name.")
    private @Nullable String name;

    /** @throws KhaException without the approval */
    void require(Terminal terminal, String cluster, boolean destroys) throws IOException {
        if (name != null && !name.equals(cluster)) {
            throw new KhaException("Nothing was changed: --confirm names " + name + ", but the definition is that of "
                    + cluster + ".");
        }
        if (name != null || (yes && !destroys)) {
            return;
        }
        terminal.err()
                .print(
                        destroys
                                ? "\nThis destroys what is listed above. Type the cluster's name, " + cluster
                                        + ", to go on: "
                                : "\nType yes to go on: ");
        terminal.err().flush();
        var answer = terminal.in().readLine();
        if (answer == null) {
            throw new KhaException("\nNothing was changed, because nobody answered. To go on without a question, add "
                    + (destroys ? "--confirm " + cluster : "--yes") + ".");
        }
        if (!answer.strip().equals(destroys ? cluster : "yes")) {
            throw new KhaException("Nothing was changed.");
        }
    }
}
