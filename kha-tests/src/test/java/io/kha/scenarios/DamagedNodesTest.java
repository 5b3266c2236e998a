package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Diagnostic;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.Host;
import io.kha.Kha;
import io.kha.Kubeadm;
import io.kha.Outcome;
import io.kha.PlannedOp;
import io.kha.fixtures.HistoryWrites;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.definition.NormalForm;
import io.kha.internal.recipe.identity.History;
import io.kha.internal.render.NginxConfig;
import io.kha.internal.render.PodRoutes;
import io.kha.internal.step.Inventory;
import io.kha.internal.step.Rewrite;
import io.kha.internal.util.Lists;
import io.kha.testing.Fault;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Op;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes that answer, but have lost files, were edited, or have missed a change. */
class DamagedNodesTest {

    private static final List<Host> HOSTS = Stream.of("m1", "m2", "m3", "w1", "w2")
            .map(name -> Host.of(name, name.replace("m", "10.0.0.1").replace("w", "10.0.0.2")))
            .toList();
    private static final Cluster CLUSTER = Cluster.of(
            "prod",
            c -> c.kubernetes("1.34.3")
                    .masters(HOSTS.subList(0, 3))
                    .workers(HOSTS.subList(3, 5))
                    .endpoint(Endpoint.nodeProxy())
                    .etcd(Etcd.stacked())
                    .network(Cni.bridge("10.244.0.0/16"))
                    .kubeadm(k ->
                            k.kubelet(Map.of("maxPods", 90, "allowedUnsafeSysctls", List.of("net.core.somaxconn")))));

    private final SimulatedFleet fleet = Built.fleet(CLUSTER);
    private final Kha kha = Built.kha(fleet);

    @AfterEach
    void close() {
        kha.close();
    }

    private static void says(Object said, String words) {
        assertTrue(said.toString().contains(words), said::toString);
    }

    private static void lacks(Object said, String pattern) {
        assertFalse(Pattern.compile(pattern).matcher(said.toString()).find(), said::toString);
    }

    private void edit(String host, String path, String pattern, String replacement) {
        new HandEdit(host, path, "", "", pattern, replacement).make(fleet);
    }

    @Test
    void aLostKubeletConfigurationComesBackWithoutAnotherNodesEdits() {
        edit("m1", HandEdit.CONFIG, "maxPods: 90", "maxPods: 7\nmemoryManagerPolicy: Static");
        edit("m1", HandEdit.CONFIG, "somaxconn", "rmem_max");
        fleet.host("w2").delete(HandEdit.CONFIG);
        var plan = kha.plan(CLUSTER);
        says(plan.diff(), "maxPods: 90");
        says(plan.diff(), "allowedUnsafeSysctls: [net.core.somaxconn]");
        lacks(plan.diff(), "Static");
        kha.apply(confirmed(plan)).orThrow();
        assertTrue(kha.plan(CLUSTER).isUpToDate());
    }

    @Test
    @TakesTurns
    void anEtcdPrefixIsKeptOnceAllMastersRunWithIt() {
        var kept = CLUSTER.with(
                c -> c.kubeadm(k -> k.extraArgs(Kubeadm.Component.APISERVER, Map.of("etcd-prefix", "/own"))));
        var flag = HandEdit.flag("kube-apiserver", "etcd-prefix", "/own");
        flag.make(fleet);
        says(kha.verify(CLUSTER).findings(), "the definition cannot keep it");
        says(kha.plan(kept).errors(), "cannot change in a running cluster: --etcd-prefix");

        List.of("m1", "m3").forEach(host -> edit(host, flag.path(), flag.pattern(), flag.replacement()));
        says(kha.plan(CLUSTER.with(c -> c.kubernetes("1.35.2"))).errors(), "all objects unreadable");
        var manifest = fleet.host("m3").text(flag.path());
        fleet.host("m3").delete(flag.path());
        says(kha.plan(CLUSTER).errors(), "would find no objects");
        fleet.host("m3").write(flag.path(), manifest);
        Converged.to(kha, kept);
        assertFalse(flag.isNamed(kha.plan(kept.with(c -> c.kubernetes("1.35.2")))));
    }

    @Test
    void aNameThatResemblesAFixedFlagCanBeAdded() {
        var named = CLUSTER.with(c -> c.kubeadm(k -> k.certSans("a--cluster-cidr.example.com")));
        assertEquals(List.of(), kha.plan(named).errors());
    }

