package io.kha.ssh;

import io.kha.Host;
import io.kha.transport.TransportException;
import io.kha.transport.TransportException.Kind;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * The connection to a jump host: one for all who go through it at the same time. The first who needs it makes it while the others wait,
 * so that a key which the host refuses is refused once; the last who leaves closes it. One that broke is made anew for who comes next.
 * Thread-safe.
 */
final class SharedConnection {
    /** A refusal is told to who asks this soon after it as well: hosts of a large fleet are connected to in several rounds. */
    static final Duration REFUSED = Duration.ofSeconds(2);

    private final Host host;
    private final Ssh way;
    private @Nullable Attempt latest;

    SharedConnection(Host host, Ssh way) {
        this.host = host;
        this.way = way;
    }

    /** A part in it, to be given back. */
    record Share(SshShell shell, Runnable end) implements AutoCloseable {
        @Override
        public void close() {
            end.run();
        }
    }

    private static final class Attempt {
        private final CompletableFuture<SshShell> made = new CompletableFuture<>();
        private int users;
        private long refused;

        /** Whether another one has to be made. */
        boolean over() {
            if (!made.isDone()) {
                return false;
            }
            return made.isCompletedExceptionally()
                    ? refused == 0 || System.nanoTime() - refused > REFUSED.toNanos()
                    : users == 0 || !made.join().alive();
        }
    }

    /**
     * Takes part in the connection, which is made if there is none.
     *
     * @throws TransportException when the host cannot be reached or refuses
     */
    Share take() throws InterruptedException {
        while (true) {
            Attempt attempt;
            boolean first;
            synchronized (this) {
                Attempt known = latest;
                first = known == null || known.over();
                attempt = known == null || first ? new Attempt() : known;
                latest = attempt;
                attempt.users++;
            }
            Attempt taken = attempt;
            boolean open = false;
            try {
                if (first) {
                    make(taken);
                }
                SshShell shell = taken.made.get();
                open = true;
                return new Share(shell, () -> leave(taken));
            } catch (ExecutionException e) {
                throw (RuntimeException) e.getCause();
            } catch (CancellationException _) {
                continue; // who made it was interrupted
            } finally {
                if (!open) {
                    leave(taken);
                }
            }
        }
    }

    private void make(Attempt attempt) throws InterruptedException {
        try {
            attempt.made.complete(way.reach(host));
        } catch (RuntimeException e) {
            synchronized (this) {
                boolean again = e instanceof TransportException t && t.kind() == Kind.UNREACHABLE;
                attempt.refused = again ? 0 : System.nanoTime();
                attempt.made.completeExceptionally(e);
            }
        } finally {
            attempt.made.cancel(false); // unless it has ended
        }
    }

    private void leave(Attempt attempt) {
        boolean last;
        synchronized (this) {
            last = --attempt.users == 0;
        }
        if (last && attempt.made.isDone() && !attempt.made.isCompletedExceptionally()) {
            attempt.made.join().close();
        }
    }
}
