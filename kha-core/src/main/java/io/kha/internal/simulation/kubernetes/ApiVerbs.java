package io.kha.internal.simulation.kubernetes;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.objects.Unmet;
import io.kha.internal.simulation.base.Json;
import io.kha.internal.simulation.host.KubernetesPrograms;
import io.kha.internal.simulation.objects.Admission;
import io.kha.internal.simulation.objects.ApiGroups;
import io.kha.internal.simulation.objects.ApiKinds;
import io.kha.internal.simulation.objects.ApiObjects;
import io.kha.internal.simulation.objects.ApiPath;
import io.kha.internal.simulation.objects.FieldManagers;
import io.kha.internal.simulation.objects.GarbageCollector;
import io.kha.internal.simulation.objects.JsonPatch;
import io.kha.internal.simulation.objects.Merges;
import io.kha.internal.simulation.objects.Selectors;
import io.kha.transport.ApiAnswer;
import io.kha.transport.Op;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeType;
import tools.jackson.databind.node.ObjectNode;

/** The simulated API's answer to a request. Called with the fleet's lock held. */
public record ApiVerbs(ApiObjects objects, String version) {
    private static final Set<String> HEALTH = Set.of("/readyz", "/healthz", "/livez");
    private static final Map<String, String> KINDS = Map.of(
            "nodes", "Node",
            "pods", "Pod",
            "leases", "Lease",
            "configmaps", "ConfigMap",
            "secrets", "Secret",
            "services", "Service",
            "endpoints", "Endpoints",
            "namespaces", "Namespace",
            "daemonsets", "DaemonSet",
            "deployments", "Deployment");

    private static final Map<String, JsonNodeType> TYPES = new TreeMap<>(Map.of(
            "/metadata/labels", JsonNodeType.OBJECT,
            "/spec/ports", JsonNodeType.ARRAY,
            "/spec/ports/0", JsonNodeType.OBJECT,
            "/spec/template/metadata", JsonNodeType.OBJECT,
            "/spec/template/metadata/labels", JsonNodeType.OBJECT,
            "/spec/template/spec", JsonNodeType.OBJECT,
            "/spec/template/spec/volumes", JsonNodeType.ARRAY));

    /** A field of the spec that no patch may change. The API has more. */
    private static final Map<String, String> IMMUTABLE = Map.of(
            "deployments",
            "selector",
            "daemonsets",
            "selector",
            "statefulsets",
            "volumeClaimTemplates",
            "jobs",
            "template");

    public ApiAnswer get(String text) {
        if (HEALTH.contains(text.replaceFirst("\\?.*", ""))) {
            return new ApiAnswer(200, "ok");
        }
        if (text.equals("/metrics")) {
            return new ApiAnswer(200, "");
        }
        if (text.equals("/version") || text.equals("/version/")) {
            var parts = version.substring(1).split("\\.");
            return answer(
                    200,
                    Json.object().put("major", parts[0]).put("minor", parts[1]).put("gitVersion", version));
        }
        var kinds = ApiKinds.answer(text, objects, minor());
        if (kinds.isPresent()) {
            return kinds.get();
        }
        var path = ApiPath.of(text);
        if (!ApiGroups.serves(minor(), path.apiVersion())) {
            return status(404, "NotFound", "the server could not find the requested resource");
        }
        if (path.name().isEmpty()) {
            var kind = KINDS.containsKey(path.resource())
                    ? KINDS.get(path.resource())
                    : ApiKinds.kind(path.resource()).orElse("");
            var list = Json.object().put("apiVersion", path.apiVersion()).put("kind", kind + "List");
            list.putObject("metadata").put("resourceVersion", String.valueOf(objects.version()));
            var items = list.putArray("items");
            objects.list(path.resource(), path.namespace()).stream()
                    .filter(o -> Selectors.match(o, path.query()))
                    .forEach(o -> items.add(o.deepCopy().remove(List.of("apiVersion", "kind"))));
            return answer(200, list);
        }
        var object = objects.get(path);
        return object == null ? absent(path) : answer(200, object.deepCopy().put("apiVersion", path.apiVersion()));
    }

