package io.kha.k8s.internal.objects;

import io.kha.internal.util.ManifestObjects;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.kha.KhaException;
import io.kha.k8s.internal.json.Doc;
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
        var objects = new ArrayList<>(ManifestObjects.of(text).stream().map(Yamls::doc).toList());
        if (objects.isEmpty()) {
            throw new KhaException("the manifest has no objects");
        }
        for (var object : objects) {
            protocols(object.json());
            if (object.text("kind").equals("Service")) {
                object.at("spec", "ports").items().forEach(port -> protocol(port.json()));
            }
        }
        objects.sort(Comparator.comparingInt(ManifestText::turn)); // stable: else the manifest's own order
        return List.copyOf(objects);
    }

    private static int turn(Doc object) {
        var kind = object.text("kind");
        return switch (kind) {
            case "Namespace" -> 0;
            case "CustomResourceDefinition" -> 1;
            case "Job" -> 3; // mostly makes something that the others need
            default -> ASK.contains(kind) ? 5 : RUN.contains(kind) ? 4 : 2;
        };
    }

    /** Names the protocol of containers' ports that have none: server-side apply needs it before Kubernetes 1.20. */
    private static void protocols(JsonElement element) {
        if (element instanceof JsonArray array) {
            array.forEach(ManifestText::protocols);
        } else if (element instanceof JsonObject object) {
            if (object.get("containerPort") instanceof JsonPrimitive) {
                protocol(object);
            }
            object.asMap().values().forEach(ManifestText::protocols);
        }
    }

    private static void protocol(JsonElement port) {
        if (port instanceof JsonObject object && !new Doc(object).has("protocol")) {
            object.remove("protocol"); // a null, whose place would change the object's digest
            object.addProperty("protocol", "TCP");
        }
    }
}
