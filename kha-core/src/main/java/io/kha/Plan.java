package io.kha;

import io.kha.internal.definition.NormalForm;
import io.kha.internal.document.Forms;
import io.kha.internal.document.HighlightsText;
import io.kha.internal.document.PlanDocument;
import io.kha.internal.document.PlanOrigin;
import io.kha.internal.document.SavedProblem;
import io.kha.internal.document.StepLosses;
import io.kha.internal.document.StepsText;
import io.kha.internal.document.WorkText;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.Ip;
import io.kha.internal.util.Lists;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The changes that an apply will make. {@link Kha#plan} reads the hosts to create a plan, and changes none of them. Immutable. */
public final class Plan implements JsonDocument {
    private static final int SUMMARY_ADDRESSES = 10;
    private static final Set<String> OF_THE_DEFINITION = Set.of(Highlight.PURPOSE, Highlight.EDIT, Highlight.REVERT);

    private final Cluster cluster;
    private final List<PlannedStep> steps;
    private final List<Diagnostic> problems;
    private final int executions;
    private final Set<String> absent;
    private final boolean saved;
    private final Basis basis;
    private final PlanOrigin origin;
    private final List<Diagnostic> end;
    private final List<Highlight> highlights;
    final PartialApply partial;

    /** The cluster and the revision that the plan is for, as far as its format tells. */
    private record Basis(int format, String identity, int revision, boolean updatesHistory) {}

    private Plan(
            Cluster cluster,
            List<PlannedStep> steps,
            List<Diagnostic> problems,
            int executions,
            Collection<String> absent,
            boolean saved,
            Basis basis,
            PlanOrigin origin,
            List<Highlight> highlights,
            List<Diagnostic> end,
            PartialApply partial) {
        this.partial = partial;
        this.end = end;
        this.cluster = cluster;
        this.steps = List.copyOf(steps);
        this.problems = List.copyOf(problems);
        this.executions = executions;
        this.absent = Collections.unmodifiableSet(new TreeSet<>(absent));
        this.saved = saved;
        this.basis = basis;
        this.origin = origin;
        this.highlights = List.copyOf(highlights);
    }

    private Plan copy(Basis basis, PlanOrigin origin, List<Highlight> highlights) {
        return new Plan(cluster, steps, problems, executions, absent, saved, basis, origin, highlights, end, partial);
    }

    /** This plan as the rest of an apply. */
    Plan after(PartialApply apply) {
        return apply.equals(partial)
                ? this
                : new Plan(cluster, steps, problems, executions, absent, saved, basis, origin, highlights, end, apply);
    }

    /** For {@link PlanOrigin#ended}. */
    Plan ended(Diagnostic[] why) {
        var all = Diagnostics.withHosts(List.of(why), Lists.concat(cluster.hosts(), cluster.leaving()));
        return new Plan(cluster, steps, problems, executions, absent, saved, basis, origin, highlights, all, partial);
    }

    /** Why an apply has left this plan undone. */
    List<Diagnostic> end(Diagnostic otherwise) {
        return end.isEmpty() ? List.of(otherwise) : end;
    }

    /** For {@link PlanOrigin#of}. */
    PlanOrigin origin() {
        return origin;
    }

    /** For {@link PlanOrigin#on}. */
    Plan withOrigin(PlanOrigin origin) {
        return copy(basis, origin, highlights);
    }

    /**
     * For kha's engine: creates a plan from its parts.
     *
     * @param cluster the cluster that the hosts shall become; if it has hosts by DNS name, the {@link #cluster()} of a plan
     * @param steps the steps, in the order of the recipe
     * @param problems errors and warnings
     * @param executions the number of remote executions that planning took
     * @param absent the names of hosts that were allowed to be absent
     */
    public static Plan of(
            Cluster cluster,
            List<PlannedStep> steps,
            List<Problem> problems,
            int executions,
            Collection<String> absent) {
        var resolved = Resolution.recorded(cluster, Map.of());
        var basis = new Basis(PlanDocument.FORMAT, "", 0, false);
        var plain = problems.stream()
                .map(it -> Diagnostics.of(it, ErrorCode.UNKNOWN))
                .toList();
        return new Plan(
                resolved,
                steps,
                plain,
                executions,
                absent,
                false,
                basis,
                PlanOrigin.UNKNOWN,
                List.of(),
                List.of(),
                PartialApply.NONE);
    }

    /**
     * Reads a saved plan. Applying it first plans again, and does at most what the saved plan shows. The apply fails without changing
     * anything if the plan was made for another definition, if more is needed now, if the state that a decision was based on has changed, or if another apply has ended since. After an apply that failed or was
     * cancelled, apply the same document again, or the saved remaining plan, to do the rest.
     *
     * @param cluster the cluster as it was planned; the document has only its digest, and the addresses that its DNS names had
     * @param json the result of {@link #toJson()}
     * @throws KhaException if the text is not a plan, is damaged or of another version, or belongs to a cluster of another name
     */
    public static Plan read(Cluster cluster, String json) {
        var document = PlanDocument.read(json, cluster.wording());
        if (!document.cluster().equals(cluster.name())) {
            throw ErrorCode.OTHER_CLUSTER.exception(
                    "the plan is for cluster \"" + document.cluster() + "\", not for \"" + cluster.name() + "\"",
                    "read it with the cluster it was made for");
        }
        var problems = document.problems().stream().map(SavedProblem::read).toList();
        return new Plan(
                Resolution.recorded(cluster, document.addresses()),
                document.steps(),
                problems,
                document.executions(),
                document.absent(),
                true,
                new Basis(document.format(), document.identity(), document.revision(), document.updatesHistory()),
                document.origin(),
                document.highlights().stream().map(PlanDocument.Said::read).toList(),
                List.of(),
                PartialApply.NONE);
    }

    /**
     * Reads a saved plan from a file, in UTF-8 or, as some shells write it, UTF-16.
     *
     * @throws KhaException if the file cannot be read, or for the reasons of {@link #read(Cluster, String)}
     */
    public static Plan read(Cluster cluster, Path file) {
        return read(cluster, PlanDocument.text(file));
    }

    /**
     * Returns this plan as a JSON document, for review and to be applied later. The document contains every operation, the digest of every
     * file, and the reason where content is not known yet ({@link PlannedOp}, {@link PlannedStep}). It contains none of kha's secrets. For
     * an edited file it quotes the changed lines and those around them, as they were on the host. A long diff that is nearly
     * the same on several hosts is written once. Equal plans give equal text.
     */
    @Override
    public String toJson() {
        return new PlanDocument(
                        format(),
                        cluster.name(),
                        origin.saved(cluster),
                        basis.identity,
                        revision(),
                        updatesHistory(),
                        highlights.stream().map(PlanDocument.Said::of).toList(),
                        Resolution.addresses(cluster),
                        PlanDocument.destroys(steps),
                        executions,
                        absent,
                        diagnostics().stream().map(SavedProblem::of).toList(),
                        steps)
                .write();
    }

    @Override
    public Map<String, @Nullable Object> toMap() {
        return Forms.parsed(toJson());
    }

    /** For kha's engine: returns a plan with other steps and problems, for the same cluster and with the same identity and format. It is not a saved plan. With other steps it loses the highlights that speak of steps. */
    public Plan with(List<PlannedStep> steps, List<Problem> problems, int executions) {
        var kept = highlights.stream()
                .filter(it -> steps.equals(this.steps) || (!steps.isEmpty() && OF_THE_DEFINITION.contains(it.kind())))
                .toList();
        var own = problems();
        var known = problems.stream()
                .map(it ->
                        own.contains(it) ? this.problems.get(own.indexOf(it)) : Diagnostics.of(it, ErrorCode.UNKNOWN))
                .toList();
        return new Plan(cluster, steps, known, executions, absent, false, basis, origin, kept, List.of(), partial);
    }

    /** Returns this plan with more problems, such as those of a program's own policy. An error prevents the apply. */
    public Plan plus(List<Diagnostic> more) {
        var all = Lists.concat(problems, more);
        return new Plan(cluster, steps, all, executions, absent, saved, basis, origin, highlights, end, partial);
    }

    /**
     * For kha's engine: returns this plan, in the current format, for the cluster that has the given identity.
     *
     * @param identity see {@link #identity()}; an empty text if the hosts belong to no cluster
     */
    public Plan withIdentity(String identity) {
        Objects.requireNonNull(identity, "identity");
        return copy(new Basis(PlanDocument.FORMAT, identity, revision(), updatesHistory()), origin, highlights);
    }

    /** For kha's engine: returns this plan with other {@link #highlights()}. */
    public Plan withHighlights(List<Highlight> highlights) {
        return copy(basis, origin, highlights);
    }

    /**
     * What changes in the definition since the last apply, what is found on the hosts, and what users will feel, as {@link #summary()} and
     * {@link #diff()} begin with it. Empty for a plan without changes, and before {@linkplain #format() format} 3.
     */
    public List<Highlight> highlights() {
        return highlights;
    }

    /** For kha's engine: returns this plan with another {@link #revision()} and {@link #updatesHistory()}. */
    public Plan withRevision(int revision, boolean updatesHistory) {
        return copy(new Basis(format(), basis.identity, revision, updatesHistory), origin, highlights);
    }

    /**
     * The number of the last {@link Revision} that this plan builds on: once a later one has ended, the plan changes nothing. A newest
     * revision that has not ended does not count, since it may still end. 0 if there is none, and before {@linkplain #format() format} 3.
     */
    public int revision() {
        return basis.revision;
    }

    /**
     * Whether an apply of this plan writes to the cluster's history. A plan without steps does so if a master lacks its definition, as in a
     * cluster of an earlier version of kha.
     */
    public boolean updatesHistory() {
        return basis.updatesHistory;
    }

    /**
     * The identity of the cluster that this plan was made for: an opaque text that tells clusters of the same name apart. Empty if the
     * hosts belonged to no cluster, and in a plan of {@linkplain #format() format} 1, which does not record it.
     */
    public Optional<String> identity() {
        return Optional.of(basis.identity).filter(it -> !it.isEmpty());
    }

    /** The format that {@link #toJson()} writes: 5, or less if an earlier version of kha saved this plan. */
    public int format() {
        return basis.format;
    }

    /** Returns whether this plan was saved for another definition than it was read with. Its apply then fails, and changes nothing. */
    public boolean isForAnotherDefinition() {
        return saved && !origin.definition().isEmpty() && !NormalForm.isDigestOf(origin.definition(), cluster);
    }

    /** Returns whether this plan was read from a document. */
    public boolean saved() {
        return saved;
    }

    /** The cluster that the hosts shall become. Hosts that were given by DNS name have their addresses here. */
    public Cluster cluster() {
        return cluster;
    }

    /** The steps that will change something. */
    public List<PlannedStep> steps() {
        return steps;
    }

    /** The number of steps that will change something. */
    public int changes() {
        return steps.size();
    }

    /**
     * Returns whether the plan has no steps. This can also be true for a plan that was refused and has {@link #errors()}, so use
     * {@link #isUpToDate()} to ask whether a cluster is as defined.
     */
    public boolean isEmpty() {
        return steps.isEmpty();
    }

    /** Returns whether there is nothing to do and nothing is wrong: the plan has no steps and no errors, and postpones nothing. It may have warnings. */
    public boolean isUpToDate() {
        return isEmpty() && errors().isEmpty() && postponed().isEmpty();
    }

    /**
     * The warnings that say which work has to wait for a later plan, why, and what ends the wait. That work is not among the {@link
     * #steps()}. An apply does those, and then ends as {@link Outcome.Cancelled}.
     */
    public List<Problem> postponed() {
        return coded(ErrorCode.POSTPONED).map(Diagnostic::problem).toList();
    }

    Stream<Diagnostic> coded(ErrorCode code) {
        return problems.stream().filter(it -> it.code().equals(code));
    }

    /**
     * What applying this plan destroys, in the order of the steps: hosts that are wiped, data that a restore replaces, and the pods and
     * local data that are lost when a node is drained or removed. A thing that several steps would destroy is listed for each of them. An
     * apply fails before its first change if it would destroy something else by then.
     */
    public List<Loss> destroys() {
        return steps.stream().flatMap(step -> StepLosses.of(step).stream()).toList();
    }

    /**
     * What this plan destroys beyond the kinds that the caller {@linkplain Loss#accepting accepts}, such as {@link Loss#EMPTY_DIR}. An
     * unattended program applies the plan only if this is empty.
     *
     * @throws KhaException if a kind is unknown, or can never be accepted
     */
    public List<Loss> destroysBeyond(String... acceptedKinds) {
        return destroys().stream()
                .filter(Loss.accepting(List.of(acceptedKinds)).negate())
                .toList();
    }

    /** Returns whether {@link #destroys()} lists anything. A program should not apply such a plan without a person's approval. */
    public boolean isDestructive() {
        return steps.stream().anyMatch(PlannedStep::destroys);
    }

    /** The names of hosts that were allowed to be absent. An apply of this plan does not need them either. */
    public Set<String> absent() {
        return absent;
    }

    /** Errors and warnings. A plan with errors cannot be applied. */
    public List<Problem> problems() {
        return Diagnostics.problems(problems);
    }

    /** The {@link #problems()} with their codes, in the same order. */
    public List<Diagnostic> diagnostics() {
        return problems.stream().map(cluster.sources::located).toList();
    }

    /**
     * Returns this plan if it can be applied.
     *
     * @throws KhaException if the plan has errors, which are its {@link KhaException#diagnostics()}
     */
    public Plan orThrow() {
        Problem.requireNone(Diagnostics.errors(diagnostics()), saved);
        return this;
    }

    /** The errors among the problems. The plan can be applied if there are none. */
    public List<Problem> errors() {
        return problems().stream()
                .filter(p -> p.severity() == Problem.Severity.ERROR)
                .toList();
    }

    /** The number of remote executions that planning took, on all hosts. Requests to the Kubernetes API are not counted. */
    public int executions() {
        return executions;
    }

    /**
     * Returns the changes as text for review. The text contains none of kha's secrets and no control characters. Steps that do the same on
     * several hosts appear once, marked with {@code -} if they destroy something and with {@code ~} otherwise. Where many hosts
     * differ in a few lines, only the first is shown whole. Equal plans give equal text.
     */
    public String diff() {
        var text = new StringBuilder(beginning(""))
                .append(addresses(Integer.MAX_VALUE))
                .append(HighlightsText.whole(highlights));
        if (!errors().isEmpty() && !isEmpty()) {
            text.append("\nWithout these problems, at least this would change:\n")
                    .append(LossText.listed(destroys()));
        }
        return text + StepsText.of(steps);
    }

    /**
     * Returns the changes in a few lines and without step ids: the {@link #highlights()}, what the steps work on, what is destroyed, and the
     * warnings, the most harmful first. A refused plan begins with its errors. The same characters are escaped as in {@link #diff()}.
     */
    public String summary() {
        return beginning(WorkText.of(steps)) + (errors().isEmpty() ? addresses(SUMMARY_ADDRESSES) : "");
    }

    /** Errors and root causes come first. Warnings follow the losses, because long ones would hide them. */
    private String beginning(String work) {
        var brief = HighlightsText.brief(ProblemsText.highlights(this));
        return this + "\n" + ProblemsText.errors(this) + ProblemsText.causes(this)
                + (errors().isEmpty()
                        ? brief + work + LossText.listed(destroys()) + ProblemsText.warnings(this)
                        : ProblemsText.warnings(this) + brief);
    }

    /** Returns a line for each of the first DNS names. */
    private String addresses(int most) {
        var addresses = Resolution.addresses(cluster);
        addresses.values().removeIf(Ip::isDnsName);
        var rest = addresses.size() > most ? "  and " + counted(addresses.size() - most, "more DNS name") + "\n" : "";
        return addresses.entrySet().stream()
                .limit(most)
                .map(each -> "  " + each.getKey() + " has the address " + each.getValue() + "\n")
                .collect(Collectors.joining("", "", rest));
    }

    static String counted(long count, String what) {
        return count + " " + what + (count == 1 ? "" : "s");
    }

    /** Returns in one line the number of changes and what they destroy, or that the plan cannot be applied. */
    @Override
    public String toString() {
        var errors = ProblemsText.errorCount(this);
        var others = problems.stream()
                .filter(it -> errors > 0 || !it.code().equals(ErrorCode.POSTPONED))
                .toList();
        var warnings = Problem.merged(Diagnostics.problems(others)).stream()
                .filter(it -> it.severity() == Problem.Severity.WARNING)
                .filter(it -> !ProblemsText.isEffect(it, this))
                .count();
        var text = cluster.name() + ": ";
        if (errors > 0) {
            text += "cannot be applied: " + counted(errors, "problem");
        } else if (isEmpty()) {
            text += "no changes";
        } else {
            text += counted(changes(), "change") + " on " + WorkText.places(steps);
        }
        if (errors == 0 && !postponed().isEmpty()) {
            text += " now, other work is postponed";
        }
        if (warnings > 0) {
            text += ", " + counted(warnings, "warning");
        }
        return errors == 0 && isDestructive() ? text + "; destroys " + LossText.counted(destroys()) : text;
    }
}
