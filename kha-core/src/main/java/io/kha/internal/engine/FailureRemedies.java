package io.kha.internal.engine;

import io.kha.Cluster;
import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.Wording;
import io.kha.internal.model.ReadyWorkloads;
import io.kha.internal.nodes.InitializedNodes;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Advice;
import io.kha.internal.step.CommandNote;
import io.kha.internal.step.ErrorCodes;
import io.kha.internal.step.KnownFailure;
import io.kha.internal.step.StepId;
import io.kha.step.Fleet;
import io.kha.step.UnknownRead;
import io.kha.transport.Op;
import io.kha.transport.OpResult;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What an operator does next when an operation fails. */
public final class FailureRemedies {
    private static final Remedies AGAIN =
            Remedies.of("then ", Remedy.RETRY.as("try again (finished steps are not repeated)"));
    private static final Remedies SHOWN = Remedies.manual("fix the cause shown above");

    /** For a plan that is out of date. */
    static final Remedies REVIEW = Remedies.of(Remedy.RETRY, ", review the difference, then apply the new plan");

    /** What the API answers to an eviction. */
    private static final String PDB_REFUSES = "would violate the pod's disruption budget";

    /** What a drain says when it has spared a pod. */
    private static final String UNNAMED_LOSS = "the drain would destroy something that the plan does not name";

    /** What kubeadm says when it has waited in vain, which names no cause. */
    private static final Pattern GAVE_UP =
            Pattern.compile("is not healthy after|timed out waiting for|did not change after");

    /** What programs log whose work takes too long. A connection that is not even accepted is the network's doing. */
    private static final Pattern TOO_SLOW = Pattern.compile(
            "(?im)^(?!.*dial tcp).*(deadline exceeded|timed out|(handshake|handler) timeout|Client\\.Timeout|failed to reserve)");

    private FailureRemedies() {}

    /** What to do about a missing answer. */
    public static String of(UnknownRead u) {
        return switch (u.why()) {
            case TOO_LARGE -> "make the file smaller";
            case UNANSWERED ->
                u.read() instanceof Read.Container
                        ? "make sure that Docker on " + u.host() + " runs, and that kha's user may use it"
                        : "check that " + u.host() + " is not overloaded, and that kha's user can read this there";
            default -> Facts.remedy(u.host(), u.getCause()).text(Wording.COMMAND);
        };
    }

    /** What to do about a host, or about the Kubernetes API, that does not answer. */
    static Remedies reach(Host host) {
        return Remedies.reach(host, Remedy.REACH.of(host));
    }

    /** The alternative for a host that will never answer again, and {@link #canLeave}. */
    public static Remedies ifLost(Host host, Cluster cluster) {
        return Remedies.alternative("; ", leave(host, cluster), " and apply ", Remedy.NEW_PLAN);
    }

    static Remedies leave(Host host, Cluster cluster) {
        var members = cluster.etcdMembers();
        boolean needsThree = !cluster.etcd().isStacked() && cluster.binaries().isEmpty();
        return Remedies.of("if it is lost for good, move it to ", Remedy.LEAVING.on(host))
                .withNewMaster(needsThree
                        && cluster.etcd().members().isEmpty()
                        && members.size() == 3
                        && members.contains(host));
    }

    /** Whether there is a cluster, with enough masters and members to remove a host that does not answer. */
    static boolean canLeave(Host host, Cluster cluster, Facts facts) {
        // Only a job for a cluster that exists, such as a renewal, does without that file.
        boolean unasked = cluster.masters().stream().allMatch(master -> facts.find(master, Survey.ADMIN) == null);
        // A dead leaving host may still be a member, and then counts towards the quorum.
        long dead = cluster.leaving().stream()
                .filter(it -> facts.silence(it) != null && facts.isOutOfReach(Fleet.API))
                .count();
        return cluster.hosts().contains(host)
                && !facts.refuses(host)
                && (unasked || !Survey.mastersWithKubeconfig(cluster, facts).isEmpty())
                && Stream.of(cluster.masters(), cluster.etcdMembers())
                        .filter(hosts -> !hosts.isEmpty())
                        .allMatch(hosts -> 2
                                        * hosts.stream()
                                                .filter(it -> facts.silence(it) == null)
                                                .count()
                                > hosts.size() + dead);
    }

    /** Work for a person, after which the same call can succeed. */
    static Remedies thenPlanAgain(String work) {
        return Remedies.manual(work).and(", then ", Remedy.RETRY);
    }

    static Remedies of(Host host, Op op, OpResult result, Cause cause, Cluster cluster) {
        var running = Remedies.of(
                ". The command keeps running for some minutes, and rolls back its change if the cause remains. Wait until ",
                Remedies.command(host, "systemctl is-active " + cause.running()),
                " says inactive on the host");
        var remedy = first(host, op, result, cause, cluster)
                .and(running.when(!cause.running().isEmpty()));
        // A remedy for packages may end with a setting, which gets a line of its own.
        return op instanceof Op.Install ? remedy.line(", ", AGAIN) : remedy.and(", ", AGAIN);
    }

