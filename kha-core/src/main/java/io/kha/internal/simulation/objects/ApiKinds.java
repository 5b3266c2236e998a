package io.kha.internal.simulation.objects;

import static io.kha.internal.util.JsonTrees.asText;
import static io.kha.internal.util.JsonTrees.findTexts;

import io.kha.internal.objects.Kinds;
import io.kha.internal.simulation.base.Json;
import io.kha.transport.ApiAnswer;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The kinds of objects that the simulated API lists: the usual ones of Kubernetes, and those that somebody has defined. */
public final class ApiKinds {
    private static final Pattern LIST = Pattern.compile("/api/(v1)|/apis/([^/]+/[^/]+)");

    /** By group and version; a star stands before kinds that belong to no namespace. */
    private static final List<String> OWN = List.of(
            "v1 *Namespace *Node *PersistentVolume ConfigMap Endpoints Event LimitRange PersistentVolumeClaim Pod"
                    + " ReplicationController ResourceQuota Secret Service ServiceAccount",
            "admissionregistration.k8s.io/v1 *MutatingWebhookConfiguration *ValidatingWebhookConfiguration",
            "apiextensions.k8s.io/v1 *CustomResourceDefinition",
            "apps/v1 ControllerRevision DaemonSet Deployment ReplicaSet StatefulSet",
            "apps/v1beta2 ControllerRevision DaemonSet Deployment ReplicaSet StatefulSet",
            "apps/v1beta1 ControllerRevision Deployment StatefulSet",
            "extensions/v1beta1 DaemonSet Deployment ReplicaSet",
            "autoscaling/v2 HorizontalPodAutoscaler",
            "batch/v1 CronJob Job",
            "networking.k8s.io/v1 *IngressClass Ingress NetworkPolicy",
            "policy/v1 PodDisruptionBudget",
            "rbac.authorization.k8s.io/v1 *ClusterRole *ClusterRoleBinding Role RoleBinding",
            "scheduling.k8s.io/v1 *PriorityClass",
            "storage.k8s.io/v1 *CSIDriver *StorageClass");

    private ApiKinds() {}

    /** The answer to a request for the versions of a group, or for the kinds of one version; empty for another request. */
    public static Optional<ApiAnswer> answer(String path, ApiObjects objects, int minor) {
        if (path.matches("/apis/[^/]+")) {
            var group = Json.object().put("kind", "APIGroup");
            var versions = group.putArray("versions");
            own(minor)
                    .map(line -> line.substring(0, line.indexOf(' ')))
                    .filter(version -> version.startsWith(path.substring(6) + "/"))
                    .forEach(version -> versions.addObject().put("groupVersion", version));
            return Optional.of(new ApiAnswer(200, group.toString()));
        }
        var matcher = LIST.matcher(path);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        var version = matcher.group(1) == null ? matcher.group(2) : matcher.group(1);
        var list = Json.object().put("kind", "APIResourceList").put("groupVersion", version);
        var kinds = list.putArray("resources");
        own(minor)
                .filter(line -> line.startsWith(version + " "))
                .flatMap(line -> Arrays.stream(line.split(" ")).skip(1))
                .forEach(kind ->
                        add(kinds, plural(kind.replace("*", "")), kind.replace("*", ""), !kind.startsWith("*")));
        defined(objects)
                .filter(kind -> version.startsWith(asText(kind.at("/spec/group")) + "/"))
                .forEach(kind -> add(
                        kinds,
                        asText(kind.at("/spec/names/plural")),
                        asText(kind.at("/spec/names/kind")),
                        asText(kind.at("/spec/scope")).equals("Namespaced")));
        if (!Kinds.isStrategic(
                version)) { // a chart from a repository is empty here, so the CRDs that others use may be absent
            objects.all().values().stream()
                    .filter(it -> asText(it.path("apiVersion")).equals(version)
                            && it.at("/metadata/annotations").has("meta.helm.sh/release-name"))
                    .map(it -> asText(it.path("kind")))
                    .filter(kind -> !findTexts(kinds, "kind").contains(kind))
                    .forEach(kind -> add(kinds, plural(kind), kind, true));
        }
        return Optional.of(
                kinds.isEmpty()
                        ? new ApiAnswer(404, "{\"kind\":\"Status\",\"reason\":\"NotFound\",\"code\":404}")
                        : new ApiAnswer(200, list.toString()));
    }

    /** The kinds that a minor version serves. */
    private static Stream<String> own(int minor) {
        return OWN.stream().filter(line -> ApiGroups.serves(minor, line.substring(0, line.indexOf(' '))));
    }

    private static Stream<ObjectNode> defined(ApiObjects objects) {
        return objects.list("customresourcedefinitions", "").stream();
    }

    private static void add(ArrayNode kinds, String name, String kind, boolean namespaced) {
        kinds.addObject().put("name", name).put("kind", kind).put("namespaced", namespaced);
    }

    /** The kind of one of Kubernetes' usual resources. */
    public static Optional<String> kind(String resource) {
        return OWN.stream()
                .flatMap(line -> Arrays.stream(line.replace("*", "").split(" ")).skip(1))
                .filter(kind -> plural(kind).equals(resource))
                .findFirst();
    }

    public static boolean isServed(String kind, ApiObjects objects) {
        return kind(plural(kind)).isPresent()
                || defined(objects)
                        .anyMatch(it -> asText(it.at("/spec/names/kind")).equals(kind));
    }

    public static boolean isOfNoNamespace(String kind) {
        return OWN.stream().anyMatch(line -> (line + " ").contains("*" + kind + " "));
    }

    public static String plural(String kind) {
        var name = kind.toLowerCase(Locale.ROOT);
        return name.equals("endpoints")
                ? name
                : name.endsWith("s") ? name + "es" : name.endsWith("y") ? name.replaceFirst("y$", "ies") : name + "s";
    }
}
