package io.kha.internal.render;

import io.kha.internal.util.Resources;

/** Reads the resource files of this package. */
public final class Templates {

    private Templates() {}

    /** The text of a file. */
    public static String text(String name) {
        return Resources.text(Templates.class, name);
    }
}
