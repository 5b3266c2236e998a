package io.kha.internal.step;

/** Whether a restore, or the undoing of one, takes a step of the standard recipe. */
public enum InRestore {
    NEEDED,
    /** The default. While an edit is pending, the step runs only on hosts that the restore sets up, and not on the API. */
    ON_NEW_HOSTS,
    /** Writes the nodes' settings into the restored objects again. While an edit of settings is pending, it is {@link #LEFT}. */
    UNLESS_EDITED,
    /** Only in a plan that finishes a restore whose data is in place. */
    AFTER_SWAP,
    /** The etcd from a backup has no leaving member, and the next plan drains and resets what is left of these hosts. */
    WITHOUT_BACKUP,
    /** Only in a plan that finishes a restore with the pending edits. Others ask the step, to name its work. */
    LEFT,
    /** The step plans by what etcd holds now, so it gets no hosts. Its review stays. */
    DATA_UNKNOWN,
    NEVER
}
