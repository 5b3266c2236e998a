package io.kha.examples.temporal;

import io.kha.Cluster;
import io.kha.Definition;
import io.kha.ErrorCode;
import io.kha.FileCache;
import io.kha.InterruptedRunException;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Plan;
import io.kha.Progress;
import io.kha.Secret;
import io.kha.transport.Transport;
import io.temporal.activity.Activity;
import io.temporal.failure.ApplicationFailure;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Creates a {@link Kha} for each activity, so that a worker keeps nothing of a cluster in between. */
final class KhaActivities implements ClusterActivities {
    private final Function<String, Transport> logins;
    private final Function<String, Secret> secrets;
    private final FileCache files;
    private final Path downloads;

    KhaActivities(
            Function<String, Transport> logins, Function<String, Secret> secrets, FileCache files, Path downloads) {
        this.logins = logins;
        this.secrets = secrets;
        this.files = files;
        this.downloads = downloads;
    }

    @Override
    public Proposal plan(ClusterSpec spec) {
        return call(spec, (kha, heartbeat) -> propose(kha, spec, heartbeat));
    }

    private Proposal propose(Kha kha, ClusterSpec spec, Heartbeat heartbeat) {
        var plan = kha.plan(cluster(spec), heartbeat::progress).orThrow();
        if (plan.isEmpty() && !plan.isUpToDate()) { // no approval would help
            throw ErrorCode.POSTPONED.exception(plan.summary());
        }
        return Proposal.of(spec.definition(), plan);
    }

    @Override
    public PlannedUpgrade planUpgrade(ClusterSpec spec, String change, boolean unfinished) {
        return call(spec, (kha, heartbeat) -> {
            if (!unfinished) {
                var pending = propose(kha, spec, heartbeat);
                if (pending.kind() == Proposal.Kind.CHANGE || pending.kind() == Proposal.Kind.DESTRUCTIVE) {
                    throw ErrorCode.UNFINISHED_WORK.exception(
                            "the cluster has pending changes: approve the plan of its nightly run first\n"
                                    + pending.summary());
                }
            }
            var changed = spec.withDefinition(DefinitionChange.apply(change, spec.definition()));
            return new PlannedUpgrade(changed, propose(kha, changed, heartbeat));
        });
    }

    @Override
    public void apply(ClusterSpec spec, Proposal approved) {
        call(spec, (kha, heartbeat) -> {
            var plan = Plan.read(cluster(spec), approved.json());
            if (approved.kind() == Proposal.Kind.DESTRUCTIVE) { // the workflow has waited for an approval
                plan = plan.acceptingAllLosses(plan.cluster().name());
            }
            var outcome = kha.apply(plan, heartbeat::progress, heartbeat.cancellation());
            heartbeat.throwIfCancelled();
            return outcome.orThrow();
        });
    }

    @Override
    public Health verify(ClusterSpec spec) {
        var report = call(spec, (kha, _) -> kha.verify(cluster(spec)));
        return new Health(report.healthy(), report.toString());
    }

    @Override
    public String drill(ClusterSpec spec) {
        return call(
                spec,
                (kha, heartbeat) -> kha.run(kha.drill(cluster(spec)), heartbeat::progress, heartbeat.cancellation())
                        .toString());
    }

    private Cluster cluster(ClusterSpec spec) {
        return Definition.parse(spec.definition(), secrets);
    }

    private Transport transport(ClusterSpec spec) {
        return Optional.ofNullable(logins.apply(spec.login()))
                .orElseThrow(() -> ErrorCode.INVALID_DEFINITION.exception("the worker has no login \"" + spec.login()
                        + "\": add the login, or define the cluster with another"));
    }

    private <T> T call(ClusterSpec spec, BiFunction<Kha, Heartbeat, T> work) {
        try (var heartbeat = new Heartbeat(Activity.getExecutionContext());
                var kha = Kha.over(
                        transport(spec),
                        o -> o.fileCache(files).downloadCache(downloads).listener(Progress.logged()))) {
            var result = work.apply(kha, heartbeat);
            heartbeat.throwIfCancelled();
            return result;
        } catch (InterruptedRunException e) {
            throw e; // this worker shuts down, and another goes on
        } catch (KhaException e) {
            throw failure(e);
        }
    }

    /** A lock is waited for, and not taken over: its holder may be a person, and that of a dead worker ends by itself. */
    static ApplicationFailure failure(KhaException e) {
        return e.retryable()
                ? ApplicationFailure.newFailure(e.getMessage(), e.code().id())
                : ApplicationFailure.newNonRetryableFailure(
                        e.getMessage(), e.code().id());
    }
}
