package io.kha.fleet;

import io.kha.fleet.Messages.Verb;
import io.kha.step.Fleet;
import io.kha.transport.Batch;
import io.kha.transport.Connection;
import io.kha.transport.Lease;
import io.kha.transport.Reply;
import io.kha.transport.TransportException;
import io.kha.transport.Tunnel;
import io.kha.transport.Watch;
import java.io.UncheckedIOException;
import java.util.List;

/** The worker's end of one socket to a {@link HostServer}. */
final class RemoteConnection implements Connection {
    private final RemoteHosts hosts;
    private final Wire wire;
    private final String host;
    private volatile boolean closed;

    RemoteConnection(RemoteHosts hosts, Wire wire, String host) {
        this.hosts = hosts;
        this.wire = wire;
        this.host = host;
    }

    synchronized Object ask(Watch watch, Verb verb, Object... arguments) {
        Object last;
        try {
            wire.send(new Messages.Request(verb, List.of(arguments)));
            last = follow(watch);
        } catch (RuntimeException e) {
            close(); // the host is in the middle of an answer
            throw e instanceof UncheckedIOException
                    ? new TransportException(TransportException.Kind.UNREACHABLE, host, "the connection broke", e)
                    : e;
        }
        if (last instanceof Messages.Refusal refusal) {
            throw new TransportException(refusal.kind(), host, refusal.message());
        }
        var answer = (Messages.Answer) last;
        hosts.sawTime(answer.now());
        return answer.value();
    }

    /** Passes on the progress of a batch, and returns the message after it. */
    private Object follow(Watch watch) {
        while (true) {
            var message = wire.receive();
            if (message instanceof Messages.Begins begins) {
                watch.begin(begins.index());
                wire.send(true);
            } else if (message instanceof Messages.Ended ended) {
                watch.end(ended.index(), ended.result());
            } else {
                return message;
            }
        }
    }

    @Override
    public Reply execute(Batch batch, Watch watch) {
        return (Reply) ask(watch, Verb.EXECUTE, batch);
    }

    @Override
    public Lease lease(String holder, boolean breaking) {
        return leased(holder, (Messages.Leased) ask(Watch.NONE, Verb.LEASE, holder, breaking));
    }

    @Override
    public Lease leaseAgain(String holder) {
        return leased(holder, (Messages.Leased) ask(Watch.NONE, Verb.LEASE_AGAIN, holder));
    }

    private Lease leased(String holder, Messages.Leased leased) {
        return host.equals(Fleet.API.name())
                ? Lease.ELSEWHERE
                : new RemoteLease(this, holder, leased.epoch(), leased.again());
    }

    private record RemoteLease(RemoteConnection connection, String holder, long epoch, boolean again) implements Lease {
        @Override
        public boolean alive() { // on another socket, because this one may be busy with a batch
            return !connection.closed && (Boolean) connection.hosts.ask(Verb.LEASE_ALIVE, connection.host, holder);
        }

        @Override
        public void close() {
            if (!connection.closed) {
                connection.ask(Watch.NONE, Verb.RELEASE);
            }
        }
    }

    @Override
    public Tunnel tunnel(String address, int port) {
        throw new TransportException(TransportException.Kind.REFUSED, host, "a simulated host forwards nothing");
    }

    @Override
    public void close() {
        closed = true;
        wire.close();
    }
}
