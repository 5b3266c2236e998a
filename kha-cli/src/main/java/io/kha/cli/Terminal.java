package io.kha.cli;

import io.kha.ErrorCode;
import io.kha.KhaException;
import io.kha.transport.Transport;
import java.io.BufferedReader;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.BiFunction;

/**
 * What a command has of the world around it.
 *
 * @param bytes the same input as {@code in}, for a backup
 * @param hosts gives the way to real hosts, for the options and the environment
 */
record Terminal(
        BufferedReader in,
        InputStream bytes,
        PrintStream out,
        PrintStream err,
        Window window,
        Map<String, String> environment,
        BiFunction<Login, Map<String, String>, ? extends Transport> hosts) {
    /** Prints what the user will keep as a file: in UTF-8 whatever the locale, and whole or with an error. */
    void printFile(String text) {
        out.writeBytes(text.getBytes(StandardCharsets.UTF_8));
        if (out.checkError()) {
            throw new KhaException(
                    ErrorCode.LOCAL_IO, "standard output did not take all of the text: discard what has arrived");
        }
    }

    /** A text of the library as the command shows it. */
    String shown(Object text) {
        return window.fit(text.toString());
    }
}
