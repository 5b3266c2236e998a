package io.kha.internal.objects;

import io.kha.ErrorCode;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Where the API has the objects of a manifest. Knows Kubernetes' own kinds, and those that the manifest defines itself. */
public final class Kinds {
    private static final Set<String> GROUPS = Set.of(
            "",
            "admissionregistration.k8s.io",
            "apiextensions.k8s.io",
            "apiregistration.k8s.io",
            "apps",
            "autoscaling",
            "batch",
            "certificates.k8s.io",
            "coordination.k8s.io",
            "discovery.k8s.io",
            "events.k8s.io",
            "extensions",
            "flowcontrol.apiserver.k8s.io",
            "networking.k8s.io",
            "node.k8s.io",
            "policy",
            "rbac.authorization.k8s.io",
            "resource.k8s.io",
            "scheduling.k8s.io",
            "settings.k8s.io",
            "storage.k8s.io");

    /** Kubernetes' own kinds that belong to no namespace. */
    private static final Set<String> CLUSTER_WIDE = Set.of(
            "APIService",
            "CSIDriver",
            "CSINode",
            "CertificateSigningRequest",
            "ClusterRole",
            "ClusterRoleBinding",
            "ClusterTrustBundle",
            "CustomResourceDefinition",
            "DeviceClass",
            "FlowSchema",
            "IPAddress",
            "IngressClass",
            "MutatingAdmissionPolicy",
            "MutatingAdmissionPolicyBinding",
            "MutatingWebhookConfiguration",
            "Namespace",
            "Node",
            "PersistentVolume",
            "PodSecurityPolicy",
            "PriorityClass",
            "PriorityLevelConfiguration",
            "ResourceSlice",
            "RuntimeClass",
            "ServiceCIDR",
            "StorageClass",
            "ValidatingAdmissionPolicy",
            "ValidatingAdmissionPolicyBinding",
            "ValidatingWebhookConfiguration",
            "VolumeAttachment",
            "VolumeAttributesClass");

    private static final String NAME = "(?!\\.+$)[!-~&&[^/?#%,=&\\\\]]+";

    /** The form of an object's path. */
    static final String OBJECT_PATH = "/apis?/(?<version>(?<=/api/)[^/]+|(?<=/apis/)(?<group>[^/]+)/[^/]+)"
            + "(?:/namespaces/(?<namespace>[^/]+))?/(?<plural>[^/]+)/(?<name>[^/]+)";

    private static final Pattern PATH = Pattern.compile(OBJECT_PATH);

    private final Map<String, Resource> defined = new HashMap<>();

    /** With the kinds that these objects define. */
    public Kinds(List<Doc> objects) {
        for (var object : objects) {
            if (object.kind().equals("CustomResourceDefinition")) {
                var names = object.at("spec", "names");
                defined.put(
                        object.text("spec", "group") + "/" + names.kind(),
                        new Resource(
                                names.text("plural"),
                                object.text("spec", "scope").equals("Namespaced")));
            }
        }
    }

    /**
     * The objects of one kind, as the API has them.
     *
     * @param plural the name in paths
     */
    public record Resource(String plural, boolean namespaced) {

        /** The path of the list that an object belongs to. */
        public String list(String apiVersion, String namespace) {
            var space = namespaced ? "/namespaces/" + (namespace.isEmpty() ? "default" : namespace) : "";
            return discovery(apiVersion) + space + "/" + plural;
        }
    }

    /** A kind that the manifest defines itself. */
    public Optional<Resource> defined(String apiVersion, String kind) {
        return Optional.ofNullable(defined.get(group(apiVersion) + "/" + kind));
    }

    /** The kind of an object, if Kubernetes or the manifest defines it. */
    public Optional<Resource> known(Doc object) {
        var kind = object.kind();
        var version = object.text("apiVersion");
        return defined(version, kind)
                .or(() -> Optional.of(new Resource(plural(kind), !CLUSTER_WIDE.contains(kind)))
                        .filter(_ -> isOwn(version)));
    }

