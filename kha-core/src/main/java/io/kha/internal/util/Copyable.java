package io.kha.internal.util;

import java.util.function.Consumer;

/**
 * The fields of an immutable value, with their defaults. Only a new copy is ever changed, before the value that holds it in a final field is
 * made. Copies are shallow, so what the fields refer to must be immutable.
 */
public abstract class Copyable<F extends Copyable<F>> implements Cloneable {
    /** The same fields but for a change. */
    @SuppressWarnings("unchecked") // a clone has the class of its original
    public final F with(Consumer<F> change) {
        try {
            return Given.changed((F) clone(), change);
        } catch (CloneNotSupportedException e) {
            throw new AssertionError(e);
        }
    }
}
