package io.kha.internal.engine;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Event;
import io.kha.Host;
import io.kha.internal.logs.LastErrors;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.ErrorCodes;
import io.kha.internal.step.Failures;
import io.kha.internal.util.Diagnostics;
import io.kha.step.Fleet;
import io.kha.step.UnknownRead;
import io.kha.transport.Op;
import io.kha.transport.OpResult;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The first failure of a run, which ends it. Its text contains no secret of the definition, and none that the run has sent. Later failures are ignored. */
final class FirstFailure {
    private final Consumer<Event> listener;
    private final Facts facts;
    private final Redactor redactor;
    private final Cluster cluster;

    @Nullable
    private volatile Diagnostic failure;

    /** Whether the failure is that the API does not answer. */
    private boolean silentApi;

    FirstFailure(Consumer<Event> listener, Facts facts, Cluster cluster) {
        this.cluster = cluster;
        this.facts = facts;
        this.redactor = facts.redactor();
        this.listener = listener;
    }

    /** The failure at the end of a run; null if there is none. If the API does not answer, the masters' logs may tell why. */
    @Nullable
    Diagnostic explained(Cluster cluster, Survey survey) throws InterruptedException {
        var first = failure;
        var cause = first != null && silentApi ? LastErrors.text(SilentApi.causes(cluster, facts, survey)) : "";
        return first == null || cause.isEmpty()
                ? first
                : FailureRemedies.of(cause)
                        .to(
                                Failures.withOutput(first, first.output() + "\n" + clean(cause))
                                        .withCode(ErrorCode.CONTROL_PLANE_PROBLEM),
                                cluster.wording());
    }

    @Nullable
    Diagnostic first() {
        return failure;
    }

    /** Whether there is no failure. Thread-safe. */
    boolean none() {
        return failure == null;
    }

    /** Remembers the secrets of an operation that is going to be sent. */
    void learn(Op op) {
        redactor.learn(op);
    }

    /** A text without secrets. */
    String clean(@Nullable String text) {
        return redactor.clean(String.valueOf(text));
    }

    /** Notes a refusal, or a postponement, which comes too late once the apply runs. */
    void refused(Graph.Node node, Diagnostic why) {
        var code = Diagnostics.coded(ErrorCodes.ofStep(node.step().id()), why).code();
        of(code, node, "", why.where() + ": " + why.what(), Remedies.of(why));
    }

    /** Notes that an operation has failed. */
    void operation(Graph.Node node, Op op, OpResult result, Cause cause) {
        var own = result.err().isBlank() ? result.out() : result.err();
        var said = cause.after(redactor.output(own));
        var fenced = result.exit() == OpResult.FENCED;
        var remedy = fenced
                ? FailureRemedies.thenPlanAgain("wait until the run that has taken over this host has finished")
                : FailureRemedies.of(node.host(), op, result, cause, cluster)
                        .or(FailureRemedies.wayBack(node.step().id()));
        var code = FailureRemedies.code(node.host(), op, result, cause);
        of(code, node.host().name(), node.step().id(), op.describe(), fenced ? -1 : result.exit(), said, remedy);
    }

    /**
     * Notes that a step cannot read something it needs.
     *
     * @param silence why the host does not answer; null if it does
     */
    void unreadable(Graph.Node node, String what, UnknownRead u, @Nullable String silence) {
        var why = silence != null ? silence : u.reason();
        silentApi |= none()
                && u.host().equals(Fleet.API)
                && u.why() != UnknownRead.Why.TOO_LARGE
                && u.why() != UnknownRead.Why.UNANSWERED;
        of(
                u.code(),
                node,
                "",
                what + ": " + why,
                u.why() == UnknownRead.Why.UNREACHABLE
                        ? facts.remedy(u.host()).and(", then ", Remedy.RETRY)
                        : FailureRemedies.thenPlanAgain(FailureRemedies.of(u)));
    }

    /** Notes that a host which a step needs does not answer. */
    void silent(Graph.Node node, Host host, String silence) {
        silentApi |= none() && host.equals(Fleet.API);
        of(facts.trouble(host).code(), node, "", silence, facts.remedy(host).and(", then ", Remedy.RETRY));
    }

    void of(ErrorCode code, Graph.Node node, String operation, String said, Remedies remedies) {
        of(code, node.host().name(), node.step().id(), operation, -1, said, remedies);
    }

    void of(Diagnostic why) {
        of(why.code(), why.where(), why.step(), why.operation(), why.exit(), why.output(), Remedies.of(why));
    }

    /** Removes the secrets first, because escaping the text could hide them. */
    void of(ErrorCode code, String host, String step, String operation, int exit, String said, Remedies remedies) {
        if (failure == null) {
            var masked = remedies.error(code, cluster.wording(), host, "").redacted(redactor::masked);
            var first = Failures.of(code, host, step, clean(operation), exit, clean(said))
                    .withRemedies(masked.remedy(), masked.remedies());
            failure = first;
            listener.accept(new Event.Failed(host, step, first.output()));
        }
    }
}
