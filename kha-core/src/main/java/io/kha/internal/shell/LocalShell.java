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

/**
 * The shell of this machine. Thread-safe.
 *
 * @hidden
 */
public final class LocalShell extends ProcessShell {
    private static final int CONNECT_MILLIS = 10_000;

    private final List<String> shell;

    /** Creates a shell on this machine, for a host of this name. */
    public LocalShell(String name) {
        this(name, List.of("/bin/sh", "-c"));
    }

    /** Creates a shell on this machine with another login shell, a program that takes a command line as its last argument. */
    LocalShell(String name, List<String> shell) {
        super(name);
        this.shell = List.copyOf(shell);
    }

    @Override
    public Pipe start(String commandLine) {
        var words = new java.util.ArrayList<>(shell);
        words.add(commandLine);
        var builder = new ProcessBuilder(words);
        Map<String, String> environment = builder.environment();
        environment.keySet().retainAll(Set.of("PATH", "HOME", "USER", "LOGNAME"));
        return launch(builder);
    }

    @Override
    public Tunnel tunnel(String address, int port) {
        var socket = new Socket();
        try {
            socket.connect(new InetSocketAddress(address, port), CONNECT_MILLIS);
            return keep(new SocketTunnel(socket));
        } catch (IOException e) {
            closeQuietly(socket);
            throw new TransportException(
                    Kind.UNREACHABLE,
                    name(),
                    "no connection to " + address + " port " + port + ": " + e.getMessage(),
                    e);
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
            forget(this);
            socket.close();
        }
    }
}
