package io.kha.examples;

import io.kha.Cluster;
// tag::transport[]
import io.kha.Host;
import io.kha.transport.Batch;
import io.kha.transport.Connection;
import io.kha.transport.Lease;
import io.kha.transport.Reply;
import io.kha.transport.Transport;
import io.kha.transport.TransportException;
import io.kha.transport.Tunnel;
import io.kha.transport.Watch;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs what goes to each host over another transport. */
record Logged(Transport transport) implements Transport {
    private static final Logger LOG = LoggerFactory.getLogger(Logged.class);

    @Override
    public Connection connect(Host host) throws TransportException, InterruptedException {
        return new LoggedConnection(host, transport.connect(host));
    }

    @Override
    public Connection connect(Host host, Cluster cluster) throws TransportException, InterruptedException {
        return new LoggedConnection(host, transport.connect(host, cluster));
    }

    @Override
    public List<String> resolve(String name) {
        return transport.resolve(name);
    }

    @Override
    public Optional<Connection> cluster() {
        return transport.cluster();
    }

    @Override
    public Optional<Connection> cluster(Cluster cluster) {
        return transport.cluster(cluster);
    }

    @Override
    public boolean needsDownloads() {
        return transport.needsDownloads();
    }

    @Override
    public Clock clock() {
        return transport.clock();
    }

    @Override
    public void close() {
        transport.close();
    }

    private record LoggedConnection(Host host, Connection connection) implements Connection {
        @Override
        public Reply execute(Batch batch, Watch watch) throws TransportException, InterruptedException {
            LOG.info(
                    "{}: {} operations, {} reads",
                    host.name(),
                    batch.ops().size(),
                    batch.reads().size());
            return connection.execute(batch, watch);
        }

        @Override
        public Lease lease(String holder, boolean breaking) throws TransportException, InterruptedException {
            return connection.lease(holder, breaking);
        }

        @Override
        public Lease leaseAgain(String holder) throws TransportException, InterruptedException {
            return connection.leaseAgain(holder);
        }

        @Override
        public Tunnel tunnel(String address, int port) throws TransportException, InterruptedException {
            return connection.tunnel(address, port);
        }

        @Override
        public void close() {
            connection.close();
        }
    }
}
// end::transport[]
