package io.kha.internal.step;

import io.kha.PlannedStep;
import io.kha.Problem;

/**
 * The two things that saved plans of formats 1 and 2 tell only in words. These words belong to the formats and never change; no other
 * text of a plan is read.
 */
public final class FrozenWords {
    /** Begins the warning by which a plan tells its apply that a worker stays out. */
    public static final String LEFT_OUT = "the worker answers, but is left out as requested: ";

    /** In the reason of a restore's last step, if the restore was planned with a backup. */
    public static final String OF_BACKUP = " of the backup of ";

    private FrozenWords() {}

    public static boolean leavesWorkerOut(Problem warning) {
        return warning.what().startsWith(LEFT_OUT);
    }

    public static boolean hasBackup(PlannedStep end) {
        return end.reason().contains(OF_BACKUP);
    }
}
