package io.kha.fleet;

import io.kha.examples.temporal.FleetWorker;
import java.time.Duration;

/** The process of one worker. */
public final class WorkerProcess {
    private static final int AT_ONCE = 4;

    private WorkerProcess() {}

    /** Takes Temporal's address and namespace, and the port of the hosts. */
    public static void main(String[] args) {
        var temporal = TemporalServer.connect(args[0], args[1]);
        temporal.getWorkflowServiceStubs()
                .connect(Duration.ofMinutes(1)); // a new JVM on a busy machine misses the deadline of a first call
        var hosts = Integer.parseInt(args[2]);
        try (var _ = new FleetWorker(
                temporal,
                login -> Definitions.login(hosts, login),
                Definitions::secret,
                Definitions.DOWNLOADS,
                AT_ONCE)) {
            ChildProcess.serve(ProcessHandle.current().pid());
        }
    }
}
