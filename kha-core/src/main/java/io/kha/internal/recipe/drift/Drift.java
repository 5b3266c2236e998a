package io.kha.internal.recipe.drift;

import io.kha.internal.remedy.Remedies;

/**
 * How a node's file differs from what kha or kubeadm wrote.
 *
 * @param what the rest of a sentence that begins with the path; it has no secrets
 */
record Drift(String path, Kind kind, String what, Remedies remedy) {
    enum Kind {
        /** The node may well work with the edit. */
        EDITED,
        /** A program does not run, or would not start again. */
        BROKEN,
        /** Broken, because the file is gone. */
        LOST,
        /** The running program may have other settings than the file. */
        NOT_IN_FORCE
    }

    String sentence() {
        return path + " " + what;
    }
}
