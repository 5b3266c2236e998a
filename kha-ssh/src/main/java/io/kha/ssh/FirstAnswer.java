package io.kha.ssh;

import io.kha.internal.util.Patience;
import org.jspecify.annotations.Nullable;

/**
 * The wait for a host to take a TCP connection, over all attempts. The host's kernel does that however busy sshd is, so this is the one
 * wait that a call may cut short. Thread-safe.
 */
final class FirstAnswer {
    private final Patience patience;
    private volatile @Nullable Long dialled;
    private volatile boolean accepted;
    private volatile boolean mute;

    FirstAnswer(Patience patience) {
        this.patience = patience;
    }

    /** One that only the timeout and the number of attempts end. */
    static FirstAnswer patient() {
        return new FirstAnswer(new Patience());
    }

    /** Notes that the first packet goes out, after the lookup of a name and the login to a jump host. */
    void dialling() {
        if (dialled == null) {
            dialled = System.nanoTime();
        }
    }

    void accepted() {
        accepted = true;
    }

    /** Notes that sshd has said nothing for a whole attempt. */
    void mute() {
        mute = true;
    }

    boolean isOverdue() {
        var since = dialled;
        return since != null && (!accepted || mute) && patience.isOver(since);
    }
}