    private int minor() {
        return KubernetesPrograms.minor(version);
    }

    public ApiAnswer change(String method, String text, String contentType, String body) {
        var path = ApiPath.of(text);
        if (!ApiGroups.serves(minor(), path.apiVersion())) {
            return status(404, "NotFound", "the server could not find the requested resource");
        }
        if (objects.isFull() && !method.equals("DELETE")) {
            return status(500, "", ApiObjects.EXCEEDED);
        }
        return switch (method) {
            case "POST" -> decoded(body, object -> create(path, object));
            case "PUT" -> decoded(body, object -> replace(path, object));
            case "PATCH" ->
                contentType.startsWith("application/json-patch")
                        ? jsonPatch(path, body)
                        : decoded(body, object -> patch(path, contentType, object));
            case "DELETE" -> {
                var old = objects.get(path);
                if (old != null
                        && ("Orphan".equals(path.query().get("propagationPolicy")) || body.contains("\"Orphan\""))) {
                    new GarbageCollector(objects).orphan(old);
                }
                yield old != null && objects.remove(path) ? answer(200, old) : absent(path);
            }
            default -> throw new IllegalStateException("the simulated API knows no " + method);
        };
    }

    private ApiAnswer create(ApiPath list, ObjectNode object) {
        if (list.sub().equals("eviction")) {
            var pod = objects.get(list);
            if (pod != null && !Evictions.isAllowed(objects, pod)) {
                return status(429, "TooManyRequests", Evictions.REFUSED);
            }
            return objects.remove(list) ? status(201, "Created", "evicted") : absent(list);
        }
        if (!list.sub().isEmpty()) {
            throw new IllegalStateException("the simulated API cannot create " + list);
        }
        var name = asText(object.at("/metadata/name"));
        if (name.isEmpty()) {
            name = asText(object.at("/metadata/generateName")) + String.format("%05d", objects.version() % 100_000);
        }
        var path = list.named(name);
        if (path.resource().equals("pods")) {
            var refusal = new Admission(objects).refusal(path.namespace(), object);
            if (refusal.isPresent()) {
                return status(500, "InternalError", refusal.get());
            }
            Credentials.mount(object);
        }
        if (objects.get(path) != null) {
            return status(409, "AlreadyExists", path.resource() + " \"" + name + "\" already exists");
        }
        return inNamespace(path) ? answer(201, objects.put(path, object)) : absent(namespace(path));
    }

    private ApiAnswer replace(ApiPath path, ObjectNode object) {
        var old = objects.get(path);
        if (old == null) {
            return absent(path);
        }
        var given = object.at("/metadata/resourceVersion");
        if (!given.isMissingNode() && !given.equals(old.at("/metadata/resourceVersion"))) {
            return status(
                    409, "Conflict", "the object has been modified; please apply your changes to the latest version");
        }
        return answer(200, objects.put(path, object));
    }

    private ApiAnswer patch(ApiPath path, String contentType, ObjectNode patch) {
        var old = objects.get(path);
        boolean apply = contentType.startsWith("application/apply-patch");
        if (apply && minor() < 16) {
            return status(415, "UnsupportedMediaType", "the body of the request was in an unknown format");
        }
        if (old == null && !apply) {
            return absent(path);
        }
        if (!inNamespace(path)) {
            return absent(namespace(path));
        }
        if (old == null && path.resource().equals("pods")) {
            var refusal = new Admission(objects).refusal(path.namespace(), patch);
            if (refusal.isPresent()) {
                return status(500, "InternalError", refusal.get());
            }
        }
        var next = old == null ? Json.object() : old.deepCopy();
        switch (contentType.replaceFirst(";.*", "")) {
            case "application/merge-patch+json" -> Merges.merge(next, patch);
            case "application/strategic-merge-patch+json" -> Merges.apply(next, patch);
            case "application/apply-patch+yaml" ->
                next = FieldManagers.applied(next, patch, path.query().getOrDefault("fieldManager", ""), objects.now());
            default -> throw new IllegalStateException("the simulated API knows no " + contentType);
        }
        if (old != null && !apply && path.query().containsKey("fieldManager")) {
            FieldManagers.updated(old, next, path.query().getOrDefault("fieldManager", ""), objects.now());
        }
        var fixed = IMMUTABLE.getOrDefault(path.resource(), "");
        if (old != null
                && !fixed.isEmpty()
                && !old.path("spec").path(fixed).equals(next.path("spec").path(fixed))) {
            var refusal = Json.read(status(422, "Invalid", "spec." + fixed + ": field is immutable")
                    .body());
            refusal.withArray("/details/causes")
                    .addObject()
                    .put("field", "spec." + fixed)
                    .put("message", "field is immutable");
            return answer(422, refusal);
        }
        return answer(old == null ? 201 : 200, path.query().containsKey("dryRun") ? next : objects.put(path, next));
    }

