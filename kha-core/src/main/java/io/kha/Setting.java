package io.kha;

import java.lang.invoke.VarHandle;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An immutable, thread-safe part of a definition. Every setter returns a new value, and leaves the one that it was called on as it is. Values
 * are checked when a {@link Cluster} is built. Two settings are equal if all their values are.
 *
 * <p>A setter that takes a map adds to the entries that are there, and a method such as {@link Pool#withoutLabels Pool.withoutLabels} removes
 * entries. A setter that takes a list replaces the list. A plan warns of a dropped result of a setter, and of a list whose entries were replaced.
 *
 * <p>A plan also warns if a second value for {@code kubeadm}, {@code addons}, {@code images}, {@code pki} or
 * {@code system} has replaced earlier settings. These warnings name the file and line, and refuse nothing. A list that
 * only grows or only shrinks causes none. To replace a list on purpose, set an empty list first; for a section, set its
 * defaults first. If several clusters share a base setting, build them all before you plan, or derive each variant
 * where you build its cluster.
 *
 * <p>A function that is given a setting and drops the result of a setter on it causes an
 * {@link IllegalArgumentException}.
 */
public abstract class Setting implements Cloneable {
    /** The fields that make up the value of a class, so that a new field cannot be left out of the comparison. */
    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            var fields = Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                    .flatMap(each -> Stream.of(each.getDeclaredFields()))
                    .filter(field -> (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0)
                    .toList();
            fields.forEach(field -> field.setAccessible(true));
            return fields;
        }
    };

    /** While a caller's function runs: its argument, and each copy that was derived from it, with the copy's original. */
    private static final ScopedValue<Map<Setting, Setting>> ORIGINALS = ScopedValue.newInstance();

    transient SetterCalls calls = new SetterCalls();

    Setting() {}

    /** Returns a changed copy. This is the only place where fields are written. The copy is shallow, so fields must hold immutable values. */
    static <S extends Setting> S with(S setting, Consumer<S> change) {
        var copy = copy(setting);
        change.accept(copy);
        SetterCalls.running(Setting.class)
                .ifPresent(call -> copy.calls = setting.calls.plus(call, fields(setting), fields(copy)));
        if (ORIGINALS.isBound() && ORIGINALS.get().containsKey(setting)) {
            ORIGINALS.get().put(copy, setting);
        }
        VarHandle.releaseFence(); // publishes the fields as if they were final
        return copy;
    }

    @SuppressWarnings("unchecked") // a clone has the class of its original
    private static <S extends Setting> S copy(S setting) {
        try {
            return (S) ((Setting) setting).clone();
        } catch (CloneNotSupportedException e) {
            throw new AssertionError(e);
        }
    }

    /**
     * Applies a caller's function to a setting, and refuses a function that drops the result of a setter. The compiler accepts {@code k -> {
     * k.certSans(..); return k; }}, and the setting would be lost.
     *
     * @param method the method that was given the function
     */
    static <S extends Setting> S changed(String method, S before, UnaryOperator<S> change) {
        var originals = new IdentityHashMap<Setting, Setting>();
        originals.put(before, before);
        S after;
        try {
            after = ScopedValue.where(ORIGINALS, originals)
                    .call(() -> Objects.requireNonNull(change.apply(before), method));
        } finally {
            // These calls are checked here. After an exception, plans of other clusters must not warn of them.
            callsSince(before, originals.keySet())
                    .forEach(call -> before.calls.family().put(call, true));
        }
        Setting used = after;
        while (used != null) {
            used = originals.remove(used);
        }
        originals.remove(before);
        if (!originals.isEmpty()) {
            var dropped = callsSince(before, originals.keySet())
                    .filter(call -> !after.calls.own().contains(call))
                    .collect(Collectors.joining(", "));
            throw new IllegalArgumentException("the function given to " + method + "(..) drops the result of a setter"
                    + (dropped.isEmpty() ? "" : " (" + dropped + ")")
                    + ", so that setting would be lost. Settings are immutable:"
                    + " chain the setters and return the last result, as in s -> s.first(..).second(..)");
        }
        return after;
    }

    /** The calls of a program that have made these copies of a setting. */
    private static Stream<String> callsSince(Setting original, Set<Setting> copies) {
        return copies.stream()
                .flatMap(copy -> copy.calls.own().stream())
                .filter(call -> !original.calls.own().contains(call))
                .distinct()
                .sorted();
    }

    /** Prepares a copy for comparison by filling in derived defaults. A field that is no part of the value is {@code transient}. */
    void normalize() {}

    /** Why a file or URL that the setting names could not be read; empty if it could. Validation reports it with all other errors. */
    String readError() {
        return "";
    }

    /** The code of the {@link #readError()}, if there is one. */
    ErrorCode readErrorCode() {
        return ErrorCode.INVALID_DEFINITION;
    }

    /** Returns the values of an object's fields. */
    static List<Object> fields(Object owner) {
        var values = new ArrayList<Object>();
        for (var field : FIELDS.get(owner.getClass())) {
            try {
                values.add(field.get(owner));
            } catch (IllegalAccessException e) {
                throw new AssertionError(e);
            }
        }
        return values;
    }

    private List<Object> compared() {
        var copy = copy(this);
        copy.normalize();
        return fields(copy);
    }

    @Override
    public final boolean equals(Object o) {
        return o == this
                || (o instanceof Setting other
                        && other.getClass() == getClass()
                        && compared().equals(other.compared()));
    }

    @Override
    public final int hashCode() {
        return compared().hashCode();
    }
}
