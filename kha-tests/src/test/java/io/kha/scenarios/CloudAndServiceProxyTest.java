package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Absent;
import io.kha.CloudProvider;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Definition;
import io.kha.Endpoint;
import io.kha.Kubeadm;
import io.kha.Outcome;
import io.kha.Rotation;
import io.kha.ServiceProxy;
import io.kha.fixtures.SlowAfterFirstCase;
import io.kha.fixtures.TakesTurns;
import io.kha.testing.SimulatedFleet;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulated clusters without kube-proxy and with a cloud provider. One cluster has both, so that few are built. */
class CloudAndServiceProxyTest extends WithSnapshots {
    private static final String PROXY = "/apis/apps/v1/namespaces/kube-system/daemonsets/kube-proxy";
    private static final String MAPS = "/api/v1/namespaces/kube-system/configmaps/";
    private static final Cni CILIUM =
            Cni.manifest("10.244.0.0/16", daemonSet("cilium", "{endpointHost}:{endpointPort} {podSubnet}"));
    private static final String CONTROLLER = daemonSet("cloud-controller-manager", "");

    private static String daemonSet(String name, String argument) {
        return """
                apiVersion: apps/v1
                kind: DaemonSet
                metadata: {name: NAME, namespace: kube-system}
                spec:
                  selector: {matchLabels: {app: NAME}}
                  template:
                    metadata: {labels: {app: NAME}}
                    spec:
                      tolerations: [{operator: Exists}]
                      containers: [{name: NAME, image: "registry.example.org/NAME:1", args: ["ARGUMENT"]}]
                """.replace("NAME", name).replace("ARGUMENT", argument);
    }

    private CloudProvider cloud() {
        var cloud = CloudProvider.external();
        for (var host : cluster.hosts()) {
            cloud = cloud.providerId(host.name(), "sim://" + host.address());
        }
        return cloud;
    }

    private void defineBoth() {
        cluster = cluster.with(
                c -> c.network(CILIUM).serviceProxy(ServiceProxy.none()).cloudProvider(cloud().controller(CONTROLLER)));
    }

    private void become(Cluster wanted) {
        Converged.to(kha, wanted);
        cluster = wanted;
    }

    private String get(String path) {
        return fleet.ask("GET", path, "", "").body();
    }

    private String node(int index) {
        return get("/api/v1/nodes/" + hosts.get(index).name());
    }

    private void hasNoKubeProxy() {
        assertFalse(fleet.ask("GET", PROXY, "", "").found());
        assertFalse(fleet.ask("GET", MAPS + "kube-proxy", "", "").found());
        fleet.hosts()
                .forEach(host -> assertFalse(host.unit("kube-proxy.service").exists()));
    }

    private Cluster withAnotherWorker() {
        var cloud =
                cluster.cloudProvider().orElseThrow().providerId(hosts.get(4).name(), "sim://new");
        return cluster.with(c -> c.workers(hosts.subList(4, 6)).cloudProvider(cloud));
    }

    @Test
    void aFirstPlanSaysThatThereIsNoKubeProxy() {
        start(SimulatedFleet.of(hosts));
        assertFalse(kha.plan(cluster).highlights().toString().contains("without kube-proxy"));
        defineBoth();
        says("without kube-proxy", kha.plan(cluster).highlights().toString());
    }

    @SlowAfterFirstCase
    @ParameterizedTest
    @ValueSource(strings = {"stacked", "binaries"})
    @TakesTurns
    void bothOutlastAJoinARotationAndARestore(String layout) {
        defineBoth();
        build(layout);
        var built = cluster;
        says("10.0.0.80:8443 10.244.0.0/16", get("/apis/apps/v1/namespaces/kube-system/daemonsets/cilium"));
        become(withAnotherWorker());
        says("sim://new", node(4));
        apply(kha.planRotation(cluster, Rotation.TRUST_BOTH, Rotation.Key.CLUSTER_CA));
        hasNoKubeProxy();
        kha.close();

        cluster = built;
        start(Built.fleet(cluster, hosts));
        var backup = newFile();
        kha.backup(cluster, backup);
        kha.close();
        start(SimulatedFleet.of(hosts));
        apply(kha.planRestore(cluster, backup));
        Converged.check(kha, cluster);
        hasNoKubeProxy();
    }

