package io.kha.ssh;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;

/** A port on the loopback whose backlog is full, so that packets to it vanish as those to a dead host do. */
final class FullPort implements AutoCloseable {
    private final ServerSocket server = new ServerSocket(0, 1, InetAddress.ofLiteral(Sshd.ADDRESS));
    private final List<Socket> fillers = new ArrayList<>();

    FullPort() throws IOException {
        for (boolean taken = true; taken; ) {
            var filler = new Socket();
            fillers.add(filler);
            try {
                filler.connect(server.getLocalSocketAddress(), 300);
            } catch (SocketTimeoutException _) {
                taken = false;
            }
        }
    }

    int port() {
        return server.getLocalPort();
    }

    @Override
    public void close() throws IOException {
        try (server) {
            for (var filler : fillers) {
                filler.close();
            }
        }
    }
}
