package io.kha.internal.recipe.hardening;

import com.fasterxml.jackson.databind.JsonNode;
import io.kha.Cluster;
import io.kha.Hardening;
import io.kha.Manifests;
import io.kha.Problem;
import io.kha.internal.model.ReadyWorkloads;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.recipe.workloads.Workloads;
import io.kha.internal.render.ControlPlaneFiles;
import io.kha.internal.step.Reviewer.Draft;
import io.kha.internal.step.StepId;
import io.kha.internal.userfiles.ManifestSecrets;
import io.kha.internal.util.YamlTrees;
import io.kha.step.Fleet;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Warns of the workloads whose pods the apiservers will refuse once a plan has given them the hardening's pod security standard. */
final class RefusedWorkloads {
    private static final String LABEL = "pod-security.kubernetes.io/enforce";
    private static final Map<String, String> LISTS = Map.of(
            "Namespace", "/api/v1/namespaces",
            "Pod", ApiLists.PODS.path(),
            "DaemonSet", "/apis/apps/v1/daemonsets",
            "Deployment", "/apis/apps/v1/deployments",
            "StatefulSet", "/apis/apps/v1/statefulsets",
            "CronJob", "/apis/batch/v1/cronjobs");

    private final Cluster cluster;
    private final String level;
    private final Set<String> exempt = new HashSet<>();
    /** The violated fields, by namespace and workload. */
    private final Map<String, Map<String, Set<String>>> found = new TreeMap<>();

    private RefusedWorkloads(Cluster cluster, String level) {
        this.cluster = cluster;
        this.level = level;
        var plugins = YamlTrees.read(cluster.kubeadm().admissionConfig()).get(0).path("plugins");
        plugins.path(plugins.size() - 1) // the hardening adds its own last
                .at("/configuration/exemptions/namespaces")
                .forEach(name -> exempt.add(name.asText()));
    }

    static List<Problem> warnings(Draft plan) {
        var cluster = plan.fleet().cluster();
        return cluster.hardening()
                .map(Hardening::podSecurity)
                .filter(level -> !level.equals("privileged") && changesAdmission(plan))
                .map(level -> new RefusedWorkloads(cluster, level).warnings(plan.fleet()))
                .orElse(List.of());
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

    private List<Problem> warnings(Fleet fleet) {
        var warnings = new ArrayList<Problem>();
        var running = Known.asked(() -> running(fleet));
        running.ifPresent(
                lists -> lists.forEach((kind, objects) -> objects.forEach(object -> add(kind, object, false))));
        if (running.isEmpty()) {
            warnings.add(Problem.warning(
                    cluster.name(),
                    "the Kubernetes API does not answer, so the plan cannot name the workloads that violate the pod security standard "
                            + level,
                    "plan again when it answers"));
        }
        for (var addon : cluster.addons().all()) {
            if (addon instanceof Manifests manifests) {
                ManifestSecrets.eachObject(
                        manifests.text(), object -> add(object.path("kind").asText(), object, true));
            }
        }
        found.forEach((namespace, workloads) -> {
            workloads.values().removeIf(Set::isEmpty);
            if (!workloads.isEmpty() && !exempt.contains(namespace)) {
                warnings.add(warning(namespace, workloads));
            }
        });
        return warnings;
    }

    private Problem warning(String namespace, Map<String, Set<String>> workloads) {
        return Problem.warning(
                cluster.name(),
                "in the namespace " + namespace
                        + ", no new pod of these workloads is admitted, because they violate the pod security standard "
                        + level + ": "
                        + workloads.entrySet().stream()
                                .map(each -> each.getKey() + " (" + String.join(", ", each.getValue()) + ")")
                                .collect(Collectors.joining(", ")),
                "change the workloads, exempt the namespace in the hardening, or give it the label " + LABEL
                        + "=privileged");
    }

    /** The cluster's objects by their kinds. */
    private static Map<String, List<JsonNode>> running(Fleet fleet) {
        var lists = new TreeMap<String, List<JsonNode>>();
        if (ControlPlane.existing(fleet).isPresent()) {
            new TreeMap<>(LISTS).forEach((kind, path) -> lists.put(kind, ApiLists.items(fleet, new Read.Api(path))));
        }
        return lists;
    }

    /** Pods count beside their templates, because webhooks add containers to them. What the definition says replaces both. */
    private void add(String kind, JsonNode object, boolean defined) {
        if (kind.equals("Namespace") && object.at("/metadata/labels").has(LABEL)) {
            exempt.add(ApiLists.name(object));
        }
        var pod = kind.equals("Pod")
                ? object
                : object.at(kind.equals("CronJob") ? "/spec/jobTemplate/spec/template" : "/spec/template");
        if (!pod.path("spec").has("containers") || !Workloads.runs(pod)) {
            return;
        }
        var namespace = object.at("/metadata/namespace").asText("");
        var name = ReadyWorkloads.controller(pod).orElse(kind + "/" + ApiLists.name(object));
        var fields = found.computeIfAbsent(namespace.isEmpty() ? "default" : namespace, any -> new TreeMap<>())
                .computeIfAbsent(name, any -> new TreeSet<>());
        if (defined) {
            fields.clear();
        }
        fields.addAll(PodStandard.violations(
                pod, level.equals("restricted"), cluster.kubernetes().minor()));
    }
}
