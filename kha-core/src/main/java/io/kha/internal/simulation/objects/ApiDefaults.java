package io.kha.internal.simulation.objects;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.simulation.base.Json;
import io.kha.internal.util.Lists;
import io.kha.testing.SimulatedFleet;
import java.net.URI;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** What the simulated API adds to objects: new kinds are established, and services of type NodePort get a port. */
public final class ApiDefaults {
    private static final int FIRST_PORT = 30_000;

    private ApiDefaults() {}

    public static void add(ApiObjects objects) {
        for (var name : List.of("default", "kube-system", "kube-public", "kube-node-lease")) {
            if (objects.get("namespaces", "", name) == null) {
                objects.put(ApiPath.of("/api/v1/namespaces/" + name), Json.object());
            }
        }
        for (var namespace : objects.list("namespaces", "")) {
            var next = namespace.deepCopy();
            next.withObject("/metadata/labels").set("kubernetes.io/metadata.name", namespace.at("/metadata/name"));
            put(objects, "v1", "namespaces", next);
        }
        for (var kind : objects.list("customresourcedefinitions", "")) {
            var next = kind.deepCopy();
            var condition = next.withArray("/status/conditions").removeAll().addObject();
            condition.put("type", "Established").put("status", "True");
            put(objects, "apiextensions.k8s.io/v1", "customresourcedefinitions", next);
        }
        int last = FIRST_PORT;
        for (var service : objects.list("services", "")) {
            for (var port : service.at("/spec/ports")) {
                last = Math.max(last, port.path("nodePort").asInt(0));
            }
        }
        for (var service : objects.list("services", "")) {
            var next = service.deepCopy();
            for (var port : next.at("/spec/ports")) {
                if (asText(next.at("/spec/type")).equals("NodePort") && !port.has("nodePort")) {
                    ((ObjectNode) port).put("nodePort", ++last);
                }
            }
            put(objects, "v1", "services", next);
        }
    }

    /** Whether a host that runs answers at a URL for a service of type NodePort. */
    public static boolean answers(SimulatedFleet fleet, ApiObjects objects, URI url) {
        return fleet.hosts().stream().anyMatch(host -> host.address().equals(url.getHost()) && host.reachable())
                && objects.list("services", "").stream()
                        .flatMap(service -> Lists.stream(service.at("/spec/ports")))
                        .anyMatch(port -> port.path("nodePort").asInt(0) == url.getPort());
    }

    private static void put(ApiObjects objects, String version, String resource, ObjectNode object) {
        var metadata = object.path("metadata");
        var namespace = asText(metadata.path("namespace"));
        objects.put(new ApiPath(version, namespace, resource, asText(metadata.path("name"))), object);
    }
}
