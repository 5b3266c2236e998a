package io.kha.fleet;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;

/** The process in which the hosts of all simulated clusters live, so that they outlive workers. */
public final class HostServer {
    private HostServer() {}

    /** Prints its port, and serves until its input ends. */
    public static void main(String[] args) throws IOException {
        var clusters = new ConcurrentHashMap<String, AuditedHosts>();
        var threads = Executors.newCachedThreadPool();
        try (var server = new ServerSocket(0, 500, InetAddress.getLoopbackAddress())) {
            threads.execute(() -> ChildProcess.serve(server.getLocalPort()));
            while (true) {
                var wire = new Wire(server.accept());
                threads.execute(
                        () -> HostSession.serve(wire, name -> clusters.computeIfAbsent(name, AuditedHosts::new)));
            }
        }
    }
}
