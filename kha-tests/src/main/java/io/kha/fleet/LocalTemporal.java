package io.kha.fleet;

import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.temporal.client.WorkflowClient;
import io.temporal.internal.testservice.GRPCServerHelper;
import io.temporal.internal.testservice.TestServicesStarter;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;

/** Temporal's test server on the loopback address, without time skipping. */
final class LocalTemporal implements TemporalServer {
    // TestServer.createPortBoundServer would listen on every address.
    private final TestServicesStarter services = new TestServicesStarter(/* lockTimeSkipping= */ true, 0);
    private final Server server;
    private final WorkflowClient client;

    @SuppressWarnings("AddressSelection") // a literal, not a name
    LocalTemporal() throws IOException {
        var builder = NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
                .permitKeepAliveTime(1, TimeUnit.SECONDS)
                .permitKeepAliveWithoutCalls(true);
        GRPCServerHelper.registerServicesAndHealthChecks(services.getServices(), builder);
        server = builder.build().start();
        client = TemporalServer.connect("127.0.0.1:" + server.getPort(), "default");
    }

    @Override
    public WorkflowClient client() {
        return client;
    }

    @Override
    public void close() {
        client.getWorkflowServiceStubs().shutdownNow();
        server.shutdownNow();
        services.close();
    }
}
