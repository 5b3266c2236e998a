package io.kha.internal.util;

import java.util.AbstractList;
import java.util.List;
import java.util.Optional;

/** An immutable list with a note that equality and text ignore. It lets a released record, which can get no further component, carry the note. */
public final class Annotated<T> extends AbstractList<T> {
    private final List<T> items;
    private final Object note;

    public Annotated(List<T> items, Object note) {
        this.items = copyOf(items);
        this.note = note;
    }

    /** As {@link List#copyOf}, but a note stays. */
    public static <T> List<T> copyOf(List<T> list) {
        return list instanceof Annotated ? list : List.copyOf(list);
    }

    public static <N> Optional<N> note(List<?> list, Class<N> type) {
        return list instanceof Annotated<?> it
                ? type.isInstance(it.note) ? Optional.of(type.cast(it.note)) : note(it.items, type)
                : Optional.empty();
    }

    @Override
    public T get(int index) {
        return items.get(index);
    }

    @Override
    public int size() {
        return items.size();
    }
}
