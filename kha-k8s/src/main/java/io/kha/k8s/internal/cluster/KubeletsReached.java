package io.kha.k8s.internal.cluster;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Kubeadm;
import io.kha.internal.model.KubeletServing;
import io.kha.internal.nodes.ServedPorts;
import io.kha.internal.objects.Doc;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Fleet;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** {@code nodes/kubelets}: an apiserver reaches each kubelet, as it must for logs and exec. A node is Ready without that. */
final class KubeletsReached extends ApiCheck {
    private static final String REQUESTS = "/apis/certificates.k8s.io/v1/certificatesigningrequests";

    KubeletsReached() {
        super("nodes/kubelets");
    }

    @Override
    List<String> paths(Cluster cluster) {
        return Stream.concat(
                        Stream.of(NodesReady.NODES),
                        cluster.masters().stream().map(master -> EndpointAnswers.own(master, cluster)))
                .toList();
    }

    @Override
    public List<Read<?>> furtherReads(Fleet fleet) {
        return fleet.seen(Fleet.API).api(NodesReady.NODES).found()
                ? List.copyOf(questions(fleet).values())
                : List.of();
    }

    @Override
    void find(Seen api, Fleet fleet, Findings findings) {
        for (var question : questions(fleet).entrySet()) {
            var answer = api.get(question.getValue());
            var pending = answer.found() ? List.<String>of() : pending(question.getKey(), api, fleet.cluster());
            if (!pending.isEmpty()) {
                findings.error(
                        question.getKey().name(),
                        "the kubelet has no serving certificate, because its CSR " + pending.getLast()
                                + " is pending: `kubectl logs` and `exec` fail for its pods",
                        approving(pending.getLast(), question.getKey(), fleet.cluster()));
            } else if (!answer.found()) {
                findings.error(
                        question.getKey().name(),
                        "the API does not reach the kubelet, so `kubectl logs` and `exec` fail for its pods: "
                                + PodsReached.words(answer),
                        answer.body().contains("x509:")
                                ? untrusted(fleet.cluster())
                                : EndpointAnswers.isRefusal(answer)
                                        ? Remedies.manual(
                                                "the port is open, but the request is refused: check the apiserver's client certificate for kubelets, and its role binding")
                                        : ServedPorts.toReachKubelet(question.getKey(), fleet.cluster()));
            }
            if (answer.status() == 0) {
                return; // after a timeout, the other kubelets were not asked
            }
        }
    }

    /** The names of a kubelet's requests for a serving certificate that nobody has answered, the newest last. */
    private static List<String> pending(Host node, Seen api, Cluster cluster) {
        return (cluster.kubernetes().atLeast(1, 19) ? Doc.list(api, REQUESTS) : List.<Doc>of())
                .stream()
                        .filter(it -> it.text("spec", "signerName").equals("kubernetes.io/kubelet-serving")
                                && it.text("spec", "username").equals("system:node:" + node.name())
                                && it.at("status", "conditions").items().isEmpty())
                        .sorted(Comparator.comparing(it -> it.text("metadata", "creationTimestamp")))
                        .map(Doc::name)
                        .toList();
    }

    private static Remedies approving(String request, Host node, Cluster cluster) {
        var approval = Remedies.of(
                "check the names in the CSR, and run ",
                Remedies.command(List.of(), "kubectl certificate approve " + request));
        return KubeletServing.isRequested(cluster, node)
                ? Remedies.of("apply ", Remedy.RENEW, ", which signs the certificate and restarts the kubelet")
                        .or("or ", approval)
                : approval;
    }

    /** Leaves out the nodes whose trouble other checks tell: a question to a dead one would only wait. */
    private static Map<Host, Read.Api> questions(Fleet fleet) {
        var cluster = fleet.cluster();
        var api = fleet.seen(Fleet.API);
        var questions = new LinkedHashMap<Host, Read.Api>();
        fleet.answering(cluster.masters()).stream()
                .filter(master -> api.api(EndpointAnswers.own(master, cluster)).found())
                .findFirst()
                .ifPresent(master -> NodesAsDefined.nodes(api, cluster).forEach((host, node) -> {
                    if (fleet.answers(host)
                            && node.is("Ready")
                            && !NodesAsDefined.hasOtherAddress(node, host, cluster)) {
                        questions.put(
                                host,
                                new Read.Api(EndpointAnswers.server(master, cluster) + NodesReady.NODES + "/"
                                        + host.name() + "/proxy/healthz"));
                    }
                }));
        return questions;
    }

    /** With serving certificates kha sets the flag itself, and refuses a definition that has it. */
    private static Remedies untrusted(Cluster cluster) {
        var flag = "kubelet-certificate-authority";
        var removal = Remedies.remove("kubeadm.extraArgs.apiserver.kubelet-certificate-authority")
                .as("remove its flag " + flag + " from the definition, and ");
        return Remedies.of(
                        "the apiserver refuses the kubelet's certificate: ",
                        removal.when(cluster.kubeadm()
                                .extraArgs(Kubeadm.Component.APISERVER)
                                .containsKey(flag)),
                        Remedies.set("pki.kubeletServingCertificates", true),
                        Remedy.APPLY.as("apply a plan with pki.kubeletServingCertificates"))
                .orAfter(", ", "or renew the certificate that you gave the kubelet");
    }
}
