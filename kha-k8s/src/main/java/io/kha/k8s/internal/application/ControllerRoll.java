package io.kha.k8s.internal.application;

import io.kha.ErrorCode;
import io.kha.KhaException;
import io.kha.internal.objects.Doc;
import io.kha.internal.objects.Kinds;
import io.kha.k8s.internal.json.Pods;
import io.kha.k8s.internal.objects.ObjectOps;
import io.kha.transport.Content;
import io.kha.transport.Op;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The rolling update of a ReplicationController, which Kubernetes leaves to the client. The controller gets the new template and one pod
 * more, and each old pod is deleted while all are ready. Annotations let an interrupted update go on.
 */
public record ControllerRoll(Api api, Workload controller, Function<String, KhaException> failure) {
    private static final Duration PATIENCE = Duration.ofMinutes(10);
    /** The number of pods before an update that has not ended. */
    public static final String REPLICAS = "io.kha/replicas";

    private static final String BEFORE = "io.kha/image-before";
    private static final String UPDATE = "io.kha/update";

    private Doc now() {
        return api.object(controller.path())
                .orElseThrow(() -> ErrorCode.NOT_FOUND.exception("the cluster has no " + controller));
    }

    /** The image before the last update. */
    public String before() {
        var image = now().annotation(BEFORE);
        if (image.isEmpty()) {
            throw ErrorCode.NOT_FOUND.exception(
                    controller + " has had no rolling update: roll to the image that you want");
        }
        return image;
    }

    /** Replaces all pods, and returns the notes on this update. */
    public List<String> to(String image) {
        var now = now();
        var noted = now.annotation(REPLICAS);
        var interrupted = noted.matches("\\d{1,9}");
        long replicas = interrupted ? Long.parseLong(noted) : now.number("spec", "replicas");
        var had = Rolled.image(image, now);
        var rolled = Rolled.to(image, now, api.version());
        // Pods are told apart by this, because admission may rewrite their images.
        var update = interrupted && had.equals(image)
                ? now.text("spec", "template", "metadata", "annotations", UPDATE)
                : now.text("metadata", "generation");
        var template = Map.of(
                "metadata",
                Map.of("annotations", Map.of(UPDATE, update)),
                "spec",
                rolled.patch().at("spec", "template", "spec").node());
        var before = interrupted || had.equals(image) ? now.annotation(BEFORE) : had;
        patch(
                Map.of(REPLICAS, String.valueOf(replicas), BEFORE, before),
                Map.of("replicas", replicas + 1, "template", template));
        replace(update, replicas + 1);
        patch(Map.of(REPLICAS, ""), Map.of("replicas", replicas));
        return rolled.notes();
    }

    private void replace(String update, long count) {
        var deadline = System.nanoTime() + PATIENCE.toNanos();
        while (true) {
            var pods = pods();
            var old = pods.stream()
                    .filter(pod -> !pod.annotation(UPDATE).equals(update))
                    .min(Comparator.comparing(Pods::ready));
            var whole = pods.stream().filter(Pods::ready).count() >= count;
            if (old.isPresent() && (whole || !Pods.ready(old.get()))) {
                var name = old.get().name();
                api.carryOut(new Op.Api(
                        "delete the pod " + name,
                        "DELETE",
                        "/api/v1/namespaces/" + controller.namespace() + "/pods/" + name,
                        "application/json",
                        Content.of(""),
                        Map.of()));
                deadline = System.nanoTime() + PATIENCE.toNanos();
            } else if (whole) {
                return;
            } else if (System.nanoTime() - deadline > 0) {
                throw ErrorCode.WAIT_TIMED_OUT.exception(
                        controller + " gets no new pod: verify the cluster (Kha.verify), then roll again");
            } else {
                Api.pause(Duration.ofSeconds(1)); // the controller's status lags behind a deletion
                Rollout.await(api, List.of(controller), failure);
            }
        }
    }

    /** Other owners' pods may have the same labels. */
    private List<Doc> pods() {
        var now = now();
        return api.list(Kinds.pods(controller.namespace(), Workload.labels(now))).stream()
                .filter(pod -> !Pods.leaving(pod)
                        && pod.at("metadata", "ownerReferences").items().stream()
                                .anyMatch(owner -> owner.text("uid").equals(now.text("metadata", "uid"))))
                .toList();
    }

    private void patch(Map<String, String> annotations, Map<String, Object> spec) {
        var body = Doc.of(Map.of("metadata", Map.of("annotations", annotations), "spec", spec));
        api.carryOut(ObjectOps.strategic("roll " + controller, controller.path(), Content.of(body.toString())));
    }
}
