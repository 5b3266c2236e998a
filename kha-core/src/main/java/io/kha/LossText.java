package io.kha;

import io.kha.internal.document.HighlightsText;
import io.kha.internal.document.StepsText;
import io.kha.internal.util.Shown;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** How a plan shows what it destroys. */
final class LossText {
    /** More objects than these would push their fate off the screen, so they are listed below it. */
    private static final int FEW = 10;

    private LossText() {}

    /** The number of things of each kind, for a plan's first line. */
    static String counted(List<Loss> losses) {
        var names = losses.stream()
                .sorted(Comparator.comparing(
                        it -> it.kind().equals(Loss.OBJECT_DATA))) // or "values in" seems to cover the rest
                .collect(Collectors.groupingBy(
                        Loss::kind, LinkedHashMap::new, Collectors.mapping(Loss::name, Collectors.toSet())));
        return names.entrySet().stream()
                .map(kind -> counted(kind.getKey(), kind.getValue().size()))
                .collect(Collectors.joining(", "));
    }

    private static String counted(String kind, int count) {
        return switch (kind) {
            case Loss.HOST -> Shown.counted(count, "host");
            case Loss.FILE -> Shown.counted(count, "file");
            case Loss.ENCRYPTION_KEY -> Shown.counted(count, "encryption key");
            case Loss.ETCD_DATA -> "the current data of " + Shown.counted(count, "etcd member");
            case Loss.SNAPSHOTS -> "the snapshots of " + Shown.counted(count, "etcd member");
            case Loss.POD -> Shown.counted(count, "pod");
            case Loss.EMPTY_DIR -> "the emptyDir data of " + Shown.counted(count, "workload");
            case Loss.VOLUME -> Shown.counted(count, "local volume");
            case Loss.OBJECT_DATA -> "values in " + Shown.counted(count, "object");
            case Loss.CHANGE_BY_HAND -> "manual changes in " + Shown.counted(count, "place");
            case Loss.BACKUP_EDITS -> "any manual edits in " + Shown.counted(count, "restored ConfigMap");
            case Loss.ADDON -> Shown.counted(count, "add-on");
            case Loss.NETWORK -> "the pod network";
            case Loss.OBJECT -> Shown.counted(count, "object");
            case Loss.UNKNOWN -> "unknown pods on " + Shown.counted(count, "node");
            case Loss.UNEXPLAINED -> "whatever " + Shown.counted(count, "operation") + " may delete or overwrite";
            default -> count + " of kind " + kind;
        };
    }

    static String listed(List<Loss> losses) {
        return losses.isEmpty() ? "" : HighlightsText.labelled("Destroys:", lines(losses));
    }

    /** Every thing by name. Things to which the same happens share a line. */
    static List<String> lines(List<Loss> losses) {
        var deleted = new HashSet<String>(); // two steps may delete the same object
        var places = losses.stream()
                .filter(it -> !it.kind().equals(Loss.OBJECT) || deleted.add(it.name()))
                .collect(Collectors.groupingBy(
                        Loss::what,
                        LinkedHashMap::new,
                        Collectors.mapping(Loss::where, Collectors.toCollection(LinkedHashSet::new))));
        var lines = new ArrayList<String>();
        places.forEach((what, where) -> {
            boolean many = where.size() > FEW
                    && losses.stream()
                            .allMatch(it -> !it.what().equals(what) || it.kind().equals(Loss.OBJECT));
            lines.add((many ? counted(Loss.OBJECT, where.size()) : String.join(", ", where)) + ": " + what);
            if (many) {
                StepsText.wrapped(String.join(", ", new TreeSet<>(where)), "")
                        .lines()
                        .forEach(line -> lines.add("  " + line));
            }
        });
        return lines;
    }
}