    @Tag("slow")
    @Test
    @TakesTurns
    void bothOutlastABringUpThatStumblesUpgradesAndSettings() {
        cluster = cluster.with(c -> c.kubernetes("1.30.5"));
        defineBoth();
        start(SimulatedFleet.of(hosts));
        Converged.stumbling(kha, fleet, kha.plan(cluster), () -> {});
        for (var version : List.of(
                "1.31.2", "1.32.3")) { // the last kubeadm that writes add-ons, and the first that can be told not to
            cluster = cluster.with(c -> c.kubernetes(version));
            apply(kha.plan(cluster));
            hasNoKubeProxy();
        }
        cluster = cluster.with(c -> c.endpoint(Endpoint.vip("10.0.0.81"))
                .kubeadm(k -> k.extraArgs(Kubeadm.Component.KUBELET, Map.of("v", "1"))));
        Converged.stumbling(kha, fleet, kha.plan(cluster), () -> {});
        assertTrue(kha.plan(cluster).isUpToDate() && kha.verify(cluster).healthy());
        says("10.0.0.81:8443", get("/apis/apps/v1/namespaces/kube-system/daemonsets/cilium"));
        says("--provider-id=sim://10.0.0.6", host(5).text("/var/lib/kubelet/kubeadm-flags.env"));
        assertFalse(fleet.log().toString().contains("kube-proxy/absent"), "nothing has brought it back");
        hasNoKubeProxy();
    }

    @Test
    void theDefinitionFollowsOnlyWhenTheUserHasRemovedKubeProxyAndABackupDoesNotBringItBack() {
        cluster = cluster.with(c -> c.network(CILIUM));
        build("units");
        var backup = newFile();
        kha.backup(cluster, backup);
        var before = cluster;
        var without = before.with(c -> c.serviceProxy(ServiceProxy.none()));
        says(
                "`kubectl -n kube-system delete daemonset kube-proxy`",
                kha.plan(without).errors());
        fleet.ask("DELETE", PROXY, "", "");
        become(without);
        hasNoKubeProxy();
        says("kha does not install it in a running cluster", kha.plan(before).errors());

        apply(kha.planRestore(cluster, backup));
        hasNoKubeProxy();
        Converged.check(kha, cluster);
    }

    @Test
    void kubeProxyIsNotTakenWhileTheFounderIsAbsentOrGone() {
        cluster = cluster.with(c -> c.network(CILIUM).masters(hosts.subList(0, 3)));
        build("units");
        var without = cluster.with(c -> c.serviceProxy(ServiceProxy.none()));
        var founder = hosts.getFirst().name();
        fleet.crash(host(0));
        says(
                "kha does not remove it from a running cluster",
                kha.plan(without, Absent.hosts(founder)).errors());

        fleet.boot(host(0));
        Built.withoutInitCopies(fleet);
        host(0).delete("/etc/kubernetes/kha-init.yaml");
        for (var version : List.of("1.35.6", "1.36.3")) {
            says(
                    "kha does not remove it from a running cluster",
                    kha.plan(without.with(c -> c.kubernetes(version))).errors());
        }

        fleet.ask("DELETE", PROXY, "", "");
        fleet.crash(host(0));
        assertEquals(List.of(), kha.plan(without, Absent.hosts(founder)).errors());
    }

    @Test
    void aNetworkKeepsTheConfigMapThatItMounts() {
        cluster = cluster.with(c -> c.network(CILIUM));
        build("units");
        var router = daemonSet("kube-router", "") + "      volumes: [{name: login, configMap: {name: kube-proxy}}]\n";
        assertEquals(
                201,
                fleet.ask("POST", PROXY.replace("/kube-proxy", ""), "application/json", router)
                        .status());
        fleet.ask("DELETE", PROXY, "", "");
        become(cluster.with(c -> c.serviceProxy(ServiceProxy.none())));
        assertTrue(fleet.ask("GET", MAPS + "kube-proxy", "", "").found());
    }

    @Test
    void aKubeProxyThatHasComeBackIsFoundAndDeleted() {
        defineBoth();
        build("units");
        assertEquals(
                201,
                fleet.ask("POST", PROXY.replace("/kube-proxy", ""), "application/json", daemonSet("kube-proxy", ""))
                        .status());
        says(
                "the cluster runs kube-proxy, but the definition has none",
                kha.verify(cluster).findings());
        become(cluster);
        hasNoKubeProxy();
    }

