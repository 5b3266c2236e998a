package io.kha;

import io.kha.internal.definition.NormalForm;
import io.kha.internal.document.AlsoDone;
import io.kha.internal.document.Estimate;
import io.kha.internal.document.HighlightsText;
import io.kha.internal.document.PlanDigest;
import io.kha.internal.document.PlanDocument;
import io.kha.internal.document.PlanParts;
import io.kha.internal.document.SavedProblem;
import io.kha.internal.document.StepsText;
import io.kha.internal.document.WorkText;
import io.kha.internal.remedy.Retry;
import io.kha.internal.util.CheckReturnValue;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.Ip;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The changes that an apply will make. {@link Kha#plan} reads the hosts to create a plan, and changes none of them. Immutable. */
public final class Plan implements JsonDocument {
    private static final int SUMMARY_ADDRESSES = 10;

    final PlanParts parts;

    Plan(PlanParts parts) {
        this.parts = new PlanParts(parts);
    }

    /** Returns a plan like this one, after a change of its parts. */
    Plan with(Consumer<PlanParts> change) {
        var copy = new PlanParts(parts);
        change.accept(copy);
        return new Plan(copy);
    }

    /**
     * Reads a saved plan. Applying it first plans again, and does at most what the saved plan shows. The apply fails without changing
     * anything if the plan was made for another definition, if more is needed now, if the state that a decision was based on has changed, or if another apply has ended since. After an apply that failed or was
     * cancelled, apply the same document again, or the saved remaining plan, to do the rest.
     *
     * @param cluster the cluster as it was planned; the document has only its digest, and the addresses that its DNS names had
     * @param json the result of {@link #toJson()}
     * @throws KhaException if the text is not a plan, is damaged or of another version, or belongs to a cluster of another name.
     *     Also if it is larger than a quarter of the JVM's maximum heap, or has too many values for that heap
     */
    public static Plan read(Cluster cluster, String json) {
        var document = PlanDocument.read(json, cluster.wording());
        if (!document.cluster().equals(cluster.name())) {
            throw ErrorCode.OTHER_CLUSTER.exception(
                    "the plan is for cluster \"" + document.cluster() + "\", not for \"" + cluster.name() + "\"",
                    "read it with the cluster it was made for");
        }
        var parts = new PlanParts(Resolution.recorded(cluster, document.addresses()), document.absent());
        parts.steps = document.steps();
        parts.problems = document.problems().stream()
                .map(it -> it.read(cluster.warnings()))
                .toList();
        parts.highlights = document.highlights().stream()
                .filter(it -> !it.kind().equals(Highlight.ALSO))
                .toList();
        parts.highlightsAlso = parts.highlights.size() < document.highlights().size();
        parts.executions = document.executions();
        parts.saved = true;
        parts.format = document.format();
        parts.identity = document.identity();
        parts.revision = document.revision();
        parts.updatesHistory = document.updatesHistory();
        parts.origin = document.origin();
        parts.estimate = Estimate.saved(document.steps(), document.estimate());
        return new Plan(parts);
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
                        parts.cluster.name(),
                        parts.origin.saved(parts.cluster),
                        parts.identity,
                        revision(),
                        updatesHistory(),
                        digest(),
                        (int) estimate().orElse(Duration.ZERO).toSeconds(),
                        highlights(),
                        Resolution.addresses(parts.cluster),
                        PlanDocument.destroys(parts.steps),
                        parts.executions,
                        parts.absent,
                        diagnostics().stream().map(SavedProblem::of).toList(),
                        parts.steps)
                .write();
    }

    /** Returns this plan with more problems, such as those of a program's own policy. An error prevents the apply. */
    public Plan plus(List<Diagnostic> more) {
        return with(copy -> copy.problems = Lists.concat(parts.problems, more));
    }

    /**
     * What changes in the definition since the last apply, what is found on the hosts, and what users will feel, as {@link #summary()} and
     * {@link #diff()} begin with it. What an apply {@linkplain Highlight#ALSO also does} comes last, unless an earlier kha saved the plan.
     * Empty if an apply would do nothing, and before {@linkplain #format() format} 3.
     */
    public List<Highlight> highlights() {
        return parts.highlightsAlso ? Lists.concat(parts.highlights, AlsoDone.of(parts)) : parts.highlights;
    }

    /**
     * The number of the last {@link Revision} that this plan builds on: once a later one has ended, the plan changes nothing. A newest
     * revision that has not ended does not count, since it may still end. 0 if there is none, and before {@linkplain #format() format} 3.
     */
    public int revision() {
        return parts.revision;
    }

    /**
     * Whether an apply of this plan writes to the cluster's history. A plan without steps does so if a master lacks its definition, as in a
     * cluster of an earlier version of kha.
     */
    public boolean updatesHistory() {
        return parts.updatesHistory;
    }

    /**
     * The identity of the cluster that this plan was made for: an opaque text that tells clusters of the same name apart. Empty if the
     * hosts belonged to no cluster, and in a plan of {@linkplain #format() format} 1, which does not record it.
     */
    public Optional<String> identity() {
        return Optional.of(parts.identity).filter(it -> !it.isEmpty());
    }

    /**
     * The SHA-256 digest of what this plan would do, in lower-case hex: the cluster, its definition and revision, and the steps with their
     * operations and losses. Saving the plan keeps the digest, and so does planning again while nothing has changed.
     *
     * @see #requireDigest
     */
    public String digest() {
        return PlanDigest.of(parts, Resolution.addresses(parts.cluster));
    }

    /**
     * Returns this plan if it is the one that was approved, like the command's {@code --approve}. It accepts no losses.
     *
     * @param given the {@link #digest()} that the reviewer has seen
     * @throws KhaException with {@link ErrorCode#STALE_PLAN} if this plan has another digest
     */
    public Plan requireDigest(String given) {
        var approved = given.strip();
        if (!approved.matches("\\p{XDigit}{64}")) {
            throw ErrorCode.INVALID_CALL.exception(
                    Shown.quoted(approved) + " is not the digest of a plan, so nothing was changed",
                    "give all 64 hexadecimal digits of the approved plan's digest");
        }
        var digest = digest();
        if (!digest.equalsIgnoreCase(approved)) {
            throw ErrorCode.STALE_PLAN.exception(
                    "this is not the approved plan, so nothing was changed: its digest is " + digest + ", not "
                            + approved,
                    "review this plan, and approve its digest");
        }
        return this;
    }

    /**
     * How long an apply of this plan is expected to take, without downloads and retries. kha goes by the times that the cluster's last
     * applies have measured, and by typical times for other work. Empty for a plan that an earlier version of kha has saved.
     */
    public Optional<Duration> estimate() {
        return parts.estimate.of(parts.steps);
    }

    /** The format that {@link #toJson()} writes: 5, or less if an earlier version of kha saved this plan. */
    public int format() {
        return parts.format;
    }

    /** Returns whether this plan was saved for another definition than it was read with. Its apply then fails, and changes nothing. */
    public boolean isForAnotherDefinition() {
        return parts.saved
                && !parts.origin.definition().isEmpty()
                && !NormalForm.isDigestOf(parts.origin.definition(), parts.cluster);
    }

    /** Returns whether this plan was read from a document. */
    public boolean saved() {
        return parts.saved;
    }

    /** The cluster that the hosts shall become. Hosts that were given by DNS name have their addresses here. */
    public Cluster cluster() {
        return parts.cluster;
    }

    /** The steps that will change something. */
    public List<PlannedStep> steps() {
        return parts.steps;
    }

    /** The number of steps that will change something. */
    public int changes() {
        return parts.steps.size();
    }

    /**
     * Returns whether the plan has no steps. This can also be true for a plan that was refused and has {@link #errors()}, so use
     * {@link #isUpToDate()} to ask whether a cluster is as defined.
     */
    public boolean isEmpty() {
        return parts.steps.isEmpty();
    }

    /** Returns whether there is nothing to do and nothing is wrong: the plan has no steps and no errors, and postpones nothing. It may have warnings. */
    public boolean isUpToDate() {
        return isEmpty() && errors().isEmpty() && postponed().isEmpty();
    }

    /**
     * The warnings that say which work has to wait for a later plan, why, and what ends the wait. That work is not among the {@link
     * #steps()}. An apply does those, and then ends as {@link Outcome.Postponed}.
     */
    public List<Diagnostic> postponed() {
        return coded(ErrorCode.POSTPONED).toList();
    }

    Stream<Diagnostic> coded(ErrorCode code) {
        return parts.problems.stream().filter(it -> it.code().equals(code));
    }

    /**
     * What applying this plan destroys, in the order of the steps: hosts that are wiped, data that a restore replaces, and the pods and
     * local data that are lost when a node is drained or removed. A thing that several steps would destroy is listed for each of them. An
     * apply checks again before each such step, and fails if that would destroy something else by then.
     */
    public List<Loss> destroys() {
        return parts.steps.stream().flatMap(step -> step.losses().stream()).toList();
    }

    /**
     * What this plan destroys beyond the kinds that the caller {@linkplain Loss#accepting accepts}, such as {@link Loss#EMPTY_DIR}.
     *
     * @throws KhaException if a kind is unknown, or can never be accepted
     */
    public List<Loss> destroysBeyond(String... acceptedKinds) {
        return destroys().stream()
                .filter(Loss.accepting(List.of(acceptedKinds)).negate())
                .toList();
    }

    /**
     * Returns this plan with its {@linkplain Loss#isAcceptable() acceptable} losses of these kinds accepted too, like the command's {@code
     * --accept-loss}. {@link Kha#apply(Plan) An apply} refuses losses that are not accepted. {@link #toJson()} does not save the acceptance.
     *
     * @param kinds constants of {@link Loss}, such as {@link Loss#EMPTY_DIR}
     * @throws KhaException if a kind is unknown, or can never be accepted in advance
     */
    @CheckReturnValue
    public Plan acceptingLosses(String... kinds) {
        return Consent.to(this, Loss.accepting(List.of(kinds)));
    }

    /**
     * Returns this plan with <b>all that it {@linkplain #destroys() destroys}</b> accepted, like the command's {@code --confirm}. Use it
     * after a person has reviewed the plan. {@link #toJson()} does not save the acceptance.
     *
     * @param clusterName the name of the cluster that the caller means
     * @throws KhaException if the plan is for a cluster of another name
     */
    @CheckReturnValue
    public Plan acceptingAllLosses(String clusterName) {
        if (!clusterName.equals(parts.cluster.name())) {
            throw ErrorCode.INVALID_CALL.exception(
                    "the losses were accepted for the cluster " + Shown.quoted(clusterName) + ", but the plan is for "
                            + Shown.quoted(parts.cluster.name()),
                    "check that this is the right plan");
        }
        return Consent.toAll(this);
    }

    /** Returns whether {@link #destroys()} lists anything, accepted or not. */
    public boolean isDestructive() {
        return parts.steps.stream().anyMatch(PlannedStep::destroys);
    }

    /** The names of hosts that were allowed to be absent. An apply of this plan does not need them either. */
    public Set<String> absent() {
        return parts.absent;
    }

    /** Errors and warnings. A plan with errors cannot be applied. */
    public List<Diagnostic> problems() {
        return parts.problems;
    }

    /** The same as {@link #problems()}, by the name that every result has for them. */
    public List<Diagnostic> diagnostics() {
        return parts.problems;
    }

    /**
     * Returns this plan if it can be applied.
     *
     * @throws KhaException if the plan has errors, which are its {@link KhaException#diagnostics()}
     */
    public Plan orThrow() {
        var found = errors();
        if (!found.isEmpty()) {
            var stale = Retry.now(ErrorCode.STALE_PLAN.error(
                    "plan",
                    "the plan had errors when it was saved, and a saved plan keeps its errors even if their cause is gone",
                    "plan again"));
            boolean lasts = parts.saved && ErrorCode.likelyCause(found).retryable();
            throw KhaException.listing(
                    "the plan has errors, so nothing was changed", lasts ? Lists.concat(List.of(stale), found) : found);
        }
        return this;
    }

    /** The errors among the problems. The plan can be applied if there are none. */
    public List<Diagnostic> errors() {
        return Diagnostics.errors(parts.problems);
    }

    /** The number of remote executions that planning took, on all hosts. Requests to the Kubernetes API are not counted. */
    public int executions() {
        return parts.executions;
    }

    /**
     * Returns the changes as text for review. The text contains none of kha's secrets and no control characters. Steps that do the same on
     * several hosts appear once, marked with {@code -} if they destroy something and with {@code ~} otherwise. Where many hosts
     * differ in a few lines, only the first is shown whole. Equal plans give equal text.
     */
    public String diff() {
        var text = new StringBuilder(beginning(""))
                .append(addresses(Integer.MAX_VALUE))
                .append(HighlightsText.whole(parts.highlights));
        if (!errors().isEmpty() && !isEmpty()) {
            text.append("\nWithout these problems, at least this would change:\n")
                    .append(LossText.listed(destroys()));
        }
        return text + StepsText.of(parts.steps);
    }

    /**
     * Returns the changes in a few lines and without step ids: the {@link #highlights()}, what the steps work on, what is destroyed, and the
     * warnings, the most harmful first. A refused plan begins with its errors. The same characters are escaped as in {@link #diff()}.
     */
    public String summary() {
        return beginning(WorkText.of(parts.steps)) + (errors().isEmpty() ? addresses(SUMMARY_ADDRESSES) : "");
    }

    /** Errors and root causes come first. Warnings follow the losses, because long ones would hide them. */
    private String beginning(String work) {
        var brief = HighlightsText.brief(ProblemsText.highlights(this));
        return this + "\n" + ProblemsText.errors(this) + ProblemsText.causes(this)
                + (errors().isEmpty()
                        ? brief
                                + work
                                + AlsoDone.text(parts)
                                + LossText.listed(destroys())
                                + ProblemsText.warnings(this)
                        : ProblemsText.warnings(this) + brief);
    }

    /** Returns a line for each of the first DNS names. */
    private String addresses(int most) {
        var addresses = Resolution.addresses(parts.cluster);
        addresses.values().removeIf(Ip::isDnsName);
        var rest = addresses.size() > most
                ? "  and " + Shown.counted(addresses.size() - most, "more DNS name") + "\n"
                : "";
        return addresses.entrySet().stream()
                .limit(most)
                .map(each -> "  " + each.getKey() + " has the address " + each.getValue() + "\n")
                .collect(Collectors.joining("", "", rest));
    }

    /** Returns in one line the number of changes and what they destroy, or that the plan cannot be applied. */
    @Override
    public String toString() {
        var errors = ProblemsText.errorCount(this);
        var others = parts.problems.stream()
                .filter(it -> errors > 0 || !it.code().equals(ErrorCode.POSTPONED))
                .toList();
        var warnings = KhaException.merged(others).stream()
                .filter(it -> it.severity() == Diagnostic.Severity.WARNING)
                .filter(it -> !ProblemsText.isEffect(it, this))
                .count();
        var text = parts.cluster.name() + ": ";
        if (errors > 0) {
            text += "cannot be applied: " + Shown.counted(errors, "problem");
        } else if (isEmpty()) {
            text += "no changes";
        } else {
            text += Shown.counted(changes(), "change") + " on " + WorkText.places(parts.steps);
        }
        if (errors == 0 && !postponed().isEmpty()) {
            text += " now, other work is postponed";
        }
        if (warnings > 0) {
            text += ", " + Shown.counted(warnings, "warning");
        }
        return errors == 0 && isDestructive() ? text + "; destroys " + LossText.counted(destroys()) : text;
    }
}
