package io.kha.cli;

import io.kha.ErrorCode;
import io.kha.KhaException;
import io.kha.internal.util.DocumentText;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The one document of a command with {@code --json}. It is held until the end, because a command can fail after it has its result. */
final class Output {
    private final boolean json;
    private @Nullable Object document;
    private boolean printed;

    /** Looks at the words itself, because picocli stops at the first wrong one. */
    Output(String... args) {
        json = Stream.of(args)
                .takeWhile(word -> !word.equals("--"))
                .anyMatch(word -> word.matches("--json(?i)(=true)?"));
    }

    boolean isJson() {
        return json;
    }

    /** Takes results of the library, maps and lists of them, or a text that is JSON already. */
    synchronized void set(Object result) {
        document = result;
    }

    /** Keeps what the result says, such as the number of changes. */
    synchronized void fail(KhaException error) {
        if (!json) {
            return; // saves loading the writer of results
        }
        var all = error.toMap();
        if (document instanceof Map<?, ?> result) {
            result.forEach((key, value) -> all.putIfAbsent(String.valueOf(key), value));
        }
        document = all;
    }

    void print(PrintStream out) {
        print(text -> out.writeBytes(text.getBytes(StandardCharsets.UTF_8)));
    }

    /** Only the first call prints. A command has neither a result nor an error if a signal ends it. */
    synchronized void print(Consumer<String> out) {
        if (json && !printed) {
            var last =
                    document != null ? document : new KhaException(ErrorCode.INTERRUPTED, "a signal has stopped kha");
            var text = last instanceof String written ? written : DocumentText.json(last);
            printed = true;
            out.accept(text.replace("\r\n", "\n").stripTrailing() + "\n");
        }
    }
}
