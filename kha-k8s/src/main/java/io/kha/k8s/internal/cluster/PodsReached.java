package io.kha.k8s.internal.cluster;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Host;
import io.kha.internal.nodes.PodTraffic;
import io.kha.internal.objects.Doc;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Fleet;
import io.kha.k8s.internal.json.Pods;
import io.kha.step.Seen;
import io.kha.transport.ApiAnswer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * {@code network/pods}: pods are reached from other nodes. An apiserver asks pods of the cluster's DNS that are on other nodes than its own
 * for what their kubelets ask them for, which proves the way between the nodes and into their pods.
 */
final class PodsReached extends ApiCheck {
    private static final int NODES = 2; // each costs a request, which has a minute where there is no way

    PodsReached() {
        super("network/pods", Pods.PATH);
    }

    @Override
    void find(Seen api, Fleet fleet, Findings findings) {
        var cluster = fleet.cluster();
        var byNode = new LinkedHashMap<String, Doc>();
        Pods.of(api).labelled("k8s-app", "kube-dns").all().stream()
                .filter(pod -> Pods.ready(pod) && probe(pod).isPresent())
                .forEach(pod -> byNode.putIfAbsent(pod.text("spec", "nodeName"), pod));
        // The pods of a dead node stay Ready for a while, and a question to them would only wait.
        cluster.hosts().stream().filter(host -> !fleet.answers(host)).forEach(host -> byNode.remove(host.name()));
        byNode.entrySet().stream().limit(NODES).forEach(entry -> {
            var node = entry.getKey();
            var from = fleet.answering(cluster.masters()).stream()
                    .filter(master -> !master.name().equals(node)
                            && api.api(EndpointAnswers.own(master, cluster)).found())
                    .findFirst();
            from.ifPresent(master -> ask(api, master, entry.getValue(), cluster)
                    .ifPresent(answer -> findings.error(
                            node,
                            "pods on this node cannot be reached from " + master + ": " + words(answer),
                            remedy(node, entry.getValue().text("status", "hostIP"), cluster))));
        });
    }

    private static Remedies remedy(String node, String address, Cluster cluster) {
        var defined =
                NodesReady.nodes(cluster).stream().anyMatch(host -> host.name().equals(node));
        return cluster.network().kind() == Cni.Kind.BRIDGE && !defined
                ? Remedies.of("only the definition's nodes have routes to their pods: add the node")
                        .orAfter(", ", "or name it in ", Remedy.LEAVING.on(Map.of(node, address)))
                : Remedies.of(
                        PodTraffic.advice(cluster.network()),
                        ", and check that net.ipv4.ip_forward is 1 there",
                        PodTraffic.offloading(cluster));
    }

    /** The answer that is none of the pod's. */
    private static Optional<ApiAnswer> ask(Seen api, Host from, Doc pod, Cluster cluster) {
        var path = Pods.PATH + "/" + pod.name() + ":" + probe(pod).orElseThrow();
        var answer = api.api(EndpointAnswers.server(from, cluster) + path);
        return answer.found() || answer.status() == 404 ? Optional.empty() : Optional.of(answer); // 404: it has gone
    }

    /** The port of a pod, and what is asked there, by which its kubelet knows that it lives. */
    private static Optional<String> probe(Doc pod) {
        return pod.at("spec", "containers").items().stream()
                .filter(container ->
                        !container.text("livenessProbe", "httpGet", "port").isEmpty())
                .map(container -> port(container) + "/proxy" + container.text("livenessProbe", "httpGet", "path"))
                .findFirst();
    }

    private static String port(Doc container) {
        var port = container.text("livenessProbe", "httpGet", "port");
        return container.at("ports").items().stream()
                .filter(named -> named.text("name").equals(port))
                .map(named -> named.text("containerPort"))
                .findFirst()
                .orElse(port);
    }

    static String words(ApiAnswer answer) {
        var message = Doc.parse(answer.body()).text("message");
        return message.isEmpty() ? answer.body().strip() : message;
    }
}
