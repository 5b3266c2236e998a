package io.kha.k8s.internal.cluster;

import io.kha.Chart;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.internal.model.PolicyController;
import io.kha.internal.model.SafeDefault;
import io.kha.internal.nodes.NetworkAgents;
import io.kha.internal.objects.Doc;
import io.kha.internal.recipe.workloads.Workloads;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.AllAddons;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Lists;
import io.kha.k8s.internal.json.Pods;
import io.kha.step.Seen;
import java.util.List;
import java.util.regex.Pattern;

/** {@code network/enforcement}: kha's controller is ready on every node, or something else enforces the NetworkPolicies that exist. */
final class PoliciesHold extends ApiCheck {
    static final String POLICIES = "/apis/networking.k8s.io/v1/networkpolicies";
    static final String DAEMON_SETS = "/apis/apps/v1/daemonsets";
    static final String ACCOUNT = "/api/v1/namespaces/kube-system/serviceaccounts/" + PoliciesEnforced.NAME;
    private static final Pattern ENFORCING =
            Pattern.compile("calico|canal|cilium|kube-router|antrea|weave-n|network-polic|kube-ovn|ovnkube");

    PoliciesHold() {
        super("network/enforcement");
    }

    /** The policies as {@code namespace/name}, without that of a deep verify. */
    static List<String> policies(Seen api) {
        return Doc.list(api, POLICIES).stream()
                .filter(policy -> !policy.has("metadata", "labels", Workloads.PROBE_LABEL))
                .map(policy -> policy.namespace() + "/" + policy.name())
                .toList();
    }

    @Override
    List<String> paths(Cluster cluster) {
        return PolicyController.isSupported(cluster)
                ? List.of(POLICIES, PoliciesEnforced.DAEMON_SET, ACCOUNT, PoliciesEnforced.PODS, NodesReady.NODES)
                : List.of(POLICIES);
    }

    @Override
    void find(Seen api, Fleet fleet, Findings findings) {
        var cluster = fleet.cluster();
        if (PolicyController.isSupported(cluster)
                && PoliciesEnforced.installed(api).isPresent()) {
            DaemonSets.everywhere(
                    PoliciesEnforced.NAME,
                    PoliciesEnforced.installed(api).orElseThrow(),
                    new Pods(Doc.list(api, PoliciesEnforced.PODS)),
                    NodesAsDefined.withPods(api, fleet),
                    "kubectl -n kube-system describe pod -l app=" + PoliciesEnforced.NAME,
                    findings);
        } else if (cluster.network().enforcePolicies().orElseGet(() -> wasInstalled(api, cluster))) {
            findings.error("", "the cluster has no NetworkPolicy controller", Remedy.APPLY.as("apply the definition"));
        } else if (!policies(api).isEmpty()) {
            others(api, cluster, findings);
        }
    }

    /** A cluster may have been built without the default's image, so only the controller's ServiceAccount tells that one is lost. */
    private static boolean wasInstalled(Seen api, Cluster cluster) {
        return PolicyController.isSupported(cluster)
                && SafeDefault.NETWORK_POLICIES.isOn(cluster)
                && Doc.object(api, ACCOUNT).isPresent();
    }

    private static void others(Seen api, Cluster cluster, Findings findings) {
        var daemonSets = Doc.list(api, DAEMON_SETS);
        if (daemonSets.stream().anyMatch(PoliciesHold::enforces)) {
            return;
        }
        var names = Lists.few(policies(api));
        if (hasUnknownPlugin(daemonSets, cluster)) {
            findings.warning(
                    "",
                    "kha cannot tell whether the CNI plugin enforces these NetworkPolicies: " + names,
                    "check the plugin's documentation, or test a policy with two pods");
            return;
        }
        findings.error(
                "",
                "nothing enforces these NetworkPolicies, so all traffic is allowed: " + names,
                install(cluster).or("or delete the policies"));
    }

    private static boolean hasUnknownPlugin(List<Doc> daemonSets, Cluster cluster) {
        var agents = daemonSets.stream()
                .filter(it -> NetworkAgents.isAgent(it.node()))
                .toList();
        return cluster.network().kind() == Cni.Kind.NONE
                && (agents.isEmpty()
                        || !agents.stream().allMatch(it -> it.name().contains("flannel")));
    }

    static Remedies install(Cluster cluster) {
        return PolicyController.isSupported(cluster)
                ? Remedies.of("set ", Remedy.ENFORCE_POLICIES.of(), " and ", Remedy.APPLY.run())
                : Remedies.manual("install a NetworkPolicy controller, such as kube-router");
    }

    /** Whether neither these DaemonSets nor a chart of the definition may enforce policies. A plan knows only a chart's name. */
    static boolean nothingEnforces(List<Doc> daemonSets, Cluster cluster) {
        return daemonSets.stream().noneMatch(PoliciesHold::enforces)
                && !hasUnknownPlugin(daemonSets, cluster)
                && Lists.only(Chart.class, AllAddons.of(cluster)).stream()
                        .noneMatch(chart -> ENFORCING.matcher(chart.name()).find());
    }

    private static boolean enforces(Doc daemonSet) {
        var containers = daemonSet.at("spec", "template", "spec", "containers");
        return !daemonSet.has("spec", "template", "metadata", "labels", "io.kha/cleanup")
                && !containers.toString().contains("--run-firewall=false")
                && containers.items().stream()
                        .anyMatch(it -> ENFORCING
                                .matcher(daemonSet.name() + " " + it.text("image"))
                                .find());
    }
}
