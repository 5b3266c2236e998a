package io.kha.k8s.internal.objects;

import io.kha.KhaException;
import io.kha.internal.objects.Doc;
import io.kha.internal.objects.Kinds;
import io.kha.internal.objects.ObjectChanges;
import io.kha.internal.objects.ObjectName;
import io.kha.internal.util.TextDigest;
import io.kha.k8s.internal.client.ApiRelease;
import io.kha.transport.Content;
import io.kha.transport.Op;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/**
 * An object as a manifest wants it. What kha has applied carries the manifest's digest as an annotation; it is applied again when the
 * digest is another one, or none.
 *
 * @param name kind, namespace and name, as a plan shows it
 * @param list the path of the list it belongs to
 * @param path its own path
 * @param digest of the object as the manifest has it
 * @param body the object with its digest, JSON
 */
public record Desired(String name, String list, String path, String digest, String body) {

    /**
     * The objects of a manifest, in an order that works.
     *
     * @throws KhaException if the text is no manifest, or has a kind that neither Kubernetes nor the manifest defines
     */
    public static List<Desired> of(String manifest) {
        var objects = ManifestText.objects(manifest);
        var kinds = new Kinds(objects);
        return objects.stream()
                .map(object -> digested(object, kinds, kinds.require(object)))
                .toList();
    }

    /** An object of a manifest, with its digest. */
    public static Desired digested(Doc object, Kinds kinds, Kinds.Resource resource) {
        var digest = TextDigest.of(compared(object, kinds).toString());
        return of(object, resource, digest, annotated(object, digest).toString());
    }

    /** The same object where the API has its kind. */
    public Desired at(Doc object, Kinds.Resource resource) {
        return of(object, resource, digest, body);
    }

    /** An object without the nulls that mean nothing, such as {@code creationTimestamp: null}. They are no reason to apply it again. */
    private static Doc compared(Doc object, Kinds kinds) {
        var custom = kinds.defined(object.text("apiVersion"), object.kind()).isPresent();
        var copy = object.copy();
        copy.edit().properties().removeIf(field -> field.getValue().isNull());
        copy.texts().keySet().stream()
                .filter(key -> custom ? key.equals("metadata") : !key.equals("data") && !key.equals("stringData"))
                .forEach(key -> removeNulls(copy.at(key).node()));
        return copy;
    }

    private static void removeNulls(JsonNode value) {
        value.properties().removeIf(field -> field.getValue().isNull());
        value.forEach(Desired::removeNulls);
    }

    /** An object that carries no digest: it is applied each time. */
    public static Desired of(Doc object, Kinds.Resource resource) {
        return of(object, resource, "", object.toString());
    }

    private static Desired of(Doc object, Kinds.Resource resource, String digest, String body) {
        var namespace = resource.namespaced() ? object.text("metadata", "namespace") : "";
        var list = resource.list(object.text("apiVersion"), namespace);
        var name = object.text("kind") + " " + (namespace.isEmpty() ? "" : namespace + "/") + object.name();
        return new Desired(name, list, list + "/" + object.name(), digest, body);
    }

    private static Doc annotated(Doc object, String digest) {
        var copy = object.copy();
        copy.edit("metadata", "annotations").put(ObjectOps.DIGEST, digest);
        if (object.text("apiVersion").equals("v1") && object.kind().equals("Secret")) {
            // No apply removes a key that came as stringData. What is no string stays, for the API to refuse.
            ObjectChanges.encoded(copy.edit(), JsonNode::isString);
        }
        return copy;
    }

    /** The name without kind and namespace. */
    String id() {
        return path.substring(list.length() + 1);
    }

    public boolean isSecret() {
        return list.startsWith("/api/") && list.endsWith("/secrets");
    }

    /** Whether it is a job that the cluster deletes some time after its end. */
    public boolean passing() {
        return list.endsWith("/jobs") && body.contains("\"ttlSecondsAfterFinished\"");
    }

    /** Whether an object is there as this manifest made it. */
    public boolean is(Doc there) {
        return digestOf(there).equals(digest);
    }

    /** The digest of the manifest that an object was made from. */
    public static String digestOf(Doc there) {
        return there.annotation(ObjectOps.DIGEST);
    }

    public ObjectChanges changes(Doc there) {
        return new ObjectChanges(path, Doc.parse(body).node(), there.node());
    }

    public ObjectName object() {
        return Kinds.name(name.substring(0, name.indexOf(' ')), path);
    }

    public Op op(ApiRelease release, BooleanSupplier exists) {
        return ObjectOps.put("apply " + name, path, Content.of(body), release, exists);
    }

    /** The operations on the objects of a manifest. After CRDs follows a wait until the API knows their kinds. */
    public static List<Op> inOrder(List<Desired> objects, Function<Desired, List<Op>> operations) {
        var ops = new ArrayList<Op>();
        var kinds = objects.stream()
                .filter(object -> object.list().endsWith("/customresourcedefinitions"))
                .toList();
        for (var object : objects) {
            ops.addAll(operations.apply(object));
            if (!kinds.isEmpty() && object.equals(kinds.getLast())) {
                ops.add(new Op.AwaitCondition(
                        "the API knows the new kinds",
                        object.list(),
                        kinds.stream().map(Desired::id).toList(),
                        0,
                        "Established",
                        Duration.ofMinutes(1),
                        Duration.ofSeconds(1)));
            }
        }
        return ops;
    }

    /** The same under another name in plans. */
    public Desired named(String other) {
        return new Desired(other, list, path, digest, body);
    }
}
