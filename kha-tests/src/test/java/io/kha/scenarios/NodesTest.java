package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Host;
import io.kha.Kha;
import io.kha.Kubeadm;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.Programs;
import io.kha.internal.objects.Doc;
import io.kha.testing.Executed;
import io.kha.testing.Fault;
import io.kha.testing.SimulatedFleet;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Drains wait for the user's workloads, and nodes are as the definition says. On simulated hosts. */
class NodesTest {
    private static final String HOOKS = "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations";
    private static final String DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments";
    private static final String ROLE = "node-role.kubernetes.io/control-plane";

    private final Host w1 = Host.of("w1", "10.0.0.11");
    private final Host w2 = Host.of("w2", "10.0.0.12");
    private final Cluster cluster = Cluster.of(
            "prod",
            c -> c.kubernetes("1.35.6")
                    .masters(Host.of("m1", "10.0.0.1"))
                    .workers(w1, w2)
                    .network(Cni.bridge("10.244.0.0/16"))
                    .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s"))));
    private final Cluster newer = patient(cluster.with(c -> c.kubernetes("1.36.3")));
    private final Cluster updated = patient(cluster.with(c -> c.maintenance(m -> m.hostUpdate("2026-12"))));
    private final SimulatedFleet fleet = Built.fleet(cluster);
    private final Kha kha = Built.kha(fleet);

    @AfterEach
    void close() {
        kha.close();
    }

    private static Cluster patient(Cluster cluster) {
        return cluster.with(c -> c.maintenance(m -> m.drainTimeout(Duration.ofSeconds(10))));
    }

    private void post(String list, String object) {
        assertEquals(201, fleet.ask("POST", list, "application/json", object).status());
    }

    private void patch(String path, String patch) {
        assertEquals(
                200,
                fleet.ask("PATCH", path, "application/merge-patch+json", patch).status());
    }

    private Doc get(String path) {
        return Doc.parse(fleet.ask("GET", path, "", "").body());
    }

    private void deploy(String name, int replicas, String spec) {
        post(
                DEPLOYMENTS,
                "{metadata: {name: %s}, spec: {replicas: %d, template: {metadata: {labels: {app: %s}}, spec: {%s}}}}"
                        .formatted(name, replicas, name, spec));
    }

    private long ready(String name) {
        return get(DEPLOYMENTS + "/" + name).number("status", "readyReplicas");
    }

    /** A webhook for all pods outside of kube-system, behind the service default/policy. */
    private void webhook(String policy) {
        post(HOOKS, """
                metadata: {name: policy}
                webhooks:
                - name: pods.policy.example.org
                  failurePolicy: %s
                  clientConfig: {service: {namespace: default, name: policy}}
                  namespaceSelector: {matchExpressions: [{key: kubernetes.io/metadata.name, operator: NotIn, values: [kube-system]}]}
                  rules: [{apiGroups: [""], operations: [CREATE], resources: [pods]}]
                """.formatted(policy));
    }

    private List<String> drained() {
        return fleet.log().stream()
                .filter(done -> done.toString().contains("script drain"))
                .map(Executed::host)
                .toList();
    }

    private static void has(Object told, String... words) {
        for (var each : words) {
            assertTrue(told.toString().contains(each), () -> each + " is not in " + told);
        }
    }

    private Outcome.Failed stops(Plan plan, String... words) {
        fleet.forget();
        var failed = assertInstanceOf(Outcome.Failed.class, kha.apply(plan));
        has(failed.failure(), words);
        return failed;
    }

    @Test
    void aKubeletOfANewerMinorVersionIsNotResetWhileTheMastersHaveThatVersion() {
        var findings =
                kha.verify(cluster.with(c -> c.kubernetes("1.34.3"))).findings().toString();
        assertTrue(findings.contains("if the cluster was upgraded, define") && !findings.contains("reset"), findings);
    }

    @Test
    void anUpgradeStopsAtADeadWebhookHoweverOftenItIsRun() {
        deploy("web", 2, "");
        webhook("Fail");
        var plan = kha.plan(newer);
        has(plan.problems(), "the webhook pods.policy.example.org of policy", "default/policy has no ready pod");
        var cause =
                "default/Deployment/web: 1 of 2 pods are ready; FailedCreate: Internal error occurred: failed calling webhook \"pods.policy.example.org\"";
        var failed = stops(plan, cause);
        assertEquals(List.of("m1", "w1"), drained());
        for (var again : List.of(failed.remaining(), kha.plan(newer), Plan.read(newer, plan.toJson()))) {
            stops(again, cause);
            assertEquals(List.of(), drained());
        }
        assertEquals(1, ready("web"));

        fleet.ask("DELETE", HOOKS + "/policy", "", "");
        Converged.to(kha, newer);
        assertEquals(2, ready("web"));
    }

    @Test
    void theDrainsOfAStepThatWasLeftOutAreNotExpected() {
        try (var own = Kha.over(
                fleet, o -> o.executor(Runnable::run).recipe(kha.recipe().without("upgrade/host")))) {
            var plan = own.plan(updated);
            assertTrue(plan.isUpToDate(), plan::toString);
        }
    }

    @Test
    void aDeadHostHasOneFinding() {
        fleet.crash(fleet.host("w1"));
        fleet.advance(Duration.ofMinutes(2));
        var findings = kha.verify(cluster).findings();
        assertEquals(1, findings.size(), findings::toString);
        has(findings, "host/answers w1", "nodes/healthy (not Ready");
    }

    @Test
    void theLastNodeIsWaitedForAndHoldsUpTheNextKindOfWork() {
        deploy("web", 1, "nodeSelector: {kubernetes.io/hostname: w2}");
        webhook("Fail");
        stops(kha.plan(newer), "web: 0 of 1 pods are ready", "kubectl annotate nodes --all io.kha/ready-before-");
        assertEquals(List.of("m1", "w1", "w2"), drained());
        has(kha.verify(newer).findings(), "evicted pods may be missing");
        has(kha.plan(newer).diff(), "web: 0 of 1 pods are ready");
        stops(kha.plan(newer), "web: 0 of 1 pods are ready");
        stops(kha.plan(newer.with(c -> c.maintenance(m -> m.hostUpdate("2026-12")))), "web: 0 of 1 pods are ready");
        assertEquals(List.of(), drained());

        cluster.hosts()
                .forEach(host ->
                        patch("/api/v1/nodes/" + host, "{metadata: {annotations: {io.kha/ready-before: null}}}"));
        var left = kha.verify(newer).findings();
        assertEquals(2, left.size(), left::toString);
        has(left, "definition/applied", "has not finished", "api/webhooks", "the API refuses new pods");
        var rest = kha.plan(newer);
        assertTrue(rest.isEmpty(), rest::diff);
        fleet.ask("DELETE", HOOKS + "/policy", "", "");
        Converged.to(kha, newer);
    }

    @Test
    void podsThatOnlyOneNodeTakesOrThatNeverRanHoldNothingUp() {
        deploy("pinned", 2, "nodeSelector: {kubernetes.io/hostname: w1}");
        deploy("pending", 1, "nodeSelector: {gpu: large}");
        deploy("web", 2, "");
        webhook("Ignore");
        fleet.failAt(
                point -> point.host().equals("w1")
                        && point.op() != null
                        && point.op().describe().contains("script uncordon"),
                Fault.exit(1, "broken"));
        patch(
                "/api/v1/nodes/w2",
                "{spec: {taints: [{key: team, effect: NoSchedule}]}}"); // w1 is the only worker for new pods
        var plan = kha.plan(updated);
        assertFalse(plan.problems().toString().contains("webhook"));
        stops(plan, "broken");
        assertEquals(List.of(0L, 1L), List.of(ready("pinned"), ready("web")));

        Converged.to(kha, updated);
        assertEquals(List.of(2L, 0L, 2L), List.of(ready("pinned"), ready("pending"), ready("web")));
    }

    @Test
    void aWebhookThatGuardsItsOwnPodsIsWarnedOfAndStopsAHostUpdate() {
        deploy("policy", 1, "");
        post("/api/v1/namespaces/default/services", "{metadata: {name: policy}, spec: {selector: {app: policy}}}");
        webhook("Fail");
        var plan = kha.plan(updated);
        has(plan.problems(), "it runs only on w1 and has to admit its own pods too");
        stops(plan, "no endpoints available for service \"policy\"");
        assertEquals(List.of("m1", "w1"), drained());

        fleet.ask("DELETE", DEPLOYMENTS + "/policy", "", "");
        kha.apply(kha.plan(updated)).orThrow();
    }

    @Test
    void hostsStopLeavingWhenAPodFindsNoNode() {
        deploy("web", 1, "nodeSelector: {kubernetes.io/hostname: w1}");
        var smaller = patient(cluster.with(c -> c.workers(w2).leaving(List.of(w1))));
        for (int run = 0; run < 2; run++) {
            stops(
                    kha.plan(smaller),
                    "web: 0 of 1 pods are ready; the pod web-",
                    "is not scheduled: Unschedulable: 0/3 nodes are available",
                    "didn't match Pod's node affinity");
            assertEquals("w1", get("/api/v1/nodes/w1").name());
        }
        patch(DEPLOYMENTS + "/web", "{spec: {template: {spec: {nodeSelector: null}}}}");
        Converged.to(kha, smaller);
    }

    @Test
    void theLastWorkersLeaveWithAWarning() {
        deploy("web", 2, "");
        var alone = cluster.with(c -> c.workers(List.of()).leaving(List.of(w1, w2)));
        has(Converged.to(kha, alone).problems(), "no node accepts ordinary pods", "set mastersRunPods");
        assertEquals(0, ready("web"));

        patch("/api/v1/nodes/m1", "{spec: {taints: null}}");
        Converged.check(kha, alone);
        assertEquals(2, ready("web"));
        assertFalse(kha.plan(alone.with(c -> c.kubernetes("1.36.3")))
                .problems()
                .toString()
                .contains("no node accepts"));
    }

    @Test
    void aResetNamesLabelsAndTaintsAndDoesNotWaitForAPodWhoseVolumeIsLost() {
        deploy(
                "db",
                1,
                "nodeSelector: {kubernetes.io/hostname: w1}, volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]");
        post(
                "/api/v1/persistentvolumes",
                "{metadata: {name: disk}, spec: {local: {path: /data}, claimRef: {namespace: default, name: data}}}");
        patch(
                "/api/v1/nodes/w1",
                "{metadata: {labels: {disk: ssd}}, spec: {taints: [{key: team, value: db, effect: PreferNoSchedule}]}}");
        var plan = kha.planHostReset(cluster, "w1");
        has(
                plan.problems(),
                "the node is deleted with the label disk=ssd and the taint team=db:PreferNoSchedule",
                "`kubectl label node w1 disk=ssd` and `kubectl taint node w1 team=db:PreferNoSchedule`");
        kha.apply(plan).orThrow();
    }

    @Test
    void aHostUpdateDoesNotExpectPodsWhoseVolumeLeavesInTheSameApply() {
        deploy("db", 2, "volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]");
        deploy("web", 2, "");
        post(
                "/api/v1/persistentvolumes",
                "{metadata: {name: disk}, spec: {local: {path: /data}, claimRef: {namespace: default, name: data}}}");
        fleet.failAt(
                point -> point.op() != null && point.op().describe().contains("script drain"), Fault.exit(1, "cut"));
        stops(kha.plan(updated.with(c -> c.workers(w2).leaving(List.of(w1)))), "cut");
        var note = get("/api/v1/nodes/w2").text("metadata", "annotations", "io.kha/ready-before");
        has(note, "default/Deployment/web=2");
        assertFalse(note.contains("/db="), note);
    }

    @Test
    void aBudgetBlocksADrainWhosePodsFindNoOtherNode() {
        deploy("web", 2, "nodeSelector: {kubernetes.io/hostname: w1}");
        var plan = kha.plan(updated); // a later one is refused
        post(
                "/apis/policy/v1/namespaces/default/poddisruptionbudgets",
                "{metadata: {name: web}, spec: {maxUnavailable: 1, selector: {matchLabels: {app: web}}}}");
        stops(plan, "w1 stays cordoned", "disruption budget");
        assertEquals(1, ready("web"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMasterWhoseNodeWasDeletedGetsItsRoleAgain(boolean restarted) {
        fleet.ask("DELETE", "/api/v1/nodes/m1", "", "");
        if (restarted) {
            fleet.crash(fleet.host("m1"));
            fleet.boot(fleet.host("m1"));
        }
        var findings = kha.verify(cluster).findings();
        has(findings, restarted ? "lacks the label " + ROLE + " and the taint" : "the host is not a node");
        assertEquals(1, findings.stream().filter(it -> it.host().equals("m1")).count(), findings::toString);
        kha.apply(Plan.read(cluster, kha.plan(cluster).toJson())).orThrow();
        assertTrue(kha.plan(cluster).isUpToDate());
        assertFalse(kha.verify(cluster).findings().toString().contains("nodes/"));
        has(get("/api/v1/nodes/m1").at("spec", "taints"), ROLE, "NoSchedule");
    }

    @Test
    void aTaintThatTheUserRemovedStaysRemoved() {
        patch("/api/v1/nodes/m1", "{spec: {taints: null}}");
        assertTrue(kha.plan(cluster).isUpToDate());
        has(
                kha.verify(cluster).findings(),
                "WARNING nodes/defined m1: the master's node has no taint",
                "annotate node m1 io.kha/runs-pods=true");
        patch("/api/v1/nodes/m1", "{metadata: {annotations: {io.kha/runs-pods: 'true'}}}");
        Converged.check(kha, cluster);
    }

    @Test
    void aKubeletFollowsItsWorkersAddress() {
        var flags = "/var/lib/kubelet/kubeadm-flags.env";
        var host = fleet.host("w1");
        var right = host.text(flags);
        host.write(flags, right.replace("10.0.0.11", "10.0.0.99"));
        fleet.crash(host);
        fleet.boot(host);
        var findings = kha.verify(cluster).findings();
        assertEquals(1, findings.size(), findings::toString);
        has(findings, "the node has the address 10.0.0.99, but the definition has 10.0.0.11");
        assertEquals(
                503, fleet.ask("GET", "/api/v1/nodes/w1/proxy/healthz", "", "").status());

        Converged.to(kha, cluster);
        assertEquals(right, host.text(flags));
    }

    @Test
    void aKubeletKeepsItsOtherFlagsWithANewAddress() {
        var flagged = cluster.with(c -> c.kubeadm(k -> k.extraArgs(Kubeadm.Component.KUBELET, Map.of("v", "3"))));
        kha.apply(kha.plan(flagged)).orThrow();
        var flags = "/var/lib/kubelet/kubeadm-flags.env";
        var host = fleet.host("w1");
        host.write(flags, host.text(flags).replace("10.0.0.11", "10.0.0.99"));
        kha.apply(kha.plan(flagged)).orThrow();
        has(host.text(flags), "--v=3", "--node-ip=10.0.0.11");
    }

    @Test
    void changedSettingsReachTheSimulatedFiles() {
        Converged.to(
                kha,
                cluster.with(c -> c.kubeadm(k -> k.extraArgs(Kubeadm.Component.APISERVER, Map.of("event-ttl", "2h"))
                        .extraArgs(Kubeadm.Component.KUBELET, Map.of("v", "3"))
                        .kubelet(Map.of("maxPods", 50)))));
        has(fleet.host("m1").text("/etc/kubernetes/manifests/kube-apiserver.yaml"), "--event-ttl=2h");
        has(fleet.host("w2").text("/var/lib/kubelet/kubeadm-flags.env"), "--v=3", "--node-ip=10.0.0.12");
        has(fleet.host("w2").text("/var/lib/kubelet/config.yaml"), "maxPods: 50");
    }
}
