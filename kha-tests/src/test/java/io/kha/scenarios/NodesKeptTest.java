package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Absent;
import io.kha.Addons;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Diagnostic;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.Hardening;
import io.kha.Highlight;
import io.kha.Host;
import io.kha.Kha;
import io.kha.Loss;
import io.kha.Manifests;
import io.kha.Plan;
import io.kha.PlannedStep;
import io.kha.Pool;
import io.kha.Programs;
import io.kha.internal.nodes.PodTraffic;
import io.kha.testing.SimulatedFleet;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A plan takes nothing from a node or its pods without saying so. */
class NodesKeptTest {
    private static final Host M1 = Host.of("m1", "10.0.0.1");
    private static final Host M2 = Host.of("m2", "10.0.0.2");
    private static final Host M3 = Host.of("m3", "10.0.0.3");
    private static final Host W1 = Host.of("w1", "10.0.0.21");
    private static final Host W2 = Host.of("w2", "10.0.0.22");
    /** Its address asks for the pod subnet of w2. */
    private static final Host W3 = Host.of("w3", "10.0.1.22");

    private static final String ROUTES = "/usr/local/sbin/kha-pod-routes";
    private static final Pool DB = Pool.named("db").hosts(W1.address()).labels(Map.of("role", "db", "cores", "8"));
    private static final Cluster CLUSTER = Cluster.of(
            "prod",
            c -> c.kubernetes("1.36.2")
                    .masters(M1)
                    .workers(W1, W2)
                    .pools(DB)
                    .network(Cni.bridge("10.244.0.0/16"))
                    .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s"))));
    private static final Cluster WITHOUT_W2 = CLUSTER.with(c -> c.workers(W1));

    private SimulatedFleet fleet = Built.fleet(CLUSTER, List.of(M1, W1, W2, W3));
    private Kha kha = Built.kha(fleet);

    @AfterEach
    void close() {
        kha.close();
    }

    private static void says(Object said, String... words) {
        Stream.of(words).forEach(word -> assertTrue(said.toString().contains(word), said::toString));
    }

    private static Set<String> lost(Plan plan) {
        assertEquals(List.of(), plan.errors());
        return plan.destroys().stream()
                .map(loss -> loss.kind() + " " + loss.name())
                .collect(Collectors.toSet());
    }

    private void post(String path, String object) {
        var answer = fleet.ask("POST", path, "application/json", object);
        assertTrue(answer.status() < 300, answer::toString);
    }

    private void pod(String name, String owner, String spec) {
        var owners = owner.isEmpty()
                ? ""
                : ", ownerReferences: [{kind: " + owner + ", name: " + name + ", controller: true}]";
        post(
                "/api/v1/namespaces/default/pods",
                "{apiVersion: v1, kind: Pod, metadata: {name: " + name + owners
                        + "}, spec: {nodeName: w1, containers: [{name: a, image: a}], " + spec + "}}");
    }

    private void strike(String path, String line) {
        var master = fleet.host("m1");
        master.write(path, master.text(path).replaceAll("(?m)^" + line + "\n", ""));
    }

    private void stopApi() {
        fleet.host("m1").stop("kha-etcd.service");
    }

    @Test
    void aDeletedLineIsRefusedUntilTheHostLeaves() {
        var replaced = CLUSTER.with(c -> c.workers(W1, W3));
        for (var lacking : List.of(WITHOUT_W2, replaced)) {
            says(kha.plan(lacking).errors(), "these are still part of the cluster: w2 (10.0.0.22)", ".leaving(..)");
        }
        fleet.crash(fleet.host("w2"));
        fleet.advance(Duration.ofMinutes(2));
        says(kha.plan(WITHOUT_W2).errors(), "w2 (10.0.0.22)");
        kha.apply(confirmed(kha.plan(replaced.with(c -> c.leaving(List.of(W2))))))
                .orThrow();
        Converged.check(kha, replaced);
    }

    @Test
    void aWorkerWhoseNodeIsDeletedNeedsNoLine() {
        fleet.crash(fleet.host("w2"));
        fleet.ask("DELETE", "/api/v1/nodes/w2", "", "");
        kha.apply(confirmed(kha.plan(WITHOUT_W2))).orThrow();
        assertFalse(fleet.host("w1").text(ROUTES).contains(W2.address()));
    }

    @Test
    void withoutTheApiAKnownHostMayBeANode() {
        stopApi();
        says(kha.plan(WITHOUT_W2).errors(), "may still be nodes", "w2 (10.0.0.22)");
        strike("/etc/hosts", "10.0.0.22 w2"); // as an apply leaves it that stopped before the drain of a leaving host
        says(kha.plan(WITHOUT_W2).errors(), "may still be nodes", "10.0.0.22");
        assertEquals(
                List.of(),
                kha.plan(WITHOUT_W2.with(c -> c.leaving(List.of(W2)))).errors());
        assertEquals(Set.of(), lost(kha.plan(CLUSTER)));
    }

    @Test
    void theSubnetOfANodeThatAnEarlierReleaseForgotIsNotGivenAway() {
        strike("/etc/hosts", "10.0.0.22 w2");
        strike(ROUTES, "route replace .* via 10.0.0.22 .*");
        fleet.host("m1").write("/var/lib/kha/dropped", "10.0.0.22\n");
        var plan = kha.plan(WITHOUT_W2);
        assertEquals(List.of(), plan.errors());
        says(plan.problems(), "not in the definition: w2; no route leads to their pods");
        says(kha.plan(CLUSTER.with(c -> c.workers(W1, W3))).errors(), "still part of the cluster: w2");
    }

    @Tag("slow")
    @Test
    void mastersAndMembersAreNotForgottenEither() {
        var three = CLUSTER.with(c -> c.masters(M1, M2, M3)
                .workers(List.of())
                .pools()
                .etcd(Etcd.stacked())
                .endpoint(Endpoint.vip("10.0.0.80"))
                .network(Cni.flannel("10.244.0.0/16")));
        kha.close();
        fleet = Built.fleet(three);
        kha = Built.kha(fleet);
        var one = three.with(c -> c.masters(M1));
        says(kha.plan(one).errors(), "still part of the cluster: m2 (10.0.0.2), m3 (10.0.0.3)");
        Stream.of(M2, M3).forEach(master -> fleet.ask("DELETE", "/api/v1/nodes/" + master, "", ""));
        says(kha.plan(one).errors(), "still part of the cluster: m2 (10.0.0.2), m3 (10.0.0.3)");
    }

    @Test
    void aNoExecuteTaintListsWhatItEnds() {
        var scratch = "volumes: [{name: work, emptyDir: {}}]";
        pod("bare", "", scratch);
        pod("cache", "Cache", scratch);
        pod("agent", "LogDaemonSet", scratch);
        pod("stateless", "Web", "volumes: []");
        pod("delayed", "", "tolerations: [{key: gpu, operator: Exists, tolerationSeconds: 60}]");
        pod("other-value", "", "tolerations: [{key: gpu, value: b}]");
        pod("tolerant", "", "tolerations: [{key: gpu, value: a, effect: NoExecute}]");
        pod("anywhere", "", "tolerations: [{operator: Exists}]");
        assertEquals(Set.of(), lost(kha.plan(CLUSTER.with(c -> c.pools(DB.taints("gpu=a:NoSchedule"))))));
        assertEquals(
                Set.of(
                        "pod default/bare",
                        "pod default/delayed",
                        "pod default/other-value",
                        "empty-dir default/Cache/cache",
                        "empty-dir default/LogDaemonSet/agent"),
                lost(kha.plan(CLUSTER.with(c -> c.pools(DB.taints("gpu=a:NoExecute"))))));
        var plan = kha.plan(CLUSTER.with(c -> c.pools(DB.taints("gpu=a:NoExecute"))));
        var ends = plan.highlights().stream()
                .filter(it -> it.kind().equals(Highlight.EFFECT))
                .toList()
                .getLast();
        assertEquals("end pods", ends.subject());
        assertEquals(List.of(W1.name()), ends.hosts());
        var summary = plan.summary();
        says(summary, "terminates the pods that are listed below");
        assertFalse(summary.contains("keep running"), summary);
    }

    @Test
    void anotherLabelListsThePodsAndVolumesThatNoLongerFit() {
        var terms = "{nodeSelectorTerms: [{matchExpressions: [{key: %s, operator: %s, values: [\"%s\"]}]}]}";
        var affinity = "affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: " + terms + "}}";
        pod("selecting", "Database", "nodeSelector: {role: db}, volumes: [{name: work, emptyDir: {}}]");
        pod("large", "", String.format(affinity, "cores", "Gt", "4"));
        pod("shy", "", String.format(affinity, "noisy", "NotIn", "very"));
        pod("indifferent", "", "nodeSelector: {}");
        post(
                "/api/v1/persistentvolumes",
                "{apiVersion: v1, kind: PersistentVolume, metadata: {name: disk}, spec: {local: {path: /mnt/disk},"
                        + " claimRef: {namespace: default, name: data}, nodeAffinity: {required: "
                        + String.format(terms, "role", "In", "db") + "}}}");
        assertEquals(Set.of(), lost(labelled(Map.of("role", "db", "cores", "16", "team", "shop"))));
        assertEquals(
                Set.of("pod default/shy", "pod default/large"),
                lost(labelled(Map.of("role", "db", "cores", "2", "noisy", "very"))));
        var ofRole = Set.of("pod default/selecting", "empty-dir default/Database/selecting", "volume disk");
        assertEquals(ofRole, lost(labelled(Map.of("role", "bd", "cores", "8"))));
        var withoutPool = kha.plan(CLUSTER.with(c -> c.pools()));
        assertTrue(lost(withoutPool).containsAll(ofRole) && lost(withoutPool).contains(Loss.POD + " default/large"));
        kha.apply(confirmed(withoutPool)).orThrow();
    }

    @Test
    void aPlanWithoutTheApiMendsTheCluster_andLeavesWhatEndsPodsToTheNext() {
        pod("selecting", "", "nodeSelector: {role: db}");
        stopApi();
        Converged.to(kha, CLUSTER.with(c -> c.pools(DB.withoutLabels(List.of("cores")))));

        var withoutPools = CLUSTER.with(c -> c.pools().mastersRunPods(true));
        stopApi();
        var blind = kha.plan(withoutPools);
        assertEquals(Set.of(), lost(blind));
        says(kha.apply(confirmed(blind)), "w1 loses pods or volumes", "plan again");
        says(fleet.ask("GET", "/api/v1/nodes/w1", "", "").body(), "label:role");
        assertEquals(Set.of("pod default/selecting"), lost(Converged.to(kha, withoutPools)));
    }

    @Test
    void soDoesOneThatGivesARunningNodeItsFirstLabels() {
        Converged.to(kha, CLUSTER.with(c -> c.pools()));
        pod(
                "shy",
                "",
                "affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution:"
                        + " {nodeSelectorTerms: [{matchExpressions: [{key: role, operator: NotIn, values: [db]}]}]}}}");
        stopApi();
        says(kha.apply(confirmed(kha.plan(CLUSTER))), "w1 loses pods or volumes", "plan again");
        assertEquals(Set.of("pod default/shy"), lost(Converged.to(kha, CLUSTER)));
    }

    private Plan labelled(Map<String, String> labels) {
        return kha.plan(
                CLUSTER.with(c -> c.pools(DB.withoutLabels(DB.labels().keySet()).labels(labels))));
    }

    private static String daemonSet(String namespace, String name, String spec) {
        return "{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: " + name + ", namespace: " + namespace
                + "}, spec: {selector: {matchLabels: {a: b}},"
                + " template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: a}], " + spec + "}}}}";
    }

    private List<String> refused(Cluster cluster, Hardening hardening) {
        var plan = kha.plan(cluster.with(c -> c.hardening(hardening)));
        assertEquals(List.of(), plan.errors());
        return plan.problems().stream()
                .map(Diagnostic::what)
                .filter(what -> what.startsWith("new pods of some workloads"))
                .map(what -> what.replaceFirst(".* in the namespace (\\S+) .*: ", "$1 "))
                .toList();
    }

    @Test
    void hardeningNamesTheWorkloadsThatItWillRefuse() {
        for (var namespace : List.of("logs", "free, labels: {pod-security.kubernetes.io/enforce: privileged}")) {
            var name = namespace.replaceFirst(",.*", "");
            post("/api/v1/namespaces", "{apiVersion: v1, kind: Namespace, metadata: {name: " + namespace + "}}");
            post(
                    "/apis/apps/v1/namespaces/" + name + "/daemonsets",
                    daemonSet(name, "reader", "volumes: [{name: a, hostPath: {path: /var/log}}]"));
        }
        pod("plain", "", "volumes: []");
        var cluster = CLUSTER.with(
                c -> c.addons(Addons.of(Manifests.of("probe", daemonSet("default", "probe", "hostPID: true")))));
        assertEquals(
                List.of("default DaemonSet/probe (hostPID)", "logs DaemonSet/reader (hostPath)"),
                refused(cluster, Hardening.cis()));
        assertEquals(List.of(), refused(cluster, Hardening.cis().podSecurity("privileged")));
        assertEquals(
                List.of("default Pod/plain (allowPrivilegeEscalation, capabilities, runAsNonRoot, seccompProfile)"),
                refused(CLUSTER, Hardening.cis().podSecurity("restricted").exempt("logs")));
    }

    @Test
    void aFieldOfTheKubeletPlansNothingOnTheApi() {
        var plan = Converged.to(kha, CLUSTER.with(c -> c.kubeadm(k -> k.kubelet(Map.of("maxPods", 50)))));
        assertEquals(
                Set.of("settings/kubelet"),
                plan.steps().stream().map(PlannedStep::id).collect(Collectors.toSet()));
    }

    @Test
    void anAddressStandsForItsHost() {
        assertEquals(
                kha.planHostReset(CLUSTER, "w2").diff(),
                kha.planHostReset(CLUSTER, W2.address()).diff());
        fleet.crash(fleet.host("w2"));
        var plan = kha.plan(CLUSTER, Absent.hosts(W2.address()));
        assertEquals(List.of(), plan.errors());
        assertEquals(Set.of("w2"), Set.copyOf(plan.absent()));
    }

    @Test
    void onlyFlannelsVxlanHasFlannelsPort() {
        var flannel = Cni.flannel("10.244.0.0/16");
        says(PodTraffic.advice(flannel), "8472");
        Stream.of(CLUSTER.network(), flannel.backend("host-gw"), Cni.none("10.244.0.0/16"))
                .forEach(network -> assertFalse(PodTraffic.advice(network).contains("8472")));
    }
}
