package io.kha.internal.engine;

/**
 * What logs say of a failed operation.
 *
 * @param text lines that are not masked yet
 * @param sure whether they show a program that has failed, and not only errors
 * @param running the unit of a command that goes on without kha; empty if there is none
 */
record Cause(String text, boolean sure, String running) {
    static final Cause NONE = new Cause("", false, "");

    private static final int LINES = 5;

    /** The output of the operation, then this. Before a sure cause only the end of the output stays, so that it does not bury the cause. */
    String after(String output) {
        if (text.isEmpty() || output.isBlank()) {
            return text.isEmpty() ? output : text;
        }
        var lines = output.stripTrailing().lines().toList();
        return String.join("\n", lines.subList(sure ? Math.max(0, lines.size() - LINES) : 0, lines.size())) + "\n"
                + text;
    }

    Cause and(Cause other) {
        return new Cause(text + other.text, sure || other.sure, running + other.running);
    }
}