    @Test
    void aSavedCommandGivesItsArgumentsBack() {
        var words = List.of("", "it's", "' '", "\\", "'\\''", "a\nb");
        var with = Rewrite.properties(Lists.concat(List.of("bash", "-s", "set-kubelet"), words, words));
        assertEquals(Lists.concat(words, words), Rewrite.arguments(new PlannedOp("run", "", with, 0, "", "")));
    }

    @Test
    void aWorkerWhoseProxyListsOnlyFormerMastersLeavesWithoutADrain() {
        var worker = fleet.host("w2");
        worker.write(NginxConfig.ALL, worker.text(NginxConfig.ALL).replace("10.0.0.1", "10.0.9.1"));
        var plan = kha.plan(CLUSTER.with(c -> c.workers(HOSTS.get(3)).leaving(HOSTS.subList(4, 5))));
        says(plan.destroys(), "without a drain");
        kha.apply(confirmed(plan)).orThrow();
        assertFalse(fleet.ask("GET", "/api/v1/nodes/w2", "", "").found());
    }

    @Test
    void aRemovalThatIsCalledOffLeavesNoCordon() {
        fleet.failAt(point -> point.is(Op.Unit.class), Fault.exit(1, "interrupted"));
        assertInstanceOf(Outcome.Failed.class, kha.apply(kha.planHostReset(CLUSTER, "w1")));
        says(fleet.ask("GET", "/api/v1/nodes/w1", "", "").body(), "io.kha/cordoned");
        Converged.to(kha, CLUSTER);
        lacks(fleet.ask("GET", "/api/v1/nodes/w1", "", "").body(), "cordoned|unschedulable");
    }

    @ParameterizedTest
    @ValueSource(strings = {"w1", "m2", "m1 m2 m3"})
    void aMissingDiskIsNoReasonForAReset(String hosts) {
        Stream.of(hosts.split(" "))
                .map(fleet::host)
                .forEach(host ->
                        Stream.of("kha", "kubelet", "etcd").forEach(directory -> host.delete("/var/lib/" + directory)));
        var errors = kha.plan(CLUSTER).errors();
        says(errors, "findmnt");
        lacks(errors, "reset|restore|adopt|did not build");
        lacks(kha.verify(CLUSTER).findings(), "reset");
    }

    @Test
    void aNodeThatDoesNotForwardFailsAPlainVerification() {
        fleet.host("w2").sysctl("net.ipv4.ip_forward", "0");
        var report = kha.verify(CLUSTER);
        says(report, "host/fit w2: net.ipv4.ip_forward is 0");
        assertEquals(1, report.findings().size(), report::toString);
        assertFalse(report.healthy());
        Converged.to(kha, CLUSTER);
        kha.verify(CLUSTER).orThrow();
    }

    /** Simulated pods start at once, so the host is only made to say that it has booted, and that etcd has no process. */
    private void bootedWithoutEtcd(int secondsAgo, String... hosts) {
        for (var name : hosts) {
            booted(secondsAgo, name);
            var etcd = "/etc/kubernetes/manifests/etcd.yaml";
            fleet.host(name).write(etcd, fleet.host(name).text(etcd).replaceFirst("(?s)\nspec:.*", "\nspec: {}\n"));
        }
    }

    private void booted(int secondsAgo, String host) {
        fleet.host(host).write("/proc/uptime", (1000 + secondsAgo) + ".52 3.10\n");
        fleet.host(host).write("/proc/1/stat", "1 (systemd) S" + " 0".repeat(18) + " 100000 0\n");
    }

