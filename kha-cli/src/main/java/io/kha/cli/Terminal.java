package io.kha.cli;

import io.kha.transport.Transport;
import java.io.BufferedReader;
import java.io.InputStream;
import java.io.PrintStream;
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
    /** A text of the library as the command shows it. */
    String shown(Object text) {
        return window.fit(text.toString());
    }
}
