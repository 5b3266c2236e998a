package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Absent;
import io.kha.Addons;
import io.kha.Backup;
import io.kha.Chart;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Endpoint;
import io.kha.Kha;
import io.kha.Loss;
import io.kha.Manifests;
import io.kha.Plan;
import io.kha.PlannedStep;
import io.kha.Secret;
import io.kha.ServiceProxy;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.objects.Doc;
import io.kha.testing.SimulatedFleet;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Networks of manifests and charts: their order, the restart and the wait for their pods, and what replacing one loses. */
class GivenNetworksTest {
    private static final String PODS = "10.244.0.0/16";
    private static final String AGENT = "/apis/apps/v1/namespaces/kube-system/daemonsets/calico-node";
    private static final String SETTINGS = """
            {apiVersion: v1, kind: ConfigMap, metadata: {name: settings, namespace: kube-system},
              data: {api: "{endpointHost}", pods: "{podSubnet}", file: 10-calico.conflist}}
            """;
    private static final String DAEMON_SET = """
            {apiVersion: apps/v1, kind: DaemonSet, metadata: {name: calico-node, namespace: kube-system}, spec: {
              selector: {matchLabels: {app: agent}}, template: {metadata: {labels: {app: agent}}, spec: {hostNetwork: true,
                tolerations: [{operator: Exists}], volumes: [{name: cni, hostPath: {path: /etc/cni/net.d}}],
                containers: [{name: agent, image: "agent:1", envFrom: [{configMapRef: {name: settings}}], env: [{name: IP, value: autodetect}]}]}}}}
            """;
    private static final Cni LISTED =
            Cni.install(PODS, Manifests.of("settings", SETTINGS), Manifests.of("agent", DAEMON_SET));
    private static final Cni ONE = Cni.manifest(PODS, SETTINGS + "---\n" + DAEMON_SET);

    private SimulatedFleet fleet;
    private Kha kha;

    private static Cluster with(Cni network) {
        return Cluster.of(
                "prod",
                c -> c.kubernetes("1.34.3")
                        .masters("10.0.0.11")
                        .workers("10.0.0.21")
                        .endpoint(Endpoint.vip("10.0.0.10"))
                        .network(network));
    }

    private Cluster built(Cni network) {
        var cluster = with(network);
        fleet = Built.fleet(cluster);
        kha = Built.kha(fleet);
        fleet.advance(Duration.ofMinutes(1));
        return cluster;
    }

    @AfterEach
    void close() {
        kha.close();
    }

    private Doc get(String path) {
        return Doc.parse(fleet.ask("GET", path, "", "").body());
    }

    private static List<String> ids(Plan plan) {
        return plan.steps().stream().map(PlannedStep::id).toList();
    }

    private static List<String> networkLosses(Plan plan) {
        return plan.destroys().stream()
                .filter(loss -> loss.kind().equals(Loss.NETWORK))
                .map(Loss::toString)
                .toList();
    }

