package io.kha.internal.util;

import java.io.File;
import java.nio.file.Path;
import java.util.Comparator;

/** Spells and sorts the paths of this machine alike on every system. */
public final class LocalPaths {
    /** The natural order of paths ignores case on Windows. */
    public static final Comparator<Path> ORDER = Comparator.comparing(path -> withSlashes(path.toString()));

    private LocalPaths() {}

    /** Windows reads this form too. Elsewhere a backslash is part of a name, and stays. */
    public static String withSlashes(String path) {
        return path.replace(File.separatorChar, '/');
    }
}