    @Test
    void withoutAControllerNothingIsWaitedForAndWithABrokenOneTheFailureSaysSo() {
        cluster = cluster.with(c -> c.cloudProvider(cloud()));
        start(SimulatedFleet.of(hosts));
        apply(kha.plan(cluster));
        assertTrue(kha.plan(cluster).isUpToDate());
        var findings = kha.verify(cluster).findings();
        says("install the cloud controller manager", findings);
        assertTrue(findings.stream().allMatch(finding -> finding.check().equals("cloud/nodes")), findings::toString);
        var warnings = kha.planHostReset(cluster, "ip-10-0-0-6").problems().toString();
        assertFalse(warnings.contains("kubectl taint"), warnings);

        var intolerant = CONTROLLER.replace("operator: Exists", "key: other");
        var failed = assertInstanceOf(
                Outcome.Failed.class,
                kha.apply(kha.plan(cluster.with(c -> c.cloudProvider(cloud().controller(intolerant))))));
        says("ip-10-0-0-6: no cloud-controller-manager has initialized the node", failed);
        says("must tolerate that taint", failed);

        become(cluster.with(c -> c.cloudProvider(cloud().controller(CONTROLLER))));
        says("a host that joins by a command would lack", refusal(() -> kha.joinCommand(cluster, Duration.ofHours(1))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"units", "binaries"})
    @TakesTurns
    void nodesKeepTheirCloudAndTheirIds(String layout) {
        define(layout);
        var plain = cluster;
        defineBoth();
        build(layout);
        var otherId = cluster.with(c -> c.cloudProvider(cloud().providerId("ip-10-0-0-6", "sim://other")));
        says("providerId (sim://10.0.0.6 -> sim://other)", kha.plan(otherId).errors());
        says(
                "the node has the provider id sim://10.0.0.6, but the definition has sim://other",
                kha.verify(otherId).findings());
        says(
                "cloudProvider (external -> none)",
                kha.plan(plain.with(c -> c.network(CILIUM).serviceProxy(ServiceProxy.none())))
                        .errors());
        says(
                "serviceProxy",
                kha.plan(cluster.with(c -> c.serviceProxy(ServiceProxy.kubeProxy())))
                        .errors());
        kha.close();

        start(Built.fleet(plain, hosts));
        says(
                "cloudProvider (none -> external)",
                kha.plan(plain.with(c -> c.cloudProvider(cloud()))).errors());
    }

    @Test
    void adoptionReadsBoth() {
        defineBoth();
        build("stacked");
        fleet.hosts()
                .forEach(host -> List.of(
                                "/var/lib/kha", "/etc/kubernetes/kha-init.yaml", "/etc/kubernetes/kha-join.yaml")
                        .forEach(host::delete));
        var found = kha.adopt(hosts.getFirst());
        assertEquals(ServiceProxy.none(), found.serviceProxy());
        assertEquals(cloud(), found.cloudProvider().orElseThrow());
        assertEquals(Map.of(), found.kubeadm().extraArgs(Kubeadm.Component.KUBELET));
        assertEquals(found, Definition.parse(Definition.toYaml(found)));
        var plan = Converged.to(kha, found);
        assertFalse(plan.problems().toString().contains("flags of the kubelet"), plan.problems()::toString);
        assertFalse(plan.diff().contains("restart"), plan::diff);
    }

    @Test
    void before125AChangeOfSettingsNamesWhatKubeProxyLoses() {
        cluster = cluster.with(c -> c.kubernetes("1.24.3"));
        build("units");
        var changed = cluster.with(c -> c.kubeadm(k -> k.kubeProxy(Map.of("mode", "ipvs"))));
        assertFalse(kha.plan(changed).problems().toString().contains("reverts"));
        fleet.ask(
                "PATCH",
                PROXY,
                "application/merge-patch+json",
                "{spec: {template: {spec: {priorityClassName: mine}}}}");
        assertFalse(kha.plan(cluster).problems().toString().contains("reverts"));
        says(
                "kubeadm 1.24.3 rewrites the DaemonSet with the settings, and reverts your changes to priorityClassName",
                kha.plan(changed).problems());
        become(changed);
        assertFalse(get(PROXY).contains("mine"));
    }
}
