package io.kha.internal.definition;

/**
 * What to write in place of a value that cannot be read.
 *
 * @param text the value in YAML, or words for a person if it is not exact
 * @param exact false if the author has to choose among values, or to fill one in
 */
record Correction(String text, boolean exact) {
    static final Correction ANY_FILE = choice("{file: PATH}");

    static Correction of(String yaml) {
        return new Correction(yaml, true);
    }

    static Correction choice(String words) {
        return new Correction(words, false);
    }
}
