package io.kha.internal.document;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Highlight;
import io.kha.Loss;
import io.kha.PlannedStep;
import io.kha.internal.objects.KuredLock;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The content of a {@code Plan}, from which the engine assembles one. A plan never changes its parts, and hands out only copies. */
public final class PlanParts {
    private static final Set<String> OF_THE_DEFINITION = Set.of(Highlight.PURPOSE, Highlight.EDIT, Highlight.REVERT);

    public final Cluster cluster;
    public final Set<String> absent;
    public List<PlannedStep> steps = List.of();
    public List<Diagnostic> problems = List.of();
    public List<Highlight> highlights = List.of();

    /** Whether the highlights end with those of {@link AlsoDone}. A plan that was saved without them is written again as it was. */
    public boolean highlightsAlso = true;

    public int executions;
    public boolean saved;
    public int format = PlanDocument.FORMAT;
    public String identity = "";
    public int revision;
    public boolean updatesHistory;
    public PlanOrigin origin = PlanOrigin.UNKNOWN;
    public Estimate estimate = Estimate.UNKNOWN;

    /** The losses that the caller has agreed to. Never saved. */
    public Predicate<Loss> accepted = _ -> false;

    /** The cluster's hosts must have their addresses. */
    public PlanParts(Cluster cluster, Collection<String> absent) {
        this.cluster = cluster;
        this.absent = Collections.unmodifiableSet(new TreeSet<>(absent));
    }

    public PlanParts(PlanParts other) {
        cluster = other.cluster;
        absent = other.absent;
        steps = List.copyOf(other.steps);
        problems = List.copyOf(other.problems);
        highlights = List.copyOf(other.highlights);
        highlightsAlso = other.highlightsAlso;
        executions = other.executions;
        saved = other.saved;
        format = other.format;
        identity = other.identity;
        revision = other.revision;
        updatesHistory = other.updatesHistory;
        origin = other.origin;
        estimate = other.estimate;
        accepted = other.accepted;
    }

    /** Whether an apply writes to the history. Earlier formats do not tell, and of a plan without steps nothing else tells its job. */
    public boolean records() {
        return format < 3 ? !steps.isEmpty() : updatesHistory;
    }

    boolean touchesKured() {
        return problems.stream().anyMatch(it -> it.where().equals(KuredLock.PLACE));
    }

    /** Replaces what planning has found. The plan is then not a saved one, and with other steps it loses the highlights that speak of steps. */
    public void replaceSteps(List<PlannedStep> steps, List<Diagnostic> problems, int executions) {
        highlights = highlights.stream()
                .filter(it -> steps.equals(this.steps) || (!steps.isEmpty() && OF_THE_DEFINITION.contains(it.kind())))
                .toList();
        // The steps that remain have to take turns with kured too.
        var kured = this.problems.stream()
                .filter(it -> !steps.isEmpty() && it.where().equals(KuredLock.PLACE));
        this.problems = Stream.concat(kured, problems.stream()).toList();
        this.steps = steps;
        this.executions = executions;
        saved = false;
    }
}
