package io.kha.internal.document;

import java.util.List;
import java.util.Map;

/** Rows and bars of a page's time line, as its template takes them. */
public final class Bar {
    public static final int ROW = 28;
    public static final int LINES = 4; // of names above the rows
    public static final int TOP = 12 + 13 * LINES;
    private static final int TALL = ROW - 6;
    public static final double LETTER = 6.6; // the width of one, on average

    private Bar() {}

    /** A row with bars. */
    public static Map<String, ?> row(String name, int y, int height, List<Map<String, ?>> bars) {
        return Map.of("name", name, "y", y, "height", height, "bars", bars);
    }

    /** The row of this number, of usual height. */
    public static Map<String, ?> row(String name, int number, List<Map<String, ?>> bars) {
        return row(name, TOP + number * ROW, TALL, bars);
    }

    /** A bar as tall as its row, with its name where there is room. */
    public static Map<String, ?> named(String kind, double x, double width, String name, String title) {
        return Map.of(
                "kind",
                kind,
                "x",
                x,
                "width",
                width,
                "height",
                TALL,
                "round",
                Math.min(3, width / 2),
                "title",
                title,
                "text",
                width > LETTER * name.length() + 8 ? name : "");
    }

    /** A bar of any height, which stands on the floor of its row. */
    public static Map<String, ?> plain(String kind, double x, double height, String title) {
        return Map.of("kind", kind, "x", x, "width", 1, "height", height, "round", 0, "title", title, "text", "");
    }

    /** A moment. */
    public static Map<String, ?> mark(double x, String title) {
        return Map.of("kind", "bad", "x", x - 1, "width", 3, "height", ROW, "round", 0, "title", title, "text", "");
    }

    /** An entry of the legend. */
    public static Map<String, ?> key(String kind, String text) {
        return Map.of("kind", kind, "text", text);
    }
}
