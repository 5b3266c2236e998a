package io.kha.internal.logs;

import java.util.regex.Pattern;

/**
 * One attempt of a program to run that has failed.
 *
 * @param started whether the program ran and ended; otherwise the kubelet could not start its pod
 * @param attempt the container's log file; empty where the log does not tell attempts apart
 * @param sure whether the attempt is known to be over. A container's last error may be that of one that still runs
 * @param words the error
 */
record Breakdown(String program, boolean started, String attempt, boolean sure, String words) {
    /** Errors that pass when another program comes up. */
    private static final Pattern OF_OTHERS = Pattern.compile("(?i)dial tcp|deadline exceeded|i/o timeout|timed out"
            + "|connection reset|leader ?election lost|is forbidden|unauthorized|from (the given|peer) urls"
            + "|PostStartHook|etcdserver: (no leader|leader changed)");

    /** Pods fail with this until the programs of their network run, whose images may take minutes. */
    private static final Pattern OF_NETWORK = Pattern.compile("failed to set ?up (network|sandbox container)");

    /** On a slow disk the runtime is still at work on the kubelet's earlier request (containerd#4604). */
    private static final Pattern OF_SLOWNESS = Pattern.compile("failed to reserve (container|sandbox) name");

    static boolean isOfOthers(String words) {
        return OF_OTHERS.matcher(words).find();
    }

    /** Whether waiting does not mend it. A registry that does not answer is not a program that comes up. */
    boolean isOwn() {
        return started
                ? !isOfOthers(words)
                : !OF_NETWORK.matcher(words).find()
                        && !OF_SLOWNESS.matcher(words).find();
    }

    boolean isCause() {
        return sure && isOwn();
    }

    /** Whether the kubelet had restarted the container twice before. */
    boolean isThirdOrLater() {
        return attempt.matches(".*/([2-9]|\\d{2,})\\.log");
    }

    /**
     * What is the same each time. The kubelet reports a missing image in two wordings by turns. An error that may have ended nothing counts
     * only within one pod: a program can log it at every start, and an upgrade starts it anew in the old pod and in the new one.
     */
    String kind() {
        return program + " " + (sure ? "" : attempt.replaceFirst("[^/]*$", ""))
                + (started ? LastErrors.gist(words) : "");
    }
}
