package io.kha.k8s.internal.objects;

import io.kha.KhaException;
import io.kha.k8s.internal.json.Doc;
import io.kha.transport.Op;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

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

    private final Map<String, Resource> defined = new HashMap<>();

    /** With the kinds that these objects define. */
    public Kinds(List<Doc> objects) {
        for (var object : objects) {
            if (object.text("kind").equals("CustomResourceDefinition")) {
                var names = object.at("spec", "names");
                defined.put(
                        object.text("spec", "group") + "/" + names.text("kind"),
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
        String list(String apiVersion, String namespace) {
            var root = apiVersion.contains("/") ? "/apis/" : "/api/";
            var space = namespaced ? "/namespaces/" + (namespace.isEmpty() ? "default" : namespace) : "";
            return root + apiVersion + space + "/" + plural;
        }
    }

    /** A kind that the manifest defines itself. */
    public Optional<Resource> defined(String apiVersion, String kind) {
        return Optional.ofNullable(defined.get(group(apiVersion) + "/" + kind));
    }

    private static Optional<Resource> own(String apiVersion, String kind) {
        return GROUPS.contains(group(apiVersion))
                ? Optional.of(new Resource(plural(kind), !CLUSTER_WIDE.contains(kind)))
                : Optional.empty();
    }

    /** The objects of a kind without asking an API: there may be none yet. */
    Resource require(Doc object) {
        var kind = object.text("kind");
        var version = object.text("apiVersion");
        return defined(version, kind)
                .or(() -> own(version, kind))
                .orElseThrow(() -> new KhaException("the manifest has a " + kind + " of " + version
                        + ", a kind that neither Kubernetes nor the manifest defines:"
                        + " add its CustomResourceDefinition to the manifest"));
    }

    /** The operations on the objects of a manifest. After new kinds follows a wait until the API knows them. */
    public static List<Op> inOrder(List<Desired> objects, Function<Desired, Op> operation) {
        var ops = new ArrayList<Op>();
        var kinds = objects.stream()
                .filter(object -> object.list().endsWith("/customresourcedefinitions"))
                .toList();
        for (var object : objects) {
            ops.add(operation.apply(object));
            if (!kinds.isEmpty() && object.equals(kinds.get(kinds.size() - 1))) {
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

    public static String group(String apiVersion) {
        return apiVersion.contains("/") ? apiVersion.replaceFirst("/.*", "") : "";
    }

    private static String plural(String kind) {
        var name = kind.toLowerCase(Locale.ROOT);
        if (name.equals("endpoints")) {
            return name;
        }
        return name.endsWith("s") ? name + "es" : name.endsWith("y") ? name.replaceFirst("y$", "ies") : name + "s";
    }
}
