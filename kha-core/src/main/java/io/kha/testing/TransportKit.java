package io.kha.testing;

import io.kha.Host;
import io.kha.Secret;
import io.kha.internal.shell.BackgroundThreads;
import io.kha.internal.shell.ShellConnection;
import io.kha.internal.util.Resources;
import io.kha.transport.Batch;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Connection;
import io.kha.transport.Content;
import io.kha.transport.Digests;
import io.kha.transport.FileState;
import io.kha.transport.Lease;
import io.kha.transport.Op;
import io.kha.transport.OpResult;
import io.kha.transport.Read;
import io.kha.transport.Transport;
import io.kha.transport.TransportException;
import io.kha.transport.TransportException.Kind;
import io.kha.transport.Watch;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;

/**
 * Checks a transport against a real host: commands, the lock, files, tunnels, interrupts and takeovers. Needs no test framework.
 *
 * <p>The host may be in use. The kit holds kha's lock, writes to a new directory in {@code /var/tmp} which it removes, and listens on the
 * host's loopback for at most a minute. It touches no unit, package or image.
 *
 * <p>Listening needs perl or python3 on the host. The directory is also removed after a failed check, and so are the
 * lock files if the host had no {@code /var/lib/kha} before. If the transport is too broken for that, a suppressed
 * exception names the directory.
 *
 * <p>The checks require the following:
 *
 * <ul>
 *   <li>commands: Commands run as root. Arguments, standard output, standard error and the exit status arrive
 *       unchanged.
 *   <li>lock: A second run cannot lock the host, and the lock's holder can acquire it again.
 *   <li>files: Uploads and a command's standard input arrive unchanged, and can be read back.
 *   <li>operations: A batch stops at the first failed operation, but still performs its reads. The {@code Watch}
 *       receives each result.
 *   <li>tunnels: Data passes in both directions, and the client notices when the server closes the connection. A closed
 *       port is reported as {@code UNREACHABLE}.
 *   <li>interrupt, close: An interrupt or {@code close()} stops a running batch within ten seconds.
 *   <li>takeover: After a takeover, the previous holder can neither write nor acquire the lock again.
 * </ul>
 *
 * <p>If you implement {@code Connection} yourself, you also need tests for operations on systemd units, packages and
 * images, and for commands that outlive the connection.
 */
public final class TransportKit {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final Transport transport;
    private final Host host;
    private final String holder = "kha-transport-kit-" + UUID.randomUUID();
    private final String folder = "/var/tmp/" + holder;
    private final byte[] bytes = new byte[1 << 20];
    private final List<Connection> connections = new CopyOnWriteArrayList<>();
    private final BackgroundThreads threads = new BackgroundThreads();
    private Lease lease = Lease.ELSEWHERE;

    private interface Work {
        void run() throws Exception;
    }

    private TransportKit(Transport transport, Host host) {
        this.transport = transport;
        this.host = host;
        new Random(1).nextBytes(bytes);
    }

    /**
     * Runs the checks, each for at most a minute, and cleans up. The transport stays open.
     *
     * @throws AssertionError for the first check that fails; the message begins with its name
     * @throws TransportException if the host cannot be reached or a run holds its lock; nothing was changed
     */
    public static void verify(Transport transport, Host host) throws InterruptedException {
        try (var connection = transport.connect(host)) {
            new TransportKit(transport, host).run(connection);
        }
    }

    private void run(Connection first) throws InterruptedException {
        check("commands", () -> commands(first));
        var look = new Read.Command(script("look"), LIMIT);
        var state = ((CommandAnswer) read(first, look)).out().strip();
        if (state.equals("held")) {
            throw new TransportException(
                    Kind.HELD,
                    host.name(),
                    "another kha run holds the lock on this host: try again when that run has finished");
        }
        Work cleanup = () -> clean(state.equals("bare") ? "clean-bare" : "clean");
        try {
            check("lock", () -> lock(first));
            check("files", () -> files(first));
            check("operations", () -> operations(first));
            check("tunnels", () -> tunnels(first));
            check("interrupt", () -> stopped(InterruptedException.class, (_, batch) -> batch.cancel(true)));
            check("close", () -> stopped(TransportException.class, (connection, _) -> connection.close()));
            check("takeover", this::takeover);
        } catch (AssertionError | InterruptedException e) {
            try {
                check("removal of " + folder, cleanup);
            } catch (AssertionError also) {
                e.addSuppressed(also);
            }
            throw e;
        }
        check("removal of " + folder, cleanup);
    }

    private void commands(Connection connection) throws InterruptedException {
        expect("the user's id", new CommandAnswer(0, "0\n", ""), read(connection, Read.command("id", "-u")));
        var word = "a  'b' \"c\" $d \\ * ! ä\r\n~.";
        var command = Read.command("sh", "-c", "printf %s \"$0\"; printf error >&2; exit 3", word);
        expect("the answer", new CommandAnswer(3, word, "error"), read(connection, command));
    }

    private void lock(Connection connection) throws Exception {
        connection.lease(holder, false).close();
        lease = connection.leaseAgain(holder);
        expect("the holder has its lease again", true, lease.again() && lease.alive());
        refused("a second writer", Kind.HELD, () -> connect().lease(holder + "-2", false));
    }

