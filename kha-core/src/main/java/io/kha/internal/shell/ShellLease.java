package io.kha.internal.shell;

import io.kha.internal.shell.Exchange.EndedException;
import io.kha.transport.Lease;
import io.kha.transport.TransportException;
import io.kha.transport.TransportException.Kind;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** A lease kept by a process on the host that holds a lock, and by a thread here that sends heartbeats. Thread-safe. */
final class ShellLease implements Lease {
    private static final long BEAT_MILLIS = 5_000;
    private static final long END_MILLIS = 3_000;

    private final Exchange exchange;
    private final long epoch;
    private final boolean again;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread heart;

    /** Explains why a script did not start. */
    interface NotBegun {
        TransportException explain(Exchange exchange, EndedException e);
    }

    private ShellLease(String host, Exchange exchange, long epoch, boolean again) {
        this.exchange = exchange;
        this.epoch = epoch;
        this.again = again;
        this.heart = Thread.ofPlatform().daemon().name("kha-" + host + "-lease").unstarted(this::beat);
    }

    /**
     * Waits for the host's answer to a lock request.
     *
     * @param limit how long to wait
     */
    static ShellLease take(String host, Exchange exchange, NotBegun notBegun, Duration limit)
            throws InterruptedException {
        boolean begun = false;
        long deadline = System.nanoTime() + limit.toNanos();
        while (System.nanoTime() - deadline < 0) {
            Section s;
            try {
                s = exchange.next(Math.min(1000, limit.toMillis()));
            } catch (EndedException e) {
                throw begun ? e : notBegun.explain(exchange, e);
            }
            if (s == null) {
                continue;
            }
            switch (s.tag()) {
                case "begin" -> begun = true;
                case "epoch" -> {
                    String[] f = s.rest().split(" ", 2);
                    var lease = new ShellLease(host, exchange, Long.parseLong(f[0]), f[1].equals("again"));
                    lease.heart.start();
                    return lease;
                }
                case "held" -> {
                    String[] f = s.rest().split(" ", 2);
                    throw new TransportException(
                            Kind.HELD,
                            host,
                            "another run holds the lock that kha takes on this host: "
                                    + (f.length > 1 ? f[1] : "unknown") + ", for " + f[0] + " s now");
                }
                case "passed" ->
                    throw new TransportException(
                            Kind.HELD,
                            host,
                            "another run has written to this host while it was unreachable: " + s.rest());
                case "busy" ->
                    throw new TransportException(Kind.BUSY, host, "an operation of an earlier run is still running");
                case "fail" ->
                    throw new TransportException(
                            Kind.REFUSED,
                            host,
                            s.rest()
                                    + (s.rest().contains("Permission denied")
                                            ? " (log in as root, or become root by sudo)"
                                            : ""));
                default -> {}
            }
        }
        throw new TransportException(
                Kind.TIMEOUT,
                host,
                "no answer from the host to kha's request to lock it against other runs within " + limit.toSeconds()
                        + " s");
    }

    @Override
    public long epoch() {
        return epoch;
    }

    @Override
    public boolean again() {
        return again;
    }

    @Override
    public boolean alive() {
        return closed.getCount() > 0 && !exchange.ended();
    }

    @Override
    public void close() {
        closed.countDown();
        heart.interrupt();
        boolean interrupted = false;
        try {
            exchange.send('x');
            exchange.endInput();
            exchange.awaitEnd(END_MILLIS);
        } catch (IOException _) {
            interrupted = Thread.interrupted(); // the connection is gone and the lease with it
        } catch (InterruptedException _) {
            interrupted = true;
        }
        exchange.close();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void beat() {
        try {
            while (!closed.await(BEAT_MILLIS, TimeUnit.MILLISECONDS)) {
                exchange.send('.');
            }
        } catch (IOException | InterruptedException _) {
            closed.countDown();
        }
    }
}
