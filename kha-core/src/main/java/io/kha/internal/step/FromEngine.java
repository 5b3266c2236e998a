package io.kha.internal.step;

/** Checks the arguments that reach a built-in step or check through the exported interfaces. */
final class FromEngine {
    private FromEngine() {}

    /** Returns an argument as the engine's type. Any other implementation lacks what kha's steps need to decide safely. */
    static <T> T as(Class<T> type, Object argument) {
        if (!type.isInstance(argument)) {
            throw new IllegalArgumentException("a built-in step or check needs the " + type.getSimpleName()
                    + " that kha passed: pass it on unchanged, not a "
                    + argument.getClass().getName());
        }
        return type.cast(argument);
    }
}
