package io.kha.internal.handover;

import io.kha.Host;
import io.kha.transport.Op;
import io.kha.transport.Watch;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One host's part in a run's handover. It reaches the transport with the batch's watch, so the batch is what the plan showed, and a
 * transport that knows nothing of it sends every file itself.
 *
 * @param warn takes a warning, from any thread
 * @param serving is run, by any thread, if this host is the first of the run to serve
 */
public record Share(Handover handover, Host host, Consumer<String> warn, Runnable serving) {

    /** A watch that may bring a share. */
    public interface Carrier extends Watch {
        Optional<Share> share();
    }

    public static Optional<Share> of(Watch watch) {
        return watch instanceof Carrier carrier ? carrier.share() : Optional.empty();
    }

    /** Whether other hosts need an operation's file too. */
    public boolean covers(Op op) {
        return handover.covers(op);
    }

    /** The addresses that a server lets in. */
    public List<String> peers() {
        return handover.addresses();
    }

    /** Gets the file of a covered operation onto the host. May wait for a transfer that is under way on another host. */
    public void obtain(Op op, Receiver receiver) throws IOException, InterruptedException {
        handover.obtain(this, op, receiver);
    }
}
