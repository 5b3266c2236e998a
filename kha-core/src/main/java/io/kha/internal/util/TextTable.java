package io.kha.internal.util;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** A table of text, at most 80 columns wide: too long values lose their middle. Not thread-safe. */
public final class TextTable {
    private static final int WIDTH = 80;
    private static final int GAP = 2;
    private static final String CUT = "..";

    /** The cells of each row. A row with one cell is a note across all columns. */
    private final List<List<String>> rows = new ArrayList<>();

    private int firstCutColumn;

    /** Keeps the values of the first column whole. They must be short. */
    public TextTable keepingFirstColumn() {
        firstCutColumn = 1;
        return this;
    }

    /** Adds a row. */
    public TextTable row(String first, String second, String... more) {
        var cells = new ArrayList<>(List.of(first, second));
        cells.addAll(List.of(more));
        rows.add(cells);
        return this;
    }

    /** Adds a note about the row before. */
    public TextTable note(String text) {
        rows.add(List.of(text));
        return this;
    }

    /** Breaks a text into indented lines of at most 80 columns, between words. */
    public static String wrapped(String text) {
        var out = new StringBuilder();
        var line = new StringBuilder(" ".repeat(GAP));
        for (var word : text.split(" ")) {
            if (!line.toString().isBlank()) {
                if (line.length() + 1 + word.length() > WIDTH) {
                    out.append(line).append('\n');
                    line = new StringBuilder(" ".repeat(2 * GAP));
                } else {
                    line.append(' ');
                }
            }
            line.append(word);
        }
        return out.append(line).append('\n').toString();
    }

    private List<Integer> widths() {
        var widths = new ArrayList<Integer>();
        for (var cells : rows) {
            for (int i = 0; i < cells.size() && cells.size() > 1; i++) {
                if (widths.size() <= i) {
                    widths.add(0);
                }
                widths.set(i, Math.max(widths.get(i), cells.get(i).length()));
            }
        }
        int over = widths.stream().mapToInt(w -> w + GAP).sum() - GAP - WIDTH;
        for (; over > 0; over--) {
            var cut = widths.subList(firstCutColumn, widths.size());
            int widest = cut.indexOf(Collections.max(cut));
            cut.set(widest, cut.get(widest) - 1);
        }
        return widths;
    }

    private static String fitted(String cell, int width) {
        if (cell.length() <= width) {
            return cell;
        }
        int kept = width - CUT.length();
        return cell.substring(0, kept / 2) + CUT + cell.substring(cell.length() - (kept - kept / 2));
    }

    @Override
    public String toString() {
        var widths = widths();
        var text = new StringBuilder();
        for (var cells : rows) {
            if (cells.size() == 1) {
                text.append(wrapped(cells.getFirst()));
                continue;
            }
            var line = new StringBuilder();
            for (int i = 0; i < cells.size(); i++) {
                var cell = fitted(cells.get(i), widths.get(i));
                line.append(cell).append(" ".repeat(widths.get(i) - cell.length() + GAP));
            }
            text.append(line.toString().stripTrailing()).append('\n');
        }
        return text.toString();
    }
}
