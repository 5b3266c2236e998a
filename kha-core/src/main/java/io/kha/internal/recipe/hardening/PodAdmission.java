package io.kha.internal.recipe.hardening;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Addon;
import io.kha.Cluster;
import io.kha.Hardening;
import io.kha.internal.model.PodSecurity;
import io.kha.internal.objects.Doc;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.workloads.Workloads;
import io.kha.internal.step.AllAddons;
import io.kha.internal.userfiles.AllManifests;
import io.kha.internal.userfiles.ManifestSecrets;
import io.kha.internal.util.YamlTrees;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Which pod security standard holds in which namespace once a definition is applied, and what it refuses there. */
public final class PodAdmission {
    private final Cluster cluster;
    private final Map<String, String> own = new HashMap<>();

    public PodAdmission(Cluster cluster) {
        this.cluster = cluster;
        if (cluster.hardening().isPresent()) {
            var plugins = YamlTrees.read(cluster.kubeadm().admissionConfig())
                    .getFirst()
                    .path("plugins");
            plugins.path(plugins.size() - 1) // the hardening adds its own last
                    .at("/configuration/exemptions/namespaces")
                    .forEach(name -> own.put(asText(name), PodSecurity.PRIVILEGED));
        }
        labelling(cluster).forEach(addon -> own.putIfAbsent(addon.namespace(), addon.podSecurity()));
        AllManifests.texts(cluster)
                .filter(text -> text.contains(PodSecurity.LABEL))
                .forEach(text -> ManifestSecrets.eachObject(text, this::learn));
    }

    /** The add-ons that give their namespaces a standard. */
    static Stream<Addon> labelling(Cluster cluster) {
        return AllAddons.of(cluster).stream()
                .filter(addon -> !addon.podSecurity().isEmpty());
    }

    /** Whether a definition sets a standard that refuses anything. */
    public static boolean isUsed(Cluster cluster) {
        return Stream.concat(
                        cluster.hardening().map(Hardening::podSecurity).stream(),
                        labelling(cluster).map(Addon::podSecurity))
                .anyMatch(level -> !level.equals(PodSecurity.PRIVILEGED));
    }

    /** Takes the label of an object that is a namespace, unless the definition or an earlier object has told its standard. */
    public void learn(JsonNode object) {
        PodSecurity.ofNamespace(object).ifPresent(level -> own.putIfAbsent(ApiLists.name(object), level));
    }

    /** Whether a namespace is exempt or names a standard. */
    public boolean hasOwn(String namespace) {
        return own.containsKey(namespace);
    }

    public String level(String namespace) {
        return own.getOrDefault(
                namespace, cluster.hardening().map(Hardening::podSecurity).orElse(PodSecurity.PRIVILEGED));
    }

    public boolean restricts(String namespace) {
        return !level(namespace).equals(PodSecurity.PRIVILEGED);
    }

    /** A pod, or the template of a workload's pods; empty for other objects, and for a pod that has ended. */
    public static Optional<JsonNode> pod(String kind, JsonNode object) {
        return Optional.of(new Doc(object).pod(kind).node())
                .filter(pod -> pod.path("spec").has("containers") && Workloads.runs(pod));
    }

    /** The fields for which a pod is refused in a namespace. */
    public Set<String> violations(JsonNode pod, String namespace) {
        return restricts(namespace)
                ? PodStandard.violations(
                        pod,
                        level(namespace).equals("restricted"),
                        cluster.kubernetes().minor())
                : Set.of();
    }
}
