package io.kha.ssh;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;

/** A TCP relay on the loopback that stands in for a network which fails. */
final class Relay implements AutoCloseable {
    enum State {
        UP,
        RESETTING,
        /** Nothing passes, not even the end of a connection. As after a VPN has reconnected, old connections stay that way. */
        SILENT
    }

    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.ofLiteral(Sshd.ADDRESS));
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final List<Socket> dead = new CopyOnWriteArrayList<>();
    private final AtomicLong bytesLeft = new AtomicLong(Long.MAX_VALUE);
    private volatile State state = State.UP;

    Relay(int target) throws IOException {
        this(target, Duration.ZERO);
    }

    /** One that takes a connection at once, and passes it on after a time. */
    Relay(int target, Duration delay) throws IOException {
        new Thread(() -> accept(target, delay)).start();
    }

    int port() {
        return server.getLocalPort();
    }

    void silenceAfter(long bytes) {
        bytesLeft.set(bytes);
    }

    void set(State next) throws IOException {
        state = next;
        bytesLeft.set(Long.MAX_VALUE);
        for (var socket : sockets) {
            if (next == State.RESETTING) {
                socket.close();
            } else if (next == State.SILENT) {
                dead.add(socket);
            }
        }
    }

    private void accept(int target, Duration delay) {
        try {
            while (true) {
                var client = server.accept();
                sockets.add(client);
                Thread.sleep(delay.toMillis());
                if (state == State.RESETTING) {
                    client.close();
                } else if (state == State.UP) {
                    var host = new Socket(InetAddress.ofLiteral(Sshd.ADDRESS), target);
                    sockets.add(host);
                    new Thread(() -> copy(client, host)).start();
                    new Thread(() -> copy(host, client)).start();
                }
            }
        } catch (IOException | InterruptedException _) {
            // the relay is closed
        }
    }

    private void copy(Socket from, Socket to) {
        var buffer = new byte[16 << 10];
        try {
            for (int n; (n = from.getInputStream().read(buffer)) >= 0 && !dead.contains(to); ) {
                to.getOutputStream().write(buffer, 0, n);
                if (bytesLeft.addAndGet(-n) < 0) {
                    set(State.SILENT);
                }
            }
            if (!dead.contains(to)) {
                to.shutdownOutput();
            }
        } catch (IOException _) {
            // the connection has ended
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        set(State.RESETTING);
    }
}
