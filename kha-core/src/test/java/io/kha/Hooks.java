package io.kha;

import io.kha.internal.step.Source;
import io.kha.internal.step.StatusPart;

/** Gives tests of other packages the options that are not exported. */
public final class Hooks {
    private Hooks() {}

    public static Kha.Builder source(Kha.Builder options, Source source) {
        return options.source(source);
    }

    public static void addStatusPart(Kha kha, StatusPart part) throws ReflectiveOperationException {
        var setup = Kha.class.getDeclaredField("setup");
        setup.setAccessible(true);
        ((KhaSetup) setup.get(kha)).parts.add(part);
    }
}
