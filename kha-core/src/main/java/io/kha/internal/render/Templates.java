package io.kha.internal.render;

import io.kha.internal.util.Resources;

/** Reads the resource files of this package. */
public final class Templates {
    private static final String INCLUDE = "\n# include static-pods.sh\n";

    private Templates() {}

    /** The text of a file, with the shell functions that it includes. */
    public static String text(String name) {
        var text = Resources.text(Templates.class, name);
        return text.contains(INCLUDE) ? text.replace(INCLUDE, "\n" + ScriptText.of("static-pods")) : text;
    }
}
