package io.kha.k8s.internal.cluster;

import io.kha.Cni;
import io.kha.internal.objects.Doc;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Fleet;
import io.kha.k8s.internal.json.Pods;
import io.kha.k8s.internal.json.Warnings;
import io.kha.step.Seen;
import java.util.List;

/**
 * {@code dns/pods}: the cluster's DNS is there and its pods are ready, one at least where there is a pod network; several of them are
 * not on one node where another could take one.
 */
final class DnsPods extends ApiCheck {

    DnsPods() {
        super("dns/pods", Addons::hasDns, Pods.PATH, NodesReady.NODES);
    }

    @Override
    void find(Seen api, Fleet fleet, Findings findings) {
        var cluster = fleet.cluster();
        var pods = Pods.of(api).labelled("k8s-app", "kube-dns").all().stream()
                .filter(pod -> !Pods.ended(pod))
                .toList();
        if (pods.isEmpty()) {
            boolean binaries = cluster.binaries().isPresent();
            var install = binaries
                    ? Remedy.APPLY.as("apply the definition")
                    : installing("coredns", fleet.answering(cluster.masters()));
            var own = KeyEdits.set(binaries ? "binaries.withoutDns" : "dns.managed", binaries)
                    .as("if you run a DNS of your own, say so in the definition with "
                            + (binaries ? "binaries.withoutDns" : "dns.managed: false"));
            findings.error("", "the cluster has no DNS: pods cannot resolve names", install.or(own));
        }
        if (CloudInitialized.isAwaited(api, fleet)
                && DnsNodes.of(api).isEmpty()
                && pods.stream().allMatch(pod -> pod.text("spec", "nodeName").isEmpty())) {
            return; // cloud/nodes tells why no node takes them
        }
        // Until the user has installed a pod network, the pods are Pending.
        var networked = cluster.network().kind() != Cni.Kind.NONE
                || pods.stream().anyMatch(pod -> pod.text("status", "phase").equals("Running"));
        if (!pods.isEmpty() && networked && pods.stream().noneMatch(Pods::ready)) {
            findings.error(
                    "",
                    "no DNS pod is ready: pods cannot resolve names",
                    Remedies.of(
                            "run ",
                            Remedies.inspect(List.of(), "kubectl -n kube-system describe pod -l k8s-app=kube-dns")));
        }
        var staying = new Pods(pods).staying();
        var crowded = staying.onlyNode();
        // While a node is down, the pods that are left are needed where they are.
        var whole = NodesReady.nodes(cluster).stream().allMatch(fleet::answers);
        if (crowded.isPresent() && whole && DnsNodes.of(api).size() > 1) {
            findings.warning(
                    crowded.get(),
                    "all DNS pods are on this node: if the node fails, pods cannot resolve names",
                    Remedies.of(
                            "run ",
                            Remedies.command(
                                    List.of(),
                                    "kubectl -n kube-system delete pod "
                                            + staying.on(crowded.get())
                                                    .all()
                                                    .getFirst()
                                                    .name()),
                            ", so that Kubernetes starts another pod on another node"));
        }
        for (var pod : staying.all()) {
            if (!Pods.ready(pod)) {
                var warnings = Warnings.of(Doc.list(api, Warnings.path(Pods.PATH))); // asked for only where it matters
                findings.warning(
                        pod.text("spec", "nodeName"),
                        "pod " + pod.name() + " is not ready: " + Pods.trouble(pod) + warnings.of(pod.name()),
                        Remedies.of(
                                "run ",
                                Remedies.inspect(List.of(), "kubectl -n kube-system describe pod " + pod.name())));
            }
        }
    }
}
