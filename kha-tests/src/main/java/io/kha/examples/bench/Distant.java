package io.kha.examples.bench;

import io.kha.Host;
import io.kha.transport.Batch;
import io.kha.transport.Connection;
import io.kha.transport.ForwardingConnection;
import io.kha.transport.ForwardingTransport;
import io.kha.transport.Lease;
import io.kha.transport.Reply;
import io.kha.transport.Transport;
import io.kha.transport.TransportException;
import io.kha.transport.Tunnel;
import io.kha.transport.Watch;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/** Hosts of another transport, a round trip away: what they are asked takes that time besides, which the caller sleeps. Thread-safe. */
final class Distant extends ForwardingTransport {
    private final Duration roundTrip;
    private final AtomicLong trips = new AtomicLong();

    Distant(Transport near, Duration roundTrip) {
        super(near);
        this.roundTrip = roundTrip;
    }

    /** How many round trips were waited for since this was asked last. */
    long trips() {
        return trips.getAndSet(0);
    }

    private void travel() throws InterruptedException {
        trips.incrementAndGet();
        Thread.sleep(roundTrip.toMillis());
    }

    @Override
    protected Connection wrap(Host host, Connection connection) throws InterruptedException {
        travel();
        return new Far(connection);
    }

    private final class Far extends ForwardingConnection {
        Far(Connection connection) {
            super(connection);
        }

        @Override
        public Reply execute(Batch batch, Watch watch) throws TransportException, InterruptedException {
            travel();
            return super.execute(batch, watch);
        }

        @Override
        public Lease lease(String holder, boolean breaking) throws TransportException, InterruptedException {
            travel();
            return super.lease(holder, breaking);
        }

        @Override
        public Lease leaseAgain(String holder) throws TransportException, InterruptedException {
            travel();
            return super.leaseAgain(holder);
        }

        @Override
        public Tunnel tunnel(String address, int port) throws TransportException, InterruptedException {
            travel();
            return super.tunnel(address, port);
        }
    }
}
