package io.kha.internal.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The folder of one execution. */
class WorkFolderTest {
    /** A connection is closed right after the answer, so its signal can come between the script's end and the removal. */
    private static final String SIGNALLED_AT_THE_END = """
            mktemp() { mkdir "$F" && echo "$F"; }
            rm() { unset -f rm; kill -s "$SIGNAL" $$; rm "$@"; }
            work
            """;

    @ParameterizedTest
    @ValueSource(strings = {"TERM", "PIPE"})
    void itGoesThoughASignalComesAsTheScriptEnds(String signal, @TempDir Path folder) throws Exception {
        var work = folder.resolve("work");
        var builder = new ProcessBuilder("/bin/sh", "-c", Script.text("base") + SIGNALLED_AT_THE_END);
        builder.environment().put("F", work.toString());
        builder.environment().put("SIGNAL", signal);
        assertEquals(143, builder.start().waitFor());
        assertFalse(Files.exists(work));
    }
}
