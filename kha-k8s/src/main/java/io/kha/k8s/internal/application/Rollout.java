package io.kha.k8s.internal.application;

import io.kha.ErrorCode;
import io.kha.KhaException;
import io.kha.internal.model.AwaitedPods;
import io.kha.internal.objects.Doc;
import io.kha.internal.objects.Patience;
import io.kha.internal.objects.PodTrouble;
import io.kha.internal.objects.Trouble;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Waits until pods are ready. Ends early when a pod fails for good, as with an image that cannot be pulled, and otherwise when
 * nothing has become ready for as long as the Deployment's {@code progressDeadlineSeconds} say.
 */
public final class Rollout {
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final Api api;
    private final Function<String, KhaException> failure;
    private final Map<Workload, Doc> open = new HashMap<>();
    private final Patience pods;

    private Rollout(Api api, Function<String, KhaException> failure) {
        this.api = api;
        this.failure = failure;
        this.pods = new Patience(api::text);
    }

    /**
     * Waits for the pods of the workloads.
     *
     * @param failure makes the exception from the reasons why pods are not ready; its class is exported, and so lies above this package
     */
    public static void await(Api api, List<Workload> workloads, Function<String, KhaException> failure) {
        new Rollout(api, failure).await(workloads);
    }

    private void await(List<Workload> workloads) {
        var state = "";
        var changed = System.nanoTime();
        while (true) {
            try {
                look(workloads);
                if (open.isEmpty()) {
                    return;
                }
                var now = counts();
                if (!now.equals(state)) {
                    state = now;
                    changed = System.nanoTime();
                }
                if (lasts() || System.nanoTime() - changed > patience()) {
                    throw failure.apply(reasons());
                }
            } catch (KhaException e) {
                if (!Api.passing(e) || System.nanoTime() - changed > patience()) {
                    throw e;
                }
            }
            Api.pause(PAUSE);
        }
    }

    private void look(List<Workload> workloads) {
        open.clear();
        for (var workload : workloads) {
            var now = api.object(workload.path())
                    .orElseThrow(() ->
                            ErrorCode.NOT_FOUND.exception(workload + " was deleted while its pods were waited for"));
            if (!workload.ready(now)) {
                open.put(workload, now);
            }
        }
    }

    private String counts() {
        return open.entrySet().stream()
                .map(entry ->
                        entry.getKey() + " " + entry.getValue().at("status").texts())
                .sorted()
                .collect(Collectors.joining());
    }

    private long patience() {
        var seconds = open.values().stream()
                .mapToLong(now -> now.number("spec", "progressDeadlineSeconds"))
                .max()
                .orElse(0);
        return Duration.ofSeconds(seconds == 0 ? 600 : seconds).toNanos();
    }

    /** Whether a pod fails for good, or has had no place or no permission for about a minute. */
    private boolean lasts() {
        var awaited = new ArrayList<Doc>();
        var stuck = new ArrayList<String>();
        open.forEach((workload, object) -> {
            var unready = workload.unready(api, object);
            awaited.addAll(AwaitedPods.current(unready));
            if (object.is("ReplicaFailure")
                    || unready.stream()
                            .anyMatch(pod ->
                                    pod.condition("PodScheduled").text("reason").equals("Unschedulable"))) {
                stuck.add(workload.toString());
            }
        });
        return pods.isOver(awaited, this::nearby, stuck, Instant.now());
    }

    private List<Doc> nearby() {
        return open.keySet().stream()
                .map(Workload::namespace)
                .distinct()
                .flatMap(namespace ->
                        AwaitedPods.current(api.list("/api/v1/namespaces/" + namespace + "/pods")).stream())
                .toList();
    }

    private String reasons() {
        var troubles = new ArrayList<Object>();
        open.forEach((workload, object) -> {
            var making = making(workload, object);
            if (!making.isEmpty()) {
                troubles.add(new Trouble(workload.toString(), "the pods cannot be created", making, room(making)));
            }
            troubles.addAll(PodTrouble.ofEach(api::text, workload.unready(api, object)));
        });
        if (troubles.isEmpty()) {
            troubles.add(new Trouble(
                    "the cluster",
                    "the pods were not created, or not replaced",
                    "",
                    "verify the cluster (Kha.verify): a controller-manager must be the leader"));
        }
        var names = open.keySet().stream().map(Workload::toString).sorted().collect(Collectors.joining(", "));
        return troubles.stream()
                .map(trouble -> "\n  " + trouble)
                .collect(Collectors.joining("", names + " is not ready:", ""));
    }

    /** Why no further pod is made; empty if nothing was said. */
    private String making(Workload workload, Doc object) {
        var refusal = object.condition("ReplicaFailure");
        if (refusal.text("status").equals("True")) {
            return refusal.text("message");
        }
        return api
                .list("/api/v1/namespaces/" + workload.namespace() + "/events?fieldSelector=involvedObject.name%3D"
                        + workload.name())
                .stream()
                .filter(event -> event.text("reason").equals("FailedCreate"))
                .reduce((_, last) -> last)
                .map(event -> event.text("message"))
                .orElse("");
    }

    private static String room(String why) {
        return why.contains("quota")
                ? "raise the namespace's ResourceQuota, or ask for less: a rollout needs room for one more pod"
                : "fix the cause in this message";
    }
}