    private static void says(Object text, String words) {
        assertTrue(text.toString().contains(words), text::toString);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aMovedVipReachesTheAgents_beforeTheFormerOneGoes(boolean listed) {
        var cluster = built(listed ? LISTED : ONE);
        assertEquals(
                PODS, get("/api/v1/namespaces/kube-system/configmaps/settings").text("data", "pods"));
        says(get(AGENT), "can-reach=");
        var before = get(AGENT).at("spec", "template");

        var ids = ids(Converged.to(kha, cluster.with(c -> c.endpoint(Endpoint.vip("10.0.0.9")))));

        assertFalse(get(AGENT).at("spec", "template").equals(before), "the pods were replaced");
        assertTrue(
                ids.contains("network/restarted")
                        && ids.indexOf("network/restarted") < ids.indexOf("settings/former-vip"),
                ids::toString);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void verifyFindsADeletedAgent_andAnApplyBringsItBack(boolean listed) {
        var cluster = built(listed ? LISTED : ONE);
        fleet.ask("DELETE", AGENT, "", "");
        var report = kha.verify(cluster);
        assertFalse(report.healthy());
        says(report, "calico-node");
        Converged.to(kha, cluster);
        assertTrue(kha.verify(cluster).healthy());
    }

    @Test
    void anUpgradeWaitsForEachNodesAgent_beforeTheNodeTakesPods() {
        var plan = converged(built(ONE).with(c -> c.kubernetes("1.35.1")));
        var ops = plan.steps().stream()
                .filter(step -> step.id().equals("upgrade/kubelet"))
                .findFirst()
                .orElseThrow()
                .ops()
                .toString();
        assertTrue(ops.matches("(?s).*the CNI plugin's pod on .* is ready.*script uncordon.*"), ops);
    }

    private Plan converged(Cluster cluster) {
        return Converged.to(kha, cluster);
    }

    @Test
    @TakesTurns
    void cilium_isUpgradedOneMinorVersionAtATime_andOtherAddressesAreALoss() {
        built(Cni.cilium(PODS, "1.18.12"));
        says(kha.plan(with(Cni.cilium(PODS, "1.20.0"))).errors(), "apply the newest release of 1.19 first");
        says(
                kha.plan(with(Cni.cilium(PODS, "1.19.6")).with(c -> c.kubernetes("1.35.1")))
                        .problems(),
                "before the CNI plugin is upgraded");
        assertEquals(List.of(), networkLosses(converged(with(Cni.cilium(PODS, "1.19.6")))));
        var upgrade = kha.plan(with(Cni.cilium(PODS, "1.19.6")).with(c -> c.kubernetes("1.35.1")))
                .summary();
        assertFalse(upgrade.contains("Helm"), upgrade);

        var other = Cni.cilium(PODS, "1.19.6").chart(c -> c.values("ipam: {mode: kubernetes}"));
        says(networkLosses(kha.plan(with(other))), "ipam.mode changes");
        says(networkLosses(kha.plan(with(Cni.none(PODS)))), "pods lose their network");
        says(kha.plan(with(Cni.calico(PODS, "3.32.1"))).errors(), "the cluster runs the network cilium");
    }

    @Test
    void calico_getsItsKindsBeforeItsOperator_andVerifyKnowsWhatThatMakes() {
        var cluster = with(Cni.calico(PODS, "3.32.1"));
        fleet = SimulatedFleet.of(cluster.hosts());
        kha = Built.kha(fleet);
        assertEquals(
                List.of("chart/calico-crds", "chart/calico", "nodes/ready", "network/ready"),
                ids(converged(cluster)).stream()
                        .filter(id -> id.matches("chart/.*|nodes/ready|network/ready"))
                        .toList());

        says(networkLosses(kha.plan(with(Cni.none(PODS)))), "pods lose their network");
        says(
                networkLosses(kha.plan(with(cluster.network().chart(c -> c.namespace("calico"))))),
                "pods lose their network");
        assertEquals(List.of(), networkLosses(kha.plan(with(cluster.network().chart(c -> c.name("tigera"))))));

        fleet.ask("DELETE", "/apis/apps/v1/namespaces/tigera-operator/deployments/tigera-operator", "", "");
        fleet.ask("DELETE", "/apis/apps/v1/namespaces/calico-system/daemonsets/calico-node", "", "");
        says(kha.verify(cluster), "calico-system/DaemonSet/calico-node: does not exist");
    }

    @Test
    @TakesTurns
    void aRestoreAndItsUndoing_restartThePodsWhoseAddressesCalicoForgets(@TempDir Path folder) {
        var cluster = built(ONE);
        var backup = Backup.at(folder.resolve("backup")).encrypted(Secret.of("a passphrase for one test"));
        var taken = fleet.clock().instant();
        kha.backup(cluster, backup);
        fleet.advance(Duration.ofHours(1));
        useIpam(cluster, "host-local");
        assertFalse(kha.planRestore(cluster, backup).diff().contains("restore-pods"), "the hosts keep the addresses");

        useIpam(cluster, "calico-ipam");
        var restored = fleet.clock().instant();
        restartsPodsSince(taken, kha.planRestore(cluster, backup));
        fleet.advance(Duration.ofHours(1));
        restartsPodsSince(restored, kha.planUndoRestore(cluster));
    }

    private void useIpam(Cluster cluster, String type) {
        var configuration = "{\"plugins\": [{\"type\": \"calico\", \"ipam\": {\"type\": \"" + type + "\"}}]}";
        for (var host : cluster.hosts()) {
            fleet.host(host.name()).write("/etc/cni/net.d/10-calico.conflist", configuration);
        }
    }

    private void restartsPodsSince(Instant time, Plan plan) {
        var script = "restore-pods.* after " + Instant.ofEpochSecond(time.getEpochSecond() - 60);
        assertEquals(
                2,
                plan.steps().stream()
                        .filter(step -> step.ops().toString().matches("(?s).*stop kubelet.*" + script + ".*"))
                        .count(),
                plan::diff);
        says(plan.summary(), "pods whose addresses are newer than the restored data restart");
        kha.apply(confirmed(plan)).orThrow();
    }

    @Test
    void ciliumsOwnPoolIsRefused_whereItBeginsWithTheHosts() {
        fleet = SimulatedFleet.of(with(ONE).hosts());
        kha = Built.kha(fleet);
        var chart = Chart.of("cilium", "https://helm.cilium.io", "cilium", "1.20.0");
        says(kha.plan(with(Cni.chart(PODS, chart))).errors(), "addresses from 10.0.0.0/8, which would make");
        assertEquals(
                List.of(),
                kha.plan(with(Cni.chart(PODS, chart.values("ipam: {mode: kubernetes}"))))
                        .errors());
    }

    @Test
    void calicosPoolsInPlaceOfTheOperatorsChoiceAreALoss() {
        built(Cni.chart(PODS, Cni.calico(PODS, "3.31.7").chart().orElseThrow()));
        says(
                networkLosses(kha.plan(with(Cni.calico(PODS, "3.31.7")))),
                "from the operator's choice to VXLANCrossSubnet");
    }

    @Test
    void aDeadNodeOutsideOfTheDefinitionHoldsNothingUp() {
        var cluster = built(ONE);
        fleet.ask(
                "POST",
                "/api/v1/nodes",
                "application/json",
                "{\"apiVersion\": \"v1\", \"kind\": \"Node\", \"metadata\": {\"name\": \"gone\"}}");
        assertEquals("3", get(AGENT).text("status", "desiredNumberScheduled"));
        assertFalse(ids(kha.plan(cluster)).contains("network/ready"));
        assertFalse(kha.verify(cluster).toString().contains("the pod network is not ready"));
    }

    @Test
    void duringARepair_verifySaysHowToFinishAStalledRollout() {
        var cluster = built(ONE);
        fleet.ask("DELETE", AGENT, "application/json", "");
        var out = cluster.with(c -> c.outForRepair(cluster.workers().getFirst().name()));
        says(kha.verify(out).findings(), "delete the old pods on the other nodes");
        assertFalse(kha.verify(cluster).findings().toString().contains("delete the old pods"));
    }

    @Test
    void valuesThatKhaGaveAreMissed_whenTheChartBecomesTheUsersOwn() {
        var cluster = with(Cni.cilium(PODS, "1.20.0")).with(c -> c.serviceProxy(ServiceProxy.none()));
        fleet = Built.fleet(cluster);
        kha = Built.kha(fleet);
        var chart = cluster.network().chart().orElseThrow();
        says(
                networkLosses(
                        kha.plan(cluster.with(c -> c.network(Cni.none(PODS)).addons(Addons.of(chart))))),
                "no longer have the pool " + PODS);
        var own = chart.values("ipam: {operator: {clusterPoolIPv4PodCIDRList: ['{podSubnet}']}}");
        says(networkLosses(kha.plan(cluster.with(c -> c.network(Cni.chart(PODS, own))))), "Services stop working");

        var second = cluster.with(c -> c.addons(Addons.of(Manifests.of("second", SETTINGS))));
        says(kha.plan(second).problems(), "is a second CNI plugin");
        fleet.crash(fleet.host("ip-10-0-0-21"));
        var changed = cluster.with(c -> c.network(cluster.network().chart(it -> it.values("MTU: 1400"))));
        says(kha.plan(changed, Absent.hosts("ip-10-0-0-21")).problems(), "neither restarted for a changed ConfigMap");
    }

    @Test
    void droppingAListedNetworkIsNamed() {
        built(LISTED);
        says(
                networkLosses(kha.plan(with(Cni.install(PODS, Manifests.of("settings", SETTINGS))))),
                "pods lose their network");
    }

    @Test
    void theBridgeIsNotReplaced() {
        built(Cni.bridge(PODS));
        var unknown = Cni.manifest(PODS, DAEMON_SET.replace("calico-node", "antrea"));
        for (var other : List.of(Cni.flannel(PODS), Cni.cilium(PODS, "1.20.0"), unknown)) {
            says(kha.plan(with(other)).errors(), "the cluster runs the network bridge");
        }
    }

    @Test
    void aNetworkThatKhaDoesNotKnowIsNamed_besideOneThatRuns() {
        built(ONE);
        says(
                networkLosses(kha.plan(with(Cni.manifest(PODS, DAEMON_SET.replace("calico-node", "antrea"))))),
                "runs the CNI plugin calico");
        var chart = Chart.of("antrea", "https://charts.example.org", "antrea", "2.4.0");
        says(networkLosses(kha.plan(with(Cni.chart(PODS, chart)))), "the cluster already runs the CNI plugin");
    }
}
