package io.kha.k8s.internal.cluster;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.objects.Doc;
import io.kha.internal.objects.Unmet;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.k8s.internal.client.ApiRelease;
import io.kha.k8s.internal.client.Wait;
import io.kha.k8s.internal.objects.Desired;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * {@code smoke/application}: a web server runs in the cluster, and nodes answer for it on a port of theirs. They are asked from another host,
 * which is as good as from outside. Of two nodes one at least does not have the pod, so the way between nodes is tried too.
 */
public final class SmokeApplication extends ApiStep {
    private static final String PODS = "/api/v1/namespaces/kha-smoke/pods?labelSelector=app%3Dkha-smoke";

    private final String image;
    private final int port;
    private final int nodePort;

    public SmokeApplication(String image, int port, int nodePort) {
        super(StepId.SMOKE_APPLICATION, "a test application is reachable from outside");
        this.image = image;
        this.port = port;
        this.nodePort = nodePort;
    }

    private List<Desired> desired(Cluster cluster) {
        var apps = ApiRelease.of(cluster).deployments();
        // The user's image may need root, which a hardened cluster's standard may forbid.
        var labels = cluster.hardening().isPresent() ? ", labels: {pod-security.kubernetes.io/enforce: baseline}" : "";
        return Desired.of("""
            apiVersion: v1
            kind: Namespace
            metadata: {name: kha-smoke%5$s}
            ---
            apiVersion: %s
            kind: Deployment
            metadata: {name: kha-smoke, namespace: kha-smoke}
            spec:
              selector: {matchLabels: {app: kha-smoke}}
              template:
                metadata: {labels: {app: kha-smoke}}
                spec:
                  automountServiceAccountToken: false
                  tolerations: [{operator: Exists, effect: NoSchedule}]
                  containers:
                    - name: web
                      image: %s
                      ports: [{containerPort: %d, protocol: TCP}]
                      readinessProbe: {tcpSocket: {port: %3$d}, periodSeconds: 2}
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: kha-smoke, namespace: kha-smoke}
            spec:
              type: NodePort
              selector: {app: kha-smoke}
              ports: [{port: %3$d, nodePort: %d, protocol: TCP}]
            """.formatted(apps, Doc.of(image), port, nodePort, labels));
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Stream.concat(desired(scope.cluster()).stream().map(Desired::path), Stream.of(PODS))
                .<Read<?>>map(Read.Api::new)
                .toList();
    }

    @Override
    Decision decideOnAnswers(Seen seen, Fleet fleet) {
        var changes = new ManifestChanges(desired(fleet.cluster()), false, seen, fleet).decision(title());
        var waits = waits(fleet);
        if (changes instanceof Decision.Change change) {
            return Decision.change(change.reason(), Lists.concat(change.ops(), waits));
        }
        var unready = Wait.lacking(waits.getFirst(), Doc.list(seen, PODS));
        if (!unready.isEmpty()) {
            return Decision.change(Unmet.join("; ", unready), List.copyOf(waits));
        }
        var silent = new ArrayList<String>();
        for (var wait : waits.subList(1, waits.size())) {
            var answer = seen.api(wait.path());
            if (answer.status() == 0) {
                silent.add(wait.path() + " does not answer: " + answer.body());
            }
        }
        return Decision.of(String.join("; ", silent), silent.isEmpty() ? List.of() : List.copyOf(waits));
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        var ops = new ArrayList<>(new ManifestChanges(desired(fleet.cluster()), false, seen, fleet).bound());
        ops.addAll(waits(fleet));
        return Decision.change(OPEN, ops);
    }

    private List<Op.AwaitCondition> waits(Fleet fleet) {
        var waits = new ArrayList<>(List.of(Wait.ready("the smoke application is Ready", PODS, List.of(), 1)));
        var masters = fleet.answering(fleet.cluster().masters()).stream().limit(1);
        var workers = fleet.answering(fleet.cluster().workers()).stream().limit(1);
        Stream.concat(masters, workers).map(this::answer).forEach(waits::add);
        return waits;
    }

    private Op.AwaitCondition answer(Host node) {
        var address = node.address().contains(":") ? "[" + node.address() + "]" : node.address();
        var url = "http://" + address + ":" + nodePort + "/";
        return new Op.AwaitCondition(
                url + " answers", url, List.of(), 0, "answers", Duration.ofMinutes(1), Duration.ofSeconds(1));
    }
}
