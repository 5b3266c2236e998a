package io.kha.internal.step;

/** What the {@link Cells.Cell#maker() maker} of a cell can use: time, random numbers, keys, and the values of other cells. */
public interface Making extends Source {

    /** Returns the value of another cell, and creates it first if necessary. */
    <T> T value(Cells.Cell<T> cell);
}
