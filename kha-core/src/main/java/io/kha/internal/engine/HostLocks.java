package io.kha.internal.engine;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.step.ErrorCodes;
import io.kha.transport.Batch;
import io.kha.transport.Op;
import io.kha.transport.OpResult;
import io.kha.transport.TransportException;
import io.kha.transport.Watch;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Locks hosts and changes them outside of a plan. */
public record HostLocks(Connections connections, Cluster cluster) {
    /**
     * Stops other runs that write to hosts.
     *
     * @return the hosts where this failed, with the reasons
     */
    public Map<Host, TransportException> takeOver(List<Host> hosts) throws InterruptedException {
        try {
            return lock(hosts, connections::takenOver);
        } finally {
            release();
        }
    }

    /** Locks hosts until {@link #release()}. */
    public void lock(Collection<Host> hosts) throws InterruptedException {
        throwFirst(lock(hosts, connections::epochRetaken).values());
    }

    private Map<Host, TransportException> lock(Collection<Host> hosts, Function<Host, Tasks.Work<Long>> how)
            throws InterruptedException {
        var failures = new LinkedHashMap<Host, TransportException>();
        connections.tasks().begin();
        for (var host : hosts) {
            connections.tasks().submit(host, how.apply(host), (_, trouble) -> {
                if (trouble != null) {
                    failures.put(host, Redactor.of(cluster).masked(trouble));
                }
            });
        }
        connections.tasks().drain();
        return failures;
    }

    /** Carries out operations on a host, which stays locked until {@link #release()}. */
    public void execute(Host host, Op... ops) throws InterruptedException {
        var results = attempt(host, ops);
        for (int i = 0; i < results.size(); i++) {
            var result = results.get(i);
            if (!result.ok()) {
                var said = Redactor.of(cluster).clean(result.err() + " " + result.out());
                throw ErrorCodes.ofFailed(ops[i], result).exception(host.name() + ": " + said.strip());
            }
        }
    }

    /** The same, but an operation that fails is the last of the results. */
    public List<OpResult> attempt(Host host, Op... ops) throws InterruptedException {
        var results = new ArrayList<OpResult>();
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
                                failures.add(Redactor.of(cluster).masked(trouble));
                            } else if (reply != null) {
                                results.addAll(reply.results());
                            }
                        });
        connections.tasks().drain();
        throwFirst(failures);
        return results;
    }

    private static void throwFirst(Collection<TransportException> failures) {
        if (!failures.isEmpty()) {
            throw failures.iterator().next();
        }
    }

    public void release() {
        connections.release();
    }
}
