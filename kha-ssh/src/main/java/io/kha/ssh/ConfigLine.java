package io.kha.ssh;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A line of OpenSSH's configuration for clients, see ssh_config(5).
 *
 * @param place the file and the number of the line
 * @param typed the keyword as it was typed
 * @param included for {@code Include}, the lines of each file that it names
 */
record ConfigLine(String place, String typed, List<String> words, List<List<ConfigLine>> included) {
    private static final Pattern LINE = Pattern.compile("(?s)([^\\s=]+)\\s*=?\\s*(.*)");

    /** OpenSSH's own limit. */
    private static final int DEEPEST = 16;

    /** The keyword in lower case. */
    String keyword() {
        return typed.toLowerCase(Locale.ROOT);
    }

    String value() {
        return words.get(0);
    }

    IllegalArgumentException refused(String why) {
        return new IllegalArgumentException(place + ": " + why);
    }

    /** @throws IllegalArgumentException if a file cannot be read, or has a malformed line */
    static List<ConfigLine> read(Path file) {
        return read(file, 0);
    }

    private static List<ConfigLine> read(Path file, int depth) {
        var lines = new ArrayList<ConfigLine>();
        int number = 0;
        for (var text : text(file).lines().map(String::strip).toList()) {
            var place = file + ", line " + ++number;
            if (text.isEmpty() || text.startsWith("#")) {
                continue;
            }
            var parts = LINE.matcher(text);
            var words = parts.matches() ? words(parts.group(2)) : List.<String>of();
            if (words.isEmpty()) {
                throw new IllegalArgumentException(
                        place + ": a keyword and its value were expected, with all quotes closed");
            }
            var included = new ArrayList<List<ConfigLine>>();
            if (parts.group(1).equalsIgnoreCase("include")) {
                if (depth == DEEPEST) {
                    throw new IllegalArgumentException(place + ": the files include each other in a circle");
                }
                words.forEach(word -> files(Settings.expand(Path.of("~/.ssh")).resolve(Settings.expand(Path.of(word))))
                        .forEach(other -> included.add(read(other, depth + 1))));
            }
            lines.add(new ConfigLine(place, parts.group(1), words, included));
        }
        return lines;
    }

    private static String text(Path file) {
        try {
            var saved = SavedText.read(file, 16);
            return StandardCharsets.ISO_8859_1.newEncoder().canEncode(saved)
                    ? new String(saved.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8)
                    : saved;
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "the SSH configuration " + file
                            + (e instanceof NoSuchFileException ? " does not exist" : " cannot be read: " + e),
                    e);
        }
    }

    /** The files that an absolute path with wildcards stands for, in the order of their names. */
    private static List<Path> files(Path pattern) {
        var found = List.of(pattern.getRoot());
        for (var part : pattern) {
            found = found.stream()
                    .flatMap(folder -> within(folder, part.toString()).stream().sorted())
                    .toList();
        }
        return found.stream().filter(Files::isRegularFile).toList();
    }

    private static List<Path> within(Path folder, String name) {
        if (!name.matches(".*[*?\\[].*") || !Files.isDirectory(folder)) {
            return List.of(folder.resolve(name));
        }
        var found = new ArrayList<Path>();
        try (var entries = Files.newDirectoryStream(folder, name)) {
            entries.forEach(found::add);
        } catch (IOException e) {
            throw new IllegalArgumentException("the folder " + folder + " cannot be read: " + e, e);
        }
        found.removeIf(
                path -> !name.startsWith(".") && path.getFileName().toString().startsWith("."));
        return found;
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
