package io.kha.internal.render;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;

/** Lines of kha in a file that others write too, between two marker lines. All other lines stay unchanged. */
final class KhaBlock {
    private static final String BEGIN = "# BEGIN kha: these lines are kha's";
    private static final String END = "# END kha";

    private final List<String> others = new ArrayList<>();
    private final List<String> own = new ArrayList<>();
    private int place = -1;

    private KhaBlock(String text) {
        var lines = text.split("\n", -1);
        for (int i = 0; i < lines.length; i++) {
            if (isMark(lines[i], BEGIN)) {
                place = place < 0 ? others.size() : place;
                int end = endOfBlock(lines, i);
                if (end > i) { // without an END line the following lines may belong to others
                    own.addAll(List.of(lines).subList(i + 1, end));
                    i = end;
                }
            } else if (!isMark(lines[i], END)) {
                others.add(lines[i]);
            }
        }
        if (!others.isEmpty() && others.getLast().isEmpty()) {
            others.removeLast();
        }
    }

    /** Reads a file's text. */
    static KhaBlock in(String text) {
        return new KhaBlock(text);
    }

    /** Whether a file's text has a block. */
    static boolean isIn(String text) {
        return text.contains(BEGIN);
    }

    /** The lines in kha's block. */
    List<String> own() {
        return own;
    }

    /** The lines that are not kha's. */
    List<String> others() {
        return others;
    }

    /**
     * Returns the text with these lines in kha's block. A second call with the result changes nothing.
     *
     * @param first the place of a new block among the lines of others
     */
    String with(List<String> lines, ToIntFunction<List<String>> first) {
        var all = new ArrayList<>(others);
        if (!lines.isEmpty()) {
            var block = new ArrayList<>(lines);
            block.addFirst(BEGIN);
            block.add(END);
            all.addAll(place < 0 ? first.applyAsInt(others) : Math.min(place, others.size()), block);
        }
        return all.isEmpty() ? "" : String.join("\n", all) + "\n";
    }

    private static int endOfBlock(String[] lines, int begin) {
        for (int i = begin + 1; i < lines.length && !isMark(lines[i], BEGIN); i++) {
            if (isMark(lines[i], END)) {
                return i;
            }
        }
        return -1;
    }

    private static boolean isMark(String line, String mark) {
        return line.strip().equals(mark);
    }
}
