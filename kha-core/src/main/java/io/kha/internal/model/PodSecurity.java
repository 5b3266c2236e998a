package io.kha.internal.model;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Chart;
import io.kha.CloudProvider;
import io.kha.Cni;
import io.kha.Hardening;
import io.kha.Manifests;
import io.kha.internal.userfiles.ManifestSecrets;
import io.kha.internal.userfiles.ReadErrors;
import io.kha.internal.util.DocumentText;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.Lists;
import io.kha.internal.util.NameForms;
import io.kha.internal.util.YamlTrees;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The defaults that hardening gives the admission plugin PodSecurity. */
public final class PodSecurity {
    public static final String PLUGIN = "PodSecurity";

    public static final String LABEL = "pod-security.kubernetes.io/enforce";
    public static final String PRIVILEGED = "privileged";
    public static final List<String> LEVELS = List.of("baseline", "restricted", PRIVILEGED);
    public static final List<String> WORKLOADS =
            List.of("DaemonSet", "Deployment", "StatefulSet", "Job", "CronJob", "Pod");

    private PodSecurity() {}

    /** The definition's AdmissionConfiguration, or an empty one. A check tells of a text that is none. */
    public static ObjectNode given(Draft draft) {
        return YamlTrees.ifReadable(draft.kubeadm().admissionConfig()).stream()
                .filter(JsonNode::isObject)
                .map(ObjectNode.class::cast)
                .findFirst()
                .orElseGet(() -> JsonNodeFactory.instance
                        .objectNode()
                        .put("apiVersion", "apiserver.config.k8s.io/v1")
                        .put("kind", "AdmissionConfiguration"));
    }

    /** That configuration with the plugin, as JSON. */
    static String admissionConfig(Draft draft, Hardening hardening) {
        var document = given(draft);
        var plugins = document.get("plugins") instanceof ArrayNode list ? list : document.putArray("plugins");
        var configuration = plugins.addObject()
                .put("name", PLUGIN)
                .putObject("configuration")
                .put("apiVersion", "pod-security.admission.config.k8s.io/v1")
                .put("kind", "PodSecurityConfiguration");
        // Only pods are refused. The warning tells who makes a Deployment that its pods will be.
        var defaults = configuration.putObject("defaults");
        Stream.of("enforce", "warn", "audit").forEach(mode -> defaults.put(mode, hardening.podSecurity()));
        exempt(draft, hardening).forEach(configuration.putObject("exemptions").putArray("namespaces")::add);
        return DocumentText.json(document);
    }

    /** The namespaces in which no standard is enforced, whatever their labels. */
    public static Set<String> exempt(Draft draft, Hardening hardening) {
        return new LinkedHashSet<>(Lists.concat(List.of("kube-system"), ofInfrastructure(draft), hardening.exempt()));
    }

    /** The standard that an object names, if it is a namespace. */
    public static Optional<String> ofNamespace(JsonNode object) {
        return Optional.ofNullable(object.at("/metadata/labels").get(LABEL))
                .filter(_ ->
                        asText(object.path("kind"), "Namespace").equals("Namespace")) // items of a list have no kind
                .map(JsonTrees::asText);
    }

    /** The namespaces of a manifest's workloads. */
    public static Set<String> ofWorkloads(String manifest, String otherwise) {
        var names = new TreeSet<String>();
        ManifestSecrets.eachObject(manifest, object -> {
            if (WORKLOADS.contains(asText(object.path("kind")))) {
                var name = object.at("/metadata/namespace").asString("");
                names.add(name.isEmpty() ? otherwise : name);
            }
        });
        return names;
    }

    /** Where the pods of the network and of the cloud's controller run. kha's own flannel has a label on its namespace instead. */
    public static SortedSet<String> ofInfrastructure(Draft draft) {
        var network = Optional.ofNullable(draft.network())
                .filter(cni -> ReadErrors.of(cni).isEmpty());
        var cloud = Optional.ofNullable(draft.cloudProvider())
                .filter(provider -> ReadErrors.of(provider).isEmpty());
        var names = new TreeSet<String>();
        cloud.flatMap(CloudProvider::controllerChart).map(Chart::namespace).ifPresent(names::add);
        for (var addon : network.map(Cni::addons).orElse(List.of())) {
            names.addAll(
                    addon instanceof Manifests given
                            ? ofWorkloads(ReadErrors.of(given).isEmpty() ? given.text() : "", given.namespace())
                            : Set.of(addon.namespace()));
        }
        Stream.concat(network.flatMap(Cni::manifest).stream(), cloud.flatMap(CloudProvider::controller).stream())
                .forEach(manifest -> names.addAll(ofWorkloads(manifest, "default")));
        names.removeIf(name -> !NameForms.label(name)); // no apiserver would start with it; the API refuses the object
        return names;
    }
}
