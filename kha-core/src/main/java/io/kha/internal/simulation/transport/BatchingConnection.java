package io.kha.internal.simulation.transport;

import io.kha.internal.simulation.host.FleetParts;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Batch;
import io.kha.transport.Connection;
import io.kha.transport.OpResult;
import io.kha.transport.Read;
import io.kha.transport.Reply;
import io.kha.transport.Watch;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Executes a batch as every transport does: the operations in order until one fails, then the reads. */
abstract class BatchingConnection implements Connection {
    final SimulatedFleet fleet;
    final FleetParts shared;

    BatchingConnection(SimulatedFleet fleet) {
        this.fleet = fleet;
        this.shared = FleetParts.of(fleet);
    }

    /** Counts the execution, or throws if the other end cannot be reached. Called under the fleet's lock. */
    abstract void begin();

    abstract OpResult step(Batch batch, int i, Watch watch) throws InterruptedException;

    abstract Map<Read<?>, Object> read(List<Read<?>> reads);

    @Override
    public Reply execute(Batch batch, Watch watch) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        synchronized (shared.lock) {
            begin();
        }
        try {
            var results = new ArrayList<OpResult>();
            for (int i = 0; i < batch.ops().size(); i++) {
                watch.begin(i);
                var result = step(batch, i, watch);
                results.add(result);
                watch.end(i, result);
                if (!result.ok()) {
                    break;
                }
            }
            return new Reply(results, read(batch.reads()));
        } finally {
            shared.changing(shared.traffic::end);
        }
    }
}
