package io.kha.internal.step;

import io.kha.Diagnostic;
import io.kha.internal.util.Lists;
import io.kha.step.Placement;
import io.kha.step.Recipe;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * How the work of one plan differs from its recipe.
 *
 * @param postponed the work that waits for a later plan
 * @param moved the steps that come earlier
 */
public record Agenda(List<Deferred> postponed, List<Move> moved) {
    public static final Agenda AS_IN_RECIPE = new Agenda(List.of(), List.of());

    /** The steps from {@code first} to {@code last} come just before the step {@code before}, and end before it begins. */
    public record Move(String first, String last, String before) {
        /** Moves steps that stand together in their recipe, and users' steps between them. */
        public static Move of(List<String> steps, String before) {
            return new Move(steps.getFirst(), steps.getLast(), before);
        }

        /** Moves a step only on the masters. */
        public static Move ofMasters(String step, String before) {
            return new Move(MastersPart.idOf(step), MastersPart.idOf(step), before);
        }

        public Recipe in(Recipe recipe) {
            var all = new ArrayList<Placement>();
            for (var it : recipe.placements()) {
                var part = new MastersPart(it.step());
                if (part.id().equals(first)) {
                    all.add(new Placement(part, it.where(), it.after(), it.rolling(), it.gate()));
                    all.add(it.after(first));
                } else {
                    all.add(it);
                }
            }
            var ids = all.stream().map(it -> it.step().id()).toList();
            int to = ids.indexOf(before);
            int from = ids.indexOf(first);
            int end = ids.indexOf(last) + 1;
            if (to < 0 || from < to || end <= from) {
                return recipe; // a user's recipe lacks one of them
            }
            for (int i = from - 1; i > to && all.get(i).where() instanceof Anchored step; i--) {
                from = step.before() ? i : from; // a user's step stays ahead of its anchor
            }
            var passed = ids.subList(to, from);
            var earlier = all.get(to).after();
            all.subList(from, end).replaceAll(it -> {
                var after = new HashSet<>(it.after());
                after.addAll(earlier);
                passed.forEach(after::remove);
                return new Placement(it.step(), it.where(), after, it.rolling(), it.gate());
            });
            // A gate also serves the rolling steps that stay ahead.
            var gates = all.stream().map(Placement::gate).toList();
            var ahead = ids.subList(from, end).toArray(String[]::new);
            all.subList(to, from).replaceAll(it -> gates.contains(it.step().id()) ? it : it.after(ahead));
            Collections.rotate(all.subList(to, end), end - from);
            return Recipe.of(all);
        }
    }

    /** What reviews ask for. The steps then decide again, and the reviews see the result. */
    public record Requests(Map<String, Diagnostic> postponed, List<Move> moved, Set<Deferred> left) {
        public Requests() {
            this(new LinkedHashMap<>(), new ArrayList<>(), new HashSet<>());
        }
    }

    /** The recipe in the order of this plan. */
    public Recipe ordered(Recipe recipe) {
        var ordered = recipe;
        for (var move : moved) {
            ordered = move.in(ordered);
        }
        return ordered;
    }

    /** The ids of the steps that are postponed on all hosts. */
    public List<String> postponedSteps() {
        return Lists.only(Deferred.Step.class, postponed).stream()
                .map(Deferred.Step::id)
                .toList();
    }

    public static boolean undoesChangesByHand(String step) {
        return Declaration.of(step).traits().contains(Trait.REVERTS_EDITS);
    }

    /** Whether a step has to wait because an earlier one is postponed. */
    public static boolean follows(String step, String postponed) {
        return StepId.behind(postponed).isEmpty() // kha does not know what needs a user's step
                || Declaration.of(step).needed().stream()
                        .filter(Declaration.of(postponed).given()::contains)
                        .anyMatch(need ->
                                need != Need.OWN_OBJECTS || Area.addon(step).equals(Area.addon(postponed)));
    }
}
