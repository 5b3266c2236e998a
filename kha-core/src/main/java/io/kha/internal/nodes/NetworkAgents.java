package io.kha.internal.nodes;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.util.Lists;
import tools.jackson.databind.JsonNode;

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
        return asText(object.path("kind")).equals("DaemonSet")
                ? isAgent(object)
                : asText(object.path("apiVersion")).startsWith("operator.tigera.io/")
                        && asText(object.path("kind")).equals("Installation");
    }

    /** The same for an item of a list of DaemonSets, which has no kind. */
    public static boolean isAgent(JsonNode daemonSet) {
        var pod = daemonSet.at("/spec/template/spec");
        return pod.path("hostNetwork").asBoolean(false)
                && Lists.stream(pod.path("volumes"))
                        .anyMatch(volume -> asText(volume.at("/hostPath/path")).startsWith("/etc/cni"))
                && !asText(daemonSet.at("/metadata/name")).matches(".*(" + ADDITIONS + ").*");
    }

    /** What a plan says of an agent that comes to a cluster with another. */
    public static String beside(String other) {
        return "the cluster already runs the CNI plugin " + other
                + ". If this is a different plugin, running pods lose their network";
    }
}
