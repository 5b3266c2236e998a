package io.kha.internal.engine;

import io.kha.Diagnostic;
import io.kha.Plan;
import io.kha.internal.document.PlanInternals;
import io.kha.internal.remedy.Retry;
import io.kha.internal.step.Agenda;
import io.kha.internal.step.Area;
import io.kha.internal.step.Deferred;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.UnknownRead;
import io.kha.transport.Op;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects the {@link Agenda} of a plan over the planner's passes. It only grows, so the passes end. */
final class Postponements {
    private final Map<String, Diagnostic> granted = new HashMap<>();
    private final Set<Agenda.Move> moved = new LinkedHashSet<>();

    /** The steps that have work and wait in this pass, in their order, each with the first cause. */
    private final Map<String, Diagnostic> waiting = new LinkedHashMap<>();

    private Agenda.Requests requests = new Agenda.Requests();

    private final Map<String, Diagnostic> decided = new HashMap<>();

    private final Map<String, Diagnostic> saved = new HashMap<>();

    private final Map<String, String> words = new HashMap<>();

    /** What is left out on single hosts, and that part of it which has work in this pass. */
    private final Set<Deferred> left = new HashSet<>();

    private final Set<Deferred> leftWork = new LinkedHashSet<>();

    /** When it is resumed after its hosts have joined, a saved plan still leaves out the same work, and changes by hand alone. */
    static Postponements resuming(Plan plan) {
        var it = new Postponements();
        var cause = Diagnostics.postponed(Retry.after(Diagnostic.warning(
                "",
                "the saved plan does not revert manual changes to an add-on's objects",
                "to keep the changes, put them into the add-on; to revert them, plan again, and confirm that loss")));
        PlanInternals.origin(plan).agenda().postponedSteps().stream()
                .filter(Agenda::undoesChangesByHand)
                .forEach(step -> it.saved.put(step, cause));
        it.left.addAll(PlanInternals.origin(plan).agenda().postponed());
        return it;
    }

    void beginPass() {
        waiting.clear();
        decided.clear();
        leftWork.clear();
        left.stream()
                .filter(it -> it instanceof Deferred.Edits || it instanceof Deferred.Item)
                .sorted(Comparator.comparing(Deferred::saved))
                .forEach(leftWork::add);
        requests = new Agenda.Requests();
    }

    Agenda.Requests requests() {
        return requests;
    }

    /**
     * Whether a step's decision is left to a later plan. A refusal never is: it may be about what earlier steps would do.
     *
     * @param needed whether the step is the gate of one that is planned
     */
    boolean holds(String step, String title, Decision decision, BooleanSupplier needed) {
        Diagnostic cause = null;
        if (decision instanceof Decision.Postponed(var why)) {
            cause = why;
            decided.putIfAbsent(step, cause);
        } else if (decision instanceof Decision.Change) {
            cause = granted.containsKey(step)
                    ? granted.get(step)
                    : waiting.entrySet().stream()
                            .filter(earlier -> Agenda.follows(step, earlier.getKey()) && !needed.getAsBoolean())
                            .map(Map.Entry::getValue)
                            .findFirst()
                            .orElse(saved.get(step));
        }
        if (cause != null) {
            waiting.putIfAbsent(step, cause);
            if (!(decision instanceof Decision.Change it)
                    || granted.containsKey(step)
                    || saved.containsKey(step)
                    || it.ops().stream().anyMatch(Op::changes)) {
                words.put(step, Area.words(step, title));
            }
        }
        return cause != null;
    }

    /** Whether a step is left out on its host, whatever it would do or refuse. */
    boolean leaves(Graph.Node node, Fleet fleet) {
        if (left.isEmpty() || !left.contains(Deferred.on(node.step().id(), node.host()))) {
            return false;
        }
        if (mayHaveWork(node, fleet)) {
            leftWork.add(Deferred.on(node.step().id(), node.host()));
        }
        return true;
    }

    private static boolean mayHaveWork(Graph.Node node, Fleet fleet) {
        try {
            return !(node.decide(fleet) instanceof Decision.Satisfied);
        } catch (UnknownRead u) {
            if (u.why() == UnknownRead.Why.UNASKED) {
                throw u;
            }
            return true;
        }
    }

    /** Takes up what the last pass has asked for; false if nothing is new. Another order comes first, as it may spare a postponement. */
    boolean revise() {
        return left.addAll(requests.left())
                || grant(decided)
                || moved.addAll(requests.moved())
                || grant(requests.postponed());
    }

    private boolean grant(Map<String, Diagnostic> asked) {
        int before = granted.size();
        asked.forEach(granted::putIfAbsent);
        return granted.size() > before;
    }

    boolean has(Deferred work) {
        return work instanceof Deferred.Step(var id)
                ? waiting.containsKey(id) || granted.containsKey(id)
                : leftWork.contains(work);
    }

    Agenda agenda() {
        var steps = waiting.keySet().stream().<Deferred>map(Deferred.Step::new).toList();
        return new Agenda(Lists.concat(steps, leftWork), List.copyOf(moved));
    }

    /** A warning for each cause. It does not name steps that would only wait. */
    List<Diagnostic> warnings() {
        return Lists.grouped(List.copyOf(waiting.entrySet()), Map.Entry::getValue).entrySet().stream()
                .map(cause -> {
                    var why = cause.getKey();
                    var work = cause.getValue().stream()
                            .flatMap(step -> Stream.ofNullable(words.get(step.getKey())))
                            .distinct()
                            .collect(Collectors.joining(", "));
                    return why.withAside("waiting: " + work);
                })
                .toList();
    }
}
