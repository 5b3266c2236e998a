package io.kha.internal.checks;

import io.kha.Gate;
import io.kha.SnapshotTimer;
import io.kha.internal.model.Draft;
import io.kha.internal.model.GateJob;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.userfiles.ReadErrors;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.NameForms;
import io.kha.internal.util.SecretRule;
import io.kha.internal.util.Shown;
import io.kha.internal.util.YesNo;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Checks the settings for taking nodes out of service, and the timer for snapshots. */
final class MaintenanceCheck implements Check {
    static void share(String where, String most, Findings findings) {
        if (!most.matches("[1-9][0-9]{0,8}|([1-9][0-9]?|100) ?%")) {
            findings.error(
                    where,
                    Shown.quoted(most) + " is not a number or a percentage of workers",
                    "give a number of at least 1, or a percentage from 1% to 100%");
        }
    }

    private static void snapshots(SnapshotTimer timer, Draft draft, Findings findings) {
        var where = "maintenance.snapshots";
        if (draft.etcd().existing().isPresent()) {
            findings.error(
                    where,
                    "kha does not manage an existing etcd (set in `etcd.existing`), so it cannot schedule snapshots on its members",
                    KeyEdits.remove("snapshots").and(Remedies.manual(", and let whoever runs that etcd take them")));
        }
        // Only then does a calendar repeat it evenly, so that the members keep their distance through reboots.
        if (IntStream.rangeClosed(1, 60)
                .noneMatch(n -> 60 % n == 0 && timer.every().equals(Duration.ofMinutes(n))
                        || 24 % n == 0 && timer.every().equals(Duration.ofHours(n)))) {
            findings.error(
                    where + ".every",
                    "a timer cannot take a snapshot every " + timer.every().toSeconds() + " seconds",
                    "give whole minutes that divide an hour, or whole hours that divide a day, such as 30 minutes or 6 hours");
        }
        if (timer.keep() < 1 || timer.keep() > 1000) {
            findings.error(
                    where + ".keep",
                    "an etcd member cannot keep " + timer.keep() + " snapshots",
                    "give a number from 1 to 1000");
        }
        timer.folder().ifPresent(folder -> {
            var remedy = "use a directory such as /srv/snapshots, or give none";
            if (!NameForms.path(folder)) {
                findings.error(
                        where + ".folder",
                        Shown.quoted(folder) + " is not an absolute path of letters, digits, ., _ and -",
                        remedy);
            } else if (EtcdCheck.isVolatile(folder)) {
                findings.error(where + ".folder", folder + " does not survive a reboot", remedy);
            } else {
                Stream.of(draft.etcd().dataDir(), "/etc", "/var/lib/kha", "/var/lib/kubelet")
                        .filter(taken -> (folder + "/").startsWith(taken + "/"))
                        .limit(1)
                        .forEach(
                                taken -> findings.error(where + ".folder", taken + " is used for other files", remedy));
            }
        });
    }

    private static void gates(String where, List<Gate> gates, Draft draft, Findings findings) {
        if (!gates.isEmpty() && VersionCheck.lacks(draft, Release::isMaintained)) {
            findings.error(where, "nodes before Kubernetes 1.15 cannot be drained by kha", KeyEdits.remove(where));
        }
        for (int i = 0; i < gates.size(); i++) {
            gate(where + "[" + i + "]", gates.get(i), findings);
        }
    }

    private static void gate(String where, Gate gate, Findings findings) {
        var seconds = gate.timeout().toSeconds();
        var text = gate.text();
        if (seconds < 1 || seconds > Duration.ofDays(7).toSeconds()) {
            findings.error(
                    where, "a gate's timeout cannot be " + seconds + " seconds", "give a time from a second to a week");
        } else if (gate.kind() == Gate.Kind.JOB && !GateJob.of(gate.text()).isValid()) {
            findings.error(
                    where,
                    ReadErrors.of(gate).isEmpty()
                            ? "this is not the manifest of one Job"
                            : Shown.reason(ReadErrors.of(gate)),
                    "give a file or a text with one Job of batch/v1, which has a name of a-z, 0-9 and -, and containers with images");
        } else if (gate.kind() == Gate.Kind.CODE && !NameForms.label(text)) {
            findings.error(
                    where,
                    Shown.quoted(text)
                            + " is not a name for a gate (a check before a node is drained, or after it returns)",
                    NameForms.LABEL_REMEDY);
        } else if (gate.kind() == Gate.Kind.COMMAND
                && (text.isBlank()
                        || text.length() > 8000
                        || text.contains("\0")
                        || !StandardCharsets.UTF_8.newEncoder().canEncode(text))) {
            findings.error(
                    where,
                    "the command is empty, contains a NUL or invalid Unicode, or has more than 8000 characters",
                    "give a command, and put a long script into a file on the nodes");
        } else if (gate.kind() == Gate.Kind.COMMAND && !SecretRule.inText(text).isEmpty()) {
            findings.warning(
                    where,
                    "the command seems to have a secret, which the node's list of processes would show",
                    "let the command read it from a file on the node");
        }
    }

    @Override
    public void check(Draft draft, Findings findings) {
        var maintenance = draft.maintenance();
        share("maintenance.maxUnavailable", maintenance.maxUnavailable(), findings);
        var seconds = maintenance.drainTimeout().toSeconds();
        if (seconds < 1 || seconds > Duration.ofDays(7).toSeconds()) {
            findings.error(
                    "maintenance.drainTimeout",
                    "the drain timeout cannot be " + seconds + " seconds",
                    "give a time from a second to a week");
        }
        for (int i = 0; i < maintenance.acceptPdbs().size(); i++) {
            var name = maintenance.acceptPdbs().get(i);
            if (!name.matches("[a-z0-9][a-z0-9-]{0,62}/\\w[\\w.:-]{0,252}")) {
                findings.error(
                        "maintenance.acceptPdbs[" + i + "]",
                        Shown.quoted(name) + " does not name a PodDisruptionBudget",
                        "write namespace/name, such as shop/postgres-main-pdb");
            }
        }
        gates("maintenance.beforeDrain", maintenance.beforeDrain(), draft, findings);
        gates("maintenance.afterReturn", maintenance.afterReturn(), draft, findings);
        maintenance.snapshots().ifPresent(timer -> snapshots(timer, draft, findings));
        maintenance.hostUpdate().ifPresent(name -> {
            if (YesNo.declines(name)) {
                findings.error(
                        "maintenance.hostUpdate",
                        Diagnostics.of(Shown.quoted(name) + " does not turn updates off")
                                .withDetail(
                                        ": ",
                                        "it would be used as the name of a new update of the hosts' operating system, so every host would be drained and updated"),
                        KeyEdits.remove("the " + findings.syntax(Remedy.SETTER) + " if you want no update"));
            } else if (!name.matches("[A-Za-z0-9][A-Za-z0-9 ._:-]{0,99}")) {
                findings.error(
                        "maintenance.hostUpdate",
                        Shown.quoted(name) + " is not a valid name for an update",
                        "use up to 100 letters, digits, spaces and characters of \"._:-\", and begin with a letter or a digit, as in 2026-12");
            }
            if (VersionCheck.lacks(draft, Release::isMaintained)) {
                findings.error(
                        "maintenance.hostUpdate",
                        "nodes before Kubernetes 1.15 cannot be drained by kha",
                        KeyEdits.remove("the setting"));
            }
        });
    }
}
