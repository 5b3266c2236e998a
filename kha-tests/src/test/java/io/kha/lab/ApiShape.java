package io.kha.lab;

import java.util.Set;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** What is kept of an object of the Kubernetes API in a recording: what says which it is, how it is, and what it shall be. */
final class ApiShape {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Set<String> LEFT_OUT = Set.of(
            "managedFields",
            "images",
            "volumesInUse",
            "volumesAttached",
            "machineID",
            "systemUUID",
            "bootID",
            "kernelVersion",
            "osImage",
            "swap",
            "imageID",
            "containerID",
            "volumes",
            "volumeMounts",
            "env",
            "livenessProbe",
            "readinessProbe",
            "startupProbe",
            "resources",
            "securityContext",
            "tolerations",
            "affinity",
            "lastTransitionTime",
            "lastHeartbeatTime",
            "lastProbeTime",
            "capacity",
            "allocatable",
            "allocatedResources",
            "user",
            "daemonEndpoints",
            "runtimeHandlers",
            "features",
            "lastState",
            "lastUpdateTime");

    private ApiShape() {}

    /** The body without the rest; as it is when it is no JSON. */
    static String of(String body) {
        try {
            var read = JSON.readTree(body);
            if (read instanceof ObjectNode object) {
                reduce(object);
                return object.toString();
            }
            return body;
        } catch (JacksonException _) {
            return body;
        }
    }

    private static void reduce(JsonNode node) {
        if (node instanceof ObjectNode object) {
            object.remove(LEFT_OUT);
            if (object.path("kind").asString("").equals("Secret")) {
                object.remove("data");
            }
            object.forEach(ApiShape::reduce);
        } else if (node instanceof ArrayNode list) {
            list.forEach(ApiShape::reduce);
        }
    }
}