    private List<Diagnostic> ofEtcd() {
        return kha.verify(CLUSTER).findings().stream()
                .filter(finding -> finding.check().equals("etcd/health"))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"m2", "m1 m2 m3"})
    void anEtcdThatIsStillStartingNeedsNoPlan(String hosts) {
        bootedWithoutEtcd(9, hosts.split(" "));
        var findings = ofEtcd();
        says(findings, "still starting");
        findings.forEach(finding -> says(finding.remedy(), "wait a minute, and verify again"));
        lacks(findings, "apply a plan|repair");

        bootedWithoutEtcd(300, hosts.split(" "));
        lacks(ofEtcd(), "still starting|wait a minute");
    }

    @ParameterizedTest
    @ValueSource(ints = {9, 300})
    void noQuorumComesFromMastersThatBootWithoutTheirData(int secondsSinceTheSurvivorsBoot) {
        booted(secondsSinceTheSurvivorsBoot, "m3");
        bootedWithoutEtcd(9, "m1", "m2");
        for (var name : List.of("m1", "m2")) {
            List.of("/etc/kubernetes", "/var/lib/kha", "/var/lib/etcd").forEach(fleet.host(name)::delete);
        }
        var findings = ofEtcd();
        says(findings, "kha.backup(cluster, backup, \"m3\")");
        lacks(findings, "wait a minute|m2 etcd is still starting|start stopped members");
        var report = kha.verify(CLUSTER).toString();
        says(report, "etcd's data is not in /var/lib/etcd, so etcd has no quorum");
        lacks(report, "although they have their data");
    }

    @Test
    void aPlanShowsTheWayBackFromALostQuorumOnce_butEachErrorHasIt() {
        Stream.of("m1", "m2").forEach(name -> fleet.crash(fleet.host(name)));
        var plan = kha.plan(CLUSTER.with(c -> c.masters(HOSTS.subList(2, 3)).leaving(HOSTS.subList(0, 2))));
        var way = "save the data of the surviving member m3";
        assertEquals(1, Pattern.compile(way).matcher(plan.summary()).results().count(), plan::summary);
        says(plan.summary(), "  --> m3\n  help: see error[etcd-quorum] above\n");
        plan.errors().forEach(error -> says(error.remedy(), way));
    }

    @Test
    void aBootDoesNotHideWhyEtcdCannotStart() {
        bootedWithoutEtcd(9, "m2");
        fleet.host("m2").delete("/etc/kubernetes/manifests/etcd.yaml");
        says(ofEtcd(), "etcd.yaml is missing");
        lacks(ofEtcd(), "still starting");
    }

    @Test
    void filesOfAnotherVersionOfKhaAreNotEdits() {
        HOSTS.forEach(host -> edit(host.name(), PodRoutes.SCRIPT, "rule mangle .*\n", ""));
        says(kha.verify(CLUSTER).findings(), "from what kha writes");
        var last = new History.Entry(
                2,
                fleet.clock().instant().toString(),
                "",
                "0.0.1",
                "",
                "",
                "apply",
                true,
                NormalForm.of(CLUSTER, Inventory.EMPTY).yaml(),
                Map.of(),
                Map.of(),
                "",
                List.of(),
                Map.of(),
                Map.of(),
                null);
        fleet.host("m1")
                .write(
                        HistoryWrites.FILE,
                        "0600",
                        "root:root",
                        new History(List.of(last)).packed().reveal());
        assertEquals(List.of(), kha.verify(CLUSTER).findings());
        edit("w1", PodRoutes.SCRIPT, "\n", "\n# mine\n");
        assertEquals(
                List.of("w1"),
                kha.verify(CLUSTER).findings().stream().map(Diagnostic::host).toList());
    }

    @Test
    void aMasterThatDiesBeforeItsUpgradeIsReplacedWithTheFormerVersion() {
        fleet.crash(fleet.host("m1"));
        says(kha.plan(CLUSTER.with(c -> c.kubernetes("1.35.2"))).postponed(), "go back to .kubernetes(\"1.34.3\")");
    }

    @Test
    void aLeavingMasterThatAloneSurvivesIsKept() {
        List.of("m2", "m3").forEach(host -> fleet.crash(fleet.host(host)));
        var errors = kha.plan(CLUSTER.with(c ->
                        c.masters(HOSTS.subList(1, 4)).workers(HOSTS.get(4)).leaving(HOSTS.subList(0, 1))))
                .errors();
        var keptAndSaved = "move \"m1\" from .leaving(..) back to .masters(..), save the data with"
                + " kha.backup(cluster, backup, \"m1\"), delete \"m2\", \"m3\" from the definition";
        says(errors, keptAndSaved + ", then apply the plan of kha.planRestore(");
        lacks(errors.toString().replace(keptAndSaved, ""), "from the definition");
    }

    @Test
    void aFailedFirstBuildGoesOnWithAnotherVersion() {
        var single = CLUSTER.with(c -> c.masters(HOSTS.getFirst()).workers(List.of()));
        var bare = SimulatedFleet.of(single);
        bare.failAt(point -> point.phase().equals("init/wait-control-plane"), Fault.exit(1, "no sandbox image"));
        try (var builder = Built.kha(bare)) {
            assertInstanceOf(Outcome.Failed.class, builder.apply(builder.plan(single)));
            says(bare.host("m1").text(HandEdit.manifest("kube-apiserver")), "v1.34.3");
            Converged.to(builder, single.with(c -> c.kubernetes("1.35.2")));
        }
    }
}
