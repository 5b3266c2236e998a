package io.kha.internal.engine;

import io.kha.Host;
import io.kha.transport.Batch;
import io.kha.transport.Op;
import io.kha.transport.OpResult;
import io.kha.transport.TransportException;
import io.kha.transport.Watch;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Locks hosts and changes them outside of a plan. */
public record HostLocks(Connections connections) {
    /**
     * Stops other runs that write to hosts.
     *
     * @return the hosts where this failed, with the reasons
     */
    public List<String> takeOver(List<Host> hosts) throws InterruptedException {
        connections.tasks().begin();
        var refused = new ArrayList<String>();
        try {
            for (var host : hosts) {
                connections.tasks().submit(host, connections.takenOver(host), (epoch, trouble) -> {
                    if (trouble != null) {
                        refused.add(host.name() + " (" + trouble.getMessage() + ")");
                    }
                });
            }
            connections.tasks().drain();
        } finally {
            release();
        }
        return refused;
    }

    /** Locks hosts until {@link #release()}. */
    public void lock(Collection<Host> hosts) throws InterruptedException {
        var failures = new ArrayList<TransportException>();
        connections.tasks().begin();
        for (var host : hosts) {
            connections.tasks().submit(host, connections.epochRetaken(host), (epoch, trouble) -> {
                if (trouble != null) {
                    failures.add(trouble);
                }
            });
        }
        finish(failures);
    }

    /** Carries out operations on a host, which stays locked until {@link #release()}. */
    public void execute(Host host, Op... ops) throws InterruptedException {
        var failures = new ArrayList<TransportException>();
        connections.tasks().begin();
        var epoch = connections.epochRetaken(host);
        connections
                .tasks()
                .submit(
                        host,
                        () -> connections.execute(host, new Batch(List.of(ops), List.of(), epoch.run()), Watch.NONE),
                        (reply, trouble) -> {
                            if (trouble != null) {
                                failures.add(trouble);
                            } else if (reply != null) {
                                reply.results().stream()
                                        .filter(result -> !result.ok())
                                        .forEach(result -> failures.add(failure(host, result)));
                            }
                        });
        finish(failures);
    }

    /** Waits until all hosts have answered, then throws the first failure. */
    private void finish(List<TransportException> failures) throws InterruptedException {
        connections.tasks().drain();
        if (!failures.isEmpty()) {
            throw failures.get(0);
        }
    }

    private static TransportException failure(Host host, OpResult result) {
        return new TransportException(
                TransportException.Kind.PROTOCOL, host.name(), (result.err() + " " + result.out()).strip());
    }

    public void release() {
        connections.release();
    }
}