    /** The alternative to finishing a step; empty if it has none. */
    static Remedies wayBack(String step) {
        return Remedies.manual("or, to roll back, apply the former endpoint again: kha has not removed it")
                .when(StepId.SETTINGS_ENDPOINT.id().equals(step));
    }

    /** kubectl has one exit status for all failures of a drain, so only its output tells of a PDB. */
    static ErrorCode code(Host host, Op op, OpResult result, Cause cause) {
        if ((result.err() + result.out()).contains(PDB_REFUSES)) {
            return ErrorCode.DRAIN_BLOCKED;
        }
        if ((result.err() + result.out()).contains(UNNAMED_LOSS)) {
            return ErrorCode.STALE_PLAN;
        }
        if (op instanceof Op.Install
                && PackageRemedies.of(host, result.err() + result.out()).isPresent()) {
            return ErrorCode.OPERATION_FAILED; // whatever else has failed for the moment
        }
        var code = ErrorCodes.ofFailed(op, result);
        boolean vague = code.equals(ErrorCode.WAIT_TIMED_OUT) || code.equals(ErrorCode.OPERATION_FAILED);
        return cause.sure() && vague ? code(cause.text()) : code;
    }

    /** The code of a cause from a log. */
    static ErrorCode code(String cause) {
        return KnownFailure.inLog(cause).map(KnownFailure::code).orElse(ErrorCode.OPERATION_FAILED);
    }

    /** What to do about a cause from a log. */
    static Remedies of(String cause) {
        return logged(cause).and(", ", AGAIN);
    }

    private static Remedies logged(String cause) {
        return KnownFailure.inLog(cause).map(KnownFailure::remedies).orElse(SHOWN);
    }

    private static Remedies first(Host host, Op op, OpResult result, Cause cause, Cluster cluster) {
        var said = result.err() + result.out();
        if (said.contains(PDB_REFUSES)) {
            return Remedy.ALLOW_EVICTION.of();
        }
        if (said.contains(UNNAMED_LOSS)) {
            return Remedies.manual("let these pods end or move them, unless you accept their loss in a new plan");
        }
        var known = KnownFailure.of(op, result).map(it -> it.remedies().on(host));
        if (op instanceof Op.Install) {
            // The repository that failed may not be the package's.
            var misspelt =
                    Remedies.manual("or correct the package's name").when(said.contains("Unable to locate package"));
            return PackageRemedies.of(host, said)
                    .or(() -> known.map(it -> it.or(misspelt)))
                    .orElse(PackageRemedies.USUAL);
        }
        if (cause.sure() || known.isPresent()) {
            return known.orElseGet(() -> logged(cause.text()));
        }
        return switch (op) {
            case Op.AwaitCondition wait
            when wait.condition().equals(ReadyWorkloads.CONDITION) -> Remedy.MAKE_ROOM.as(ReadyWorkloads.REMEDY);
            case Op.AwaitCondition wait
            when wait.condition().equals(InitializedNodes.CONDITION) -> InitializedNodes.REMEDY;
            case Op.AwaitCondition _ -> Remedies.manual("check the objects named above with `kubectl describe`");
            case Op.Await _ -> Remedies.manual("read the last answer above and check the service that gave it");
            case Op.Unit u ->
                Remedies.of(
                        Remedies.manual("look at "),
                        Remedies.command(host, "journalctl -u " + u.name()),
                        " on the host");
            default -> withoutKnownCause(op, result, cause, cluster);
        };
    }

    private static Remedies withoutKnownCause(Op op, OpResult result, Cause cause, Cluster cluster) {
        var said = result.err() + result.out();
        var unknown = Remedies.manual("kha found no cause: look for it in the host's logs, which ")
                .and(Remedy.DIAGNOSE, " collects");
        if ((result.exit() == 137 || GAVE_UP.matcher(said).find())
                && TOO_SLOW.matcher(cause.text()).find()) {
            long now = cluster.kubeadm().timeout().orElse(Duration.ZERO).toMinutes();
            long minutes = Math.clamp(2 * now, 15, 30); // a definition takes at most 30
            var longer = Remedies.of(
                            "or let kubeadm wait longer, for example with ", Remedy.KUBEADM_TIMEOUT.of(minutes))
                    .when(minutes > now && new Release(cluster.kubernetes()).hasTimeouts());
            return Remedies.manual(
                            "no component has failed, but the logs show timeouts, so the host may be too slow or overloaded: give it more CPU, memory or a faster disk")
                    .orAfter(
                            ", ",
                            longer.when(
                                    op instanceof Op.Exec exec && exec.argv().contains("kubeadm")));
        }
        if (result.exit() == 137) {
            return Remedies.of("the command was stopped after " + op.timeout().toSeconds() + " s, and ", unknown);
        }
        var advice = CommandNote.of(op, Advice.class).flatMap(it -> it.after(said, cluster.wording()));
        return said.isBlank() || GAVE_UP.matcher(said).find() ? unknown : SHOWN.and(advice.orElse(Remedies.NONE));
    }
}
