package io.kha.internal.engine;

import io.kha.Host;
import io.kha.internal.logs.LastErrors;
import io.kha.internal.logs.Relapses;
import io.kha.internal.render.Templates;
import io.kha.internal.util.Lists;
import io.kha.transport.Batch;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Connection;
import io.kha.transport.Op;
import io.kha.transport.OpResult;
import io.kha.transport.Read;
import io.kha.transport.Reply;
import io.kha.transport.RunState;
import io.kha.transport.TransportException;
import io.kha.transport.Watch;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The logs of one host during one operation. Has a connection of its own, because the run's is busy with the operation. */
final class HostLogs implements AutoCloseable {
    static final List<String> STOP = List.of("sh", "-c", Templates.text("stop-run"), "stop-run");
    private static final String WAITING = "waiting: ";
    private static final List<String> GET =
            List.of("kubectl", "--kubeconfig", Survey.ADMIN.path(), "--request-timeout", "15s", "get", "--raw");

    private final Host host;
    private final Connections connections;
    private final Supplier<Instant> clock;
    private final Relapses relapses;
    private Instant looked;
    private String trouble = "";

    @Nullable
    private Connection connection;

    HostLogs(Host host, Connections connections, Supplier<Instant> clock, Instant began, Relapses relapses) {
        this.host = host;
        this.connections = connections;
        this.clock = clock;
        this.relapses = relapses;
        this.looked = began;
    }

    /** Looks at what was logged since the last look. Returns what fails for good, in words; empty while waiting may help. */
    String failingForGood(List<String> programs) throws InterruptedException {
        var now = clock.get();
        var errors = errors(looked, programs);
        looked = now;
        return errors.map(lately -> relapses.add(lately, now)).orElse("");
    }

    Cause since(Instant time, List<String> programs) throws InterruptedException {
        return errors(time, programs)
                .map(errors -> new Cause(errors.text(), errors.hasCause(), ""))
                .orElseGet(
                        () -> new Cause("kha could not read the logs of " + host + ": " + trouble + "\n", false, ""));
    }

    private Optional<LastErrors> errors(Instant since, List<String> programs) throws InterruptedException {
        try {
            connection(); // first, so that the time of the login is part of what is read
            var read = LastErrors.read(Duration.between(since, clock.get()), programs);
            if (execute(Batch.reading(List.of(read))).answers().get(read) instanceof CommandAnswer answer
                    && (answer.ok() || !answer.out().isEmpty())) {
                return Optional.of(new LastErrors(host.name(), programs, answer.out()));
            }
            trouble = "journalctl gave no answer";
        } catch (TransportException e) {
            trouble = String.valueOf(e.getMessage());
            close();
        }
        return Optional.empty();
    }

    /** Asks the API from this master. Returns an empty text if there is no answer, because the operation goes on without it. */
    String get(String path) {
        var read = new Read.Command(Lists.with(GET, path), Duration.ofSeconds(20));
        return answer(read) instanceof CommandAnswer answer && answer.ok() ? answer.out() : "";
    }

    /** What a detached script waits for, if the last line of its output says so. */
    String awaitedBy(String run) {
        var tail = answer(new Read.Run(run)) instanceof RunState state
                ? state.tail().strip()
                : "";
        var last = tail.substring(tail.lastIndexOf('\n') + 1);
        return last.startsWith(WAITING) ? last.substring(WAITING.length()) : "";
    }

    private @Nullable Object answer(Read<?> read) {
        try {
            return execute(Batch.reading(List.of(read))).answers().get(read);
        } catch (TransportException _) {
            close();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return null;
    }

    /** The unit of a detached command. */
    static String unit(String run) {
        return "kha-" + run + ".service";
    }

    /** Asks a detached command to end; returns whether the host did so. */
    boolean stop(String run, long epoch) throws InterruptedException {
        var argv = Lists.with(STOP, unit(run));
        var op = new Op.Exec(argv, null, null, Duration.ofSeconds(20), Map.of());
        return execute(new Batch(List.of(op), List.of(), epoch)).results().stream()
                .anyMatch(OpResult::ok);
    }

    private Reply execute(Batch batch) throws InterruptedException {
        return connection().execute(batch, Watch.NONE);
    }

    private Connection connection() throws InterruptedException {
        if (connection == null) {
            connection = connections.separate(host);
        }
        return connection;
    }

    @Override
    public void close() {
        if (connection != null) {
            connection.close();
            connection = null;
        }
    }
}
