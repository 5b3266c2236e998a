package io.kha.internal.bundle;

import io.kha.Diagnostic;
import io.kha.internal.util.Shown;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/** The text of a bundle. */
public final class BundleText {
    private BundleText() {}

    public static String of(Path file, Index index) {
        var text = new StringBuilder("The bundle " + file + " is for Kubernetes " + index.kubernetes() + " on "
                + index.architectures().stream().map(String::valueOf).collect(Collectors.joining(" and "))
                + ". Unpacked, it has " + mebibytes(index.entries()) + " MiB.\n");
        for (var kind : Entry.Kind.values()) {
            Shown.section(text, kind == Entry.Kind.PROGRAM ? "Its binaries" : "Its " + kind + "s", index.names(kind));
        }
        Shown.section(text, "Images that were left out", index.leftOut());
        index.packages()
                .forEach((family, packages) -> Shown.section(
                        text,
                        "Packages that hosts of the " + (family.equals("rhel") ? "RHEL" : "Debian")
                                + " family still need",
                        byCondition(packages)));
        Shown.section(
                text, "Warnings", index.warnings().stream().map(String::valueOf).toList());
        return text.toString();
    }

    /** Gives a JSON document its field {@code warnings}. */
    static void addWarnings(ObjectNode root, List<Diagnostic> warnings) {
        var told = root.putArray("warnings");
        warnings.forEach(warning -> told.addObject()
                .put("where", warning.where())
                .put("what", warning.what())
                .put("remedy", warning.remedy()));
    }

    /** Rounded up. */
    static long mebibytes(List<Entry> entries) {
        return (entries.stream().mapToLong(Entry::size).sum() + (1 << 20) - 1) >> 20;
    }

    private static List<String> byCondition(Map<String, String> packages) {
        var lines = new TreeMap<String, String>();
        packages.forEach((name, condition) -> lines.merge(condition, name, (one, other) -> one + " " + other));
        return lines.entrySet().stream()
                .map(line -> line.getValue() + (line.getKey().isEmpty() ? "" : ", " + line.getKey()))
                .toList();
    }
}
