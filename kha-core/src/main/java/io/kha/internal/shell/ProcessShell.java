package io.kha.internal.shell;

import io.kha.transport.TransportException;
import io.kha.transport.TransportException.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** A shell for each of whose commands a process runs on this machine. Thread-safe. */
abstract class ProcessShell implements ShellHost {
    private final String name;
    private final Set<AutoCloseable> open = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean closed = new AtomicBoolean();
    private final BackgroundThreads background = new BackgroundThreads();

    ProcessShell(String name) {
        this.name = name;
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

    ProcessPipe launch(ProcessBuilder command) {
        try {
            return keep(new ProcessPipe(command.start()));
        } catch (IOException e) {
            throw new TransportException(
                    Kind.REFUSED, name, e.getMessage() + " (check that it is installed on this machine)", e);
        }
    }

    /** Has something closed together with this shell. */
    <T extends AutoCloseable> T keep(T resource) {
        open.add(resource);
        if (closed.get()) { // checked afterwards, so that a close() in between finds the resource
            closeQuietly(resource);
            throw new TransportException(Kind.UNREACHABLE, name, "the connection is closed");
        }
        return resource;
    }

    void forget(AutoCloseable resource) {
        open.remove(resource);
    }

    /** The number of open shells and tunnels. */
    int open() {
        return open.size();
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            open.forEach(ProcessShell::closeQuietly);
            background.leave();
        }
    }

    static void closeQuietly(AutoCloseable c) {
        try {
            c.close();
        } catch (Exception e) {
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** A process on this machine. When it ends, its script ends the programs that it started. */
    final class ProcessPipe implements Pipe {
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
        public boolean lost() {
            try { // 255 is the status of ssh's own errors, and the others above 128 are those of signals
                return process.waitFor(1, TimeUnit.SECONDS) && process.exitValue() > 128;
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                return true;
            }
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
