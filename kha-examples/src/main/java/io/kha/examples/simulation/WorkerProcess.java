package io.kha.examples.simulation;

import io.kha.examples.temporal.FleetWorker;

/** The process of one worker. */
public final class WorkerProcess {
    private static final int AT_ONCE = 4;

    private WorkerProcess() {}

    /** Takes the ports of Temporal and of the hosts. */
    public static void main(String[] args) {
        var temporal = LocalTemporal.connect(Integer.parseInt(args[0]));
        var hosts = Integer.parseInt(args[1]);
        try (var worker =
                new FleetWorker(temporal, login -> Definitions.login(hosts, login), Definitions::secret, AT_ONCE)) {
            ChildProcess.serve(ProcessHandle.current().pid());
        }
    }
}
