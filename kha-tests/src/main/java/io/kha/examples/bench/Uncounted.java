package io.kha.examples.bench;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Batch;
import io.kha.transport.Connection;
import io.kha.transport.ForwardingConnection;
import io.kha.transport.ForwardingTransport;
import io.kha.transport.Reply;
import io.kha.transport.Watch;
import java.util.Optional;

/** Simulated hosts whose work is left out of every {@link Cost}. Their controllers go through all nodes after each write to the API. */
final class Uncounted extends ForwardingTransport {
    Uncounted(SimulatedFleet fleet) {
        super(fleet);
    }

    @Override
    protected Connection wrap(Host host, Connection connection) {
        return uncounted(connection);
    }

    @Override
    public Optional<Connection> cluster(Cluster cluster) {
        return super.cluster(cluster).map(Uncounted::uncounted);
    }

    private static Connection uncounted(Connection simulated) {
        return new ForwardingConnection(simulated) {
            @Override
            public Reply execute(Batch batch, Watch watch) throws InterruptedException {
                var began = Cost.ofThread();
                try {
                    return super.execute(batch, watch);
                } finally {
                    Cost.leaveOut(Cost.ofThread().minus(began));
                }
            }
        };
    }
}
