package io.kha.internal.recipe.base;

import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Read;
import java.util.Optional;

/** Reads the output of commands that work on every host. A command that failed or timed out makes the answer unknown. */
public final class CommandOutput {
    private CommandOutput() {}

    /**
     * The output of a command.
     *
     * @throws UnknownRead when the command failed
     */
    public static String of(Seen seen, Read.Command command) {
        var answer = seen.get(command);
        if (!answer.ok()) {
            throw unknown(seen, command);
        }
        return answer.out();
    }

    /**
     * The answer of a command that may fail.
     *
     * @throws UnknownRead when the command timed out
     */
    public static CommandAnswer inTime(Seen seen, Read.Command command) {
        var answer = seen.get(command);
        if (answer.exit() == CommandAnswer.NO_TIME) {
            throw unknown(seen, command);
        }
        return answer;
    }

    /**
     * Why a probe has told nothing; empty if it has run to its end. Shells and Docker end with 125 to 127 if they cannot start a program,
     * and above 128 after a signal. Go's runtime and dash end with 2 when they get no memory or no process.
     */
    public static Optional<String> whyUnanswered(CommandAnswer probe) {
        int exit = probe.exit();
        if (exit > 128) {
            return Optional.of("the probe timed out or was killed");
        }
        return exit == 2 || (exit >= 125 && exit < 128)
                ? Optional.of("the probe could not be run (exit status " + exit + ")")
                : Optional.empty();
    }

    /** The exception for a command without a usable answer. */
    public static UnknownRead unknown(Seen seen, Read.Command command) {
        var words = seen.get(command).exit() == CommandAnswer.NO_TIME
                ? "it did not end within " + command.timeout().toSeconds() + " s"
                : "";
        return new UnknownRead(seen.host(), command, UnknownRead.Why.UNANSWERED, words);
    }
}
