package io.kha.fleet;

import io.kha.Host;
import io.kha.Secret;
import io.kha.step.Fleet;
import io.kha.testing.Fault;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Batch;
import io.kha.transport.Connection;
import io.kha.transport.Lease;
import io.kha.transport.Op;
import io.kha.transport.OpResult;
import io.kha.transport.Reply;
import io.kha.transport.TransportException;
import io.kha.transport.Watch;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** The hosts' end of one socket. The end of the socket closes the connection and frees its lock, as with SSH. */
final class HostSession implements AutoCloseable {
    private final Wire wire;
    private final AuditedHosts hosts;
    private final SimulatedFleet fleet;
    private @Nullable Connection connection;
    private Lease lease = Lease.ELSEWHERE;
    private String host = "";
    private String writer = "";

    private HostSession(Wire wire, AuditedHosts hosts) {
        this.wire = wire;
        this.hosts = hosts;
        this.fleet = hosts.fleet();
    }

    static void serve(Wire wire, Function<String, AuditedHosts> clusters) {
        try (wire;
                var session = new HostSession(wire, clusters.apply((String) wire.receive()))) {
            while (true) {
                session.answer((Messages.Request) wire.receive());
            }
        } catch (UncheckedIOException e) {
            LoggerFactory.getLogger(HostSession.class).debug("the worker has closed the socket, or was killed", e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void answer(Messages.Request request) throws InterruptedException {
        try {
            wire.send(new Messages.Answer(carryOut(request), fleet.clock().instant()));
        } catch (TransportException e) {
            wire.send(new Messages.Refusal(e.kind(), e.reason()));
        }
    }

    private Object carryOut(Messages.Request request) throws InterruptedException {
        Object result = true;
        switch (request.verb()) {
            case CONNECT -> {
                var target = request.argument(0, Host.class);
                host = target.name();
                connection = target.equals(Fleet.API) ? fleet.cluster().orElseThrow() : fleet.connect(target);
            }
            case EXECUTE -> result = execute(request.argument(0, Batch.class));
            case LEASE, LEASE_AGAIN -> {
                writer = request.argument(0, String.class);
                lease = request.verb() == Messages.Verb.LEASE
                        ? connection().lease(writer, request.argument(1, Boolean.class))
                        : connection().leaseAgain(writer);
                result = new Messages.Leased(lease.epoch(), lease.again());
            }
            case LEASE_ALIVE ->
                result = fleet.host(request.argument(0, String.class))
                        .holder()
                        .equals(request.argument(1, String.class));
            case RELEASE -> lease.close();
            case KEY -> {
                var key = fleet.simulatedKey().orElseThrow();
                result = new Messages.Key(
                        Secret.of(key.getPublic().getEncoded()),
                        Secret.of(key.getPrivate().getEncoded()));
            }
            case ADVANCE -> fleet.advance(request.argument(0, Duration.class));
            case JOURNAL -> result = hosts.journal();
            case DELETE_FILE -> fleet.hosts().getFirst().delete(request.argument(0, String.class));
            case BREAK_MIRROR ->
                fleet.failAlways(
                        point -> point.is(Op.Install.class), Fault.exit(100, "E: Failed to fetch: 404 Not Found"));
        }
        return result;
    }

    private Reply execute(Batch batch) throws InterruptedException {
        return connection().execute(batch, new Watch() {
            @Override
            public void begin(int index) {
                wire.send(new Messages.Begins(index));
                wire.receive();
            }

            @Override
            public void end(int index, OpResult result) {
                var op = batch.ops().get(index);
                if (op.changes()) {
                    hosts.changed(writer, host, op);
                }
                wire.send(new Messages.Ended(index, result));
            }
        });
    }

    private Connection connection() {
        return Objects.requireNonNull(connection, "the request needs a connection to a host");
    }

    @Override
    public void close() {
        if (connection != null) {
            connection.close();
        }
    }
}
