package io.kha.fleet;

import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;

/** The server that a simulation uses. */
interface TemporalServer extends AutoCloseable {
    /** A client whose identity is the id of this process. */
    static WorkflowClient connect(String address, String namespace) {
        var service = WorkflowServiceStubsOptions.newBuilder().setTarget(address);
        var options = WorkflowClientOptions.newBuilder()
                .setNamespace(namespace)
                .setIdentity(String.valueOf(ProcessHandle.current().pid()));
        return WorkflowClient.newInstance(WorkflowServiceStubs.newServiceStubs(service.build()), options.build());
    }

    WorkflowClient client();

    @Override
    void close();
}
