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

    Cause and(Cause other) {
        return new Cause(text + other.text, sure || other.sure, running + other.running);
    }
}
