package io.kha.fleet;

import io.temporal.client.WorkflowClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The processes of the workers. A killed worker is started again. Thread-safe. */
final class WorkerPool implements AutoCloseable {
    static final int SIZE = 3;

    // Without dead space, the live heap is exact.
    private static final List<String> JVM =
            List.of("-Xmx128m", "-XX:+ExitOnOutOfMemoryError", "-XX:MarkSweepDeadRatio=0");

    private final List<ChildProcess> workers = new ArrayList<>();
    private final Path log;
    private final String[] arguments;
    private Duration cpuOfKilled = Duration.ZERO;
    private int kills;

    WorkerPool(Path log, WorkflowClient temporal, int hostsPort) throws IOException {
        this.log = log;
        this.arguments = new String[] {
            temporal.getWorkflowServiceStubs().getOptions().getTarget(),
            temporal.getOptions().getNamespace(),
            String.valueOf(hostsPort)
        };
        while (workers.size() < SIZE) {
            start();
        }
        for (var worker : workers) {
            worker.greeting();
        }
    }

    private void start() throws IOException {
        workers.add(new ChildProcess(log, JVM, WorkerProcess.class, arguments));
    }

    synchronized void killOldest() throws IOException {
        kill(workers.getFirst().pid());
    }

    /** Returns false if no worker has this process id any more. */
    synchronized boolean kill(long pid) throws IOException {
        var found = workers.stream().filter(worker -> worker.pid() == pid).findFirst();
        if (found.isPresent()) {
            cpuOfKilled = cpuOfKilled.plus(found.get().cpu());
            found.get().close();
            workers.remove(found.get());
            kills++;
            start();
        }
        return found.isPresent();
    }

    synchronized int kills() {
        return kills;
    }

    /** The CPU time of all workers that have lived. */
    synchronized Duration cpu() {
        return workers.stream().map(ChildProcess::cpu).reduce(cpuOfKilled, Duration::plus);
    }

    synchronized long largestLiveHeap() throws IOException {
        long largest = 0;
        for (var worker : workers) {
            largest = Math.max(largest, worker.liveHeap());
        }
        return largest;
    }

    @Override
    public synchronized void close() {
        workers.forEach(ChildProcess::close);
    }
}
