package io.kha.internal.drill;

import io.kha.DrillReport;
import io.kha.Host;
import io.kha.internal.operations.DrillTarget;
import io.kha.transport.ApiAnswer;
import io.kha.transport.Batch;
import io.kha.transport.Connection;
import io.kha.transport.Read;
import io.kha.transport.TransportException;
import io.kha.transport.Watch;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * What users of the cluster do all the time: ten reads a second through the endpoint, each on a new connection, and writes one after the other.
 * Simulated hosts are used on the calling thread, by {@link #use()}.
 */
final class Users {
    static final Duration INTERVAL = Duration.ofMillis(100);
    private static final int CONNECTIONS = 32; // more than three seconds in which no request comes back

    private final DrillTarget target;
    private final Counter counter = new Counter();
    private final Read.Api read;
    private final List<Connection> opened;
    private final Queue<Connection> idle = new ConcurrentLinkedQueue<>();
    private final Connection writer;
    private final List<DrillReport.Request> sent = Collections.synchronizedList(new ArrayList<>());
    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(
            CONNECTIONS + 2, Thread.ofPlatform().daemon().name("kha-drill").factory());

    /** Opens all connections through a host, and begins. */
    @SuppressWarnings("FutureReturnValueIgnored") // a request records its own failure
    Users(DrillTarget target, Host through) throws InterruptedException {
        this.target = target;
        this.read = new Read.Api("https://" + target.cluster().endpoint().hostPort() + Counter.PATH);
        this.opened = target.toApi(through, CONNECTIONS + 1);
        this.writer = opened.getFirst();
        try {
            counter.create(writer);
        } catch (TransportException e) {
            opened.forEach(Connection::close);
            throw e;
        }
        if (target.simulated()) {
            idle.add(writer);
            return;
        }
        idle.addAll(opened.subList(1, CONNECTIONS + 1));
        threads.scheduleAtFixedRate(() -> threads.execute(this::read), 0, INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        threads.scheduleWithFixedDelay(this::write, 0, INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** One read and one write on the calling thread. */
    void use() {
        read();
        write();
    }

    private void read() {
        var connection = idle.poll();
        if (connection == null) {
            return; // all wait for answers, which is seen when these come
        }
        var at = target.now();
        int before = counter.confirmed();
        var answered = false;
        try {
            var answer = (ApiAnswer) connection
                    .execute(Batch.reading(List.of(read)), Watch.NONE)
                    .answers()
                    .get(read);
            answered = answer != null && answer.found();
            if (answer != null) {
                counter.compare(answer, before);
            }
        } catch (TransportException _) {
            answered = false;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return;
        } finally {
            idle.add(connection);
        }
        sent.add(new DrillReport.Request(at, Duration.between(at, target.now()), answered));
    }

    private void write() {
        try {
            counter.up(writer);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    Counter counter() {
        return counter;
    }

    /** All requests that have ended. */
    List<DrillReport.Request> sent() {
        synchronized (sent) {
            return List.copyOf(sent);
        }
    }

    /** Whether the last requests went well. */
    boolean served(Instant since) {
        return sent().stream().anyMatch(r -> !r.at().isBefore(since) && !r.noticed());
    }

    /** Ends, and returns what could not be cleaned up, or an empty text. */
    String end() throws InterruptedException {
        threads.shutdownNow();
        if (!target.simulated()) {
            threads.awaitTermination(5, TimeUnit.SECONDS);
        }
        try {
            Counter.remove(writer);
            return "";
        } catch (TransportException e) {
            return "the ConfigMap kube-system/kha-drill could not be removed: " + e.getMessage();
        } finally {
            opened.forEach(Connection::close);
        }
    }
}
