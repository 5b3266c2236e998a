package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.Binaries;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.Hardening;
import io.kha.Host;
import io.kha.Kubeadm;
import io.kha.Plan;
import io.kha.Pool;
import io.kha.Rotation;
import io.kha.Secret;
import io.kha.SnapshotTimer;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Recorded plans for the nodes of a running cluster: pools, proxies, certificates, hardening, and what an upgrade warns of. */
class RecordedNodePlansTest extends WithRecordedPlans {
    private static final String NODES = "/api/v1/nodes/";
    private static final String PROXY = "/apis/apps/v1/namespaces/kube-system/daemonsets/kube-proxy";
    private static final String WEBHOOK = """
            metadata: {name: policy}
            webhooks:
            - name: pods.policy.example.org
              clientConfig: {service: {namespace: default, name: policy}}
              rules: [{apiGroups: [""], operations: [CREATE], resources: [pods]}]
            """;

    @Test
    void poolsAndLostNodes() {
        running(_ -> {});
        record(
                "a pool",
                planWith(c -> c.workers(List.of())
                        .pools(Pool.named("gpu")
                                .hosts(List.of(w1, m2))
                                .taints("gpu:NoExecute")
                                .kubelet(Map.of("maxPods", 30)))));
        problems("a worker is not defined", planWith(c -> c.workers(m2)));
        patch(NODES + "w1", "{metadata: {labels: {team: shop}}}");
        problems("a node with a label is reset", kha.planHostReset(cluster, "w1"));
        delete(NODES + "m1");
        record("the master's node was deleted", kha.plan(cluster));
        running(_ -> {});
        delete(NODES + "w1");
        // After a kubelet's restart a plan cannot know the nodes, and does not show the wait for them.
        use(kha.recipe().without("kubelet/registered"));
        record(
                "labels for a node that is not listed",
                planWith(c -> c.workers(List.of())
                        .pools(Pool.named("web").hosts(List.of(w1)).labels(Map.of("team", "shop")))));
    }

    @Test
    void movedWorker() {
        running(_ -> {});
        fleet.host("w1").moveTo("10.0.0.12");
        record("another address", planWith(c -> c.workers(Host.of("w1", "10.0.0.12"))));
    }

    @Test
    void newIssuer() {
        running(_ -> {});
        record(
                "a new issuer",
                planWith(c -> c.kubeadm(k ->
                        k.extraArg(Kubeadm.Component.APISERVER, "service-account-issuer", "https://id.example.org"))));
    }

    @Test
    void notedSettings() {
        running(_ -> {});
        given(c -> c.kubeadm(k -> k.encryptionKeys(KEY).kubelet(Map.of("maxPods", 50))));
        record(
                "a second key and a new worker",
                planWith(c -> c.workers(w1, m2).kubeadm(k -> k.encryptionKeys(Secret.of("B".repeat(42) + "A="), KEY))));
        running(c -> c.kubeadm(Kubeadm.defaults()));
        fleet.host("m1").delete("/etc/kubernetes/kha-init.yaml");
        record(
                "without the founder's file",
                planWith(c -> c.kubeadm(k -> k.extraArgs(Kubeadm.Component.SCHEDULER, Map.of("v", "2")))));
    }

    @Test
    void nodeProxies() {
        change("bring-up", c -> c.endpoint(Endpoint.nodeProxy()));
        fleet.crash(fleet.host("w1"));
        record(
                "a second master while the worker is off",
                planWith(c -> c.masters(m1, m2).etcd(Etcd.external().members(m1)), "w1"));
    }

    @Test
    void servingCertificates() {
        running(c -> c.pki(Yearly::certificates));
        fleet.cut(fleet.host("w1"));
        refusal("settings/kubelets-known", planWith(c -> c.pki(p -> p.kubeletServingCertificates(true)), "w1"));
        fleet.heal(fleet.host("w1"));
        change("turned on", c -> c.pki(p -> p.kubeletServingCertificates(true)));
        fleet.advance(Duration.ofDays(350));
        record("after 350 days", kha.plan(cluster));
    }

    @Test
    void hardening() {
        running(c -> c.etcd(Etcd.stacked()));
        var plain = cluster;
        change("turned on", c -> c.hardening(Hardening.cis()).kubeadm(k -> k.encryptionKeys(KEY)));
        record("turned off", kha.plan(plain.with(c -> c.kubeadm(k -> k.encryptionKeys(KEY)))));
    }

    @Test
    void hardenedBinaries() {
        var plain = cluster.with(c -> c.workers(List.of())
                .programs(programs("1.35.6"))
                .binaries(Binaries.units())
                .kubeadm(k -> k.encryptionKeys(KEY)));
        cluster = plain;
        given(c -> c.hardening(Hardening.cis()));
        record("turned off", kha.plan(plain));
    }

    @Test
    void warningsOfAnUpgrade() {
        running(c -> c.kubernetes("1.30.5").workers(w1, m2));
        var newer = cluster.with(c -> c.kubernetes("1.31.2"));
        patch(PROXY, "{spec: {template: {spec: {nodeSelector: {team: shop}}}}}");

        fleet.ask(
                "POST",
                "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations",
                "application/json",
                WEBHOOK);
        fleet.crash(fleet.host("m2"));
        problems(
                "several at once",
                AlteredAnswers.plan(fleet, newer, RecordedNodePlansTest::withOldClientsAndKubelets, "m2"));
        fleet.boot(fleet.host("m2"));
        delete("/apis/apps/v1/namespaces/kube-system/deployments/coredns");
        refusal("upgrade/addons-spared", kha.plan(newer.with(c -> c.dns(d -> d.managed(false)))));
    }