    private ApiAnswer jsonPatch(ApiPath path, String body) {
        var old = objects.get(path);
        if (old == null) {
            return absent(path);
        }
        var next = old.deepCopy();
        return JsonPatch.apply(next, Json.read("{\"patch\":" + body + "}").path("patch"))
                ? answer(200, path.query().containsKey("dryRun") ? next : objects.put(path, next))
                : status(422, "Invalid", "the server rejected our request due to an error in our request");
    }

    private boolean inNamespace(ApiPath path) {
        return path.namespace().isEmpty() || objects.get(namespace(path)) != null;
    }

    /** Refuses a body in which a field that the simulated controllers use has the wrong type, as a real apiserver does. */
    private static ApiAnswer decoded(String body, Function<ObjectNode, ApiAnswer> verb) {
        var object = Json.read(body);
        if (!Set.of("v1", "apps/v1").contains(asText(object.path("apiVersion")))) {
            return verb.apply(object);
        }
        for (var field : TYPES.entrySet()) {
            var value = object.at(field.getKey());
            boolean unset =
                    value.isMissingNode() || (value.isNull() && !field.getKey().endsWith("/0"));
            if (!unset && value.getNodeType() != field.getValue()) {
                return status(400, "BadRequest", "cannot unmarshal " + field.getKey() + ": it has the wrong type");
            }
        }
        return verb.apply(object);
    }

    private static ApiPath namespace(ApiPath path) {
        return new ApiPath("v1", "", "namespaces", path.namespace());
    }

    private static ApiAnswer absent(ApiPath path) {
        return status(404, "NotFound", path.resource() + " \"" + path.name() + "\" not found");
    }

    static ApiAnswer status(int code, String reason, String message) {
        return answer(
                code,
                Json.object()
                        .put("kind", "Status")
                        .put("apiVersion", "v1")
                        .put("status", code < 300 ? "Success" : "Failure")
                        .put("message", message)
                        .put("reason", reason)
                        .put("code", code));
    }

    private static ApiAnswer answer(int status, ObjectNode body) {
        return new ApiAnswer(status, body.toString());
    }

    /** The objects of a list that lack what is waited for. */
    public static List<Unmet> lacking(ObjectNode list, Op.AwaitCondition op) {
        var lacking = new ArrayList<Unmet>();
        op.names().stream()
                .filter(name -> !Selectors.has(list, name, op.condition()))
                .forEach(name -> lacking.add(Unmet.of(name, "not " + op.condition())));
        int there = 0;
        for (var item : op.atLeast() == 0 ? List.<JsonNode>of() : list.path("items")) {
            if (item.at("/metadata/deletionTimestamp").isMissingNode()) {
                there++;
                if (!Selectors.has(item, op.condition())) {
                    lacking.add(Unmet.of(asText(item.at("/metadata/name")), "not " + op.condition()));
                }
            }
        }
        if (there < op.atLeast()) {
            lacking.add(Unmet.of("there are " + there + " of " + op.atLeast()));
        }
        return lacking;
    }
}
