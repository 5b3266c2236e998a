package io.kha.internal.engine;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Finding;
import io.kha.internal.step.Finding.Kind;
import io.kha.internal.step.NeedsControlPlane;
import io.kha.internal.util.Matches;
import io.kha.step.Check;
import io.kha.step.Fleet;
import io.kha.transport.ApiAnswer;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The endpoint that a cluster uses while its definition has a new one. */
record OtherEndpoint(Cluster cluster, String hostPort) {
    private static final String CHECK = "api/endpoint";
    private static final Pattern SERVER = Pattern.compile("server: \"?https://(\\S+:\\d+)");
    private static final String LOCAL = "(localhost|127\\.0\\.0\\.1|\\[::1]):";

    /** The one that the masters' kubeconfigs agree on. Other installers put the local apiserver there. */
    static Optional<OtherEndpoint> of(Cluster cluster, Survey survey) {
        var servers = survey.kubeconfigs().stream()
                .flatMap(kubeconfig -> Matches.of(SERVER, kubeconfig.revealText()))
                .distinct()
                .toList();
        return servers.stream()
                .filter(_ -> servers.size() == 1)
                .filter(it -> !it.equalsIgnoreCase(cluster.endpoint().hostPort()))
                .filter(it -> !it.matches(LOCAL + cluster.kubeadm().bindPort()))
                .map(it -> new OtherEndpoint(cluster, it))
                .findFirst();
    }

    Read.Api probe() {
        return new Read.Api(
                "https://" + hostPort + Release.of(cluster).previous().readiness());
    }

    /** A server that only refuses kha's login may well serve others. */
    private boolean fails(Facts facts) {
        return facts.find(Fleet.API, probe()) instanceof ApiAnswer it && (it.status() == 0 || it.status() >= 500);
    }

    /** The proxy of one node says nothing of the others. */
    boolean isDown(Facts facts) {
        return fails(facts) && !hostPort.matches(LOCAL + "\\d+");
    }

    /** The new endpoint cannot fail yet, so its findings become one difference. The one in use can. */
    List<Finding> judged(List<Finding> found, List<Check> checks, Facts facts) {
        var all = new ArrayList<>(found);
        if (all.removeIf(it -> it.is(Kind.OTHER_ENDPOINT)
                || checks.stream().anyMatch(check -> NeedsControlPlane.isOfEndpoint(check, it.diagnostic())))) {
            var wanted = cluster.endpoint().hostPort();
            var what = "the cluster uses the endpoint " + hostPort + ", but the definition has " + wanted;
            var remedies = Remedy.APPLY
                    .as("apply a plan")
                    .orAfter(", ", "or put the endpoint in use back into the definition", Remedies.set("endpoint"));
            all.add(error(what, "", Kind.DIFFERS).map(own -> remedies.to(own, cluster.wording())));
        }
        if (fails(facts)) {
            var what = "the API does not answer at the endpoint in use, " + hostPort;
            all.add(error(what, "check its load balancer, and the apiservers behind it", Kind.NEEDS_QUORUM));
        }
        return all;
    }

    private static Finding error(String what, String remedy, Kind kind) {
        return new Finding(Diagnostic.finding(Diagnostic.Severity.ERROR, CHECK, "", what, remedy), kind);
    }
}
