package io.kha.k8s.internal.cluster;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.internal.objects.Doc;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.StepId;
import io.kha.internal.util.DocumentText;
import io.kha.internal.util.TextDigest;
import io.kha.k8s.internal.client.Wait;
import io.kha.k8s.internal.json.Pods;
import io.kha.k8s.internal.objects.ObjectOps;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * {@code dns/spread}: where all pods of the cluster's DNS are on one node, though others could take some, its Deployment is rolled. kubeadm
 * makes the pods while there is one node, and there they stay; "Creating a cluster with kubeadm" says to restart them when others have
 * joined. Where it has no affinity of its own it is given one like kubeadm's (from 1.25 on, kubernetes#110593), without which the scheduler may well put
 * both on one node again.
 *
 * <p>Pods that a rollout brought to one node are left there until another set of nodes could take them, or a drain or an outage has replaced
 * one since. A label of the pods tells which set it was and which pods they came after: it is read from the cluster, and the new pods
 * are waited for, ten minutes at most, then that none is left that is not Ready.
 *
 * <p>Its place is after {@code dns/ready}: before that the pods need not have nodes. Nothing is done while hosts are accepted as absent,
 * nor to a Deployment that is paused.
 */
final class DnsSpread extends ApiStep {
    static final String DEPLOYMENT = "/apis/apps/v1/namespaces/kube-system/deployments/coredns";
    static final String PODS = Pods.PATH + "?labelSelector=k8s-app%3Dkube-dns";
    static final String LABEL = "io.kha/spread-over";
    static final Read.File MOVED = Read.text("/var/lib/kha/settings/endpoint");
    private static final String REST = "all DNS pods are Ready";
    private static final Duration ROLLOUT = Duration.ofMinutes(1); // one makes its first two pods at the same moment

    DnsSpread() {
        super(
                StepId.DNS_SPREAD,
                "the DNS pods are spread over several nodes",
                new Read.Api(DEPLOYMENT),
                new Read.Api(PODS),
                new Read.Api(NodesReady.NODES));
    }

    /** With a network that kha does not manage, the pods are spread only after a move of the endpoint. */
    static boolean mayFollowMove(Cluster cluster) {
        return cluster.network().kind() == Cni.Kind.NONE
                && Addons.hasDns(cluster)
                && cluster.masters().size() > 1;
    }

    private static boolean isLeftAlone(Fleet fleet) {
        return !ApiRecipe.hasNetwork(fleet.cluster())
                && fleet.answering(fleet.cluster().masters()).stream()
                        .noneMatch(master -> fleet.seen(master).get(MOVED).isFile());
    }

    @Override
    Decision decideOnAnswers(Seen seen, Fleet fleet) {
        var deployment = Doc.object(seen, DEPLOYMENT);
        var hosts = fleet.cluster().hosts();
        if (deployment.isEmpty()
                || isLeftAlone(fleet)
                || fleet.answering(hosts).size() < hosts.size()
                || CloudInitialized.isAwaited(seen, fleet)) {
            return Decision.satisfied();
        }
        var pods = new Pods(Doc.list(seen, PODS)).staying();
        var nodes = DnsNodes.of(seen);
        var paused = deployment.get().text("spec", "paused").equals("true");
        var known = Doc.list(seen, NodesReady.NODES);
        var lost = onLostNodes(pods, known);
        if ((pods.onlyNode().isEmpty() && !lost) || nodes.size() < 2 || paused) {
            return Decision.satisfied();
        }
        var set = digest(nodes);
        var label =
                set + "-" + digest(pods.all().stream().map(Doc::name).sorted().toList());
        var before = deployment.get().text("spec", "template", "metadata", "labels", LABEL);
        if (before.equals(label)
                || (before.startsWith(set)
                        && !lost
                        && together(pods)
                        && !afterRollout(pods, deployment.get())
                        && !beforeNode(pods, known.stream().filter(node -> nodes.contains(node.name()))))) {
            return Decision.satisfied();
        }
        var replicas = (int) deployment.get().number("spec", "replicas");
        return Decision.change(
                lost
                        ? "a pod is on a node that no longer exists"
                        : "all " + pods.all().size() + " pods are on "
                                + pods.onlyNode().orElseThrow(),
                roll(Content.of(DocumentText.gson(template(deployment.get(), label)))),
                await("the restarted DNS is Ready", PODS + "," + LABEL + "%3D" + label, replicas),
                await(REST, PODS, replicas));
    }

