package io.kha.examples.bench;

import io.kha.Cluster;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.ApiAnswer;
import io.kha.transport.Batch;
import io.kha.transport.Connection;
import io.kha.transport.ForwardingConnection;
import io.kha.transport.ForwardingTransport;
import io.kha.transport.Lease;
import io.kha.transport.Read;
import io.kha.transport.Reply;
import io.kha.transport.Watch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A simulated fleet for plans, which adds objects to the lists of its API and counts what is read. The objects are not stored in the
 * simulation, whose controllers compare each budget with each pod at every request.
 */
final class FleetWithPods extends ForwardingTransport {
    final AtomicLong reads = new AtomicLong();
    final AtomicLong bytes = new AtomicLong();

    private final Map<String, List<String>> objects;

    /** A plan changes nothing, so only the first one has to pay for the simulated API. */
    private final Map<Read<?>, ApiAnswer> known = new ConcurrentHashMap<>();

    /** @param objects as JSON, by the path of their list */
    FleetWithPods(SimulatedFleet fleet, Map<String, List<String>> objects) {
        super(fleet);
        this.objects = objects;
    }

    @Override
    public Optional<Connection> cluster(Cluster cluster) {
        return super.cluster(cluster).map(Api::new);
    }

    private ApiAnswer extended(Read.Api read, ApiAnswer answer) {
        var body = answer.body()
                .replace(
                        "\"nodeInfo\":",
                        "\"allocatable\":{\"cpu\":\"48\",\"memory\":\"64Gi\",\"pods\":\"110\"},\"nodeInfo\":");
        var more = objects.get(read.path());
        if (more != null) {
            var open = body.substring(0, body.lastIndexOf(']'));
            body = open + (open.endsWith("[") ? "" : ",") + String.join(",", more) + "]}";
        }
        return new ApiAnswer(answer.status(), body);
    }

    private final class Api extends ForwardingConnection {
        Api(Connection simulated) {
            super(simulated);
        }

        @Override
        public Reply execute(Batch batch, Watch watch) throws InterruptedException {
            if (!known.keySet().containsAll(batch.reads())) {
                super.execute(batch, watch)
                        .answers()
                        .forEach((read, answer) -> known.put(read, extended((Read.Api) read, (ApiAnswer) answer)));
            }
            var answers = new HashMap<>(known);
            answers.keySet().retainAll(batch.reads());
            reads.addAndGet(answers.size());
            answers.values().forEach(answer -> bytes.addAndGet(answer.body().length()));
            return new Reply(List.of(), Map.copyOf(answers));
        }

        @Override
        public Lease lease(String holder, boolean breaking) {
            throw new UnsupportedOperationException("this fleet is only for plans");
        }
    }
}
