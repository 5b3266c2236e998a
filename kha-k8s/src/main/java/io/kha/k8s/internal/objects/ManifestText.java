package io.kha.k8s.internal.objects;

import io.kha.ErrorCode;
import io.kha.KhaException;
import io.kha.internal.objects.Doc;
import io.kha.internal.util.ManifestObjects;
import io.kha.k8s.internal.json.Yamls;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** The objects of a manifest: one or more documents in YAML or JSON, and lists of objects. */
public final class ManifestText {
    private static final Set<String> RUN =
            Set.of("CronJob", "DaemonSet", "Deployment", "Pod", "ReplicaSet", "ReplicationController", "StatefulSet");

    /** Objects that make the API ask a program, which has to run first. */
    private static final Set<String> ASK =
            Set.of("APIService", "MutatingWebhookConfiguration", "ValidatingWebhookConfiguration");

    private ManifestText() {}

    /**
     * Returns the objects in an order that works: namespaces, new kinds, what programs need, programs.
     *
     * @throws KhaException if the text is no manifest
     */
    public static List<Doc> objects(String text) {
        var objects = new ArrayList<>(
                ManifestObjects.of(text).stream().map(Yamls::doc).toList());
        if (objects.isEmpty()) {
            throw ErrorCode.INVALID_FILE.exception("the manifest has no objects");
        }
        objects.forEach(PortProtocols::name);
        objects.sort(Comparator.comparingInt(ManifestText::turn)); // stable: else the manifest's own order
        return List.copyOf(objects);
    }

    private static int turn(Doc object) {
        var kind = object.kind();
        return switch (kind) {
            case "Namespace" -> 0;
            case "CustomResourceDefinition" -> 1;
            case "Job" -> 3; // mostly makes something that the others need
            default -> ASK.contains(kind) ? 5 : RUN.contains(kind) ? 4 : 2;
        };
    }
}
