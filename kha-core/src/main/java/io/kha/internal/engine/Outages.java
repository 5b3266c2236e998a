package io.kha.internal.engine;

import io.kha.Cluster;
import io.kha.Event;
import io.kha.Host;
import io.kha.internal.util.SshErrors;
import io.kha.step.Fleet;
import io.kha.transport.Batch;
import io.kha.transport.TransportException;
import io.kha.transport.Watch;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Retries the work of one apply while a host or the API is unreachable, and then takes the lost locks back. Only for work that is safe to
 * repeat, such as reading and locking; {@link Recovery} handles operations. Works on the deciding thread.
 */
final class Outages {
    static final String STEP = "connection";

    private final Cluster cluster;
    private final Connections connections;
    private final Duration limit;
    private final Supplier<Instant> clock;
    private final Predicate<Host> needed;
    private final Predicate<Host> foreign;
    private final Set<Host> answered = new LinkedHashSet<>();
    private final Set<Host> givenUp = new HashSet<>();
    private final Map<Host, Duration> lostTime = new HashMap<>();

    /** What to report when each of these hosts answers again. */
    private final Map<Host, Event> broken = new HashMap<>();

    /** Since when no host has answered. Hosts that are tried one after the other share one timeout. */
    private @Nullable Instant silentSince;

    private Consumer<Event> listener;
    private @Nullable FirstFailure failure;

    /**
     * @param needed whether to wait for a host that has not answered yet
     * @param foreign whether a host belongs to another cluster, so that no tunnel may lead through it
     */
    Outages(
            Cluster cluster,
            Connections connections,
            Duration limit,
            Supplier<Instant> clock,
            Consumer<Event> listener,
            Predicate<Host> needed,
            Predicate<Host> foreign) {
        this.cluster = cluster;
        this.connections = connections;
        this.limit = limit;
        this.clock = clock;
        this.listener = listener;
        this.needed = needed;
        this.foreign = foreign;
    }

    /** Reports to the run's steps from now on. A takeover becomes their failure, and nothing is retried after one. */
    void reportTo(Consumer<Event> listener, FirstFailure failure) {
        this.listener = listener;
        this.failure = failure;
    }

    /** Like {@link Tasks#submit}, but {@code done} hears of an unreachable host only when the time is up. */
    <T> void submit(Host host, Tasks.Work<T> work, Tasks.Done<T> done) {
        var attempts = new Attempts<>(host, work, done);
        if (host.equals(Fleet.API) && broken.containsKey(host)) {
            reachMasters(_ -> attempts.attempt());
        } else {
            attempts.attempt();
        }
    }

    /** Notes that a connection broke during a step. */
    void broke(Host host, String step, TransportException trouble) {
        broken.putIfAbsent(host, new Event.Reconnected(host.name(), step, words(trouble)));
    }

    /** Notes that a host has answered, so the network works. */
    void answered(Host host) {
        answered.add(host);
        givenUp.remove(host);
        silentSince = null;
    }

    boolean gaveUp(Host host) {
        return givenUp.contains(host);
    }

    /** How long failed attempts and pauses have taken on a host. */
    Duration lostTime(Host host) {
        return lostTime.getOrDefault(host, Duration.ZERO);
    }

    Backoff backoff() {
        return new Backoff(clock.get(), limit);
    }

    /** Runs {@code retry} after the next pause, or {@code giveUp} if waiting is of no use. Runs neither in a cancelled run. */
    void pause(Host host, Backoff backoff, TransportException trouble, Runnable retry, Runnable giveUp) {
        var pause = backoff.next(clock.get());
        if (pause.isEmpty() || !isWorthRetrying(trouble)) {
            giveUp.run();
            return;
        }
        if (backoff.isFirstRetry()) {
            var why = SshErrors.plain(trouble.diagnostics().getFirst().what());
            listener.accept(new Event.Warned(
                    host.name(), STEP, "waiting up to " + limit.toSeconds() + " s for a connection: " + why));
        }
        var due = clock.get().plus(pause.get());
        Tasks.Work<Host> sleep = () -> {
            var left = Duration.between(clock.get(), due); // with many hosts, part of it has passed in the queue
            if (!left.isNegative()) {
                connections.pause(Collections.min(List.of(left, pause.get())));
            }
            return host;
        };
        var tasks = connections.tasks();
        tasks.submit(new Task(host, true, "a connection"), sleep, (_, _) -> tasks.unlessCancelled(retry));
    }

