package io.kha.ssh;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A line of OpenSSH's configuration for clients, see ssh_config(5).
 *
 * @param place the file and the number of the line
 * @param typed the keyword as it was typed
 * @param included for {@code Include}, the lines of each file that it names
 */
record ConfigLine(String place, String typed, List<String> words, List<List<ConfigLine>> included) {
    /** The keyword in lower case. */
    String keyword() {
        return typed.toLowerCase(Locale.ROOT);
    }

    String value() {
        return words.getFirst();
    }

    IllegalArgumentException refused(String why) {
        return new IllegalArgumentException(place + ": " + why);
    }

    /** @throws IllegalArgumentException if a file cannot be read, or has a malformed line */
    static List<ConfigLine> read(Path file) {
        return new ConfigReader().read(file, 0);
    }

    /** Splits as OpenSSH does from 8.7 on. Empty if a quote stays open. */
    static List<String> words(String text) {
        var words = new ArrayList<String>();
        var word = new StringBuilder();
        boolean begun = false;
        char quote = 0;
        for (int i = 0; i < text.length() && (begun || text.charAt(i) != '#'); i++) {
            char c = text.charAt(i);
            if (quote == 0 && (c == ' ' || c == '\t')) {
                if (begun) {
                    words.add(word.toString());
                }
                word.setLength(0);
                begun = false;
                continue;
            }
            begun = true;
            if (c == '\\'
                    && i + 1 < text.length()
                    && (quote == 0 ? "'\"\\ " : "'\"\\").indexOf(text.charAt(i + 1)) >= 0) {
                word.append(text.charAt(++i));
            } else if (quote == 0 ? c == '"' || c == '\'' : c == quote) {
                quote = quote == 0 ? c : 0;
            } else {
                word.append(c);
            }
        }
        if (begun) {
            words.add(word.toString());
        }
        return quote == 0 ? words : List.of();
    }
}
