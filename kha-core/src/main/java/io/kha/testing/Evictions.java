package io.kha.testing;

import com.fasterxml.jackson.databind.JsonNode;

/** The evictions of a drain. Called with the fleet's lock held. */
final class Evictions {
    private Evictions() {}

    /** Deletes the pods that drain.sh evicts. Their controllers create them again on other nodes; pods without one are gone. */
    static void drain(SimulatedHost host) {
        var objects = HostScripts.objects(host);
        for (var pod : objects.list("pods", "")) {
            if (pod.at("/spec/nodeName").asText().equals(host.name()) && isEvicted(pod)) {
                objects.remove(ApiPath.of(
                        "/api/v1/namespaces/" + pod.at("/metadata/namespace").asText() + "/pods/"
                                + pod.at("/metadata/name").asText()));
            }
        }
        new Controllers(host.fleet(), objects).run();
    }

    private static boolean isEvicted(JsonNode pod) {
        return !pod.at("/metadata/ownerReferences").findValuesAsText("kind").contains("DaemonSet")
                && !pod.at("/metadata/annotations").has(Controllers.MIRROR)
                && !pod.at("/status/phase").asText().matches("Succeeded|Failed");
    }
}
