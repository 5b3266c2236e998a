package io.kha.k8s.internal.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.kha.Host;
import io.kha.k8s.LoopbackHost;
import io.kha.transport.TransportException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReconnectingHostTest {
    private final List<LoopbackHost> connections = new ArrayList<>();

    private List<Boolean> closed() {
        return connections.stream().map(connection -> connection.closed).toList();
    }

    @Test
    void anAddressThatDoesNotAnswerLeavesOtherTunnelsOpen() throws Exception {
        try (var server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
                var host = new ReconnectingHost(
                        _ -> {
                            connections.add(new LoopbackHost().route("10.0.0.1:6443", server.getLocalPort()));
                            return connections.getLast();
                        },
                        Host.of("10.0.0.1"))) {
            host.tunnel("10.0.0.1", 6443).close();
            assertThrows(TransportException.class, () -> host.tunnel("10.0.0.80", 8443));
            assertEquals(List.of(false, true), closed());

            connections.getFirst().cut("10.0.0.1:6443"); // as when the connection broke
            host.tunnel("10.0.0.1", 6443).close();
            assertEquals(List.of(true, true, false), closed());
        }
        assertEquals(List.of(true, true, true), closed());
    }
}
