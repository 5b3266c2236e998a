package io.kha.internal.step;

import io.kha.step.Step;
import io.kha.transport.Content;
import java.util.function.Function;

/**
 * Values that an apply creates, such as keys, certificates and tokens. A cell's value is created at most once in an apply, and only if a
 * step that needs it makes changes. A plan creates no values; it shows the cell's reason instead ({@link Content.Later}).
 */
public interface Cells {

    /**
     * Returns part of a cell's value as the content of a file or request.
     *
     * @param cell creates the value
     * @param part picks the content from the value
     */
    <T> Content content(Cell<T> cell, Function<? super T, Content> part);

    /**
     * Creates a value.
     *
     * @param id the name of the value; cells with the same id share one value
     * @param reason what a plan shows instead of the value, such as "a key made at apply"
     * @param maker creates the value. Like {@link Step#decide}, it may read from hosts what no step has announced
     */
    record Cell<T>(String id, String reason, Function<Making, T> maker) {}
}
