package io.kha.internal.definition;

import org.jspecify.annotations.Nullable;

/**
 * A line and column of a document, both counted from 1.
 *
 * @param layer the document; null for the one that is being parsed
 * @param under where an earlier document has the mapping or list that this one adds to
 */
record Position(
        int line,
        int column,
        @Nullable Layer layer,
        @Nullable Position under) {
    Position(int line, int column) {
        this(line, column, null, null);
    }

    Position over(Position earlier) {
        return new Position(line, column, layer, earlier);
    }

    String withFile() {
        return layer + ", " + this + (under == null ? "" : " and " + under.withFile());
    }

    @Override
    public String toString() {
        return "line " + line + ", column " + column;
    }
}
