package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Backup;
import io.kha.Binaries;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Endpoint;
import io.kha.Kha;
import io.kha.Kubeadm;
import io.kha.Outcome;
import io.kha.Programs;
import io.kha.testing.Fault;
import io.kha.testing.Program;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import io.kha.transport.Op;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What users have changed in add-ons and kubelets outlives kubeadm's work, or is named before any node is drained. */
@Tag("slow")
class UsersChangesTest {
    private static final String PROXY = "/apis/apps/v1/namespaces/kube-system/daemonsets/kube-proxy";
    private static final String DNS = "/apis/apps/v1/namespaces/kube-system/deployments/coredns";
    private static final String MAPS = "/api/v1/namespaces/kube-system/configmaps/";

    @TempDir
    Path folder;

    private Cluster cluster;
    private SimulatedFleet fleet;
    private Kha kha;

    private static Cluster at(String version) {
        return Cluster.of(
                "prod",
                c -> c.kubernetes(version)
                        .masters("10.0.0.1")
                        .workers("10.0.0.11")
                        .endpoint(Endpoint.vip("10.0.0.80"))
                        .network(Cni.flannel("10.244.0.0/16"))
                        .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s"))));
    }

    private void given(Cluster built) {
        cluster = built;
        fleet = Built.fleet(built);
        kha = Built.kha(fleet);
        fleet.forget();
    }

    @AfterEach
    void close() {
        kha.close();
    }

    private void reach(Cluster wanted) {
        kha.apply(confirmed(kha.plan(wanted))).orThrow();
        var again = kha.plan(wanted);
        assertTrue(again.isUpToDate(), again::diff);
    }

    private void become(Cluster wanted) {
        reach(wanted);
        assertTrue(kha.verify(wanted).healthy(), () -> kha.verify(wanted).toString());
    }

    private SimulatedHost worker() {
        return fleet.host(cluster.workers().getFirst().name());
    }

    private String get(String path) {
        return fleet.ask("GET", path, "", "").body();
    }

    private boolean exists(String path) {
        return fleet.ask("GET", path, "", "").found();
    }

    private void patch(String path, String patch) {
        assertTrue(
                fleet.ask("PATCH", path, "application/merge-patch+json", patch).found());
    }

    private void giveDnsMoreMemory() {
        patch(DNS, """
                {spec: {replicas: 3, template: {spec: {containers: [
                  {name: coredns, image: "registry.k8s.io/coredns/coredns:v1.11.1", resources: {limits: {memory: 600Mi}}}]}}}}""");
    }

    private void keepKubeProxyFromAllNodes() {
        patch(PROXY, "{spec: {template: {spec: {nodeSelector: {non-calico: \"true\"}}}}}");
    }

    private static void says(Object text, String words) {
        assertTrue(text.toString().contains(words), text::toString);
    }

    /** The apply fails at a script, and no node was upgraded or drained. */
    private void stopsAt(String script, Cluster wanted) {
        fleet.failAt(point -> point.op() != null && point.op().describe().contains(script), Fault.exit(1, "not taken"));
        says(assertInstanceOf(Outcome.Failed.class, kha.apply(confirmed(kha.plan(wanted)))), "not taken");
        assertFalse(fleet.log().toString().contains("script drain"));
    }

    @ParameterizedTest
    @ValueSource(strings = {PROXY, DNS})
    void aRemovedAddonStaysAway(String addon) {
        given(at("1.34.3"));
        fleet.ask("DELETE", addon, "", "");
        reach(at("1.35.2"));
        reach(at("1.35.2").with(c -> c.images(i -> i.repository("mirror.example.org"))));
        assertFalse(exists(addon));
    }

    @Test
    void onlyTheImagesOfAddonsChange() {
        given(at("1.34.3"));
        giveDnsMoreMemory();
        keepKubeProxyFromAllNodes();
        become(at("1.35.2"));
        become(at("1.35.2").with(c -> c.kubeadm(k -> k.kubeProxy(Map.of("mode", "nftables")))));
        List.of("600Mi", "\"replicas\":3", "coredns:v1.14.2").forEach(words -> says(get(DNS), words));
        List.of("non-calico", "kube-proxy:v1.35.2").forEach(words -> says(get(PROXY), words));
        says(get(MAPS + "kube-proxy"), "nftables");
    }

    @Test
    void aRestoreOntoBareHostsKeepsTheBackupsAddons() {
        given(at("1.34.3"));
        giveDnsMoreMemory();
        fleet.ask("DELETE", PROXY, "", "");
        var backup = Backup.at(folder.resolve("backup"));
        kha.backup(cluster, backup);
        kha.close();
        fleet = SimulatedFleet.of(cluster);
        kha = Built.kha(fleet);
        kha.apply(kha.planRestore(cluster, backup)).orThrow();
        assertFalse(exists(PROXY));
        says(get(DNS), "600Mi");
        assertFalse(get(MAPS + "kubeadm-config").contains("disabled"), "later upgrades would leave CoreDNS behind");
    }

    @Test
    void anOlderKubeadmsLossesAreNamed() {
        given(at("1.30.5"));
        var newer = at("1.31.2");
        assertFalse(kha.plan(newer).problems().toString().contains("kubeadm 1.31.2"));
        giveDnsMoreMemory();
        patch(MAPS + "coredns", "{data: {Corefile: \".:53 {\\n forward . 192.0.2.53\\n}\"}}");
        keepKubeProxyFromAllNodes();
        var problems = kha.plan(newer).problems();
        says(problems, "coredns: kubeadm 1.31.2 reverts your changes to resources, the Corefile's upstream server");
        says(problems, "kube-proxy: kubeadm 1.31.2 reverts your changes to nodeSelector:");

        fleet.ask("DELETE", PROXY, "", "");
        says(kha.plan(newer).errors(), "`kubectl -n kube-system delete configmap kube-proxy`");
        fleet.ask("DELETE", MAPS + "kube-proxy", "", "");
        reach(newer);
        assertFalse(exists(PROXY));
        says(get(DNS), "170Mi");
    }

    @Test
    void aClusterFromBinariesNamesWhatAnotherDnsImageOverwrites() {
        given(at("1.34.3").with(c -> c.programs(Built.PROGRAMS).binaries(Binaries.units())));
        patch(DNS, "{spec: {replicas: 3}}");
        assertTrue(kha.plan(cluster).isUpToDate());
        var other = cluster.with(c -> c.binaries(Binaries.units().dnsImage("r.example.org/coredns:v1.13.1")));
        says(kha.plan(other).diff(), "this overwrites replicas, image");
    }

    @Test
    void noNodeIsDrainedBeforeTheNewAddonsRun() {
        given(at("1.34.3"));
        stopsAt("script upgrade-addons", at("1.35.2"));
        become(at("1.35.2"));
        says(get(PROXY), "kube-proxy:v1.35.2");
    }

    @Test
    void theGatesOfKubeProxyAndOfSingleKubeletsAreAskedFirst() {
        given(at("1.34.3").with(c -> c.kubeadm(k -> k.kubeProxy(Map.of("featureGates", Map.of("Gone", true))))));
        worker().write("/etc/default/kubelet", "KUBELET_EXTRA_ARGS='--feature-gates=Own=true'\n");
        var asked = new StringBuilder();
        fleet.failAlways(
                point -> {
                    if (point.op() instanceof Op.Exec exec) {
                        asked.append(exec.argv());
                    }
                    return false;
                },
                Fault.exit(1, ""));
        stopsAt("kubeadm upgrade apply", cluster.with(c -> c.kubernetes("1.35.2")));
        says(asked, "kube-scheduler, v1.35.2, --feature-gates=Gone=true]");
        says(asked, "kube-scheduler, v1.35.2, --feature-gates=Own=true]");
    }

    @Test
    void theGatesAreAskedInAClusterFromBinariesToo() {
        cluster = at("1.34.3")
                .with(c -> c.programs(Built.PROGRAMS)
                        .binaries(Binaries.units())
                        .kubeadm(k -> k.kubeProxy(Map.of("featureGates", Map.of("Gone", true)))));
        fleet = SimulatedFleet.of(cluster);
        kha = Built.kha(fleet);
        fleet.programWhenInstalled(
                "kube-scheduler",
                (_, argv, _) -> argv.contains("--feature-gates=Gone=true")
                        ? Program.failed(1, "unrecognized feature gate: Gone")
                        : Program.ok("Kubernetes v1.34.3\n"));
        says(
                kha.apply(confirmed(kha.plan(cluster))),
                "does not accept its feature gates: unrecognized feature gate: Gone");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theNewKubeletIsAskedForANodesOwnFlags(boolean sent) throws IOException {
        given(at("1.34.3"));
        var newer = at("1.35.2");
        if (sent) {
            for (var name : List.of("kubeadm", "kubelet", "kubectl")) {
                Files.writeString(folder.resolve(name), "#!/bin/sh\n# v1.35.2\n");
            }
            newer = newer.with(c -> c.programs(Programs.folder(folder)));
        }
        assertFalse(kha.plan(newer).diff().contains("check-kubelet"));
        var dropIn = "/etc/systemd/system/kubelet.service.d/20-own.conf";
        var own = "[Service]\nExecStart=\nExecStart=/usr/bin/kubelet $KUBELET_KUBEADM_ARGS $KUBELET_EXTRA_ARGS %s\n";
        worker().write(dropIn, own.formatted("--container-runtime=remote"));
        var errors = kha.plan(newer).errors();
        says(errors, "these flags: container-runtime");
        says(errors, "from the kubelet's unit");
        worker().write(dropIn, own.formatted("--v=2"));
        if (sent) { // the same apply replaces this file before it asks
            var edit = "[Service]\nEnvironment=MINE=--logtostderr\n";
            worker().write(dropIn.replace("20-own", "10-kubeadm"), edit);
            worker().write(dropIn, own.formatted("--v=2 $MINE"));
        }
        worker().write("/etc/default/kubelet", "# --old\nKUBELET_EXTRA_ARGS=\"--max-pods 50 --node-labels=a=b--c\"\n");
        stopsAt("script check-kubelet", newer);
        assertFalse(fleet.log().toString().contains("kubeadm upgrade"));
        assertEquals(sent, worker().file("/usr/bin/kubelet.next").exists());
        become(newer);
        assertEquals("1.35.2 [max-pods, node-labels, v]\n", worker().text("/var/lib/kha/settings/kubelet-asked"));
        assertFalse(worker().file("/usr/bin/kubelet.next").exists());
    }

    @Test
    void thePlanRefusesWhatIsKnownToFail() {
        given(at("1.33.4")
                .with(c -> c.kubeadm(k -> k.extraArgs(Kubeadm.Component.KUBELET, Map.of("cloud-config", "")))));
        says(
                kha.plan(cluster.with(c -> c.kubernetes("1.34.3"))).errors(),
                "cloud-config: remove them from the definition");
        become(at("1.33.4"));
        worker().write("/etc/sysconfig/kubelet", "KUBELET_EXTRA_ARGS=--register-schedulable=false\n");
        says(
                kha.plan(at("1.34.3")).errors(),
                "register-schedulable: remove them from /etc/sysconfig/kubelet on the node");
    }

    @Test
    void theKubeadmsThatTakeTheHostsNameForTheNodesAreRefused() {
        given(at("1.33.4"));
        worker().sysctl("kernel.hostname", "another");
        says(kha.plan(at("1.34.1")).errors(), "upgrade to 1.34.2 or a later version");
        assertEquals(List.of(), kha.plan(at("1.34.2")).errors());
    }
}