    private boolean isWorthRetrying(TransportException trouble) {
        return Facts.mayPass(trouble.kind()) && trouble.code().retryable() && (failure == null || failure.none());
    }

    private String words(TransportException trouble) {
        var message = SshErrors.plain(String.valueOf(trouble.getMessage()));
        return failure == null ? message : failure.clean(message);
    }

    private final class Attempts<T> {
        private final Host host;
        private final Tasks.Work<T> work;
        private final Tasks.Done<T> done;
        private Instant began = clock.get();
        private @Nullable Backoff backoff;

        Attempts(Host host, Tasks.Work<T> work, Tasks.Done<T> done) {
            this.host = host;
            this.work = work;
            this.done = done;
        }

        void attempt() {
            connections.tasks().submit(host, work, (result, trouble) -> {
                if (trouble == null) {
                    succeeded(result);
                } else if (isAwaited() && isWorthRetrying(trouble)) {
                    connections.tasks().unlessCancelled(() -> failed(trouble));
                } else {
                    done.accept(null, trouble);
                }
            });
        }

        private boolean isAwaited() {
            return !limit.isZero()
                    && !givenUp.contains(host)
                    && (answered.contains(host) || host.equals(Fleet.API) || needed.test(host));
        }

        private void succeeded(@Nullable T result) {
            answered(host);
            var event = broken.remove(host);
            if (event != null) {
                listener.accept(event);
            }
            // The locks of idle hosts have expired too, and another run may have taken them.
            reach(event == null && backoff == null ? List.of() : idleAndUnlocked(), _ -> done.accept(result, null));
        }

        private void failed(TransportException trouble) {
            if (backoff == null) {
                backoff = new Backoff(Objects.requireNonNullElseGet(silentSince, clock), limit);
                if (!broken.containsKey(host)) { // perhaps only an idle connection has timed out
                    retry(trouble);
                    return;
                }
            }
            silentSince = Objects.requireNonNullElseGet(silentSince, clock);
            broke(host, STEP, trouble);
            pause(host, backoff, trouble, () -> retry(trouble), () -> {
                givenUp.add(host);
                done.accept(null, trouble);
            });
        }

        private void retry(TransportException trouble) {
            var now = clock.get();
            lostTime.merge(host, Duration.between(began, now), Duration::plus);
            began = now;
            if (!host.equals(Fleet.API)) {
                attempt();
                return;
            }
            reachMasters(wereLost -> {
                if (wereLost || answered.contains(host)) {
                    attempt();
                } else { // not the network: this run may be the one that repairs the API
                    silentSince = null;
                    done.accept(null, trouble);
                }
            });
        }
    }

    private List<Host> idleAndUnlocked() {
        return answered.stream()
                .filter(connections::lockLost)
                .filter(host -> !connections.tasks().busy(host) && !broken.containsKey(host))
                .toList();
    }

    /** The API's tunnels need the masters' connections, and its writes need their locks. */
    private void reachMasters(Consumer<Boolean> then) {
        var masters = cluster.masters().stream()
                .filter(answered::contains)
                .filter(master ->
                        connections.lockLost(master) || !connections.tasks().busy(master));
        reach(masters.toList(), then);
    }

    /** Tries once to reach each host and take its lock back. Tells {@code then} whether any connection had been lost. */
    private void reach(List<Host> candidates, Consumer<Boolean> then) {
        var hosts = candidates.stream().filter(foreign.negate()).toList();
        var open = new HashSet<>(hosts);
        var lost = new HashSet<Host>();
        for (var host : hosts) {
            boolean unlocked = connections.lockLost(host);
            boolean wasLost = unlocked || !connections.connected(host);
            Tasks.Work<?> work = unlocked
                    ? connections.epochRetaken(host)
                    : () -> connections.execute(host, Batch.reading(List.of()), Watch.NONE);
            connections.tasks().submit(host, work, (_, trouble) -> {
                if (wasLost || trouble != null) {
                    lost.add(host);
                }
                if (trouble != null && trouble.kind() == TransportException.Kind.HELD && failure != null) {
                    failure.of(Leases.takenOver(host, trouble, cluster));
                }
                open.remove(host);
                if (open.isEmpty()) {
                    then.accept(!lost.isEmpty());
                }
            });
        }
        if (hosts.isEmpty()) {
            then.accept(false);
        }
    }
}
