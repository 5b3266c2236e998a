package io.kha.k8s.internal.cluster;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Kubeadm;
import io.kha.internal.nodes.NetworkAgents;
import io.kha.internal.objects.Doc;
import io.kha.internal.releases.SystemAddon;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.Templates;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Lists;
import io.kha.k8s.internal.client.ApiRelease;
import io.kha.k8s.internal.json.Pods;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * {@code network/access}: the DNS, kube-proxy and the CNI plugin have the objects that their next pods need, and the API accepts the pods
 * that run. These stay Ready and serve from their caches when it does not, so each node asks the API with their tokens.
 */
final class AddonsAccepted extends ApiCheck {
    private static final String DAEMON_SETS = "/apis/apps/v1/daemonsets";
    private static final Remedies APPLY = Remedy.APPLY.as("apply the definition");

    private record Workload(String kind, Doc object) {
        String name() {
            return kind + " " + object.namespace() + "/" + object.name();
        }

        String kubectl(String verb) {
            return "kubectl -n " + object.namespace() + " " + verb + " " + kind + " " + object.name();
        }

        boolean owns(Doc pod) {
            var labels = object.at("spec", "selector", "matchLabels").texts();
            return !labels.isEmpty()
                    && pod.at("metadata", "labels").texts().entrySet().containsAll(labels.entrySet());
        }

        /** The objects without which no pod of it starts, by their paths. */
        Map<String, String> needs() {
            var pod = object.at("spec", "template", "spec");
            var needs = new LinkedHashMap<String, String>();
            var folder = "/api/v1/namespaces/" + object.namespace();
            var account = pod.text("serviceAccountName");
            if (!account.isEmpty()) {
                needs.put(folder + "/serviceaccounts/" + account, "ServiceAccount");
            }
            var references = new ArrayList<Doc>();
            pod.at("volumes").items().forEach(volume -> references.add(volume.at("configMap")));
            for (var container : Lists.concat(
                    pod.at("initContainers").items(), pod.at("containers").items())) {
                container.at("env").items().forEach(it -> references.add(it.at("valueFrom", "configMapKeyRef")));
                container.at("envFrom").items().forEach(it -> references.add(it.at("configMapRef")));
            }
            references.stream()
                    .filter(it -> it.has("name") && !it.text("optional").equals("true"))
                    .forEach(it -> needs.put(folder + "/configmaps/" + it.text("name"), "ConfigMap"));
            return needs;
        }
    }

    AddonsAccepted() {
        super("network/access", cluster -> ApiRelease.of(cluster).hasCoreDns());
    }

    @Override
    List<String> paths(Cluster cluster) {
        return List.of(DAEMON_SETS, DnsSpread.DEPLOYMENT, SystemAddon.DNS.path("Service"));
    }

    @Override
    List<Read<?>> ofNodes(Cluster cluster) {
        return List.of(tokens(cluster));
    }

    static Read.Command tokens(Cluster cluster) {
        var root = cluster.kubeadm().extraArgs(Kubeadm.Component.KUBELET).getOrDefault("root-dir", "/var/lib/kubelet");
        return new Read.Command(
                List.of(
                        "bash",
                        "-c",
                        Templates.text("pod-tokens"),
                        "pod-tokens",
                        cluster.endpoint().hostPort(),
                        root),
                Duration.ofSeconds(20),
                true);
    }

    private static List<Workload> workloads(Seen api, Cluster cluster) {
        var all = new ArrayList<Workload>();
        Doc.object(api, DnsSpread.DEPLOYMENT)
                .filter(_ -> Addons.hasDns(cluster))
                .ifPresent(dns -> all.add(new Workload("Deployment", dns)));
        Doc.list(api, DAEMON_SETS).stream()
                .filter(set -> set.number("status", "desiredNumberScheduled") > 0)
                .filter(set -> NetworkAgents.isAgent(set.node())
                        || List.of(KubeProxyEndpoint.DAEMON_SET, PoliciesEnforced.DAEMON_SET)
                                .contains("/apis/apps/v1/namespaces/" + set.namespace() + "/daemonsets/" + set.name()))
                .forEach(set -> all.add(new Workload("DaemonSet", set)));
        return all;
    }

