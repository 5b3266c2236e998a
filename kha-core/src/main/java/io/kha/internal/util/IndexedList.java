package io.kha.internal.util;

import java.util.AbstractList;
import java.util.HashSet;
import java.util.List;
import java.util.RandomAccess;
import java.util.Set;

/** A list that cannot be changed, and tells without a search whether it has an element. */
public final class IndexedList<T> extends AbstractList<T> implements RandomAccess {
    private final List<T> elements;
    private final Set<T> index;

    public IndexedList(List<T> elements) {
        this.elements = List.copyOf(elements);
        this.index = new HashSet<>(elements);
    }

    @Override
    public T get(int position) {
        return elements.get(position);
    }

    @Override
    public int size() {
        return elements.size();
    }

    @Override
    public boolean contains(Object element) {
        return index.contains(element);
    }

    @Override
    public Object[] toArray() {
        return elements.toArray();
    }
}
