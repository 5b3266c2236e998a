package io.kha.internal.model;

import java.time.Duration;

/** Checks the settings for taking nodes out of service. */
final class MaintenanceCheck implements Check {
    static void share(String where, String most, Findings findings) {
        if (!most.matches("[1-9][0-9]{0,8}|([1-9][0-9]?|100) ?%")) {
            findings.error(
                    where,
                    Shown.quoted(most) + " is not a number or a share of workers",
                    "give a number from 1 on, or a share from 1% to 100%");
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
                    "a drain cannot take " + seconds + " seconds",
                    "give a time from a second to a week");
        }
        maintenance.hostUpdate().ifPresent(name -> {
            if (YesNo.declines(name)) {
                findings.error(
                        "maintenance.hostUpdate",
                        Shown.quoted(name)
                                + " would be the name of an update, for which every host is drained and updated",
                        "remove the " + findings.syntax("call", "key") + " if you want no update");
            } else if (!name.matches("[A-Za-z0-9][A-Za-z0-9 ._:-]{0,99}")) {
                findings.error(
                        "maintenance.hostUpdate",
                        Shown.quoted(name) + " is not a name of up to 100 letters, digits, blanks, ., _, : and -",
                        "use a name such as 2026-12");
            }
            if (draft.version().filter(v -> !new Release(v).isMaintained()).isPresent()) {
                findings.error(
                        "maintenance.hostUpdate",
                        "nodes before Kubernetes 1.15 cannot be drained by kha",
                        "remove the setting");
            }
        });
    }
}
