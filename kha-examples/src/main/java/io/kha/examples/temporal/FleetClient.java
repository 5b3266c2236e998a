package io.kha.examples.temporal;

import io.kha.Definition;
import io.kha.Plan;
import io.kha.Secret;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowOptions;
import java.util.Optional;
import java.util.function.Function;

/** Starts and finds the workflows: for a portal, a pipeline or JShell. */
public final class FleetClient {
    private final WorkflowClient temporal;
    private final Function<String, Secret> secrets;

    /** Takes the secrets only to check definitions that refer to them. */
    public FleetClient(WorkflowClient temporal, Function<String, Secret> secrets) {
        this.temporal = temporal;
        this.secrets = secrets;
    }

    /**
     * Starts the workflow of a cluster, or gives the running workflow a new definition.
     *
     * @throws io.kha.InvalidClusterException if the definition has errors or contains a private key; then nothing is sent
     * @throws io.kha.KhaException if the definition is too large for Temporal
     */
    public ClusterWorkflow define(ClusterSpec spec) {
        PayloadLimit.require("the definition", spec);
        var name = Definition.parse(spec.definition(), secrets).name();
        var workflow = temporal.newWorkflowStub(ClusterWorkflow.class, options(ClusterWorkflow.id(name)));
        var request = temporal.newSignalWithStartRequest();
        request.add(workflow::keep, new ClusterState(spec));
        request.add(workflow::define, spec);
        temporal.signalWithStart(request);
        return cluster(name);
    }

    public ClusterWorkflow cluster(String name) {
        return temporal.newWorkflowStub(ClusterWorkflow.class, ClusterWorkflow.id(name));
    }

    /** The plan of the state's proposal, for a review. */
    public Optional<Plan> plan(ClusterState state) {
        return Optional.ofNullable(state.proposal)
                .map(proposal -> Plan.read(Definition.parse(state.spec.definition(), secrets), proposal.json()));
    }

    /** Starts an upgrade, and thereby approves those of its plans that destroy nothing. Temporal refuses the name of an upgrade that still runs. */
    public UpgradeWorkflow upgrade(String name, Upgrade upgrade) {
        DefinitionChange.check(upgrade.change());
        var id = "upgrade/" + name;
        WorkflowClient.start(
                temporal.newWorkflowStub(UpgradeWorkflow.class, options(id))::run, upgrade, new UpgradeState());
        return temporal.newWorkflowStub(UpgradeWorkflow.class, id);
    }

    private static WorkflowOptions options(String id) {
        return WorkflowOptions.newBuilder()
                .setWorkflowId(id)
                .setTaskQueue(FleetWorker.QUEUE)
                .build();
    }
}
