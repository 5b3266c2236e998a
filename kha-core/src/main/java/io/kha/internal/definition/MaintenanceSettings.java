package io.kha.internal.definition;

import io.kha.Maintenance;

/** The keys for taking nodes out of service. */
final class MaintenanceSettings {
    static final Section<Maintenance, Maintenance> MAINTENANCE = Section.of(Maintenance::defaults)
            .key(
                    "maxUnavailable",
                    "25%",
                    "How many workers may be out of service at once: a number or a share. Default: 1.",
                    Scalars.TEXT,
                    Maintenance::maxUnavailable,
                    Maintenance::maxUnavailable)
            .key(
                    "drainTimeout",
                    "30m",
                    "How long a drain may take before the apply fails. Default: 10m.",
                    Scalars.TIME_SPAN,
                    Maintenance::drainTimeout,
                    Maintenance::drainTimeout)
            .optional(
                    "hostUpdate",
                    "2026-12",
                    "A name for an update of all hosts. A host that has not had this update is drained, updated, and rebooted if needed.",
                    Scalars.TEXT,
                    Maintenance::hostUpdate,
                    Maintenance::hostUpdate);

    private MaintenanceSettings() {}
}
