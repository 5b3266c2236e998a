package io.kha.examples.temporal;

import io.kha.FileCache;
import io.kha.Secret;
import io.kha.transport.Transport;
import io.temporal.client.WorkflowClient;
import io.temporal.worker.WorkerFactory;
import io.temporal.worker.WorkerFactoryOptions;
import io.temporal.worker.WorkerOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Runs workflows and activities of any cluster, from its creation until it is closed. Start as many processes with one as needed. */
public final class FleetWorker implements AutoCloseable {
    static final String QUEUE = "kha";

    private final FileCache files = FileCache.create();
    private final WorkerFactory factory;

    /**
     * Starts a worker.
     *
     * @param logins returns the transport for {@link ClusterSpec#login()}, or null if there is none; the activity closes the transport
     * @param secrets returns the secret that a definition names, or null if there is none
     * @param downloads the folder that keeps downloaded programs for all clusters; workers can share it
     * @param atOnce how many clusters the worker works on at the same time
     */
    public FleetWorker(
            WorkflowClient temporal,
            Function<String, Transport> logins,
            Function<String, Secret> secrets,
            Path downloads,
            int atOnce) {
        if (atOnce < 1) {
            throw new IllegalArgumentException("atOnce must be at least 1, not " + atOnce);
        }
        var options = WorkerOptions.newBuilder()
                .setMaxConcurrentActivityExecutionSize(atOnce)
                .setMaxConcurrentWorkflowTaskExecutionSize(Math.max(2, atOnce))
                .setMaxHeartbeatThrottleInterval(Heartbeat.INTERVAL)
                // Any worker takes a workflow's next task, so no task waits for a dead worker.
                .setStickyQueueScheduleToStartTimeout(Duration.ZERO)
                // A new JVM on a busy machine needs more than the default second to load classes.
                .setDefaultDeadlockDetectionTimeout(10_000);
        // By default 600 sleeping workflows stay in memory, each with a thread.
        var cache = WorkerFactoryOptions.newBuilder().setWorkflowCacheSize(atOnce);
        factory = WorkerFactory.newInstance(temporal, cache.build());
        var worker = factory.newWorker(QUEUE, options.build());
        worker.registerWorkflowImplementationTypes(ClusterWorkflowImpl.class, UpgradeWorkflowImpl.class);
        worker.registerActivitiesImplementations(new KhaActivities(logins, secrets, files, downloads));
        factory.start();
    }

    /** Ends running applies. Other workers go on with them. */
    @Override
    public void close() {
        try (files) {
            factory.shutdownNow();
            factory.awaitTermination(30, TimeUnit.MINUTES);
        }
    }
}
