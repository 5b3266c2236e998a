package io.kha.k8s.internal.objects;

import io.kha.internal.objects.Doc;
import io.kha.internal.objects.DryRun;
import io.kha.internal.objects.ManagedFields;
import io.kha.internal.objects.ObjectName;
import io.kha.k8s.internal.client.ApiRelease;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** Requests that change one object. */
public final class ObjectOps {
    public static final String DIGEST = ManagedFields.DIGEST_KEY;

    private ObjectOps() {}

    /** Whether kha has applied an object, from whatever manifest. */
    public static boolean isMarked(Doc object) {
        return object.has("metadata", "annotations", DIGEST);
    }

    /** Merges fields into an object (RFC 7386). */
    public static Op.Api merge(String what, String path, Content body) {
        return op(what, "PATCH", path, path, "application/merge-patch+json", body);
    }

    /** The same in the name of a field manager. */
    public static Op.Api mergeAs(String manager, String what, String path, Content body) {
        return op(what, "PATCH", path + "?fieldManager=" + manager, path, "application/merge-patch+json", body);
    }

    /** Changes an object by a list of operations (RFC 6902). */
    public static Op.Api jsonPatch(String what, String path, Content body) {
        return op(what, "PATCH", path, path, "application/json-patch+json", body);
    }

    /** What the API would answer to an apply. */
    public static DryRun dryRun(String path, String body) {
        var real = apply("", path, Content.of(""));
        return new DryRun(real.path(), real.contentType(), body);
    }

    /** Merges fields into an object, and containers into those of the same name. */
    public static Op.Api strategic(String what, String path, Content body) {
        return op(what, "PATCH", path, path, "application/strategic-merge-patch+json", body);
    }

    /** Replaces an object. */
    public static Op.Api replace(String what, String path, Content body) {
        return op(what, "PUT", path, path, "application/json", body);
    }

    /** Makes an object what it should be, whoever else has set the same fields; creates it when it is not there. */
    public static Op.Api apply(String what, String path, Content body) {
        return apply(what, path, ManagedFields.MANAGER, body);
    }

    /** The same in the name of another field manager. */
    public static Op.Api apply(String what, String path, String manager, Content body) {
        var to = path + "?fieldManager=" + manager + "&force=true";
        return op(what, "PATCH", to, path, "application/apply-patch+yaml", body);
    }

    /** An apply if the API has that; otherwise a merge, or the object's creation. */
    public static Op.Api put(String what, String path, Content body, ApiRelease release, BooleanSupplier exists) {
        if (release.hasServerSideApply()) {
            return apply(what, path, body);
        }
        var list = path.substring(0, path.lastIndexOf('/'));
        return exists.getAsBoolean() ? merge(what, path, body) : create(what, list, path, body);
    }

    /** An apply that the API checks, and does not store. */
    public static Op.Api tried(String what, String path, Content body) {
        var real = apply(what, path, body);
        return op(what, real.method(), real.path() + "&dryRun=All", path, real.contentType(), body);
    }

    /** Creates an object in a list. */
    public static Op.Api create(String what, String list, String path, Content body) {
        return op(what, "POST", list, path, "application/json", body);
    }

    /** Deletes an object. */
    public static Op.Api delete(String what, String path) {
        return op(what, "DELETE", path, path, "application/json", Content.of(""));
    }

    /** Deletes an object and what it owns. By default the pods of a Job or a ReplicationController would stay. */
    public static Op.Api deleteWithDependents(String what, String path) {
        return op(what, "DELETE", path + "?propagationPolicy=Background", path, "application/json", Content.of(""));
    }

    /** The same for a live object. With a CRD, the API's lists of kinds change too. */
    public static Op.Api deleteWithDependents(String what, String path, Doc live) {
        var op = deleteWithDependents(what, path);
        var makes = new LinkedHashMap<>(op.makes());
        live.at("spec", "versions").items().stream()
                .filter(_ -> live.kind().equals(ObjectName.DEFINITION))
                .map(version -> new Read.Api("/apis/" + live.text("spec", "group") + "/" + version.text("name")))
                .forEach(kinds -> makes.put(kinds, Op.Unsettled.UNSETTLED));
        return new Op.Api(what, op.method(), op.path(), op.contentType(), op.body(), makes);
    }

    private static Op.Api op(String what, String method, String to, String path, String type, Content body) {
        return new Op.Api(what, method, to, type, body, Map.of(new Read.Api(path), Op.Unsettled.UNSETTLED));
    }
}
