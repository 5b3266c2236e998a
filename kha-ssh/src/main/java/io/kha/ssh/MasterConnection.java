package io.kha.ssh;

import io.kha.transport.Connection;
import io.kha.transport.ForwardingConnection;
import io.kha.transport.Tunnel;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * A connection through OpenSSH's client. Its tunnels use the control master's TCP forwarding if they can: one through the shell takes one
 * of sshd's ten sessions, and a drill opens three times as many.
 */
final class MasterConnection extends ForwardingConnection {
    private static final Duration OPENING = Duration.ofSeconds(10);

    private final SshProgram program;
    private final SshArguments master;
    private final Runnable whenClosed;
    private final Set<Process> tunnels = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    MasterConnection(Connection shell, SshProgram program, SshArguments master, Runnable whenClosed) {
        super(shell);
        this.program = program;
        this.master = master;
        this.whenClosed = whenClosed;
    }

    @Override
    public Tunnel tunnel(String address, int port) throws InterruptedException {
        if (program.multiplexes) {
            try {
                var process = program.command(master.forwarding(address, port)).start();
                tunnels.removeIf(each -> !each.isAlive());
                tunnels.add(process);
                if (opens(process)) {
                    return new Forwarded(process, process.getInputStream(), process.getOutputStream());
                }
            } catch (IOException _) {
                // the shell's tunnel tells what is wrong
            }
        }
        return super.tunnel(address, port);
    }

    /** ssh logs the session's id once sshd has confirmed the channel. Ends the process otherwise. */
    private boolean opens(Process process) throws IOException, InterruptedException {
        var log = new StringBuilder();
        var err = process.getErrorStream();
        long deadline = System.nanoTime() + OPENING.toNanos();
        boolean open = false;
        try {
            for (boolean ended = false; !open && !ended && !closed && System.nanoTime() - deadline < 0; ) {
                ended = process.waitFor(2, TimeUnit.MILLISECONDS);
                log.append(new String(err.readNBytes(err.available()), StandardCharsets.UTF_8));
                open = log.indexOf("master session id") >= 0;
            }
            return open;
        } finally {
            if (!open) {
                process.destroy();
            }
        }
    }

    @Override
    public void close() {
        closed = true;
        tunnels.forEach(process -> process.toHandle().destroyForcibly());
        super.close();
        whenClosed.run();
    }

    private record Forwarded(Process process, InputStream in, OutputStream out) implements Tunnel {
        @Override
        public void close() {
            process.toHandle().destroyForcibly(); // Process.destroy would wait for a blocked writer
        }
    }
}
