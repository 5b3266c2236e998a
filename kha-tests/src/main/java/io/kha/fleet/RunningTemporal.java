package io.kha.fleet;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.temporal.api.workflowservice.v1.CountWorkflowExecutionsRequest;
import io.temporal.api.workflowservice.v1.RegisterNamespaceRequest;
import io.temporal.client.WorkflowClient;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** A new namespace on a real server, so that the simulation meets neither an earlier run nor the workflows of real clusters. */
record RunningTemporal(WorkflowClient client) implements TemporalServer {
    private static final int WAIT_SECONDS = 60;

    static RunningTemporal at(String address) throws InterruptedException {
        var namespace = "kha-fleet-" + System.currentTimeMillis();
        var server = new RunningTemporal(TemporalServer.connect(address, namespace));
        try {
            server.register(namespace);
            return server;
        } catch (StatusRuntimeException e) {
            server.close();
            throw new IllegalStateException(
                    "cannot create a namespace on the Temporal server at " + address + " (" + e.getMessage()
                            + "): give the address of a server without TLS and logins, such as `temporal server start-dev`",
                    e);
        }
    }

    private void register(String namespace) throws InterruptedException {
        client.getWorkflowServiceStubs().connect(Duration.ofSeconds(WAIT_SECONDS)); // a first call has only ten seconds
        var service = client.getWorkflowServiceStubs().blockingStub().withDeadlineAfter(WAIT_SECONDS, TimeUnit.SECONDS);
        service.registerNamespace(RegisterNamespaceRequest.newBuilder()
                .setNamespace(namespace)
                .setWorkflowExecutionRetentionPeriod(
                        com.google.protobuf.Duration.newBuilder().setSeconds(TimeUnit.DAYS.toSeconds(1)))
                .build());
        while (true) { // the server's parts learn of it some seconds later; the deadline ends the loop
            try {
                service.countWorkflowExecutions(CountWorkflowExecutionsRequest.newBuilder()
                        .setNamespace(namespace)
                        .build());
                return;
            } catch (StatusRuntimeException e) {
                if (e.getStatus().getCode() != Status.Code.NOT_FOUND) {
                    throw e;
                }
                Thread.sleep(500);
            }
        }
    }

    @Override
    public void close() {
        client.getWorkflowServiceStubs().shutdownNow();
    }
}
