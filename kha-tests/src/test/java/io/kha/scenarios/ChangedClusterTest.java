package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Absent;
import io.kha.Backup;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Endpoint;
import io.kha.Host;
import io.kha.Hosts;
import io.kha.Kha;
import io.kha.Kubeadm;
import io.kha.Kubeadm.Component;
import io.kha.Plan;
import io.kha.PlannedStep;
import io.kha.Programs;
import io.kha.Rotation;
import io.kha.Secret;
import io.kha.fixtures.SlowAfterFirstCase;
import io.kha.fixtures.TakesTurns;
import io.kha.step.Fleet;
import io.kha.testing.SimulatedFleet;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Settings and keys of a running cluster, on simulated hosts with the whole recipe. */
class ChangedClusterTest {
    private static final Secret OLD = Secret.of("A".repeat(43) + "=");
    private static final Secret NEXT = Secret.of("Q".repeat(43) + "=\r\n");
    private static final String POLICY = "{apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: Metadata}]}";

    private final List<Host> masters = Hosts.range("10.0.0.1", 5);
    private Cluster cluster = Cluster.of(
            "prod",
            c -> c.kubernetes("1.35.6")
                    .masters(masters.subList(0, 3))
                    .workers("10.0.0.11")
                    .endpoint(Endpoint.vip("10.0.0.80"))
                    .network(Cni.flannel("10.244.0.0/16"))
                    .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s"))));
    private SimulatedFleet fleet =
            Built.fleet(cluster, cluster.with(c -> c.masters(masters)).hosts());
    private Kha kha = Built.kha(fleet);

    @AfterEach
    void close() {
        kha.close();
    }

    private void layout(String layout) {
        kha.close();
        cluster = InitLayout.inCase(layout, cluster);
        fleet = Built.fleet(cluster, cluster.with(c -> c.masters(masters)).hosts());
        kha = Built.kha(fleet);
    }

    private Cluster with(UnaryOperator<Kubeadm> change) {
        return cluster.with(c -> c.kubeadm(change));
    }

    /** The steps on hosts that a definition takes. */
    private List<String> steps(Cluster wanted) {
        return Converged.to(kha, wanted).steps().stream()
                .filter(step -> !step.host().equals(Fleet.API.name()))
                .map(PlannedStep::id)
                .distinct()
                .toList();
    }

    private static void refuses(Plan plan, String words) {
        assertTrue(plan.errors().toString().contains(words), plan::diff);
    }

    @SlowAfterFirstCase
    @ParameterizedTest
    @ValueSource(strings = {"init", "external"})
    @TakesTurns
    void eachSettingTakesItsOwnStepsThereAndBack(String layout) {
        layout(layout);
        Map.of(
                        with(k -> k.extraArgs(Component.SCHEDULER, Map.of("v", "it's 2"))),
                        List.of("settings/control-plane"),
                        with(k -> k.certSans("api.example.org")),
                        List.of("settings/control-plane"),
                        with(k -> k.extraVolumes(Component.APISERVER, List.of(new Kubeadm.Volume("/a", "/b", true)))),
                        List.of("settings/control-plane"),
                        with(k -> k.kubelet(Map.of("maxPods", 50)).extraArgs(Component.KUBELET, Map.of("v", "2"))),
                        List.of("settings/kubelet"),
                        with(k -> k.kubeProxy(Map.of("mode", "nftables"))),
                        List.of("settings/addons"),
                        cluster.with(c -> c.images(i -> i.repository("mirror.example.org/k8s"))),
                        List.of("settings/control-plane", "settings/addons"))
                .forEach((changed, steps) -> {
                    assertEquals(steps, steps(changed));
                    assertEquals(steps, steps(cluster));
                });
    }

    @Tag("slow")
    @Test
    @TakesTurns
    void theEndpointMovesThroughInterruptions() {
        var moved = cluster.with(c -> c.endpoint(Endpoint.vip("10.0.0.81")));
        Converged.stumbling(kha, fleet, kha.plan(moved), () -> {
            var served = fleet.host(masters.getFirst().name())
                    .text("/etc/kha/keepalived.conf")
                    .contains("10.0.0.80");
            cluster.hosts()
                    .forEach(host -> assertTrue(served
                            || !fleet.host(host.name())
                                    .text("/etc/kubernetes/kubelet.conf")
                                    .contains("10.0.0.80")));
        });
        Converged.check(kha, moved);
        Converged.to(kha, cluster.with(c -> c.endpoint(Endpoint.vip("10.0.0.81").port(9443))));
    }

    @SlowAfterFirstCase
    @ParameterizedTest
    @ValueSource(strings = {"init", "external"})
    @TakesTurns
    void laterAndAbsentHostsGetTheSettings(String layout) {
        layout(layout);
        var changed =
                with(k -> k.kubelet(Map.of("maxPods", 50)).auditPolicy(POLICY).encryptionKeys(OLD));
        var worker = fleet.host("ip-10-0-0-11");
        fleet.cut(worker);
        kha.apply(kha.plan(changed, Absent.hosts(worker.name()))).orThrow();
        fleet.heal(worker);
        assertEquals(List.of("settings/kubelet"), steps(changed));
        assertTrue(steps(changed.with(c -> c.masters(masters))).contains("settings/noted"));
    }

    @Test
    @TakesTurns
    void withoutTheFounderTheConfigMapsTell() {
        // A real kubeadm stores this default too.
        var path = "/api/v1/namespaces/kube-system/configmaps/kubeadm-config";
        var field = "\\nkubernetesVersion:";
        var stored =
                fleet.ask("GET", path, "", "").body().replace(field, "\\ncertificatesDir: /etc/kubernetes/pki" + field);
        var patched = fleet.ask("PATCH", path, "application/merge-patch+json", stored);
        assertTrue(patched.body().contains("certificatesDir"), patched::body);
        Built.withoutInitCopies(fleet);
        fleet.host(masters.getFirst().name()).delete("/etc/kubernetes/kha-init.yaml");
        assertEquals(List.of(), steps(cluster));
        refuses(kha.plan(cluster.with(c -> c.dnsDomain("other.local"))), "dnsDomain");
        assertEquals(
                List.of("settings/recovered", "settings/files", "settings/control-plane"),
                steps(with(k -> k.auditPolicy(POLICY))));
    }

    @Tag("slow")
    @SlowAfterFirstCase
    @ParameterizedTest
    @ValueSource(strings = {"init", "external"})
    @TakesTurns
    void noApiserverEncryptsWithAKeyThatAnotherLacks(String layout) {
        layout(layout);
        for (var keys : List.of(List.of(OLD), List.of(NEXT, OLD), List.of(NEXT))) {
            var wanted = with(k -> k.encryptionKeys(keys.toArray(Secret[]::new)));
            var plan = kha.plan(wanted);
            assertTrue(
                    plan.diff().contains("rewrite-secrets") && !plan.toJson().contains(OLD.revealText()), plan::diff);
            Converged.stumbling(kha, fleet, plan, () -> {
                var files = cluster.masters().stream()
                        .map(master -> fleet.host(master.name()).text("/etc/kubernetes/pki/kha-encryption.yaml"))
                        .toList();
                files.stream()
                        .flatMap(file -> file.lines()
                                .filter(line -> line.startsWith("  - "))
                                .limit(1))
                        .filter(first -> !first.contains("identity"))
                        .forEach(first -> assertTrue(files.stream().allMatch(file -> file.contains(first))));
            });
            Converged.check(kha, wanted);
        }
        refuses(kha.plan(with(k -> k.encryptionKeys(OLD))), "apiservers still encrypt");
        refuses(kha.plan(cluster), "but the definition has none");
    }

    @Test
    void settingsWaitForAllMastersAndForAnUpgrade() {
        var changed = with(k -> k.certSans("api.example.org"));
        refuses(
                kha.plan(with(k -> k.kubelet(Map.of("clusterDomain", "other.local")))),
                "cannot change in a running cluster: clusterDomain");
        refuses(kha.plan(changed.with(c -> c.kubernetes("1.36.3"))), "one after the other");
        fleet.crash(fleet.host(masters.get(2).name()));
        Converged.postponed(kha.plan(changed, Absent.hosts(masters.get(2).name())), "needs all masters");
    }

    @Tag("slow")
    @SlowAfterFirstCase
    @ParameterizedTest
    @ValueSource(strings = {"init", "external"})
    @TakesTurns
    void aRotationGoesOnAfterInterruptions(String layout) {
        layout(layout);
        var defined = with(k -> k.kubectlUsers("root"));
        Converged.to(kha, defined);
        Converged.rotated(kha, fleet, defined);
    }

    @Test
    @TakesTurns
    void stagesComeInTurnAndOnAllHosts() {
        refuses(kha.planRotation(cluster, Rotation.ISSUE_NEW), "no rotation is under way");
        kha.apply(kha.planRotation(cluster, Rotation.TRUST_BOTH, Rotation.Key.CLUSTER_CA, Rotation.Key.ETCD_CA))
                .orThrow();
        assertTrue(kha.planRotation(cluster, Rotation.TRUST_BOTH, Rotation.Key.CLUSTER_CA)
                .isEmpty());
        refuses(kha.planRotation(cluster, Rotation.DISTRUST_OLD), "Rotation.ISSUE_NEW");
        refuses(kha.planRotation(cluster, Rotation.ISSUE_NEW, Rotation.Key.ETCD_CA), "you named [ETCD_CA]");
        refuses(kha.planRotation(cluster.with(c -> c.masters(masters)), Rotation.ISSUE_NEW), "not part of the cluster");
        refuses(kha.planRotation(cluster.with(c -> c.workers(List.of())), Rotation.ISSUE_NEW), "would lose the API");
        var worker = fleet.host("ip-10-0-0-11");
        fleet.cut(worker);
        refuses(kha.planRotation(cluster, Rotation.ISSUE_NEW), worker.name());
        fleet.heal(worker);
        var path = "/var/lib/kubelet/pki/kubelet-client-current.pem";
        var old = worker.text(path);
        kha.apply(kha.planRotation(cluster, Rotation.ISSUE_NEW)).orThrow();
        worker.write(path, old);
        refuses(kha.planRotation(cluster, Rotation.DISTRUST_OLD), path);
        worker.delete("/var/lib/kha/rotation-nodes");
        kha.apply(kha.planRotation(cluster, Rotation.ISSUE_NEW)).orThrow();
        fleet.crash(fleet.host(masters.getFirst().name()));
        var rest = cluster.with(c -> c.masters(masters.subList(1, 4)).leaving(masters.subList(0, 1)));
        kha.apply(kha.plan(rest)).orThrow();
        kha.apply(kha.planRotation(rest, Rotation.DISTRUST_OLD)).orThrow();
        Converged.check(kha, rest);
    }

    @Tag("slow")
    @Test
    @TakesTurns
    void aRestoreKeepsLaterSettingsAndNeedsTheKeysOfItsTime(@TempDir Path folder) {
        var backup = Backup.at(folder.resolve("backup"));
        var encrypted = with(k -> k.encryptionKeys(OLD));
        Converged.to(kha, encrypted);
        kha.backup(encrypted, backup);
        var later = with(k -> k.encryptionKeys(NEXT, OLD).auditPolicy(POLICY));
        Converged.to(kha, later);
        refuses(
                kha.planRestore(later.with(c -> c.kubeadm(k -> k.encryptionKeys(NEXT))), backup),
                "keys that the definition lacks");
        kha.apply(kha.planRestore(later, backup)).orThrow();
        assertTrue(fleet.ask("GET", "/api/v1/namespaces/kube-system/configmaps/kubeadm-config", "", "")
                .body()
                .contains("audit-policy-file"));
        assertTrue(kha.plan(later).isEmpty());
    }

    @Test
    @TakesTurns
    void kubeadmConfigGetsALaterDefaultOnlyTogetherWithTheApiserver() {
        var manifest = "/etc/kubernetes/manifests/kube-apiserver.yaml";
        var delay = "shutdown-delay-duration";
        cluster.masters().stream().map(master -> fleet.host(master.name())).forEach(master -> {
            assertTrue(master.text(manifest).contains(delay));
            master.write(manifest, master.text(manifest).replaceFirst(".*" + delay + ".*\n", ""));
        });
        for (var component : List.of(Component.SCHEDULER, Component.APISERVER)) {
            Converged.to(kha, with(k -> k.extraArgs(component, Map.of("v", "2"))));
            assertEquals(
                    component == Component.APISERVER,
                    fleet.ask("GET", "/api/v1/namespaces/kube-system/configmaps/kubeadm-config", "", "")
                            .body()
                            .contains(delay));
        }
    }

    @Test
    void thePlanOfOneFlagHasNothingElse() {
        var plan = kha.plan(with(k -> k.extraArgs(Component.SCHEDULER, Map.of("v", "2"))));
        assertEquals("prod: 4 changes on 3 hosts and the API", plan.toString());
        assertEquals(
                List.of("settings/control-plane", "control-plane/ready"),
                plan.steps().stream().map(step -> step.id()).distinct().toList());
        assertTrue(
                plan.diff().contains("restart kube-scheduler with")
                        && plan.diff().contains("+ --v=2"),
                plan::diff);
        kha.apply(plan).orThrow();
        var again = kha.plan(with(k -> k.extraArgs(Component.SCHEDULER, Map.of("v", "3"))))
                .diff();
        assertTrue(again.matches("(?s).*---v=2\\s+\\+--v=3.*"), again);
    }
}
