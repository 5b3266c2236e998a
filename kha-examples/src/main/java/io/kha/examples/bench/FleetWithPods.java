package io.kha.examples.bench;

import io.kha.Host;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.ApiAnswer;
import io.kha.transport.Batch;
import io.kha.transport.Connection;
import io.kha.transport.Lease;
import io.kha.transport.Read;
import io.kha.transport.Reply;
import io.kha.transport.Transport;
import io.kha.transport.Tunnel;
import io.kha.transport.Watch;
import java.time.Clock;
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
final class FleetWithPods implements Transport {
    final AtomicLong reads = new AtomicLong();
    final AtomicLong bytes = new AtomicLong();

    private final SimulatedFleet fleet;
    private final Map<String, List<String>> objects;

    /** A plan changes nothing, so only the first one has to pay for the simulated API. */
    private final Map<Read<?>, ApiAnswer> known = new ConcurrentHashMap<>();

    /** @param objects as JSON, by the path of their list */
    FleetWithPods(SimulatedFleet fleet, Map<String, List<String>> objects) {
        this.fleet = fleet;
        this.objects = objects;
    }

    @Override
    public Connection connect(Host host) throws InterruptedException {
        return fleet.connect(host);
    }

    @Override
    public Optional<Connection> cluster() {
        return fleet.cluster().map(Api::new);
    }

    @Override
    public Clock clock() {
        return fleet.clock();
    }

    @Override
    public boolean needsDownloads() {
        return false;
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

    private final class Api implements Connection {
        private final Connection simulated;

        Api(Connection simulated) {
            this.simulated = simulated;
        }

        @Override
        public Reply execute(Batch batch, Watch watch) throws InterruptedException {
            if (!known.keySet().containsAll(batch.reads())) {
                simulated
                        .execute(batch, watch)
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

        @Override
        public Lease leaseAgain(String holder) {
            return lease(holder, false);
        }

        @Override
        public Tunnel tunnel(String address, int port) throws InterruptedException {
            return simulated.tunnel(address, port);
        }

        @Override
        public void close() {
            simulated.close();
        }
    }
}
