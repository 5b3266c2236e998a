package io.kha.ssh;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import net.schmizz.sshj.common.SSHException;
import net.schmizz.sshj.common.SSHPacket;
import net.schmizz.sshj.connection.Connection;
import net.schmizz.sshj.connection.ConnectionException;
import net.schmizz.sshj.connection.channel.ChannelInputStream;
import net.schmizz.sshj.connection.channel.direct.SessionChannel;
import net.schmizz.sshj.transport.TransportException;

/** A channel for one command, which can be ended without waiting for sshd: that the host tidies up after it is not waited for. */
final class CommandChannel extends SessionChannel {
    private volatile boolean over;

    CommandChannel(Connection connection) {
        super(connection, StandardCharsets.UTF_8);
    }

    /** Asks for it as {@link #open()} does, and does not wait. */
    void ask() throws TransportException {
        trans.write(buildOpenReq());
    }

    /** Waits until sshd has opened it. */
    void awaitOpen() throws ConnectionException {
        openEvent.await(conn.getTimeoutMs(), TimeUnit.MILLISECONDS);
    }

    /** Whether one side has ended it. */
    boolean over() {
        return over;
    }

    /** Says that nothing more is wanted of it, and lets go of who waits to write. */
    void end() throws TransportException {
        over = true;
        try {
            sendClose();
        } finally {
            rwin.expand(1); // it looks again, and finds the channel closed
        }
    }

    /**
     * Both outputs share one window, so reading either lets the host overfill the other's buffer. This waits for its reader instead.
     *
     * <p>A reader in sshj 0.50 also grants the host more window before it counts that, under the lock of its own output only. Data on the
     * other output could come in between and seem too much. Asking both outputs waits for their locks.
     */
    @Override
    protected void receiveInto(ChannelInputStream stream, SSHPacket packet) throws SSHException {
        for (int waited = 0;
                waited < 10_000 && stream.available() + packet.available() - Integer.BYTES >= Algorithms.BUFFER;
                waited++) {
            LockSupport.parkNanos(1_000_000);
        }
        try {
            var _ = getInputStream().available() + getErrorStream().available();
        } catch (IOException e) {
            throw new ConnectionException(e);
        }
        super.receiveInto(stream, packet);
    }

    /** Called when sshd has ended it. In sshj 0.50 the whole connection then waits for who writes, and that one for room, for ever. */
    @Override
    protected void closeAllStreams() {
        try {
            end();
        } catch (TransportException _) {
            // the connection has ended, which is told to all of them
        }
        super.closeAllStreams();
    }
}