    /**
     * The new label, and the rule: rather not beside another pod with this label. kubeadm's rule counts the old pods too, so of two nodes both
     * new pods would take the other one. Other rules than that stay.
     */
    private static Map<String, Object> template(Doc deployment, String label) {
        var template = new HashMap<String, Object>(Map.of("metadata", Map.of("labels", Map.of(LABEL, label))));
        var affinity = deployment.at("spec", "template", "spec", "affinity");
        var rules = affinity.at("podAntiAffinity", "preferredDuringSchedulingIgnoredDuringExecution")
                .items();
        if (affinity.equals(Doc.NOTHING)
                || rules.size() == 1
                        && rules.getFirst()
                                .text("podAffinityTerm", "topologyKey")
                                .equals("kubernetes.io/hostname")) {
            // Sorted: a saved plan has the digest of this body, and each JVM orders Map.of differently.
            var others = new TreeMap<String, Object>();
            others.put("labelSelector", Map.of("matchLabels", Map.of(LABEL, label)));
            others.put("topologyKey", "kubernetes.io/hostname");
            var rule = Map.of(
                    "preferredDuringSchedulingIgnoredDuringExecution",
                    List.of(new TreeMap<>(Map.of("weight", 100, "podAffinityTerm", others))));
            template.put("spec", Map.of("affinity", Map.of("podAntiAffinity", rule)));
        }
        return Map.of("spec", Map.of("template", template));
    }

    private static String digest(List<String> names) {
        return TextDigest.of(String.join(",", names)).substring(0, 8);
    }

    /** After a restore such pods look Ready. Kubernetes replaces them a minute later, wherever it likes. */
    private static boolean onLostNodes(Pods pods, List<Doc> nodes) {
        var names = nodes.stream().map(Doc::name).toList();
        return pods.all().stream()
                .map(pod -> pod.text("spec", "nodeName"))
                .anyMatch(name -> !name.isEmpty() && !names.contains(name));
    }

    /** Whether a node has joined under its old name since the pods got their places, as in a restore onto bare hosts. */
    private static boolean beforeNode(Pods pods, Stream<Doc> nodes) {
        return nodes.anyMatch(
                node -> pods.all().stream().allMatch(pod -> pod.created().isBefore(node.created())));
    }

    /** Whether a pod was made after the last rollout had ended, as a drain makes all at once. Such pods do not change the condition's time. */
    private static boolean afterRollout(Pods pods, Doc deployment) {
        var progress = deployment.condition("Progressing");
        return progress.text("reason").equals("NewReplicaSetAvailable")
                && pods.all().stream()
                        .anyMatch(pod -> pod.created().isAfter(Doc.instant(progress.text("lastUpdateTime"))));
    }

    /** Whether pods were made by one rollout, rather than one of them in another's place since. */
    private static boolean together(Pods pods) {
        var made = pods.all().stream().map(Doc::created).sorted().toList();
        return !made.getFirst().plus(ROLLOUT).isBefore(made.getLast());
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        if (isLeftAlone(fleet)) {
            return Decision.satisfied();
        }
        return Decision.change(
                OPEN,
                roll(new Content.Later("a label of the set of nodes")),
                await("the restarted DNS is Ready", PODS, 1),
                await(REST, PODS, 1));
    }

    private static Op roll(Content body) {
        return ObjectOps.merge("restart the DNS pods if all are on one node", DEPLOYMENT, body);
    }

    private static Op await(String what, String path, int count) {
        return Wait.ready(what, path, List.of(), count);
    }
}
