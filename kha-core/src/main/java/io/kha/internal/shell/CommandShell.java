package io.kha.internal.shell;

import io.kha.Wording;
import io.kha.transport.TransportException;
import io.kha.transport.TransportException.Kind;
import io.kha.transport.Tunnel;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/**
 * The shell of a host behind a client program such as ssh. Each command first prints a mark, which tells the client's failures from those
 * on the host. Thread-safe.
 *
 * @hidden
 */
public final class CommandShell extends ProcessShell {
    private static final String MARK = "kha-is-there";
    private static final Duration TUNNEL = Duration.ofSeconds(30);

    private final Function<String, ProcessBuilder> client;
    private final Function<String, Kind> kinds;
    private final Duration limit;

    /**
     * Creates a shell.
     *
     * @param kinds gives the kind of a failure by what the client has printed
     * @param limit how long the client may take to start a command
     */
    public CommandShell(
            String name, Function<String, ProcessBuilder> client, Function<String, Kind> kinds, Duration limit) {
        super(name);
        this.client = client;
        this.kinds = kinds;
        this.limit = limit;
    }

    /** Returns this shell if the host answers and gets the client's input; otherwise closes it. */
    public CommandShell reached() throws InterruptedException {
        try (var pipe = start("exec cat")) {
            var failure =
                    "the command that connects to the host does not pass its standard input on (docker exec needs -i; ssh must not have -n)";
            await(pipe, MARK + "\n", limit, failure, _ -> pipe.lost() ? Kind.UNREACHABLE : Kind.PROTOCOL);
            return this;
        } catch (InterruptedException | RuntimeException e) {
            close();
            throw e;
        }
    }

    @Override
    public Pipe start(String commandLine) throws InterruptedException {
        var command = client.apply("echo " + MARK + "; " + commandLine);
        var pipe = launch(command);
        await(pipe, "", limit, command.command().getFirst() + " started no command on the host", kinds);
        return pipe;
    }

    @Override
    public Tunnel tunnel(String address, int port) throws InterruptedException {
        var script = new Script(MARK, ShellConnection.STATE).include("tunnel");
        var bytes = script.call("tunnel", address, Integer.toString(port)).bytes();
        var pipe = start(Elevation.NONE.start(bytes.length).commandLine());
        var failure = "no connection from this host to " + address + " port " + port;
        await(pipe, new String(bytes, StandardCharsets.UTF_8), TUNNEL, failure, _ -> Kind.UNREACHABLE);
        return new PipeTunnel(pipe, pipe.out(), pipe.in());
    }

    /** Sends input and waits for the mark. Ends the command if none comes. */
    private void await(Pipe pipe, String input, Duration time, String failure, Function<String, Kind> kind)
            throws InterruptedException {
        var said = new LastBytes(4 << 10);
        var reading = new FutureTask<>(() -> {
            pipe.in().write(input.getBytes(StandardCharsets.UTF_8));
            pipe.in().flush();
            return afterMark(pipe.out(), said);
        });
        var thread = background().start("kha-" + name() + "-open", reading);
        var marked = false;
        try {
            marked = reading.get(time.toMillis(), TimeUnit.MILLISECONDS) == '\n';
            if (!marked) {
                throw new TransportException(
                        Kind.PROTOCOL,
                        name(),
                        "the command that connects to the host uses a terminal, which changes bytes: remove its option -t");
            }
        } catch (ExecutionException | TimeoutException e) {
            if (e.getCause() instanceof OtherUserException asked) {
                throw asked;
            }
            var late = e instanceof TimeoutException ? " within " + time.toSeconds() + " s" : "";
            var why = complaint(pipe, said);
            throw new TransportException(kind.apply(why), name(), failure + late + ": " + why, e);
        } finally {
            if (!marked) {
                pipe.close();
                thread.cancel(true);
            }
        }
    }

    /** Skips banners up to a line that ends with the mark, and returns the first byte of its line end. */
    private int afterMark(InputStream out, LastBytes skipped) throws IOException {
        var last = " ".repeat(MARK.length());
        for (int b; (b = out.read()) >= 0; last = last.substring(1) + (char) b) {
            if (last.equals(MARK) && (b == '\n' || b == '\r')) {
                return b;
            }
            skipped.add(new byte[] {(byte) b}, 0, 1);
            if (b == '\n' && out.available() == 0) {
                OtherUserException.check(name(), skipped.text(), Wording.JAVA);
            }
        }
        throw new EOFException("end of output");
    }

    /** Does not wait for the end of the error output, which a child of the client may keep open. */
    private static String complaint(Pipe pipe, LastBytes said) {
        var silence = pipe.lost() ? "the connection broke" : "it printed no error";
        try {
            var errors = pipe.err().readNBytes(pipe.err().available());
            said.add(errors, 0, errors.length);
        } catch (IOException _) {
            return "the connection is closed";
        }
        return said.text().isEmpty() ? silence : said.text();
    }

    private record PipeTunnel(Pipe pipe, InputStream in, OutputStream out) implements Tunnel {
        @Override
        public void close() {
            pipe.close();
        }
    }
}
