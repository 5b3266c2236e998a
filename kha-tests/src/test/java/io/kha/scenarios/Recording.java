package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Lines that are kept in a file, and compared with it. */
final class Recording {
    private static final String ADVICE =
            "If that is intended, run the test with -Dkha.record=true and commit the file.";

    private Recording() {}

    /** Fails with the lines that differ; with {@code -Dkha.record=true}, writes the file instead. */
    static void check(Path file, List<String> lines) throws IOException {
        if (Boolean.getBoolean("kha.record")) {
            Files.writeString(file, String.join("\n", lines) + "\n");
            return;
        }
        assertTrue(Files.exists(file), file + " is missing. " + ADVICE);
        var recorded = Files.readAllLines(file);
        if (!recorded.equals(lines)) {
            fail(file + " differs (- recorded, + now). " + ADVICE + "\n" + String.join("\n", diff(recorded, lines)));
        }
    }

    /** The lines outside the longest common subsequence, each with its place in the file. */
    private static List<String> diff(List<String> old, List<String> now) {
        var common = new int[old.size() + 1][now.size() + 1];
        for (int o = old.size() - 1; o >= 0; o--) {
            for (int n = now.size() - 1; n >= 0; n--) {
                common[o][n] = old.get(o).equals(now.get(n))
                        ? common[o + 1][n + 1] + 1
                        : Math.max(common[o + 1][n], common[o][n + 1]);
            }
        }
        var diff = new ArrayList<String>();
        int o = 0;
        int n = 0;
        while (o < old.size() || n < now.size()) {
            if (o < old.size() && n < now.size() && old.get(o).equals(now.get(n))) {
                o++;
                n++;
            } else if (n == now.size() || (o < old.size() && common[o + 1][n] >= common[o][n + 1])) {
                diff.add((o + 1) + " - " + old.get(o));
                o++;
            } else {
                diff.add((o + 1) + " + " + now.get(n));
                n++;
            }
        }
        return diff;
    }
}