    private static String withOldClientsAndKubelets(Read<?> read, String text) {
        return read instanceof Read.Api api && api.path().endsWith("/metrics")
                ? "apiserver_requested_deprecated_apis{group=\"batch\",removed_release=\"1.31\",resource=\"jobs\",version=\"v1beta1\"} 1\n"
                : text.replace("\"kubeletVersion\":\"v1.30.5\"", "\"kubeletVersion\":\"v1.27.5\"");
    }

    @Test
    void nodesOfAnotherInstaller() {
        running(c -> c.etcd(Etcd.stacked()).endpoint(Endpoint.existing(m1.address(), 6443)));
        for (var host : List.of(fleet.host("m1"), fleet.host("w1"))) {
            List.of("/var/lib/kha", "/etc/kubernetes/kha-init.yaml", "/etc/kubernetes/kha-join.yaml")
                    .forEach(host::delete);
            host.write(
                    "/etc/systemd/system/kubelet.service.d/99-own.conf",
                    "[Service]\nExecStart=\nExecStart=/usr/bin/kubelet $KUBELET_ARGS\n");
            Stream.of("/etc/kubernetes/admin.conf", "/etc/kubernetes/kubelet.conf")
                    .filter(path -> host.file(path).exists())
                    .forEach(path -> host.write(path, host.text(path).replace("10.0.0.1:", "127.0.0.1:")));
        }
        patch(
                "/api/v1/namespaces/kube-system/configmaps/kube-proxy",
                "{data: {kubeconfig.conf: \"clusters: [{cluster: {server: 'https://127.0.0.1:6443'}}]\"}}");
        fleet.host("w1").write("/etc/kubernetes/manifests/nginx-proxy.yml", "kind: Pod\n");
        var programs = cluster.programs();
        cluster = kha.adopt(m1);
        assertEquals(Endpoint.existing("127.0.0.1", 6443), cluster.endpoint());
        problems("adoption", kha.plan(cluster));
        given(_ -> {});
        problems("upgrade", planWith(c -> c.kubernetes("1.36.3").programs(programs)));
        problems("settings of kubelets", planWith(c -> c.kubeadm(k -> k.kubelet(Map.of("maxPods", 60)))));
        fleet.host("m2").install("curl", "1.0-1");
        problems("a new worker", planWith(c -> c.workers(w1, m2).programs(programs)));
        problems("a worker leaves", planWith(c -> c.workers(List.of()).leaving(List.of(w1))));
        problems("a worker is reset", kha.planHostReset(cluster, "w1"));
    }

    @Test
    void importedEdits() {
        running(_ -> {});
        var scheduler = HandEdit.manifest("kube-scheduler");
        cluster.masters().stream()
                .map(master -> fleet.host(master.name()))
                .forEach(it -> it.write(
                        scheduler, it.text(scheduler).replaceFirst("(?m)^( *- )kube-scheduler$", "$0\n$1--v=4")));
        cluster.hosts().stream()
                .map(node -> fleet.host(node.name()))
                .forEach(it -> it.write(HandEdit.CONFIG, it.text(HandEdit.CONFIG) + "maxPods: 77\n"));
        change(
                "the edits in the definition",
                c -> c.kubeadm(kha.adoptEdits(cluster).kubeadm()));
    }

    @Test
    void timerAndRotation() {
        running(_ -> {});
        change("a timer", c -> c.maintenance(m -> m.snapshots(SnapshotTimer.every(Duration.ofHours(1)))));
        refusal(
                "trust-both/allowed",
                kha.planRotation(cluster.with(c -> c.workers(w1, m2)), Rotation.TRUST_BOTH, Rotation.Key.CLUSTER_CA));
        refusal("issue-new/allowed", kha.planRotation(cluster, Rotation.ISSUE_NEW, Rotation.Key.CLUSTER_CA));
        kha.apply(rotation(Rotation.TRUST_BOTH)).orThrow();
        refusal("distrust-old/allowed", rotation(Rotation.DISTRUST_OLD));
        refusal("trust-both/proven", withAnotherAuthority(Rotation.TRUST_BOTH));
        problems("an ordinary plan meanwhile", kha.plan(cluster));
        problems(
                "an upgrade and a new worker meanwhile",
                planWith(c -> c.kubernetes("1.36.3").workers(w1, m2)));
        problems("a reset meanwhile", kha.planHostReset(cluster, "w1"));
        kha.apply(rotation(Rotation.ISSUE_NEW)).orThrow();
        refusal("issue-new/proven", withAnotherAuthority(Rotation.ISSUE_NEW));
        var last = rotation(Rotation.DISTRUST_OLD);
        record("the last stage", last);
        interrupt(last, "/var/lib/kha/rotation-timer");
        refusal("distrust-old/proven", withAnotherAuthority(Rotation.DISTRUST_OLD));
    }

    @Test
    void joinDuringRotation() {
        running(_ -> {});
        kha.apply(rotation(Rotation.TRUST_BOTH)).orThrow();
        record("two more masters", planWith(c -> c.masters(m1, m2, m3)));
    }

    private Plan rotation(Rotation stage) {
        return kha.planRotation(cluster, stage, Rotation.Key.CLUSTER_CA);
    }

    /** Plans a stage again while the worker's file has not come through it. */
    private Plan withAnotherAuthority(Rotation stage) {
        var path = "/etc/kubernetes/pki/ca.crt";
        var worker = fleet.host("w1");
        var own = worker.text(path);
        worker.write(path, own + OutsideEtcd.CA.certificate());
        var plan = rotation(stage);
        worker.write(path, own);
        return plan;
    }
}
