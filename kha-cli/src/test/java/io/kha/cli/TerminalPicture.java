package io.kha.cli;

import java.util.ArrayList;
import java.util.List;

/** Draws a command and the beginning of its output as SVG. */
final class TerminalPicture {
    static final int COLUMNS = 90;
    private static final int ROWS = 14;
    private static final int LINE = 20;

    private TerminalPicture() {}

    static String of(String command, List<String> whole) {
        var output = new ArrayList<>(whole.subList(0, Math.min(whole.size(), ROWS)));
        if (whole.size() > ROWS) {
            output.add("  ...");
        }
        var lines = new StringBuilder(line(0, "#7ee787", "$ " + command));
        for (int i = 0; i < output.size(); i++) {
            lines.append(line(i + 1, "#e6edf3", output.get(i)));
        }
        return """
                <svg xmlns="http://www.w3.org/2000/svg" width="800" height="%1$s" viewBox="0 0 800 %1$s" role="img">
                <title>The output of %2$s</title>
                <rect width="800" height="%1$s" rx="8" fill="#161b22"/>
                <g fill="#484f58"><circle cx="26" cy="20" r="6"/><circle cx="46" cy="20" r="6"/><circle cx="66" cy="20" r="6"/></g>
                <g font-family="Menlo, Consolas, 'DejaVu Sans Mono', monospace" font-size="14">
                %3$s</g>
                </svg>
                """.formatted((output.size() + 4) * LINE, command, lines);
    }

    private static String line(int index, String color, String text) {
        return "<text x=\"20\" y=\"%s\" fill=\"%s\" xml:space=\"preserve\">%s</text>\n"
                .formatted((index + 3) * LINE, color, text.replace("&", "&amp;").replace("<", "&lt;"));
    }
}
