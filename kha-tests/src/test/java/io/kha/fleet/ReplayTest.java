package io.kha.fleet;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.util.JsonFormat;
import io.kha.examples.temporal.ClusterWorkflowImpl;
import io.kha.examples.temporal.UpgradeWorkflowImpl;
import io.temporal.common.WorkflowExecutionHistory;
import io.temporal.worker.WorkerFactory;
import io.temporal.worker.WorkerOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Histories that a real server has stored still fit the workflows. A change that fails here needs {@code Workflow.getVersion}. */
@Tag("slow")
class ReplayTest {
    private static final Path HISTORIES = Path.of("src/test/resources/histories");

    /** Reads the output of {@code temporal workflow show --output json}. */
    private static WorkflowExecutionHistory history(String json, String id) throws IOException {
        var history = io.temporal.api.history.v1.History.newBuilder();
        JsonFormat.parser().ignoringUnknownFields().merge(json, history);
        return new WorkflowExecutionHistory(history.build(), id);
    }

    @Test
    void runningWorkflowsGoOnWithThisCode() throws Exception {
        var cluster = Files.readString(HISTORIES.resolve("cluster.json"));
        var upgrade = Files.readString(HISTORIES.resolve("upgrade.json"));
        try (var temporal = new LocalTemporal()) {
            var factory = WorkerFactory.newInstance(temporal.client());
            try {
                var worker = factory.newWorker(
                        "replay",
                        WorkerOptions.newBuilder()
                                .setDefaultDeadlockDetectionTimeout(30_000)
                                .build());
                worker.registerWorkflowImplementationTypes(ClusterWorkflowImpl.class, UpgradeWorkflowImpl.class);
                worker.replayWorkflowExecution(history(cluster, "cluster/c0002"));
                worker.replayWorkflowExecution(history(upgrade, "upgrade/1.37.0"));

                var other = history(cluster.replace("\"Verify\"", "\"Other\""), "cluster/c0002");
                var refused = assertThrows(RuntimeException.class, () -> worker.replayWorkflowExecution(other));
                assertTrue(refused.toString().contains("NonDeterministicException"), refused::toString);
            } finally {
                factory.shutdownNow();
            }
        }
    }
}
