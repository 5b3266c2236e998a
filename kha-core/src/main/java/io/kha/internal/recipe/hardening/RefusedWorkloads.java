package io.kha.internal.recipe.hardening;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Addon;
import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Manifests;
import io.kha.internal.model.PodSecurity;
import io.kha.internal.model.ReadyWorkloads;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Retry;
import io.kha.internal.render.ControlPlaneFiles;
import io.kha.internal.step.AllAddons;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Reviewer.Draft;
import io.kha.internal.step.StepId;
import io.kha.internal.userfiles.ManifestSecrets;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Warns of the workloads whose pods the apiservers will refuse once a plan has set a pod security standard, and of those in the manifests that it applies. */
final class RefusedWorkloads {
    private static final Map<String, String> LISTS = Map.of(
            "Namespace", "/api/v1/namespaces",
            "Pod", ApiLists.PODS.path(),
            "DaemonSet", "/apis/apps/v1/daemonsets",
            "Deployment", "/apis/apps/v1/deployments",
            "StatefulSet", "/apis/apps/v1/statefulsets",
            "CronJob", "/apis/batch/v1/cronjobs");

    private final Cluster cluster;
    private final PodAdmission admission;
    /** Whether the plan sets the hardening's standard. */
    private final boolean all;
    /** The namespaces that get the standard of an add-on. */
    private final List<String> labelled;
    /** The violated fields, by namespace and workload. */
    private final Map<String, Map<String, Set<String>>> found = new TreeMap<>();

    private RefusedWorkloads(Cluster cluster, boolean all, List<String> labelled) {
        this.all = all;
        this.labelled = labelled;
        this.cluster = cluster;
        this.admission = new PodAdmission(cluster);
    }

    static List<Diagnostic> warnings(Draft plan) {
        var cluster = plan.fleet().cluster();
        if (!PodAdmission.isUsed(cluster)) {
            return List.of();
        }
        boolean all = cluster.hardening()
                        .filter(it -> !it.podSecurity().equals(PodSecurity.PRIVILEGED))
                        .isPresent()
                && changesAdmission(plan);
        var applied = AllAddons.manifests(cluster).stream()
                .filter(addon -> all
                        || plan.steps().stream()
                                .anyMatch(step -> step.id().equals(StepId.MANIFESTS.ofAddon(addon.name()))))
                .toList();
        var labelled = PodAdmission.labelling(cluster)
                .filter(_ -> StepId.ADDONS_POD_SECURITY.isAmong(plan.steps()))
                .map(Addon::namespace)
                .toList();
        return all || !applied.isEmpty() || !labelled.isEmpty()
                ? new RefusedWorkloads(cluster, all, labelled).warnings(plan.fleet(), applied)
                : List.of();
    }

    /** Whether all masters get the file; a new master alone changes nothing. */
    private static boolean changesAdmission(Draft plan) {
        var file = "/" + ControlPlaneFiles.OWN + "admission-control-config-file";
        var masters = plan.steps().stream()
                .filter(step -> step.id().equals(StepId.SETTINGS_FILES.id()))
                .filter(step -> plan.ops().apply(step).stream()
                        .anyMatch(op ->
                                op instanceof Op.WriteFile write && write.path().endsWith(file)))
                .count();
        return masters
                == plan.fleet().answering(plan.fleet().cluster().masters()).size();
    }

    private List<Diagnostic> warnings(Fleet fleet, List<Manifests> applied) {
        var warnings = new ArrayList<Diagnostic>();
        var running = Known.asked(() -> running(fleet, all || !labelled.isEmpty()));
        running.ifPresent(lists -> {
            lists.getOrDefault("Namespace", List.of()).forEach(admission::learn);
            lists.forEach((kind, objects) -> objects.forEach(object -> add(kind, object, "default", false)));
        });
        if (running.isEmpty() && all) {
            warnings.add(Retry.after(Diagnostic.warning(
                    cluster.name(),
                    "the Kubernetes API does not answer, so the plan cannot name the workloads that violate the pod security standard "
                            + cluster.hardening().orElseThrow().podSecurity(),
                    "plan again when it answers")));
        }
        for (var addon : applied) {
            ManifestSecrets.eachObject(
                    addon.text(), object -> add(asText(object.path("kind")), object, addon.namespace(), true));
        }
        found.forEach((namespace, workloads) -> {
            workloads.values().removeIf(Set::isEmpty);
            if (!workloads.isEmpty()) {
                warnings.add(warning(fleet, namespace, workloads));
            }
        });
        return warnings;
    }

    private Diagnostic warning(Fleet fleet, String namespace, Map<String, Set<String>> workloads) {
        return Reported.warning(
                        fleet,
                        cluster.name(),
                        "new pods of some workloads in the namespace " + namespace + " will be rejected",
                        Remedies.of("change the workloads, exempt the namespace in the hardening, or give it the label "
                                + PodSecurity.LABEL + "=privileged, as podSecurity does for an add-on"))
                .withDetail(
                        ". ",
                        "These workloads violate the pod security standard "
                                + admission.level(namespace) + ": "
                                + workloads.entrySet().stream()
                                        .map(each -> each.getKey() + " (" + String.join(", ", each.getValue()) + ")")
                                        .collect(Collectors.joining(", ")));
    }

    /** The cluster's objects by their kinds; without {@code all} only its namespaces. */
    private static Map<String, List<JsonNode>> running(Fleet fleet, boolean all) {
        var lists = new TreeMap<String, List<JsonNode>>();
        if (ControlPlane.existing(fleet).isPresent()) {
            new TreeMap<>(LISTS).forEach((kind, path) -> {
                if (all || kind.equals("Namespace")) {
                    lists.put(kind, ApiLists.items(fleet, new Read.Api(path)));
                }
            });
        }
        return lists;
    }

    /** Pods count beside their templates, because webhooks add containers to them. What the definition says replaces both. */
    private void add(String kind, JsonNode object, String otherwise, boolean defined) {
        var named = object.at("/metadata/namespace").asString("");
        var namespace = named.isEmpty() ? otherwise : named;
        PodAdmission.pod(kind, object)
                .filter(_ -> defined || labelled.contains(namespace) || (all && !admission.hasOwn(namespace)))
                .ifPresent(pod -> {
                    var name = ReadyWorkloads.controller(pod).orElse(kind + "/" + ApiLists.name(object));
                    var fields = found.computeIfAbsent(namespace, _ -> new TreeMap<>())
                            .computeIfAbsent(name, _ -> new TreeSet<>());
                    if (defined) {
                        fields.clear();
                    }
                    fields.addAll(admission.violations(pod, namespace));
                });
    }
}
