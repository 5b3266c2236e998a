package io.kha.internal.shell;

import io.kha.internal.handover.Share;
import io.kha.transport.Batch;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;

/**
 * How long to wait for a host that is connected but sends nothing.
 *
 * @param network the time for the network, in addition to the limits of operations and commands
 * @param lock the time that each operation may wait for its lock
 * @param reads the time for all reads of a batch other than commands
 * @param lease the time for the answer to a lock request
 */
record TimeLimits(Duration network, Duration lock, Duration reads, Duration lease) {
    static final TimeLimits USUAL = new TimeLimits(
            Duration.ofSeconds(60), Duration.ofSeconds(30), Duration.ofSeconds(300), Duration.ofSeconds(120));

    /** The further time for files that hosts hand on: the wait for a source, two peers, and a copy from the controller. */
    static Duration handover(Batch batch, Share share) {
        return batch.ops().stream()
                .filter(share::covers)
                .map(op -> op.timeout().multipliedBy(4))
                .reduce(Duration.ZERO, Duration::plus);
    }

    /** The time limit of a batch. */
    Duration of(Batch batch) {
        Duration time = network;
        for (Op op : batch.ops()) {
            time = time.plus(op.timeout()).plus(lock);
        }
        for (Read<?> read : batch.reads()) {
            if (read instanceof Read.Command c) {
                time = time.plus(c.timeout());
            }
        }
        return batch.reads().isEmpty() ? time : time.plus(reads);
    }
}
