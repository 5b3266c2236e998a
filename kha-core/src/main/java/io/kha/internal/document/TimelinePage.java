package io.kha.internal.document;

import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.TextTemplate;
import java.util.List;
import java.util.Map;
import tools.jackson.core.type.TypeReference;

/**
 * An HTML page with a chart over time and a table, as the template takes it. Coordinates are those of the chart's SVG.
 *
 * @param limits sentences on what the verdict does not say
 * @param head the headings of the table's columns
 */
public record TimelinePage(
        String title,
        boolean passed,
        String verdict,
        List<String> limits,
        String facts,
        List<String> problems,
        List<Band> bands,
        List<TimeAxis.Mark> marks,
        List<Row> rows,
        List<Arrow> arrows,
        List<LegendEntry> legend,
        List<String> head,
        List<Line> lines) {
    /** How many lines the names of bands have above the rows. */
    public static final int NAME_LINES = 4;

    /** The average width of a letter. */
    public static final double LETTER = 6.6;

    private static final TextTemplate PAGE = new TextTemplate(TimelinePage.class, "timeline.html");
    private static final int TOP = 12 + 13 * NAME_LINES;
    private static final int ROW = 28;
    private static final int BAR = ROW - 6;
    private static final int FEWEST_LETTERS = 10;

    /** A stretch of time behind all rows, with its name above them at {@code left} and {@code y}. */
    public record Band(double x, double width, String text, double left, int y, boolean shaded) {}

    public record Row(String name, int y, int height, List<Bar> bars) {
        public static Row of(String name, int number, List<Bar> bars) {
            return new Row(name, top(number), BAR, bars);
        }

        public static int top(int number) {
            return TOP + number * ROW;
        }

        public static int middle(int number) {
            return top(number) + BAR / 2;
        }
    }

    /** A bar, which stands on the floor of its row. Its kind is a CSS class. */
    public record Bar(String kind, double x, double width, double height, double round, String title, String text) {
        /** A bar as tall as its row, with as many words of its name as fit. */
        public static Bar named(String kind, double x, double width, String name, String title) {
            int room = (int) ((width - 8) / LETTER);
            int space = name.lastIndexOf(' ', room - 2);
            var text = name.length() <= room ? name : space < FEWEST_LETTERS ? "" : name.substring(0, space) + " …";
            return new Bar(kind, x, width, BAR, Math.min(3, width / 2), title, text);
        }

        public static Bar moment(double x, String title) {
            return new Bar("stop", x - 1, 3, ROW, 0, title, "");
        }
    }

    public record Arrow(double x1, int y1, double x2, int y2) {}

    public record LegendEntry(String kind, String text) {}

    /** A line of the table, with a problem to show below it; that may be empty. */
    public record Line(List<String> cells, String problem) {}

    public String html() {
        Map<String, Object> values = JsonTrees.JSON.convertValue(this, new TypeReference<>() {});
        values.put("floor", TOP - 6);
        values.put("height", rows.getLast().y() + rows.getLast().height() + 22);
        return PAGE.with(values);
    }
}
