package io.kha.internal.simulation.kubernetes;

import io.kha.internal.simulation.base.Json;
import io.kha.internal.simulation.objects.ApiKinds;
import io.kha.internal.simulation.objects.ApiPath;
import io.kha.transport.ApiAnswer;
import java.util.Set;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ObjectNode;

/** What the official client requires of answers besides the stored objects: their kinds, a Status, a Scale and the version. */
public final class ClientAnswers {
    private static final Pattern OBJECTS = Pattern.compile("/(api|apis/[^/]+)/[^/]+/.+");

    /** The resources whose deletion is answered with the object. All others give a Status. */
    private static final Set<String> RETURNED = Set.of(
            "csidrivers",
            "csinodes",
            "deviceclasses",
            "persistentvolumeclaims",
            "persistentvolumes",
            "pods",
            "podtemplates",
            "resourceclaims",
            "resourceclaimtemplates",
            "resourcequotas",
            "resourceslices",
            "serviceaccounts",
            "services",
            "storageclasses",
            "volumeattachments",
            "volumeattributesclasses");

    private ClientAnswers() {}

    public static ApiAnswer read(String text, ApiAnswer answer) {
        if (text.startsWith("/version")) {
            var version = Json.read(answer.body()).put("compiler", "gc").put("platform", "linux/amd64");
            version.put("buildDate", "")
                    .put("gitCommit", "")
                    .put("gitTreeState", "")
                    .put("goVersion", "");
            return new ApiAnswer(answer.status(), version.toString());
        }
        if (answer.status() / 100 != 2 || !OBJECTS.matcher(text).matches()) {
            return answer;
        }
        var path = ApiPath.of(text);
        return switch (path.sub()) {
            case "", "status" ->
                new ApiAnswer(
                        answer.status(), whole(path, Json.read(answer.body())).toString());
            case "scale" ->
                new ApiAnswer(answer.status(), scale(Json.read(answer.body())).toString());
            default -> answer;
        };
    }

    public static ApiAnswer change(ApiVerbs verbs, String method, String text, String contentType, String body) {
        var path = ApiPath.of(text);
        if (method.equals("PUT") && path.sub().equals("scale")) {
            var patch = Json.object();
            patch.putObject("spec")
                    .put("replicas", Json.read(body).at("/spec/replicas").asInt(0));
            return read(text, verbs.change("PATCH", text, "application/merge-patch+json", patch.toString()));
        }
        var answer = verbs.change(method, text, contentType, body);
        return method.equals("DELETE") && answer.status() == 200 && !RETURNED.contains(path.resource())
                ? ApiVerbs.status(200, "", "deleted")
                : read(text, answer);
    }

    private static ObjectNode whole(ApiPath path, ObjectNode answer) {
        var isList = !answer.path("metadata").has("name") && answer.has("items");
        ApiKinds.kind(path.resource())
                .ifPresent(
                        kind -> answer.put("apiVersion", path.apiVersion()).put("kind", isList ? kind + "List" : kind));
        return answer;
    }

    private static ObjectNode scale(ObjectNode workload) {
        var scale = Json.object().put("apiVersion", "autoscaling/v1").put("kind", "Scale");
        scale.set("metadata", workload.withObject("/metadata").retain("name", "namespace", "uid", "resourceVersion"));
        scale.putObject("spec").put("replicas", workload.at("/spec/replicas").asInt(1));
        scale.putObject("status")
                .put("replicas", workload.at("/status/replicas").asInt(0));
        return scale;
    }
}
