package io.kha.ssh;

import io.kha.internal.shell.BackgroundThreads;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeoutException;
import net.schmizz.sshj.common.Buffer;

/**
 * Asks an ssh-agent which keys it holds, and to sign with them (draft-ietf-sshm-ssh-agent). Each request has a connection of its own and
 * a time in which it must be answered.
 */
record Agent(Path socket, BackgroundThreads background) {
    private static final int LIST = 11;
    private static final int KEYS = 12;
    private static final int SIGN = 13;
    private static final int SIGNATURE = 14;
    private static final int LONGEST = 256 << 10;
    private static final Duration LOOK = Duration.ofSeconds(5);

    /** Somebody may have to confirm it or to touch a token; sshj waits for a login for 30 seconds. */
    private static final Duration CONFIRM = Duration.ofSeconds(25);

    /** An agent that does not answer, or does not do what it is asked. The message names its socket. */
    static final class AgentException extends Exception {
        private static final long serialVersionUID = 1L;

        private final boolean silent;

        AgentException(String message, boolean silent) {
            super(message);
            this.silent = silent;
        }

        /** Whether the agent did not answer, so that a repeated request would fail too. */
        boolean silent() {
            return silent;
        }
    }

    /** The public halves of the keys it holds, and certificates, in its order. */
    List<HostKey> keys() throws AgentException, InterruptedException {
        try {
            var answer = ask("list its keys", new Buffer.PlainBuffer().putByte((byte) LIST), KEYS, LOOK);
            var keys = new ArrayList<HostKey>();
            for (int left = answer.readUInt32AsInt(); left > 0; left--) {
                keys.add(HostKey.of(answer.readBytes()));
                answer.readString(); // a comment
            }
            return keys;
        } catch (Buffer.BufferException _) {
            throw new AgentException("the agent at " + socket + " sent an answer that kha cannot read", true);
        }
    }

    /** Signs with a key it holds; the signature names its algorithm. */
    byte[] sign(HostKey key, byte[] data, int flags) throws AgentException, InterruptedException {
        try {
            var request = new Buffer.PlainBuffer()
                    .putByte((byte) SIGN)
                    .putBytes(key.bytes())
                    .putBytes(data)
                    .putUInt32(flags);
            return ask("sign", request, SIGNATURE, CONFIRM).readBytes();
        } catch (Buffer.BufferException _) {
            throw new AgentException("the agent at " + socket + " sent an answer that kha cannot read", true);
        }
    }

    private Buffer.PlainBuffer ask(String what, Buffer.PlainBuffer request, int wanted, Duration limit)
            throws AgentException, InterruptedException {
        try (var channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            byte[] answer = Bounded.call(
                    background,
                    "kha-agent",
                    limit,
                    () -> answer(channel, request.getCompactData()),
                    () -> close(channel));
            if (answer.length == 0 || answer[0] != wanted) {
                throw new AgentException("the agent at " + socket + " refused to " + what, false);
            }
            return new Buffer.PlainBuffer(Arrays.copyOfRange(answer, 1, answer.length));
        } catch (InterruptedException | AgentException e) {
            throw e;
        } catch (TimeoutException _) {
            throw new AgentException(
                    "the agent at " + socket + " did not " + what + " within " + limit.toSeconds() + " s", true);
        } catch (Exception e) {
            throw new AgentException(
                    "no agent answers at " + socket + ": " + e.getMessage()
                            + " (start an ssh-agent, or give the SSH_AUTH_SOCK of the one that runs)",
                    true);
        }
    }

    private byte[] answer(SocketChannel channel, byte[] request) throws IOException {
        channel.connect(UnixDomainSocketAddress.of(socket));
        var message = ByteBuffer.allocate(4 + request.length)
                .putInt(request.length)
                .put(request)
                .flip();
        while (message.hasRemaining()) {
            channel.write(message);
        }
        var in = new DataInputStream(Channels.newInputStream(channel));
        int length = in.readInt();
        if (length < 0 || length > LONGEST) {
            throw new IOException("an answer of " + length + " bytes");
        }
        byte[] answer = new byte[length];
        in.readFully(answer);
        return answer;
    }

    /** Lets go of who waits for it. */
    private static void close(SocketChannel channel) {
        try {
            channel.close();
        } catch (IOException _) {
            // it is closed all the same
        }
    }
}
