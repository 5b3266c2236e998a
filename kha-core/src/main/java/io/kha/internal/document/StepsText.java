package io.kha.internal.document;

import io.kha.PlannedStep;
import io.kha.internal.util.Shown;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/** The steps of a plan as text for a review. What is the same on several hosts is said once. */
public final class StepsText {
    /** So many variants of a step are easier to read whole. */
    private static final int FEW = 5;

    /** A longer call of a script has a list, such as all CRDs of a chart. */
    private static final int LONG = 400;

    private StepsText() {}

    /** Hosts on which a step does the same. */
    private record Group(PlannedStep step, List<String> hosts) {}

    public static String of(List<PlannedStep> steps) {
        var groups = new LinkedHashMap<List<Object>, Group>();
        for (var step : steps) {
            groups.computeIfAbsent(List.of(heading(step), step.diff()), _ -> new Group(step, new ArrayList<>()))
                    .hosts()
                    .add(step.host());
        }
        var variants = groups.values().stream()
                .collect(Collectors.groupingBy(group ->
                        List.of(heading(group.step()), group.step().diff().size())));
        var text = new StringBuilder();
        for (var group : groups.values()) {
            var all = variants.getOrDefault(
                    List.of(heading(group.step()), group.step().diff().size()), List.of(group));
            if (all.size() <= FEW) {
                whole(group, text);
            } else if (group.equals(all.getFirst())) {
                byDifferences(all, text);
            }
        }
        return text.toString();
    }

    private static List<Object> heading(PlannedStep step) {
        return List.of(step.id(), step.title(), step.reason(), step.open(), step.destroys());
    }

    private static void whole(Group group, StringBuilder text) {
        var step = group.step();
        text.append(step.destroys() ? "\n- " : "\n~ ")
                .append(step.id())
                .append("  on ")
                .append(String.join(", ", group.hosts()));
        text.append("\n  wanted: ").append(step.title());
        text.append(step.open() ? "; " : "; found: ").append(step.reason().replace(Shown.BREAK, ";\n      "));
        text.append(step.open() ? "  (known after apply: at most this)\n" : "\n");
        var diff = step.diff();
        for (int from = 0, to = 1; to <= diff.size(); to++) {
            var line = diff.get(from);
            boolean script = line.startsWith("script ");
            if (!script || to == diff.size() || !diff.get(to).equals(line)) {
                text.append("    ").append(script && line.length() > LONG ? wrapped(line, "        ") : line);
                text.append(to - from > 1 ? "  (" + (to - from) + " times)\n" : "\n");
                from = to;
            }
        }
    }

    /** Breaks a line between words, and indents all parts but the first. */
    public static String wrapped(String line, String indent) {
        return line.replaceAll("\\G(.{1,120}|\\S+)( |$)", "$1\n" + indent).stripTrailing();
    }

    private static void byDifferences(List<Group> groups, StringBuilder text) {
        var first = groups.getFirst();
        whole(first, text);
        var others = new ArrayList<Group>();
        var heading = "  the same on these hosts, except for the lines shown:\n";
        for (var group : groups.subList(1, groups.size())) {
            var diff = group.step().diff();
            var positions = SimilarSteps.differences(first.step().diff(), diff);
            if (positions.isEmpty()) {
                others.add(group);
                continue;
            }
            text.append(heading)
                    .append("    ")
                    .append(String.join(", ", group.hosts()))
                    .append('\n');
            positions
                    .get()
                    .forEach(i -> text.append("      ").append(diff.get(i)).append('\n'));
            heading = "";
        }
        others.forEach(group -> whole(group, text));
    }
}
