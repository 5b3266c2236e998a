package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Backup;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Definition;
import io.kha.Drill;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.Host;
import io.kha.Hosts;
import io.kha.InvalidClusterException;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Kubeadm;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.PlannedStep;
import io.kha.Programs;
import io.kha.Rotation;
import io.kha.Secret;
import io.kha.fixtures.TakesTurns;
import io.kha.testing.Fault;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import io.kha.transport.Op;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clusters with kubeadm's own etcd, and their adoption, on simulated hosts. */
class AdoptedClusterTest {
    private static final String MAPS = "/api/v1/namespaces/kube-system/configmaps/";
    private static final String APISERVER = "/etc/kubernetes/manifests/kube-apiserver.yaml";

    private final List<Host> hosts = Hosts.range("10.0.0.1", 5);
    private final Cluster cluster = Cluster.of(
            "prod",
            c -> c.kubernetes("1.35.6")
                    .pki(Yearly::certificates)
                    .masters(hosts.subList(0, 3))
                    .workers(hosts.get(4))
                    .etcd(Etcd.stacked().extraArgs(Map.of("election-timeout", "2500")))
                    .endpoint(Endpoint.vip("10.0.0.80"))
                    .network(Cni.flannel("10.244.0.0/16"))
                    .kubeadm(k -> k.kubelet(Map.of("maxPods", 50))
                            .extraArgs(Kubeadm.Component.APISERVER, Map.of("shutdown-delay-duration", "9s")))
                    .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s"))));
    private final SimulatedFleet fleet = SimulatedFleet.of(cluster.with(c -> c.workers(hosts.subList(3, 5))));
    private final Kha kha = Kha.over(fleet, o -> o.executor(Runnable::run));

    @AfterEach
    void close() {
        kha.close();
    }

    private SimulatedHost host(int index) {
        return fleet.host(hosts.get(index).name());
    }

    /** Builds a cluster, and takes away what shows that kha did. */
    private void byHand(Cluster made) {
        Built.buildWithoutDefaults(kha, fleet, made);
        fleet.hosts()
                .forEach(host -> List.of(
                                "/var/lib/kha", "/etc/kubernetes/kha-init.yaml", "/etc/kubernetes/kha-join.yaml")
                        .forEach(host::delete));
        patch(
                "/apis/apps/v1/namespaces/kube-system/daemonsets/kube-proxy",
                "{spec: {template: {metadata: {annotations: null}}}}");
    }

    private void patch(String path, String body) {
        assertTrue(
                fleet.ask("PATCH", path, "application/merge-patch+json", body).found());
    }

    private static void says(Object said, String... words) {
        Stream.of(words).forEach(word -> assertTrue(said.toString().contains(word), said::toString));
    }

    private String refusal(int index) {
        return assertThrows(KhaException.class, () -> kha.adopt(hosts.get(index)))
                .getMessage();
    }

    private static List<String> ids(Plan plan) {
        return plan.steps().stream().map(PlannedStep::id).distinct().toList();
    }

    @Test
    void theFirstPlanOnlyTakesNotesAndGoesOnAfterAFailure() {
        byHand(cluster);
        var found = kha.adopt(hosts.get(1));
        assertEquals(cluster.hosts(), found.hosts());
        assertEquals(cluster.kubeadm(), found.kubeadm());
        assertEquals(cluster.etcd(), found.etcd());
        assertEquals(found, Definition.parse(Definition.toYaml(found)));
        var plan = kha.plan(found);
        assertEquals(List.of(), plan.problems());
        assertEquals(
                List.of(
                        "adopt/kube-proxy",
                        "settings/stored",
                        "adopt/node",
                        "host/identity",
                        "stacked/identity",
                        "timer/set"),
                ids(plan));
        fleet.failAt(
                point -> point.op() instanceof Op.WriteFile file && file.path().equals("/var/lib/kha/control-plane"),
                Fault.exit(1, "no room"));
        assertInstanceOf(Outcome.Failed.class, kha.apply(confirmed(plan)));
        kha.apply(confirmed(Plan.read(found, plan.toJson()))).orThrow();
        Converged.check(kha, found);
        assertEquals(4, kha.plan(found).executions());
        patch(MAPS + "kube-proxy", "{data: {more: x}}");
        says(kha.plan(found).diff(), "restart kube-proxy");
    }

    @Test
    void aDefinitionThatDiffersAdoptsNothing() {
        byHand(cluster);
        var found = kha.adopt(hosts.get(0));
        says(
                kha.plan(cluster.with(c -> c.dnsDomain("other.local").kubeadm(Kubeadm.defaults())))
                        .errors(),
                "as kha's VIP",
                "dnsDomain is cluster.local",
                "kubeadm.kubelet.maxPods differs");
        says(
                kha.plan(found.with(c -> c.masters(hosts.get(0)).workers(hosts.get(1))))
                        .errors(),
                "the cluster's masters are",
                "has no worker");
        host(4).write("/etc/kubernetes/pki/ca.crt", host(0).text("/etc/kubernetes/pki/etcd/ca.crt"));
        says(kha.plan(found).errors(), "a different CA");
    }

    @Test
    void whatTheDefinitionLacksIsNamedWithoutItsValue() {
        byHand(cluster);
        host(1).write(
                        APISERVER,
                        host(1).text(APISERVER)
                                .replace(
                                        "- kube-apiserver\n",
                                        "- kube-apiserver\n        - --oidc-client-id=hidden\n        - --authorization-mode=hidden\n"));
        host(4).write("/var/lib/kubelet/kubeadm-flags.env", "KUBELET_KUBEADM_ARGS=\"--node-labels=hidden\"\n");
        host(4).write(
                        "/var/lib/kubelet/config.yaml",
                        host(4).text("/var/lib/kubelet/config.yaml") + "providerID: hidden\n");
        var found = kha.adopt(hosts.get(0));
        says(found.warnings(), "--authorization-mode, --oidc-client-id", "node-labels", "providerID");
        assertFalse(found.warnings().toString().contains("hidden"));
        assertEquals(
                found.warnings().toString(),
                kha.plan(Definition.parse(Definition.toYaml(found))).problems().toString());

        host(1).write(APISERVER, host(1).text(APISERVER).replace("oidc-client-id", "encryption-provider-config"));
        fleet.crash(host(2));
        says(refusal(0), "Secrets unreadable", hosts.get(2).name());
        says(refusal(4), "name a master");
        patch(MAPS + "kubeadm-config", "{data: {ClusterConfiguration: ''}}");
        says(refusal(0), "has no ClusterConfiguration");
    }

    @Test
    @TakesTurns
    void aStackedEtcdIsKept() {
        Converged.to(kha, cluster.with(c -> c.masters(hosts.get(0))));
        Converged.to(kha, cluster);
        fleet.advance(Duration.ofDays(340));
        says(ids(Converged.to(kha, cluster)), "kubeadm/renewed");
        var newer = cluster.with(c -> c.kubernetes("1.36.3"));
        Converged.to(kha, newer);
        kha.run(kha.drill(newer, d -> d.parts(Drill.ETCD))).orThrow();
        fleet.crash(host(0));
        fleet.advance(Duration.ofMinutes(2));
        Converged.to(kha, newer.with(c -> c.masters(hosts.subList(1, 4)).leaving(hosts.subList(0, 1))));
        Converged.to(kha, newer.with(c -> c.masters(hosts.get(3)).leaving(hosts.subList(1, 3))));
    }

    @Test
    void twoMastersAreAdoptedAndUpgraded() {
        var two = cluster.with(c -> c.masters(hosts.subList(0, 2)));
        byHand(two);
        var found = kha.adopt(hosts.getFirst());
        says(Converged.to(kha, found).problems(), "two members");
        Converged.to(kha, found.with(c -> c.kubernetes("1.36.3").programs(two.programs())));
    }

    @Tag("slow")
    @Test
    @TakesTurns
    void aStackedEtcdGetsAnotherAuthority() {
        Converged.to(kha, cluster);
        says(
                kha.planRotation(
                                cluster.with(c -> c.masters(hosts.getFirst())),
                                Rotation.TRUST_BOTH,
                                Rotation.Key.ETCD_CA)
                        .errors(),
                "count for the quorum");
        Converged.rotated(kha, fleet, cluster);
    }

    @Tag("slow")
    @Test
    @TakesTurns
    void aStackedEtcdIsRestoredOnTheMastersThatAreLeft(@TempDir Path folder) {
        Converged.to(kha, cluster);
        var backup = Backup.at(folder.resolve("backup"));
        kha.backup(cluster, backup);
        var later = MAPS + "later";
        for (var lost : List.of(false, true)) {
            assertEquals(
                    201,
                    fleet.ask(
                                    "POST",
                                    MAPS.replaceFirst("/$", ""),
                                    "application/json",
                                    "{\"apiVersion\": \"v1\", \"kind\": \"ConfigMap\", \"metadata\": {\"name\": \"later\"}}")
                            .status());
            var wanted = lost ? cluster.with(c -> c.masters(hosts.get(3), hosts.get(1), hosts.get(2))) : cluster;
            if (lost) {
                fleet.crash(host(0));
                List.of(host(1), host(2)).forEach(host -> {
                    host.stop("kubelet.service");
                    host.delete("/var/lib/etcd/member");
                });
            }
            Converged.stumbling(kha, fleet, kha.planRestore(wanted, backup), () -> {});
            assertEquals(404, fleet.ask("GET", later, "", "").status());
            Converged.check(kha, wanted);
        }
    }

    @Tag("slow")
    @Test
    @TakesTurns
    void aStackedEtcdIsRestoredOntoBareHostsWithItsSecretsEncrypted(@TempDir Path folder) {
        Converged.to(kha, cluster);
        var backup = Backup.at(folder.resolve("backup"));
        kha.backup(cluster, backup);
        var manifest = "/etc/kubernetes/manifests/etcd.yaml";
        host(1).write(manifest, host(1).text(manifest).replace(" path: /var/lib/etcd", " path: /var/lib/restored"));
        host(2).delete(manifest);
        var inPlace = kha.planRestore(cluster, backup);
        says(inPlace.errors(), "data is in /var/lib/restored");
        says(inPlace.destroys(), "lacks etcd's static pod");
        kha.apply(kha.planReset(cluster)).orThrow();
        var encrypted = cluster.with(c -> c.kubeadm(k -> k.encryptionKeys(Secret.of("A".repeat(43) + "="))));
        var plan = kha.planRestore(encrypted, backup);
        says(ids(plan), "encryption/rewritten");
        Converged.stumbling(kha, fleet, plan, () -> {});
        Converged.check(kha, encrypted);
    }

    @Test
    void onlyARestoreChangesTheKindOfEtcd(@TempDir Path folder) {
        var stacked = cluster.with(c -> c.masters(hosts.getFirst()));
        var external = stacked.with(c -> c.etcd(Etcd.external()));
        Converged.to(kha, stacked);
        says(kha.plan(external).errors(), "etcd is stacked");
        says(
                kha.plan(stacked.with(c -> c.etcd(Etcd.stacked().dataDir("/srv/etcd"))))
                        .errors(),
                "changes the data-dir of a stacked etcd");
        says(
                assertThrows(
                        InvalidClusterException.class,
                        () -> stacked.with(
                                c -> c.kubernetes("1.21.1").etcd(Etcd.stacked().peerPort(2390)))),
                "only dataDir",
                "1.22");
        var backup = Backup.at(folder.resolve("backup"));
        kha.backup(stacked, backup);
        kha.apply(kha.planReset(stacked)).orThrow();
        kha.apply(kha.planRestore(external, backup)).orThrow();
        says(kha.plan(stacked).errors(), "etcd is external");
    }
}
