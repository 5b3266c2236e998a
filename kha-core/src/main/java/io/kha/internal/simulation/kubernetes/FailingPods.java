package io.kha.internal.simulation.kubernetes;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.objects.Doc;
import io.kha.internal.simulation.host.FleetParts;
import io.kha.internal.simulation.host.HostParts;
import io.kha.internal.util.Lists;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Engine;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** The state that a kubelet reports for a pod whose image crashes or cannot be pulled. Called with the fleet's lock held. */
record FailingPods(SimulatedFleet fleet) {
    boolean crashes(ObjectNode workload) {
        return Lists.stream(workload.at("/spec/template/spec/containers"))
                .anyMatch(container -> FleetParts.of(fleet).programs.crashing.test(asText(container.path("image"))));
    }

    /**
     * Returns whether a pod on a live node fails, and if so gives it that state. Only add-ons pull their images.
     *
     * @param before the pod as the API has it
     */
    boolean fails(ObjectNode workload, ObjectNode pod, @Nullable ObjectNode before) {
        var was = before == null ? Doc.NOTHING : new Doc(before);
        var annotations = workload.at("/metadata/annotations");
        boolean pulls =
                !was.is("Ready") && (annotations.has("io.kha/digest") || annotations.has("meta.helm.sh/release-name"));
        for (var container : pod.at("/spec/containers")) {
            var image = asText(container.path("image"));
            boolean missing = pulls && !isAvailable(image, asText(pod.at("/spec/nodeName")));
            if (missing || FleetParts.of(fleet).programs.crashing.test(image)) {
                var began = was.has("status", "startTime")
                        ? Instant.parse(was.text("status", "startTime"))
                        : fleet.clock().instant();
                var status = pod.putObject("status")
                        .put("phase", missing ? "Pending" : "Running")
                        .put("startTime", began.toString());
                status.putArray("conditions").addObject().put("type", "Ready").put("status", "False");
                var own = status.putArray("containerStatuses")
                        .addObject()
                        .put("name", asText(container.path("name")))
                        .put("image", image)
                        .put("imageID", "")
                        .put("ready", false)
                        .put("restartCount", missing ? 0 : restarts(began));
                var waiting = own.withObject("/state/waiting");
                if (missing) {
                    waiting.put("reason", "ImagePullBackOff")
                            .put("message", "Back-off pulling image \"" + image + "\"");
                } else {
                    waiting.put("reason", "CrashLoopBackOff");
                    own.withObject("/lastState/terminated").put("exitCode", 1).put("reason", "Error");
                }
                return true;
            }
        }
        return false;
    }

    /** A runtime has an image under its full name, with the registry. */
    private boolean isAvailable(String image, String node) {
        return FleetParts.of(fleet).programs.registry.test(image)
                || Stream.of(Engine.values())
                        .flatMap(engine -> HostParts.of(fleet.host(node)).containers.images(engine).names().stream())
                        .anyMatch(name -> name.contains(image));
    }

    /** The kubelet restarts a container at once, then after 10 seconds, and doubles that up to five minutes. */
    private int restarts(Instant began) {
        long left = Duration.between(began, fleet.clock().instant()).toSeconds();
        int count = 1;
        for (long pause = 10; left >= pause; pause = Math.min(300, 2 * pause)) {
            left -= pause;
            count++;
        }
        return count;
    }
}
