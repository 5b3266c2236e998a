package io.kha.internal.nodes;

import com.fasterxml.jackson.databind.JsonNode;
import io.kha.internal.util.Lists;

/** Tells the objects that run the pods' network. */
public final class NetworkAgents {
    /** What a plan says of an add-on that loses such an object. */
    public static final String LOST =
            "this deletes the CNI plugin, so running pods lose their network and new pods do not start";

    /** A pattern for the names of agents that only add to another's network. */
    public static final String ADDITIONS = "multus|istio|linkerd|whereabouts";

    private NetworkAgents() {}

    /** An agent that writes a CNI configuration, or what Calico's operator makes one from. */
    public static boolean is(JsonNode object) {
        return object.path("kind").asText().equals("DaemonSet")
                ? isAgent(object)
                : object.path("apiVersion").asText().startsWith("operator.tigera.io/")
                        && object.path("kind").asText().equals("Installation");
    }

    /** The same for an item of a list of DaemonSets, which has no kind. */
    public static boolean isAgent(JsonNode daemonSet) {
        var pod = daemonSet.at("/spec/template/spec");
        return pod.path("hostNetwork").asBoolean()
                && Lists.stream(pod.path("volumes"))
                        .anyMatch(volume -> volume.at("/hostPath/path").asText().startsWith("/etc/cni"))
                && !daemonSet.at("/metadata/name").asText().matches(".*(" + ADDITIONS + ").*");
    }

    /** What a plan says of an agent that comes to a cluster with another. */
    public static String beside(String other) {
        return "the cluster already runs the CNI plugin " + other
                + ". If this is a different plugin, running pods lose their network";
    }
}
