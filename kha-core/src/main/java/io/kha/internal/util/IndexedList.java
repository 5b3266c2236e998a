package io.kha.internal.util;

import java.util.AbstractList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.RandomAccess;

/** A list that cannot be changed, and tells without a search whether and where it has an element. */
public final class IndexedList<T> extends AbstractList<T> implements RandomAccess {
    private final List<T> elements;
    private final Map<Object, Integer> positions = new HashMap<>();

    public IndexedList(List<T> elements) {
        this.elements = List.copyOf(elements);
        for (int i = 0; i < size(); i++) {
            positions.putIfAbsent(get(i), i);
        }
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
        return positions.containsKey(element);
    }

    @Override
    public int indexOf(Object element) {
        return positions.getOrDefault(element, -1);
    }

    @Override
    public Object[] toArray() {
        return elements.toArray();
    }
}
