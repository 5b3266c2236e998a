package io.kha.cli;

import io.kha.internal.document.ProblemLayout;
import java.io.Console;
import java.util.Optional;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Breaks long lines between words, where a terminal would break them anywhere. */
record Window(int columns) {
    /** For files and pipes, whose readers search for whole lines. */
    static final Window NONE = new Window(Integer.MAX_VALUE);

    /** Longer lines are hard to read, however wide the terminal is. */
    private static final int WIDEST = 100;

    /** The window of this process. */
    static Window open() {
        return Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent()
                ? new Window(new UsageMessageSpec().autoWidth(true).width())
                : NONE;
    }

    String fit(String text) {
        return equals(NONE) ? text : ProblemLayout.wrapped(text, Math.min(columns, WIDEST));
    }
}
