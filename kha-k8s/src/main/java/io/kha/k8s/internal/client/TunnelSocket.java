package io.kha.k8s.internal.client;

import io.kha.internal.util.BulkStream;
import io.kha.transport.Tunnel;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketException;
import org.jspecify.annotations.Nullable;

/**
 * A tunnel as the socket that the JDK's TLS asks for. Another thread may close it, which ends a read. Once closed it refers to its
 * tunnel no more: the JDK holds TLS sockets, and with them this one, until their finalizers have run.
 */
@SuppressWarnings("UnsynchronizedOverridesSynchronized") // volatile fields: close must not wait for a reader
class TunnelSocket extends Socket {
    private volatile @Nullable Tunnel tunnel;
    private volatile long heard = System.nanoTime();

    /** Creates a socket; without a tunnel, the socket is not connected yet. */
    TunnelSocket(@Nullable Tunnel tunnel) {
        this.tunnel = tunnel;
    }

    /** Connects the socket to a tunnel. */
    final void connected(Tunnel by) {
        tunnel = by;
    }

    /** When something came last, by {@link System#nanoTime()}. */
    long heard() {
        return heard;
    }

    /** Whether it is open and all that has come is read. */
    boolean quiet() {
        try {
            return open().in().available() == 0;
        } catch (IOException _) {
            return false;
        }
    }

    private Tunnel open() throws SocketException {
        var open = tunnel;
        if (open == null) {
            throw new SocketException("Socket closed");
        }
        return open;
    }

    @Override
    public void close() {
        var open = tunnel;
        tunnel = null;
        if (open != null) {
            try {
                open.close();
            } catch (IOException _) {
                return; // it is closed as far as it can be: a read ends
            }
        }
    }

    @Override
    public InputStream getInputStream() {
        return new In();
    }

    @Override
    public OutputStream getOutputStream() {
        return new Out();
    }

    @Override
    public boolean isConnected() {
        return true;
    }

    @Override
    public boolean isBound() {
        return true;
    }

    @Override
    public boolean isClosed() {
        return tunnel == null;
    }

    @Override
    public boolean isInputShutdown() {
        return isClosed();
    }

    @Override
    public boolean isOutputShutdown() {
        return isClosed();
    }

    @Override
    public void shutdownInput() {
        close();
    }

    @Override
    public void shutdownOutput() {
        close();
    }

    @Override
    public int getSoLinger() {
        return -1;
    }

    private final class In extends BulkStream {
        @Override
        public int read(byte[] to, int offset, int length) throws IOException {
            int n = open().in().read(to, offset, length);
            heard = System.nanoTime();
            return n;
        }

        @Override
        public int available() throws IOException {
            return open().in().available();
        }

        @Override
        public void close() {
            TunnelSocket.this.close();
        }
    }

    private final class Out extends OutputStream {
        @Override
        public void write(int b) throws IOException {
            open().out().write(b);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            open().out().write(bytes, from, length);
        }

        @Override
        public void flush() throws IOException {
            open().out().flush();
        }

        @Override
        public void close() {
            TunnelSocket.this.close();
        }
    }
}
