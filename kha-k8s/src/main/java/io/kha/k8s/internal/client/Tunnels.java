package io.kha.k8s.internal.client;

import io.kha.transport.ApiAnswer;
import io.kha.transport.Connection;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Through tunnels of the hosts: the first way that works is kept until it fails, then the next is tried. There is no listener on this
 * machine, no look-up of names and no proxy; the certificate is that of the kubeconfig's address whatever the way.
 */
public final class Tunnels implements Reach {
    private final Kubeconfig config;
    private final List<Way.Through> hosts;
    private final Deadlines deadlines;
    private final ExecutorService threads = daemons();
    private final List<Way> ways;
    private final ConcurrentMap<Way, ServerConnection> lines = new ConcurrentHashMap<>();
    private int current;
    private volatile boolean closed;

    public Tunnels(Kubeconfig config, List<Connection> hosts, List<Way.Target> targets, Deadlines deadlines) {
        this.config = config;
        this.hosts = hosts.stream().<Way.Through>map(host -> host::tunnel).toList();
        this.deadlines = deadlines;
        this.ways = Way.all(this.hosts, targets);
    }

    @Override
    public ApiAnswer ask(Request request) throws InterruptedException {
        var failures = new ArrayList<Failure>();
        var answer = tryInTurn(request, config.server(), ways, current, failures);
        if (answer == null) {
            throw Failure.exception(request, failures);
        }
        return answer;
    }

    @Override
    public ApiAnswer askThere(Request request) throws InterruptedException {
        var server = Server.of(request.target());
        var there = Way.all(hosts, List.of(new Way.Target(server.host(), server.port())));
        var failures = new ArrayList<Failure>();
        try {
            var answer = tryInTurn(request, server, there, 0, failures);
            failures.replaceAll(Failure::fromAnyHost);
            return answer == null ? new ApiAnswer(0, Failure.words(failures)) : answer;
        } finally {
            there.forEach(this::forget);
        }
    }

    @Override
    public void next() {
        current = (current + 1) % Math.max(1, ways.size());
    }

    /** The first answer; null, and what failed, when there is none. */
    private @Nullable ApiAnswer tryInTurn(
            Request request, Server server, List<Way> these, int first, List<Failure> failures)
            throws InterruptedException {
        var end = System.nanoTime() + deadlines.call().toNanos();
        for (int i = 0; i < these.size(); i++) {
            int at = (first + i) % these.size();
            var left = end - System.nanoTime();
            if (left <= 0) {
                break;
            }
            try {
                var answer = ask(request, server, these.get(at), deadlines.left(Duration.ofNanos(left)));
                if (these.equals(ways)) {
                    current = at;
                }
                return answer;
            } catch (IOException e) {
                failures.add(new Failure(these.get(at).toString(), e));
                if (e instanceof TooLarge || !request.repeatable()) {
                    break;
                }
            }
        }
        return null;
    }

    private ApiAnswer ask(Request request, Server server, Way way, Deadlines limits)
            throws IOException, InterruptedException {
        var used = lines.get(way);
        if (used != null && used.ready()) {
            try {
                return ask(request, used, way, limits);
            } catch (IOException e) {
                if (!request.repeatable() || e instanceof InterruptedIOException || e instanceof TooLarge) {
                    throw e;
                }
            } // the server ended it before it was asked: a new one will do
        }
        forget(way);
        var line = new ServerConnection(config, server, way);
        lines.put(way, line);
        return ask(request, line, way, limits);
    }

    private ApiAnswer ask(Request request, ServerConnection line, Way way, Deadlines limits)
            throws IOException, InterruptedException {
        var answered = false;
        try {
            if (closed) { // looked at after the line can be found: whoever closes from now on ends it
                throw new IOException("the connection is closed");
            }
            var answer = line.ask(request, threads, limits);
            answered = true;
            return answer;
        } finally {
            if (!answered) {
                forget(way);
            }
        }
    }

    private void forget(Way way) {
        var line = lines.remove(way);
        if (line != null) {
            line.close();
        }
    }

    @Override
    public void close() {
        closed = true;
        lines.keySet().forEach(this::forget);
        threads.shutdown();
        var interrupted = false;
        try {
            if (!threads.awaitTermination(5, TimeUnit.SECONDS)) {
                threads.shutdownNow();
            }
        } catch (InterruptedException _) {
            interrupted = true;
        }
        config.forget();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Creates daemon threads for blocking calls. Idle threads end after seconds. */
    static ExecutorService daemons() {
        var threads = Thread.ofPlatform().daemon().name("kha-api-", 1).factory();
        return new ThreadPoolExecutor(0, Integer.MAX_VALUE, 5, TimeUnit.SECONDS, new SynchronousQueue<>(), threads);
    }
}
