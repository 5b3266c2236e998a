package io.kha.internal.inventory;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads the list of modules that Go writes into a program, as {@code go version -m} prints it. The program does not run. */
final class GoModules {
    static final int PIECE = 1 << 16;

    /** Longer than a module's line up to its version. */
    private static final int OVERLAP = 512;

    private GoModules() {}

    /** The release of a module that a program was built with, such as {@code 3.6.14}; empty if it names none, as Debian's builds do. */
    static Optional<String> release(InputStream program, String module) throws IOException {
        var start = "\ndep\t" + module + "\tv";
        var line = Pattern.compile(Pattern.quote(start) + "(\\d{1,4}\\.\\d{1,4}\\.\\d{1,4})[\t\n]");
        var text = "";
        for (var piece = program.readNBytes(PIECE); piece.length > 0; piece = program.readNBytes(PIECE)) {
            text = text.substring(Math.max(0, text.length() - OVERLAP))
                    + new String(piece, StandardCharsets.ISO_8859_1);
            var found = line.matcher(text);
            if (text.contains(start) && found.find()) {
                return Optional.of(found.group(1));
            }
        }
        return Optional.empty();
    }
}
