package io.kha.k8s.internal.objects;

import io.kha.internal.objects.Doc;
import io.kha.internal.objects.Kinds;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * The protocol of a port that names none is TCP. Before Kubernetes 1.20, server-side apply refuses such a port. Later releases get the
 * protocol too, because running clusters have digests of objects with it.
 */
final class PortProtocols {
    private PortProtocols() {}

    /** Writes the protocol into the ports of a Service or of containers, if the object is of one of Kubernetes' own kinds. */
    static void name(Doc object) {
        for (var port : ports(object).toList()) {
            if (port.node() instanceof ObjectNode fields && !port.has("protocol")) {
                fields.remove("protocol"); // a null, whose place would change the object's digest
                fields.put("protocol", "TCP");
            }
        }
    }

    private static Stream<Doc> ports(Doc object) {
        if (!Kinds.isOwn(object.text("apiVersion"))) {
            return Stream.empty();
        }
        if (object.kind().equals("Service")) {
            return object.at("spec", "ports").items().stream();
        }
        var pod = object.kind().equals("PodTemplate") ? object.at("template") : object.pod(object.kind());
        return Stream.of("initContainers", "containers")
                .flatMap(list -> pod.at("spec", list).items().stream())
                .flatMap(container -> container.at("ports").items().stream());
    }
}
