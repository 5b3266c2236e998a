package io.kha.internal.recipe.backup;

import static io.kha.internal.recipe.backup.TimerFiles.SERVICE;
import static io.kha.internal.recipe.backup.TimerFiles.TIMER;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.SnapshotTimer;
import io.kha.internal.recipe.base.NamedCheck;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.SnapshotUnits;
import io.kha.internal.step.ClassifyingCheck;
import io.kha.internal.step.Finding;
import io.kha.internal.step.Finding.Kind;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NeedsControlPlane;
import io.kha.internal.step.Scope;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Checks that each member's timer runs and has a recent snapshot, and tells why one has failed. A cluster that has yet to get the
 * default timer has no finding.
 */
public final class TimerCheck extends NamedCheck implements ClassifyingCheck, NeedsControlPlane {
    /** The program's last words. Those of systemd about the unit have another identifier. */
    private static final Read.Command SAID = Read.passing(
            "journalctl",
            "--quiet",
            "--no-pager",
            "--output=cat",
            "--lines=1",
            "--identifier=" + SnapshotUnits.IDENTIFIER);

    /** For taking a snapshot, and for clocks that differ. */
    private static final Duration GRACE = Duration.ofMinutes(5);

    public TimerCheck() {
        super("etcd/snapshots", TimerFiles::members);
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return List.of(
                Read.file(Notes.ETCD_FORMED),
                TimerFiles.FOLDERS,
                Read.text(TimerFiles.UNITS + TIMER),
                new Read.Unit(TIMER),
                new Read.Unit(SERVICE),
                SAID,
                EtcdMember.of(scope).healthRead(),
                SnapshotName.list(TimerFiles.folder(scope.host(), scope.cluster())));
    }

    @Override
    public List<Finding> classified(Fleet fleet) {
        return fleet.answering(TimerFiles.members(fleet.cluster())).stream()
                .map(fleet::seen)
                .filter(seen -> seen.file(Notes.ETCD_FORMED).exists()) // etcd's own check tells of the others
                .filter(seen -> isDefined(fleet) || seen.get(TimerFiles.FOLDERS).exists())
                .flatMap(seen -> finding(seen, fleet).stream().map(finding -> new Finding(finding, kind(seen, fleet))))
                .toList();
    }

    private static boolean isDefined(Fleet fleet) {
        return fleet.cluster().maintenance().snapshots().isPresent();
    }

    private static Kind kind(Seen seen, Fleet fleet) {
        var every = TimerFiles.wanted(seen.host(), fleet.cluster()).map(SnapshotTimer::every);
        if (!runs(seen, fleet.cluster())
                || !every.equals(SnapshotUnits.interval(seen.text(TimerFiles.UNITS + TIMER)))) {
            return Kind.DIFFERS;
        }
        return lackedQuorum(seen) ? Kind.NEEDS_QUORUM : Kind.NONE;
    }

    private static boolean hasFailed(Seen seen) {
        return seen.unit(SERVICE).active().equals("failed");
    }

    /** Asks what the timer's program has printed on the host. */
    private static boolean lackedQuorum(Seen seen) {
        return hasFailed(seen) && seen.get(SAID).out().contains(" has no quorum");
    }

    private static boolean runs(Seen seen, Cluster cluster) {
        var timer = seen.unit(TIMER);
        return timer.isActive()
                && timer.enabled().equals("enabled")
                && TimerFiles.folders(seen).contains(TimerFiles.folder(seen.host(), cluster));
    }

    private Optional<Diagnostic> finding(Seen seen, Fleet fleet) {
        var host = seen.host().name();
        var cluster = fleet.cluster();
        var folder = TimerFiles.folder(seen.host(), cluster);
        if (!runs(seen, cluster)) {
            var what = "the systemd timer for etcd snapshots is not running, or would not start after a reboot";
            return Optional.of(error(fleet, host, what, Remedy.APPLY.as("apply a plan")));
        }
        var every = TimerFiles.wanted(seen.host(), cluster).orElseThrow().every();
        var age = TimerPart.newest(seen, cluster).map(taken -> Duration.between(taken, fleet.now()));
        var state = age.map(old -> "the newest scheduled snapshot is " + Math.max(0, old.toMinutes()) + " min old")
                .orElse("there is no scheduled snapshot in " + folder);
        // One may be missed while the member restarts.
        var overdue = age.filter(old -> old.compareTo(every.multipliedBy(2).plus(GRACE)) <= 0)
                .isEmpty();
        var again = Remedies.of("run ", Remedies.command(host, "systemctl start " + SERVICE), " on the host");
        if (!hasFailed(seen)) {
            // The default timer may not have been due yet, or the host was off.
            return !overdue || !isDefined(fleet)
                    ? Optional.empty()
                    : Optional.of(error(
                            fleet,
                            host,
                            state + ", although one is due every " + every.toMinutes() + " min",
                            Remedy.APPLY
                                    .as("apply a plan")
                                    .and(Remedies.manual(", check the host's clock, and "), again)));
        }
        var said = seen.get(SAID).out().strip();
        var what = state + ", and the timer's last run has failed" + (said.isEmpty() ? "" : ": " + said);
        if (lackedQuorum(seen)) {
            // etcd's own check fails while the outage lasts. After it, the timer works again.
            var isOver = EtcdMember.of(seen.host(), fleet).healthy(seen);
            if (isOver && !overdue) {
                return Optional.empty();
            }
            var remedy = isOver
                    ? again
                    : Remedies.manual("repair the etcd member, then ").and(again);
            var isError = overdue && isDefined(fleet);
            return Optional.of(isError ? error(fleet, host, what, remedy) : warning(fleet, host, what, remedy));
        }
        var remedy = Remedies.manual("fix the cause, which ")
                .and(Remedies.command(host, "journalctl -u " + SERVICE), " shows in full. Then ", again);
        return Optional.of(overdue ? error(fleet, host, what, remedy) : warning(fleet, host, what, remedy));
    }
}
