package io.kha.k8s.internal.client;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A socket that OkHttp connects itself. Whatever the address, the socket leads to the cluster's API through a master. A thread of its own
 * opens and reads the tunnel, so that connecting and reading can time out.
 */
@SuppressWarnings("UnsynchronizedOverridesSynchronized") // close must not wait for connect or read
final class ConnectingSocket extends TunnelSocket {
    private final TunnelSocketFactory factory;
    private final ReceiveBuffer received = new ReceiveBuffer();
    private final CompletableFuture<Boolean> open = new CompletableFuture<>();
    private volatile @Nullable Future<?> work;
    private volatile boolean closed;

    ConnectingSocket(TunnelSocketFactory factory) {
        super(null);
        this.factory = factory;
    }

    @Override
    public void connect(SocketAddress any) throws IOException {
        connect(any, 0);
    }

    @Override
    public void connect(SocketAddress any, int millis) throws IOException {
        work = factory.start(this);
        boolean connected = false;
        try {
            connected = millis == 0 ? open.get() : open.get(millis, TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw Failure.cause(e);
        } catch (TimeoutException _) {
            throw new SocketTimeoutException("the API was not reached through any master within " + millis + " ms");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw (IOException) new InterruptedIOException("interrupted").initCause(e);
        } finally {
            if (!connected) {
                close();
            }
        }
    }

    /** Opens the tunnel and reads to its end. */
    void carry() {
        try {
            connected(factory.open());
            if (!open.complete(true)) { // closed meanwhile
                return;
            }
            var in = super.getInputStream();
            var some = new byte[1 << 14];
            for (int n = in.read(some); n >= 0; n = in.read(some)) {
                received.put(some, n);
            }
            received.end(null);
        } catch (IOException | RuntimeException | Error e) { // passed on to the thread that connects or reads
            open.completeExceptionally(e);
            received.end(String.valueOf(e.getMessage()));
        } catch (InterruptedException e) { // by close()
            open.completeExceptionally(e);
            received.end("Socket closed");
        } finally {
            if (open.isCompletedExceptionally()) {
                super.close();
            }
        }
    }

    @Override
    public void close() {
        closed = true;
        received.end("Socket closed");
        var opening = work;
        if (open.completeExceptionally(new SocketException("Socket closed")) && opening != null) {
            opening.cancel(true);
        }
        super.close();
    }

    @Override
    public InputStream getInputStream() {
        return received;
    }

    @Override
    public void setSoTimeout(int millis) {
        received.timeout(millis);
    }

    @Override
    public int getSoTimeout() {
        return received.timeout();
    }

    @Override
    public boolean isClosed() {
        return closed;
    }
}
