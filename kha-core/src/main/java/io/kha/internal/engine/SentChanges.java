package io.kha.internal.engine;

import io.kha.Host;
import io.kha.Plan;
import io.kha.PlannedStep;
import io.kha.transport.OpResult;
import io.kha.transport.Reply;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The operations that an apply has sent to change something, whether or not their steps were verified afterwards. */
final class SentChanges {
    private final Set<String> hosts = new TreeSet<>();
    private final Set<List<String>> steps = new HashSet<>();
    private final Map<Host, StepBatch> submitted = new HashMap<>();

    void submitted(Host host, StepBatch batch) {
        submitted.put(host, batch);
    }

    /** Without a reply, the batch may have run further than the host has reported. */
    void ended(Host host, @Nullable Reply reply) {
        var batch = Objects.requireNonNull(submitted.remove(host));
        long started = reply == null
                ? batch.ops.size()
                : reply.results().stream()
                        .filter(it -> it.exit() != OpResult.FENCED)
                        .count();
        for (int i = 0; i < batch.ops.size(); i++) {
            if (i < started && batch.ops.get(i).changes()) {
                hosts.add(host.name());
                steps.add(List.of(batch.owners.get(i).step().id(), host.name()));
            }
        }
    }

    /** Ends the batches whose reply a cancelled run does not wait for. Those that were still queued did nothing. */
    void abandon(Predicate<Host> running) {
        List.copyOf(submitted.keySet()).stream().filter(running).forEach(host -> ended(host, null));
    }

    List<String> hosts() {
        return List.copyOf(hosts);
    }

    boolean hasStarted(String step, String host) {
        return steps.contains(List.of(step, host));
    }

    /** The steps of a plan for which a change was sent. */
    List<PlannedStep> started(Plan plan) {
        return plan.steps().stream()
                .filter(step -> hasStarted(step.id(), step.host()))
                .toList();
    }
}
