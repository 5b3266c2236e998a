package io.kha.scenarios;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.step.Destructive;
import io.kha.internal.step.MaintenanceStep;
import io.kha.step.Placement;
import io.kha.step.Recipe;
import io.kha.step.Step;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A recipe as lines for a recording: for each step what it is, what it waits for, and its hosts in some clusters. */
final class OrderText {
    private static final int WIDTH = 150;
    private static final List<String> KINDS =
            List.of("MaintenanceStep", "BatchedStep", "DrainingStep", "StepSeries", "Destructive", "Disruptive");

    private final Map<String, Cluster> layouts;

    OrderText(Map<String, Cluster> layouts) {
        this.layouts = layouts;
    }

    List<String> of(Recipe recipe) {
        return entries(recipe).stream().flatMap(List::stream).toList();
    }

    /** The same, with one line for each run of steps that the standard recipe has in the same order and with the same entries. */
    List<String> beside(Recipe standard, Recipe recipe) {
        var known = entries(standard);
        var entries = entries(recipe);
        var ids = ids(recipe);
        var lines = new ArrayList<String>();
        int next = 0;
        while (next < entries.size()) {
            int first = next;
            int there = known.indexOf(entries.get(next++));
            while (there >= 0 && next < entries.size() && known.indexOf(entries.get(next)) == there + next - first) {
                next++;
            }
            var run = ids.get(first) + (next - first > 1 ? " .. " + ids.get(next - 1) : "");
            lines.addAll(there < 0 ? entries.get(first) : List.of("(as standard: " + run + ")"));
        }
        return lines;
    }

    static List<String> ids(Recipe recipe) {
        return recipe.placements().stream().map(p -> p.step().id()).toList();
    }

    private List<List<String>> entries(Recipe recipe) {
        var ids = ids(recipe);
        return recipe.placements().stream()
                .map(p -> entry(p, ids.subList(0, ids.indexOf(p.step().id()))))
                .toList();
    }

    private List<String> entry(Placement placement, List<String> above) {
        var step = placement.step();
        var lines = new ArrayList<>(List.of(step.id() + ": " + step.title()));
        if (!traits(step).isEmpty()) {
            lines.add("  is: " + String.join(", ", traits(step)));
        }
        if (placement.rolling() || !placement.gate().isEmpty()) {
            lines.add((placement.rolling() ? "  rolling" : "  not rolling")
                    + (placement.gate().isEmpty() ? "" : ", gate: " + placement.gate()));
        }
        if (above.size() > 2 && placement.after().containsAll(above)) {
            lines.add("  after: all steps above");
        } else if (!placement.after().isEmpty()) {
            lines.addAll(wrapped("  after:", new TreeSet<>(placement.after())));
        }
        lines.add("  on: " + hosts(placement));
        return lines;
    }

    private static List<String> traits(Step step) {
        var types = supertypes(step.getClass()).map(Class::getSimpleName).toList();
        var traits = new ArrayList<>(KINDS.stream().filter(types::contains).toList());
        if (step instanceof Destructive destructive && destructive.drains()) {
            traits.add("drains");
        }
        if (step instanceof MaintenanceStep rare && rare.gatesFirstHost()) {
            traits.add("gates its first host");
        }
        if (step instanceof MaintenanceStep rare && !rare.shownAs().equals(step.id())) {
            traits.add("shown as " + rare.shownAs());
        }
        return traits;
    }

    private static Stream<Class<?>> supertypes(Class<?> type) {
        var direct = Stream.<Class<?>>concat(Stream.of(type.getInterfaces()), Stream.ofNullable(type.getSuperclass()));
        return Stream.concat(Stream.of(type), direct.flatMap(OrderText::supertypes));
    }

    /** Layouts in which the step has no hosts are left out. */
    private String hosts(Placement placement) {
        var byHosts = new LinkedHashMap<String, List<String>>();
        layouts.forEach((name, cluster) -> byHosts.computeIfAbsent(
                        placement.where().apply(cluster).stream()
                                .map(Host::name)
                                .collect(Collectors.joining(" ")),
                        _ -> new ArrayList<>())
                .add(name));
        if (byHosts.size() == 1) {
            var hosts = byHosts.keySet().iterator().next();
            return hosts.isEmpty() ? "no host" : hosts;
        }
        return byHosts.entrySet().stream()
                .filter(same -> !same.getKey().isEmpty())
                .map(same -> same.getKey() + " (" + String.join(", ", same.getValue()) + ")")
                .collect(Collectors.joining(" | "));
    }

    static List<String> wrapped(String heading, Collection<String> words) {
        var lines = new ArrayList<>(List.of(heading));
        for (var word : words) {
            if (lines.getLast().length() + word.length() >= WIDTH) {
                lines.add("   ");
            }
            lines.set(lines.size() - 1, lines.getLast() + " " + word);
        }
        return lines;
    }
}
