package io.kha.k8s.internal.cluster;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.internal.step.Finding.Kind;
import io.kha.internal.step.Fleet;
import io.kha.k8s.internal.client.ApiRelease;
import io.kha.step.Seen;
import io.kha.transport.ApiAnswer;
import java.util.ArrayList;
import java.util.List;

/** {@code api/endpoint}: the API is ready at the cluster's endpoint, and each master's apiserver at its own address. */
final class EndpointAnswers extends ApiCheck {

    EndpointAnswers() {
        super("api/endpoint");
    }

    @Override
    List<String> paths(Cluster cluster) {
        var urls = new ArrayList<String>();
        urls.add(endpoint(cluster));
        cluster.masters().stream()
                .map(m -> own(m, cluster))
                .filter(u -> !urls.contains(u))
                .forEach(urls::add);
        return urls;
    }

    @Override
    void find(Seen api, Fleet fleet, Findings findings) {
        var cluster = fleet.cluster();
        var answer = api.api(endpoint(cluster));
        if (!answer.found()) {
            findings.error(
                    isRefusal(answer) ? Kind.UNREAD : Kind.NEEDS_QUORUM,
                    "",
                    "the API does not answer at its endpoint "
                            + cluster.endpoint().hostPort() + ": " + words(answer.status(), answer.body()),
                    cluster.masters().stream()
                                    .anyMatch(m -> api.api(own(m, cluster)).found())
                            ? "check the load balancer, and which host has the address"
                            : "check kube-apiserver and etcd on the masters, since none has a ready apiserver");
        }
        for (var master : cluster.masters()) {
            var own = api.api(own(master, cluster));
            if (isRefusal(own)) {
                findings.error(
                        Kind.UNREAD,
                        master.name(),
                        "the apiserver refuses kha's credentials, so its readiness is unknown: the answer is "
                                + own.status(),
                        "check the client CA and the authorization settings of kube-apiserver-" + master.name());
            } else if (!own.found()) {
                findings.error(
                        Kind.NEEDS_QUORUM,
                        master.name(),
                        "the apiserver is not ready: " + words(own.status(), own.body()),
                        "check the pod kube-apiserver-" + master.name() + " and etcd");
            }
        }
    }

    /** A server that refuses kha's credentials may well serve others. */
    static boolean isRefusal(ApiAnswer answer) {
        return answer.status() == 401 || answer.status() == 403;
    }

    static String endpoint(Cluster cluster) {
        return "https://" + cluster.endpoint().hostPort()
                + ApiRelease.of(cluster).readiness();
    }

    static String own(Host master, Cluster cluster) {
        return server(master, cluster) + ApiRelease.of(cluster).readiness();
    }

    /** A master's own apiserver, as a URL has it. */
    static String server(Host master, Cluster cluster) {
        var address = master.address().contains(":") ? "[" + master.address() + "]" : master.address();
        return "https://" + address + ":" + cluster.kubeadm().bindPort();
    }

    private static String words(int status, String body) {
        return status == 0 ? body : "the answer is " + status;
    }

    @Override
    public boolean isOfEndpoint(Diagnostic finding) {
        return finding.host().isEmpty();
    }
}