    @Override
    void find(Seen api, Fleet fleet, Findings findings) {
        var cluster = fleet.cluster();
        var workloads = workloads(api, cluster);
        Doc.ask(
                api,
                workloads.stream().flatMap(it -> it.needs().keySet().stream()).toList());
        var lacking = new ArrayList<Workload>();
        for (var workload : workloads) {
            workload.needs().forEach((path, kind) -> {
                // dns/settings and kube-proxy/healthy tell of their own ConfigMaps.
                if (Doc.object(api, path).isEmpty()
                        && !List.of(DnsChanges.CONFIG, KubeProxyEndpoint.CONFIG_MAP)
                                .contains(path)) {
                    lacking.add(workload);
                    findings.error(
                            "",
                            "the " + kind + " " + workload.object().namespace() + path.substring(path.lastIndexOf('/'))
                                    + " is missing, so no new pod of the " + workload.name() + " can start",
                            putBack("it", kind.equals("ServiceAccount") ? Optional.of(workload) : Optional.empty()));
                }
            });
        }
        if (workloads.stream().anyMatch(it -> it.kind().equals("Deployment"))
                && SystemAddon.lacksDnsService(api, cluster)) {
            findings.error(
                    "",
                    "the Service kube-system/kube-dns is missing: pods cannot resolve names",
                    putBack("it", Optional.empty()));
        }
        refusals(workloads.stream().filter(it -> !lacking.contains(it)).toList(), api, fleet, findings);
    }

    /** @param restarted a workload whose pods have the tokens of a ServiceAccount that is gone */
    private static Remedies putBack(String what, Optional<Workload> restarted) {
        var then = restarted.map(it -> Remedies.of(", then run ", restart(it))).orElse(Remedies.NONE);
        return APPLY.and(then)
                .or(Remedies.manual(
                        "if the plan does not put " + what + " back, install the add-on again as you first did"));
    }

    private static Remedies restart(Workload workload) {
        return Remedies.command(List.of(), workload.kubectl("rollout restart"));
    }

    /** Reports each workload once for each status, with its nodes. */
    private static void refusals(List<Workload> workloads, Seen api, Fleet fleet, Findings findings) {
        record Refusal(Host node, String status, String pods, String uid) {}
        var refusals = fleet.answering(NodesReady.nodes(fleet.cluster())).stream()
                .flatMap(node -> fleet.seen(node)
                        .get(tokens(fleet.cluster()))
                        .out()
                        .lines()
                        .filter(line -> line.matches("40[13] [a-z0-9-]+ \\S+"))
                        .map(line -> line.split(" ", 3))
                        .map(words ->
                                new Refusal(node, words[0], "/api/v1/namespaces/" + words[1] + "/pods", words[2])))
                .toList();
        Doc.ask(api, refusals.stream().map(Refusal::pods).distinct().toList());
        for (var workload : workloads) {
            var own = refusals.stream()
                    .filter(it -> it.pods()
                                    .equals("/api/v1/namespaces/"
                                            + workload.object().namespace() + "/pods")
                            && Doc.list(api, it.pods()).stream()
                                    .anyMatch(pod -> pod.text("metadata", "uid").equals(it.uid())
                                            && workload.owns(pod)
                                            && !Pods.leaving(pod)
                                            && !Pods.ended(pod)))
                    .toList();
            Lists.grouped(own, Refusal::status).forEach((status, alike) -> {
                var pods = "the pods of the " + workload.name() + " on "
                        + Lists.few(alike.stream()
                                .map(it -> it.node().name())
                                .distinct()
                                .toList());
                if (status.equals("401")) {
                    findings.error(
                            "",
                            "the API refuses the tokens of " + pods
                                    + ", as after a change of the service account issuer or key",
                            Remedies.of(
                                    "to give them new tokens, run ",
                                    restart(workload),
                                    ". Other pods may need a restart too"));
                } else {
                    findings.error(
                            "",
                            "the API forbids " + pods
                                    + " to list what they need: a ClusterRole or its binding is missing or was changed",
                            putBack("their permissions", Optional.empty()));
                }
            });
        }
    }
}
