package io.kha.internal.handover;

import io.kha.Host;
import io.kha.transport.Op;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One host's part in a run's handover. It is bound to the thread that executes a batch, so the batch is what the plan showed, and a
 * transport that knows nothing of it sends every file itself.
 *
 * @param warn takes a warning, from any thread
 * @param serving is run, by any thread, if this host is the first of the run to serve
 */
public record Share(Handover handover, Host host, Consumer<String> warn, Runnable serving) {
    private static final ScopedValue<Share> CURRENT = ScopedValue.newInstance();

    /** The share of the batch that this thread executes. */
    public static Optional<Share> current() {
        return CURRENT.isBound() ? Optional.of(CURRENT.get()) : Optional.empty();
    }

    /** Executes a batch with this share as the {@link #current} one. */
    public <T, X extends Throwable> T during(ScopedValue.CallableOp<T, X> execution) throws X {
        return ScopedValue.where(CURRENT, this).call(execution);
    }

    /** Whether other hosts need an operation's file too. */
    public boolean covers(Op op) {
        return handover.covers(op);
    }

    /** The addresses that a server lets in. */
    public List<String> peers() {
        return handover.hosts().stream().map(Host::address).toList();
    }

    /** Gets the file of a covered operation onto the host. May wait for a transfer that is under way on another host. */
    public void obtain(Op op, Receiver receiver) throws IOException, InterruptedException {
        handover.obtain(this, op, receiver);
    }
}
