package io.kha.internal.shell;

import io.kha.transport.TransportException;
import io.kha.transport.TransportException.Kind;
import io.kha.transport.Tunnel;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The shell of this machine. Thread-safe.
 *
 * @hidden
 */
public final class LocalShell implements ShellHost {
    private static final int CONNECT_MILLIS = 10_000;

    private final String name;
    private final List<String> shell;
    private final Set<AutoCloseable> open = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean closed = new AtomicBoolean();
    private final BackgroundThreads background = new BackgroundThreads();

    /** Creates a shell on this machine, for a host of this name. */
    public LocalShell(String name) {
        this(name, List.of("/bin/sh", "-c"));
    }

    /** Creates a shell on this machine with another login shell, a program that takes a command line as its last argument. */
    LocalShell(String name, List<String> shell) {
        this.name = name;
        this.shell = List.copyOf(shell);
        background.enter();
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public boolean served() {
        return false;
    }

    @Override
    public BackgroundThreads background() {
        return background;
    }

    @Override
    public Pipe start(String commandLine) {
        var words = new java.util.ArrayList<>(shell);
        words.add(commandLine);
        var builder = new ProcessBuilder(words);
        Map<String, String> environment = builder.environment();
        environment.keySet().retainAll(Set.of("PATH", "HOME", "USER", "LOGNAME"));
        try {
            var pipe = new ProcessPipe(builder.start());
            open.add(pipe);
            return pipe;
        } catch (IOException e) {
            throw new TransportException(Kind.REFUSED, name, "no shell on this machine: " + e.getMessage(), e);
        }
    }

    @Override
    public Tunnel tunnel(String address, int port) {
        var socket = new Socket();
        try {
            socket.connect(new InetSocketAddress(address, port), CONNECT_MILLIS);
            var tunnel = new SocketTunnel(socket);
            open.add(tunnel);
            return tunnel;
        } catch (IOException e) {
            closeQuietly(socket);
            throw new TransportException(
                    Kind.UNREACHABLE, name, "no connection to " + address + " port " + port + ": " + e.getMessage(), e);
        }
    }

    /** The number of open shells and tunnels. */
    int open() {
        return open.size();
    }

    @Override
    public void close() {
        open.forEach(LocalShell::closeQuietly);
        open.clear();
        if (closed.compareAndSet(false, true)) {
            background.leave();
        }
    }

    private static void closeQuietly(AutoCloseable c) {
        try {
            c.close();
        } catch (Exception e) {
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** A connection from this machine. */
    private final class SocketTunnel implements Tunnel {
        private final Socket socket;
        private final InputStream in;
        private final OutputStream out;

        SocketTunnel(Socket socket) throws IOException {
            this.socket = socket;
            this.in = socket.getInputStream();
            this.out = socket.getOutputStream();
        }

        @Override
        public InputStream in() {
            return in;
        }

        @Override
        public OutputStream out() {
            return out;
        }

        @Override
        public void close() throws IOException {
            open.remove(this);
            socket.close();
        }
    }

    /** A process on this machine. When it ends, its script ends the programs that it started. */
    private final class ProcessPipe implements Pipe {
        private final Process process;

        ProcessPipe(Process process) {
            this.process = process;
        }

        @Override
        public InputStream out() {
            return process.getInputStream();
        }

        @Override
        public InputStream err() {
            return process.getErrorStream();
        }

        @Override
        public OutputStream in() {
            return process.getOutputStream();
        }

        @Override
        @SuppressWarnings("FutureReturnValueIgnored") // the thread reports what the work throws
        public void close() {
            open.remove(this);
            process.toHandle().destroy();
            // closing its input waits for a thread that writes there, until the script's trap has its turn: when its
            // program has ended
            background.start("kha-local-close", process::destroy);
        }
    }
}