    private void files(Connection connection) throws Exception {
        var file = Files.createTempFile("kha-kit", "");
        try {
            var upload = new Content.Local(Files.write(file, bytes), bytes.length, Digests.sha256(bytes));
            var secret = Secret.of(Arrays.copyOf(bytes, 100_000));
            var path = folder + "/a file";
            succeed(connection, new Op.MakeDirectory(folder, "0700", "root:root"));
            succeed(connection, new Op.WriteFile(path, "0640", "root:root", upload));
            var state = (FileState) read(connection, Read.file(path));
            expect("the upload's mode and digest", "0640 " + upload.sha256(), state.mode() + " " + state.sha256());
            succeed(connection, new Op.Exec(List.of("dd", "of=" + path), Content.of(secret), null, LIMIT, Map.of()));
            var back = (FileState) read(connection, Read.secret(path));
            expect("a program's input is read back unchanged", true, Objects.equals(secret, back.secret()));
        } finally {
            Files.delete(file);
        }
    }

    private void operations(Connection connection) throws InterruptedException {
        var seen = new ArrayList<Integer>();
        var watch = new Watch() {
            @Override
            public void end(int index, OpResult result) {
                seen.add(result.exit());
            }
        };
        var late = Read.file(folder + "/late");
        var ops = List.of(exec(List.of("true")), exec(List.of("false")), exec(List.of("touch", late.path())));
        var reply = connection.execute(new Batch(ops, List.of(late), lease.epoch()), watch);
        expect("the exit statuses that the watch gets", List.of(0, 1), seen);
        expect(
                "those of the reply",
                seen,
                reply.results().stream().map(OpResult::exit).toList());
        expect("the reads after a failure", Map.of(late, FileState.ABSENT), reply.answers());
    }

    private void tunnels(Connection connection) throws Exception {
        int port = Integer.parseInt(succeed(connection, exec(script("serve"))).strip());
        try (var tunnel = connection.tunnel("127.0.0.1", port)) {
            succeed(connection, exec(List.of("true"))); // batches run beside a tunnel
            tunnel.out().write(bytes);
            tunnel.out().flush();
            var back = tunnel.in().readAllBytes();
            expect("the bytes come back unchanged", true, Arrays.equals(bytes, back));
        }
        refused("a closed port", Kind.UNREACHABLE, () -> connection.tunnel("127.0.0.1", port));
        expect("the lease outlives its connection's tunnels", true, lease.alive());
    }

    private void stopped(Class<? extends Exception> expected, BiConsumer<Connection, Future<?>> stop) throws Exception {
        var connection = connect();
        var batch = new FutureTask<>(() -> read(connection, new Read.Command(script("linger"), LIMIT)));
        var thread = threads.start("kha-kit-batch", batch);
        Thread.sleep(1000);
        stop.accept(connection, thread);
        try {
            throw new AssertionError("the batch did not fail, but gave " + batch.get(10, TimeUnit.SECONDS));
        } catch (ExecutionException e) {
            expect(e.getCause() + " is a " + expected.getSimpleName(), true, expected.isInstance(e.getCause()));
        }
    }

    private void takeover() throws Exception {
        var connection = connect();
        succeed(connection, exec(List.of("true"))); // the lock to be broken is still the kit's own
        connection.lease(holder + "-2", true).close();
        var late = execute(connection, exec(List.of("true")));
        expect("the exit status with the former lease", OpResult.FENCED, late.exit());
        refused("the former holder", Kind.HELD, () -> connection.leaseAgain(holder));
    }

    private void clean(String action) throws InterruptedException {
        lease.close();
        try (var last = connect().lease(holder, false)) {
            lease = last;
            succeed(connect(), exec(script(action)));
        }
    }

    /** Runs a check on its own thread, since a broken transport may hang, and closes the connections that it has made. */
    private void check(String name, Work work) throws InterruptedException {
        var task = new FutureTask<>(() -> {
            work.run();
            return name;
        });
        var thread = threads.start("kha-kit", task);
        try {
            task.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            var cause = Objects.requireNonNullElse(e.getCause(), e);
            var why = cause instanceof TimeoutException ? "a call did not end in time" : cause.getMessage();
            throw new AssertionError(name + " on " + host.name() + ": " + why, cause);
        } finally {
            thread.cancel(true);
            connections.forEach(Connection::close);
            connections.clear();
        }
    }

    private Connection connect() throws InterruptedException {
        var connection = transport.connect(host);
        connections.add(connection);
        return connection;
    }

    private List<String> script(String action) {
        var text = Resources.text(TransportKit.class, "kit.sh");
        return List.of("sh", "-c", text, "kit", action, folder, ShellConnection.STATE);
    }

    private static Op exec(List<String> argv) {
        return new Op.Exec(argv, null, null, LIMIT, Map.of());
    }

    private static Object read(Connection connection, Read<?> read) throws InterruptedException {
        var reply = connection.execute(Batch.reading(List.of(read)), Watch.NONE);
        return Objects.requireNonNull(reply.answers().get(read), "a read got no answer");
    }

    private OpResult execute(Connection connection, Op op) throws InterruptedException {
        var reply = connection.execute(new Batch(List.of(op), List.of(), lease.epoch()), Watch.NONE);
        return reply.results().getFirst();
    }

    private String succeed(Connection connection, Op op) throws InterruptedException {
        var result = execute(connection, op);
        expect("the exit status of an operation (" + result.err().strip() + ")", 0, result.exit());
        return result.out();
    }

    private static void refused(String what, Kind kind, Callable<AutoCloseable> attempt) throws Exception {
        try {
            attempt.call().close();
            throw new AssertionError(what + " was not refused");
        } catch (TransportException e) {
            expect("the kind of failure for " + what, kind, e.kind());
        }
    }

    private static void expect(String what, Object expected, Object actual) {
        if (!expected.equals(actual)) {
            throw new AssertionError(what + ": expected " + expected + ", but got " + actual);
        }
    }
}
