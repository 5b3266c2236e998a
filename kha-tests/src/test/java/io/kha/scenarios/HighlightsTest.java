package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Absent;
import io.kha.Backup;
import io.kha.Binaries;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Definition;
import io.kha.Etcd;
import io.kha.Highlight;
import io.kha.Host;
import io.kha.Hosts;
import io.kha.Kha;
import io.kha.Kubeadm;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.Rotation;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.document.ProblemLayout;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Placement;
import io.kha.step.Recipe;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.step.Step;
import io.kha.testing.Fault;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a plan's first ten lines tell somebody who has not seen the change of the definition. */
class HighlightsTest {
    private static final String BUILT = """
            name: prod
            kubernetes: 1.35.8
            masters: [10.0.0.11, 10.0.0.12, 10.0.0.13]
            workers: [10.0.0.21, 10.0.0.22]
            endpoint: {vip: 10.0.0.10}
            network: {bridge: 10.244.0.0/16}
            programs: {apt: {uri: "https://packages.example.org/k8s"}}
            system: {ports: [8443/tcp], sysctl: {vm.max_map_count: "262144"}}
            """;
    private static final String FLAG = "kubeadm: {extraArgs: {apiserver: {event-ttl: 2h}}}\n";
    private static final String WEB = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: web, namespace: default}
            spec:
              selector: {matchLabels: {app: web}}
              template:
                metadata: {labels: {app: web}}
                spec: {containers: [{name: web, image: "registry.example.org/web:1"}]}
            """;

    @TempDir
    Path folder;

    private SimulatedFleet fleet;
    private Kha kha;

    @BeforeEach
    void build() {
        fleet = Built.fleet(
                Definition.parse(BUILT), Lists.concat(Hosts.range("10.0.0.11", 3), Hosts.range("10.0.0.21", 3)));
        kha = Built.kha(fleet);
    }

    @AfterEach
    void close() {
        kha.close();
    }

    private Cluster defined(String text) throws IOException {
        return Definition.read(Files.writeString(folder.resolve("cluster.yaml"), text));
    }

    private Plan plan(String text) throws IOException {
        return kha.plan(defined(text));
    }

    private void apply(String text) throws IOException {
        kha.apply(confirmed(plan(text))).orThrow();
    }

    /** Compares the lines between the first and what follows the highlights; the same in the diff, and in the saved plan. */
    private static void begins(Plan plan, String expected) {
        var lines = plan.summary()
                .lines()
                .skip(1)
                .takeWhile(line -> !line.matches("(Work|Awaits): .*"))
                .toList();
        var text = String.join("\n", lines) + "\n";
        assertEquals(expected, text.replaceAll(" \\(\\d{4}-\\S+, by [^)]*\\)", " (..)"), plan::summary);
        assertTrue(lines.size() < 10 && plan.diff().startsWith(plan + "\n" + text), plan::diff);
        var saved = Plan.read(plan.cluster(), plan.toJson());
        assertEquals(plan.highlights(), saved.highlights());
        assertEquals(plan.summary(), saved.summary());
    }

    @Test
    void aProgramsChangeIsNoEditOfTheSecretsThatTheFileNames() throws IOException {
        Files.writeString(folder.resolve("secrets.key"), "A".repeat(43) + "=");
        var text = BUILT + "kubeadm: {encryptionKeys: [{file: secrets.key}]}\n";
        apply(text);
        var summary = kha.plan(defined(text).with(c -> c.maintenance(m -> m.hostUpdate("now"))))
                .summary();
        assertTrue(summary.contains("hostUpdate=now") && !summary.contains("encryptionKeys"), summary);
    }

    @Test
    void anUpgrade() throws IOException {
        var plan = plan(BUILT.replace("1.35.8", "1.36.4"));
        begins(plan, """
                Changed:  kubernetes 1.35.8 -> 1.36.4
                Effects:  drains 5 nodes, one at a time
                          restarts 3 apiservers, one at a time; the API stays available
                          restarts kube-scheduler, kube-controller-manager on 3 hosts, one at a time
                          replaces the pods of kube-proxy, CoreDNS, by a rolling update
                """);
        var edit = plan.highlights().get(0);
        assertEquals(
                List.of(Highlight.EDIT, "kubernetes", "1.35.8", "1.36.4"),
                List.of(edit.kind(), edit.subject(), edit.before(), edit.after()));
        assertEquals("drain", plan.highlights().get(1).subject());
        assertEquals(
                plan.cluster().hosts().stream().map(Host::name).toList(),
                plan.highlights().get(1).hosts());
    }

    private static String data(Plan plan) {
        return Plan.read(plan.cluster(), plan.toJson()).highlights().stream()
                .filter(it -> !it.action().isEmpty() && !it.kind().equals(Highlight.ALSO))
                .map(it -> (it.action() + " " + it.components() + " " + it.hosts() + "\n").replace("ip-10-0-0-", ""))
                .collect(Collectors.joining());
    }

    @Test
    @TakesTurns
    void editsAndEffectsAsData() throws IOException {
        var upgrade = BUILT.replace("1.35.8", "1.36.4").replace("10.0.0.22", "10.0.0.22, 10.0.0.23");
        var expected = """
                change [] []
                add [] [23]
                drain [] [11, 12, 13, 21, 22]
                restart [kube-apiserver] [11, 12, 13]
                restart [kube-scheduler, kube-controller-manager] [11, 12, 13]
                roll [kube-proxy, CoreDNS] []
                """;
        assertEquals(expected, data(plan(upgrade)));
        assertEquals("""
                remove [] []
                remove [] []
                sysctl-back [] [11, 12, 13, 21, 22]
                """, data(plan(BUILT.replaceFirst("system:.*", ""))));
        Built.withoutHistory(fleet);
        assertEquals(expected, data(plan(upgrade)));
    }

    @Test
    void aNewWorker() throws IOException {
        begins(plan(BUILT.replace("10.0.0.22", "10.0.0.22, 10.0.0.23")), """
                Changed:  + worker 10.0.0.23
                Effects:  no drain, no reboot; all components keep running
                """);
    }

    @Test
    void aWorkerThatLeaves() throws IOException {
        begins(plan(BUILT.replace(", 10.0.0.22", "") + "leaving: [10.0.0.22]"), """
                Changed:  - worker 10.0.0.22
                          + leaving 10.0.0.22
                Effects:  drains ip-10-0-0-22
                          wipes ip-10-0-0-22
                          replaces the pods of CoreDNS if they end up on one node
                """);
    }

    @Test
    void whatAnAbsentHostHasMissedIsNoDrift_andToLeaveRevertsNothing() throws IOException {
        var text = BUILT.replace("262144", "524288");
        fleet.cut(fleet.host("ip-10-0-0-22"));
        kha.apply(kha.plan(defined(text.replace("10.0.0.22", "10.0.0.22, 10.0.0.23")), Absent.hosts("ip-10-0-0-22")))
                .orThrow();
        fleet.heal(fleet.host("ip-10-0-0-22"));
        var missed = plan(text.replace("10.0.0.22", "10.0.0.22, 10.0.0.23")).summary();
        assertTrue(missed.contains("Due:      ip-10-0-0-22: ") && !missed.contains("Drifted:"), missed);
        var leaves = plan(text + "leaving: [10.0.0.23]").summary();
        assertTrue(leaves.contains("+ leaving 10.0.0.23") && !leaves.contains("Reverts:"), leaves);
    }

    @Test
    void aFlag_besideDrift() throws IOException {
        fleet.host("ip-10-0-0-21").sysctl("net.ipv4.ip_forward", "0");
        begins(plan(BUILT + FLAG), """
                Changed:  apiserver: + event-ttl=2h
                Drifted:  ip-10-0-0-21: net.ipv4.ip_forward is not 1
                Effects:  restarts 3 apiservers, one at a time; the API stays available
                """);
    }

    @Test
    void aFieldOfTheKubelets() throws IOException {
        begins(plan(BUILT + "kubeadm: {kubelet: {maxPods: 60}}"), """
                Changed:  kubeadm kubelet: + maxPods=60
                Effects:  restarts the kubelet on 5 nodes, one at a time; pods keep running
                """);
    }

    @Test
    void rolloutsThatTheApplyDecidesOn() throws IOException {
        var older = "{\"data\": {\"note\": \"by hand\"}}";
        fleet.ask(
                "PATCH", "/api/v1/namespaces/kube-system/configmaps/kube-proxy", "application/merge-patch+json", older);
        fleet.ask("DELETE", "/api/v1/namespaces/kube-system/serviceaccounts/coredns", "", "");
        var plan = plan(BUILT + "dns: {limits: {memory: 300Mi}}");
        for (var id : List.of("kube-proxy/endpoint", "dns/settings")) {
            assertTrue(plan.steps().stream().anyMatch(step -> step.id().equals(id) && step.open()), plan::diff);
        }
        assertTrue(
                plan.summary().contains("changes the workloads kube-system/kube-proxy, kube-system/coredns;"),
                plan::summary);
    }

    @Test
    void aLostLine() throws IOException {
        begins(plan(BUILT.replaceFirst("system:.*", "")), """
                Changed:  system sysctl: - vm.max_map_count=262144 (back to its default)
                          system ports: - 8443/tcp
                Effects:  restores the earlier sysctl values on 5 hosts
                """);
    }

    @Test
    void anUpdateOfTheHosts() throws IOException {
        begins(plan(BUILT + "maintenance: {hostUpdate: 2026-12}"), """
                Changed:  maintenance: + hostUpdate=2026-12
                Effects:  drains 5 nodes, one at a time
                          updates the packages of 5 hosts and reboots if needed, one at a time; the API stays available
                          replaces the pods of CoreDNS if they end up on one node
                """);
    }

    @Test
    void aChartAndAnEditedManifest() throws IOException {
        Files.writeString(folder.resolve("helm"), "#!/bin/sh\n");
        Files.writeString(folder.resolve("web.yaml"), WEB);
        var text = BUILT + """
                addons:
                  helm: helm
                  install:
                    - {name: shop, repository: "oci://example.org", chart: shop, version: 1.0.0, values: {adminPassword: former-one}}
                    - {name: web, manifests: web.yaml}
                """;
        var first = plan(text);
        assertTrue(first.summary().contains("Helm installs shop\n"), first::summary);
        assertTrue(first.summary().contains("creates the workloads default/web\n"), first::summary);
        assertFalse(first.summary().contains("add-ons"), first::summary);
        kha.apply(first).orThrow();
        Files.writeString(folder.resolve("web.yaml"), WEB.replace("web:1", "web:2"));
        begins(plan(text.replace("1.0.0", "2.0.0")), """
                Changed:  chart shop 1.0.0 -> 2.0.0
                          manifests web: the content has changed
                Effects:  Helm upgrades shop; pods that it changes are replaced
                          changes the workloads default/web; pods are replaced if their template changes
                """);
        Files.writeString(folder.resolve("web.yaml"), WEB);
        var plan = plan(text.replace("former-one", "latter-one"));
        begins(plan, """
                Changed:  chart shop values: the content has changed
                Effects:  Helm upgrades shop; pods that it changes are replaced
                """);
        assertFalse(plan.highlights().toString().contains("-one"));
    }

    @Test
    void anEarlierDefinition() throws IOException {
        apply(BUILT + FLAG);
        apply(BUILT + FLAG + "dns: {replicas: 3}");
        assertEquals(
                List.of("[dns: + replicas=3]", "[apiserver: + event-ttl=2h]", "[]"),
                kha.history(defined(BUILT)).stream()
                        .map(it -> it.edits().toString())
                        .toList());
        begins(plan(BUILT), """
                Changed:  dns: - replicas=3 (back to its default)
                          apiserver: - event-ttl=2h (back to its default)
                Reverts:  this undoes revision 3 (..): its edit was "dns: + replicas=3"
                          this undoes revision 2 (..): its edit was "apiserver: + event-ttl=2h"
                Effects:  restarts 3 apiservers, one at a time; the API stays available
                          changes the workloads kube-system/coredns; pods are replaced if their template changes
                """);
    }

    @Test
    void driftAlone() throws IOException {
        fleet.host("ip-10-0-0-12").stop("kha-keepalived.service");
        fleet.host("ip-10-0-0-22").delete("/etc/sysctl.d/90-kha.conf");
        begins(plan(BUILT), """
                History:  the definition is unchanged since revision 1 (..)
                Drifted:  ip-10-0-0-22: operating system: settings are missing, or not set at each boot
                          ip-10-0-0-12: kha-keepalived does not run
                Effects:  no drain, no reboot; all components keep running
                """);
    }

    @Test
    void anApplyThatHasNotEnded_isNoDrift() throws IOException {
        var text = BUILT.replace("262144", "524288");
        fleet.failAlways(
                point -> point.host().equals("ip-10-0-0-22")
                        && String.valueOf(point.op()).contains("524288"),
                Fault.exit(1, "no"));
        assertTrue(kha.apply(plan(text)) instanceof Outcome.Failed);
        begins(plan(text), """
                Changed:  system sysctl vm.max_map_count 262144 -> 524288
                History:  revision 2 (..) is unfinished; this plan includes its remaining work
                Effects:  no drain, no reboot; all components keep running
                """);
        begins(plan(BUILT), """
                Reverts:  this undoes revision 2 (..), which is unfinished: its edit was "system sysctl vm.max_map_count 262144 -> 524288"
                History:  the definition is unchanged since revision 1 (..)
                Due:      4 hosts: operating system: vm.max_map_count is 524288, not 262144
                Effects:  no drain, no reboot; all components keep running
                """);
    }

    @Test
    void withoutAHistory() throws IOException {
        Hosts.range("10.0.0.11", 3)
                .forEach(master -> fleet.host(master.name()).delete("/var/lib/kha/settings/history.json.gz"));
        begins(plan(BUILT.replace("1.35.8", "1.36.4").replace("10.0.0.22", "10.0.0.22, 10.0.0.23")), """
                To do:    kubernetes 1.35.8 -> 1.36.4
                          + worker 10.0.0.23
                History:  no apply is recorded yet, so kha can only compare the definition with the hosts
                Effects:  drains 5 nodes, one at a time
                          restarts 3 apiservers, one at a time; the API stays available
                          restarts kube-scheduler, kube-controller-manager on 3 hosts, one at a time
                          replaces the pods of kube-proxy, CoreDNS, by a rolling update
                """);
        begins(plan(BUILT + FLAG), """
                History:  no apply is recorded yet, so kha can only compare the definition with the hosts
                Due:      3 hosts: Kubernetes configuration: changes of apiserver (--event-ttl)
                Effects:  restarts 3 apiservers, one at a time; the API stays available
                """);
    }

    @Test
    void aFirstBuild() throws IOException {
        var cluster = defined(BUILT);
        try (var bare = Built.kha(SimulatedFleet.of(cluster))) {
            begins(bare.plan(cluster), """
                Purpose:  builds a new cluster of Kubernetes 1.35.8, with containerd
                          3 masters, 2 workers, an external etcd of 3 members
                          API endpoint 10.0.0.10:8443, pod network 10.244.0.0/16 (bridge)
                Effects:  no downtime, because these hosts do not run the cluster yet
                """);
        }
    }

    @Test
    void aBuildAndAnUpgradeFitAScreen_withTheMainFactFirst() throws IOException {
        var text = BUILT.replaceFirst("programs:.*", "etcd: {stacked: true}");
        var cluster = defined(text);
        var hosts = SimulatedFleet.of(cluster);
        try (var own = Built.kha(hosts)) {
            var build = own.plan(cluster);
            fits(build, "Purpose:  builds a new cluster");
            hosts.failAt(
                    point -> point.host().equals("ip-10-0-0-22")
                            && point.op() instanceof Op.Exec exec
                            && exec.describe().contains("kubeadm join"),
                    Fault.exit(1, "no"));
            assertTrue(own.apply(build) instanceof Outcome.Failed);
            var resumed = own.plan(cluster);
            fits(resumed, "History:  continues the unfinished build");
            assertFalse(resumed.summary().contains("Changed:"), resumed::summary);
            own.apply(resumed).orThrow();
            var upgrade = own.plan(defined(text.replace("1.35.8", "1.36.90"))); // without pinned digests
            fits(upgrade, "Changed:  kubernetes 1.35.8 -> 1.36.90");
            assertTrue(upgrade.summary().contains("restarts kube-apiserver, etcd"), upgrade::summary);
        }
    }

    private static void fits(Plan plan, String mainFact) {
        var screen = ProblemLayout.wrapped(plan.summary(), 100);
        assertTrue(screen.startsWith(plan + "\n" + mainFact), screen);
        assertTrue(screen.lines().count() < 30 && screen.lines().allMatch(line -> line.length() <= 100), screen);
        assertTrue(plan.steps().stream().noneMatch(step -> screen.contains(step.id())), screen);
    }

    @Test
    void resetsRotationsAndRestores() throws IOException {
        var cluster = defined(BUILT);
        begins(kha.planReset(cluster), """
                Purpose:  resets the whole cluster
                Effects:  this plan destroys the cluster and all its data
                            help: check that the definition lists all hosts, because other hosts are not reset
                          wipes 5 hosts, all at once
                """);
        begins(kha.planHostReset(cluster, "ip-10-0-0-22"), """
                Purpose:  removes hosts from the cluster; the next apply rejoins any that are still defined
                Effects:  drains ip-10-0-0-22
                          wipes ip-10-0-0-22
                """);
        begins(kha.planRotation(cluster, Rotation.TRUST_BOTH, Rotation.Key.CLUSTER_CA), """
                Purpose:  rotates keys, stage 1 of 3: creates new keys, and trusts both the old and the new ones
                          a rotation cannot be undone, except by restoring an earlier backup
                Effects:  this plan restarts every Deployment, StatefulSet and DaemonSet whose pods mount a service account token
                            help: apply in a maintenance window; to exempt a pod, annotate it with io.kha/reloads-credentials=true
                          restarts 3 apiservers, one at a time; the API stays available
                          restarts kube-controller-manager, kube-scheduler on 3 hosts, one at a time
                          restarts the kubelet on 5 nodes, one at a time; pods keep running
                          changes the workloads kube-system/kube-proxy, kube-system/coredns; pods are replaced if their template changes
                """);
        var backup = Backup.at(folder.resolve("backup"));
        kha.backup(cluster, backup);
        begins(kha.planRestore(cluster, backup), """
                Purpose:  restores the cluster from a backup
                Effects:  this plan stops the API, and reverts every change since the backup
                            help: power off all former hosts of the cluster that are not in the definition
                          stops the kubelet on 5 nodes, all at once
                          stops kube-scheduler, kube-controller-manager on 3 hosts, all at once
                          restarts etcd, kube-apiserver on 3 hosts, all at once
                          replaces the pods of CoreDNS if they end up on one node
                """);
    }

    @Test
    void aRestoreNamesTheNodesThatItDrops_andTheirRemovalAnnouncesNoDrain() throws IOException {
        var backup = Backup.at(folder.resolve("backup"));
        kha.backup(defined(BUILT), backup);
        var text = BUILT.replace(", 10.0.0.22", "");
        fleet.cut(fleet.host("ip-10-0-0-22"));
        var restore = kha.planRestore(defined(text), backup);
        assertTrue(restore.summary().contains("keep them powered off: ip-10-0-0-22\n"), restore::summary);
        kha.apply(restore).orThrow();
        fleet.heal(fleet.host("ip-10-0-0-22"));
        var removal = plan(text + "leaving: [10.0.0.22]").summary();
        assertTrue(removal.contains("Effects:  wipes ip-10-0-0-22\n"), removal);
    }

    @Test
    void aHundredEdits_hideNoOtherAndNoEffect() throws IOException {
        var many = IntStream.range(0, 100).mapToObj(i -> 9000 + i + "/tcp").collect(Collectors.joining(", "));
        var plan = plan(BUILT.replace("8443/tcp", many) + FLAG + "dns: {replicas: 3}");
        begins(plan, """
                Changed:  dns: + replicas=3
                          apiserver: + event-ttl=2h
                          system ports: - 8443/tcp; system ports: + 9000/tcp; system ports: + 9001/tcp; and 98 more: system.ports
                Effects:  restarts 3 apiservers, one at a time; the API stays available
                          changes the workloads kube-system/coredns; pods are replaced if their template changes
                """);
        assertTrue(plan.diff().contains("system ports: + 9099/tcp\n"), plan::diff);
    }

    @Test
    void workersInBatches() throws IOException {
        var text = BUILT.replace("10.0.0.22", "10.0.0.22, 10.0.0.23");
        apply(text);
        var plan = plan(text + "maintenance: {hostUpdate: now, maxUnavailable: 2}");
        assertTrue(plan.summary().contains("Effects:  drains 6 nodes, up to 2 at a time\n"), plan::summary);
    }

    @Test
    void theOnlyMaster_fromBinaries_withEtcdApart() {
        var cluster = Cluster.of(
                "prod",
                c -> c.kubernetes("1.35.6")
                        .masters("10.0.0.1")
                        .etcd(Etcd.external("10.0.0.5"))
                        .network(Cni.bridge("10.244.0.0/16"))
                        .programs(Built.PROGRAMS)
                        .binaries(Binaries.units()));
        try (var own = Built.kha(SimulatedFleet.of(cluster))) {
            var build = own.plan(cluster);
            assertEquals("build", build.highlights().getFirst().subject(), build::summary);
            own.apply(build).orThrow();
            begins(
                    own.plan(cluster.with(
                            c -> c.kubeadm(k -> k.extraArgs(Kubeadm.Component.APISERVER, Map.of("event-ttl", "2h"))))),
                    """
                    Changed:  apiserver: + event-ttl=2h
                    Effects:  the API is unavailable while the only apiserver restarts
                                help: apply in a maintenance window
                              restarts kube-apiserver on ip-10-0-0-1
                    """);
        }
    }

    private record Command(String id, String title) implements Step {
        @Override
        public List<Read<?>> reads(Scope scope) {
            return List.of();
        }

        @Override
        public Decision decide(Seen seen, Fleet fleet) {
            return Decision.change(
                    "always", new Op.Exec(List.of("bash", "-s", "drain"), null, null, Duration.ofMinutes(1), Map.of()));
        }
    }

    @Test
    void aUsersCommandIsNotSaidToBeUnfelt() throws IOException {
        var recipe = Recipe.of(List.of(Placement.on(Cluster::workers, new Command("site/agent", "the agent runs"))));
        try (var own = Kha.over(fleet, o -> o.recipe(recipe))) {
            begins(
                    own.plan(defined(BUILT)),
                    "Effects:  runs site/agent, whose effects kha does not know, on 2 hosts, all at once\n");
        }
    }

    @Test
    void aRefusedPlanHasItsErrorsFirst() throws IOException {
        var lines = plan(BUILT + "dnsDomain: example.local").summary().lines().toList();
        assertTrue(lines.get(1).startsWith("error["), lines::toString);
        assertEquals("Changed:  + dnsDomain=example.local", lines.getLast());
    }
}
