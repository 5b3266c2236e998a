package io.kha.examples;

import io.kha.Host;
import io.kha.transport.Batch;
import io.kha.transport.Connection;
import io.kha.transport.ForwardingConnection;
import io.kha.transport.ForwardingTransport;
import io.kha.transport.Reply;
import io.kha.transport.Transport;
import io.kha.transport.Watch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

// tag::transport[]
/** Logs what goes to each host over another transport. */
final class Logged extends ForwardingTransport {
    private static final Logger LOG = LoggerFactory.getLogger(Logged.class);

    Logged(Transport transport) {
        super(transport);
    }

    @Override
    protected Connection wrap(Host host, Connection connection) {
        return new ForwardingConnection(connection) {
            @Override
            public Reply execute(Batch batch, Watch watch) throws InterruptedException {
                LOG.info("{}: {} operations", host.name(), batch.ops().size());
                return super.execute(batch, watch);
            }
        };
    }
}
// end::transport[]
