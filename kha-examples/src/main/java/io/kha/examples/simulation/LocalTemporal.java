package io.kha.examples.simulation;

import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.internal.testservice.TestServicesStarter;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;

/** Temporal's test server on the loopback address, without time skipping. */
final class LocalTemporal implements AutoCloseable {
    // TestServer.createPortBoundServer would listen on every address.
    private final TestServicesStarter services = new TestServicesStarter(/* lockTimeSkipping= */ true, 0);
    private final Server server;
    private final WorkflowClient client;

    @SuppressWarnings("AddressSelection") // a literal, not a name
    LocalTemporal() throws IOException {
        var builder = NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
                .permitKeepAliveTime(1, TimeUnit.SECONDS)
                .permitKeepAliveWithoutCalls(true);
        services.getServices().forEach(builder::addService);
        server = builder.build().start();
        client = connect(server.getPort());
    }

    /** A client whose identity is the id of this process. */
    static WorkflowClient connect(int port) {
        var service = WorkflowServiceStubsOptions.newBuilder().setTarget("127.0.0.1:" + port);
        var options = WorkflowClientOptions.newBuilder()
                .setIdentity(String.valueOf(ProcessHandle.current().pid()));
        return WorkflowClient.newInstance(WorkflowServiceStubs.newServiceStubs(service.build()), options.build());
    }

    int port() {
        return server.getPort();
    }

    WorkflowClient client() {
        return client;
    }

    @Override
    public void close() {
        client.getWorkflowServiceStubs().shutdownNow();
        server.shutdownNow();
        services.close();
    }
}