    /** Where an object of a kind that nobody has defined yet is likely to be. */
    public static Resource assumed(Doc object) {
        return new Resource(plural(object.kind()), !object.namespace().isEmpty());
    }

    /** A kind in the API's list of the kinds of a group. */
    public static Optional<Resource> served(Doc list, String kind) {
        return list.at("resources").items().stream()
                .filter(each -> each.kind().equals(kind) && !each.text("name").contains("/"))
                .map(each ->
                        new Resource(each.text("name"), each.text("namespaced").equals("true")))
                .findFirst();
    }

    /** Whether an object's names can be parts of a path. */
    public static boolean hasPath(Doc object) {
        return object.text("apiVersion").matches("v1|[a-z0-9][a-z0-9.-]*/[a-z0-9]+")
                && object.kind().matches("\\w+")
                && object.namespace().matches("[a-z0-9-]*")
                && object.name().matches(NAME);
    }

    /** What the paths of one object have in common: it may have several versions, and in Kubernetes' own groups it may have moved. */
    public static String identity(String path) {
        var parts = parts(path);
        return (isOwn(parts.group("version")) ? "" : parts.group("group")) + "/" + namespace(path) + "/"
                + parts.group("plural") + "/" + parts.group("name");
    }

    /** The namespace of the object of a path; empty if it belongs to none. */
    public static String namespace(String path) {
        return Objects.requireNonNullElse(parts(path).group("namespace"), "");
    }

    /** Whether a version belongs to one of Kubernetes' own groups. */
    public static boolean isOwn(String apiVersion) {
        return GROUPS.contains(group(apiVersion));
    }

    /** Whether lists are merged by their keys. Helm treats an APIService like a custom resource. */
    public static boolean isStrategic(String apiVersion) {
        return isOwn(apiVersion) && !apiVersion.startsWith("apiregistration.");
    }

    /** The name of the object of a path. */
    public static ObjectName name(String kind, String path) {
        var parts = parts(path);
        return new ObjectName(parts.group("version"), kind, namespace(path), parts.group("name"));
    }

    /** The name that a CustomResourceDefinition for the object of a path has. */
    public static String definition(String path) {
        return parts(path).group("plural") + "." + parts(path).group("group");
    }

    private static Matcher parts(String path) {
        var parts = PATH.matcher(path);
        if (!parts.matches()) {
            throw new IllegalArgumentException("not the path of an object: " + path);
        }
        return parts;
    }

    /** The objects of a kind without asking an API: there may be none yet. */
    public Resource require(Doc object) {
        var kind = object.kind();
        var version = object.text("apiVersion");
        return known(object)
                .orElseThrow(() -> ErrorCode.ADDON_PROBLEM.exception("the manifest has a " + kind + " of " + version
                        + ", a kind that neither Kubernetes nor the manifest defines:"
                        + " add its CustomResourceDefinition to the manifest"));
    }

    /** The path of the API's list of the kinds of a version. */
    public static String discovery(String apiVersion) {
        return (apiVersion.contains("/") ? "/apis/" : "/api/") + apiVersion;
    }

    /** The path of the list of pods with some labels. */
    public static String pods(String namespace, Map<String, String> labels) {
        return labels.entrySet().stream()
                .map(label -> label.getKey() + "%3D" + label.getValue())
                .collect(Collectors.joining(",", "/api/v1/namespaces/" + namespace + "/pods?labelSelector=", ""));
    }

    public static String group(String apiVersion) {
        return apiVersion.substring(0, Math.max(0, apiVersion.indexOf('/')));
    }

    private static String plural(String kind) {
        var name = kind.toLowerCase(Locale.ROOT);
        if (name.equals("endpoints")) {
            return name;
        }
        return name.endsWith("s")
                ? name + "es"
                : name.matches(".*[^aeiou]y") ? name.replaceFirst("y$", "ies") : name + "s";
    }
}
