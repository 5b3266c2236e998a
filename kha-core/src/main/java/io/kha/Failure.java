package io.kha;

import io.kha.internal.util.Shown;
import io.kha.transport.CommandAnswer;

/**
 * Why a step failed. Control characters in the texts are escaped, except line feeds and tabs in {@code said}.
 *
 * @param host the name of the host
 * @param step the id of the step
 * @param operation the operation that failed, without secrets; empty if the step failed while reading
 * @param exit the exit status of the operation, or -1 if there is none
 * @param said the last lines of the host's output, without secrets
 * @param remedy what to do next
 */
public record Failure(String host, String step, String operation, int exit, String said, String remedy) {
    public Failure {
        host = Shown.visible(host);
        step = Shown.visible(step);
        operation = Shown.visible(operation);
        said = Shown.lines(said);
        remedy = Shown.visible(remedy);
    }

    /** Returns all of this as text for a person, in several lines. */
    public String message() {
        var text = new StringBuilder(step + " failed on " + host);
        if (!operation.isEmpty()) {
            text.append(": ").append(operation);
        }
        if (exit >= 0) {
            text.append(" (exit status ")
                    .append(exit)
                    .append(exit == CommandAnswer.NO_TIME ? ": timed out or killed)" : ")");
        }
        said.strip().lines().forEach(line -> text.append("\n    ").append(line));
        return text.append("\n  what to do: ").append(remedy).toString();
    }

    /** Returns the {@link #message()}. */
    @Override
    public String toString() {
        return message();
    }
}
