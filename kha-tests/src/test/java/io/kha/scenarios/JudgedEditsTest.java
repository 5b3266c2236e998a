package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Backup;
import io.kha.Cluster;
import io.kha.ContainerRuntime;
import io.kha.Definition;
import io.kha.Diagnostic;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.Kubeadm.Component;
import io.kha.Programs;
import io.kha.Rotation;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.render.EtcdUnit;
import io.kha.internal.simulation.host.HostParts;
import io.kha.internal.util.Lists;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.ContainerSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The first remedy for an edit by hand is accepted, ends the drift, and gives no other host what would harm it. */
class JudgedEditsTest {
    private static final String ETCD = HandEdit.manifest("etcd");
    private static final Cluster THREE = Definition.parse(FirstRemedy.YAML);
    private static final HandEdit FORCED =
            new HandEdit("m1", ETCD, "", "force-new", "( +- )etcd\n", "$0$1--force-new-cluster\n");

    private static void says(Object said, String words) {
        assertTrue(said.toString().contains(words), said::toString);
    }

    private static List<String> having(String text, String path, SimulatedFleet fleet) {
        return fleet.hosts().stream()
                .filter(host -> host.text(path).contains(text))
                .map(host -> host.name())
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kube-apiserver | etcd-servers=https://10.0.0.11:2379 | use only the etcd member on m1
            kube-apiserver | authorization-mode=AlwaysAllow | turns off authorization
            kube-apiserver | anonymous-auth=false | the definition cannot keep it
            kube-apiserver | audit-policy-file=/etc/kubernetes/pki/audit.yaml | on m1, kube-apiserver's flag audit-policy-file
            kube-scheduler | leader-elect=false | without leader election
            kube-scheduler | master=https://10.0.0.12:6443 | use only the API server on m2
            kube-apiserver | secure-port=7443 | has another --secure-port
            kube-apiserver | external-hostname=10.0.0.12 | has the address of m2
            kube-apiserver | oidc-issuer-url=https://10.0.0.12:5556 | has this host's own address
            etcd | auth-token=simple | its value looks secret
            etcd | peer-cert-allowed-cn=m2 | which of the credentials in use are accepted
            etcd | quota-backend-bytes=7 | would accept no writes
            etcd | enable-v2=true | does not start with it
            etcd | force-new-cluster=true | drops all other members
            """)
    @TakesTurns
    void aHarmfulOrInvalidFlagIsPutBack(String program, String flag, String why) {
        try (var operator = new FirstRemedy()) {
            operator.fleet.host("m2").write("/etc/kubernetes/pki/audit.yaml", "kind: Policy\n");
            var parts = flag.split("=", 2);
            HandEdit.setting(program, parts[0], parts[1]).make(operator.fleet);
            says(operator.findings().getFirst(), why);
            if (!flag.startsWith("audit")) { // an import takes the file too
                assertEquals(THREE, operator.kha.adoptEdits(THREE));
            }
            operator.toTheEnd();

            assertEquals(List.of("run", "apply"), operator.taken);
            assertEquals(List.of(), having(flag, HandEdit.manifest(program), operator.fleet));
            assertEquals(List.of(), operator.indispensable());
        }
    }

    @Test
    void oneEtcdMemberForAllIsSeenByCrashingItsHost() {
        try (var operator = new FirstRemedy()) {
            var edit = HandEdit.setting("kube-apiserver", "etcd-servers", "https://10.0.0.12:2379");
            Stream.of("m1", "m2", "m3").forEach(host -> edit.on(host).make(operator.fleet));
            assertFalse(operator.findings().toString().contains("delete the file"), "all would be deleted at once");
            assertEquals(List.of("m2"), operator.indispensable());
        }
    }

    @Test
    void aProviderIdStaysOnItsHost() {
        try (var operator = new FirstRemedy()) {
            HandEdit.setting("fields", "providerID", "hcloud://4711").on("w1").make(operator.fleet);
            operator.toTheEnd();

            assertEquals(List.of("w1"), having("hcloud://4711", HandEdit.CONFIG, operator.fleet));
            assertEquals(Map.of(), operator.cluster.kubeadm().kubelet());
            assertEquals(
                    Map.of("providerID", "hcloud://4711"),
                    operator.cluster.node(THREE.host("w1")).kubelet());
        }
    }

    @Test
    void aDefinitionIsJudgedAlike() {
        var unfit = THREE.with(c -> c.kubeadm(k -> k.kubelet(Map.of("providerID", "hcloud://4711"))
                .extraArgs(Component.APISERVER, Map.of("authorization-mode", "AlwaysAllow"))));
        says(unfit.warnings(), "must differ for each host");
        says(unfit.warnings(), "turns off authorization");
    }

    @Test
    void aFlagIsKeptTogetherWithItsVolume() {
        try (var operator = new FirstRemedy()) {
            operator.fleet.hosts().forEach(host -> host.write("/srv/s/s.yaml", "kind: KubeSchedulerConfiguration\n"));
            HandEdit.flag("kube-scheduler", "config", "/srv/s/s.yaml").make(operator.fleet);
            HandEdit.volume("kube-scheduler", "/srv/s").make(operator.fleet);
            operator.toTheEnd();

            assertEquals(List.of("merge", "apply"), operator.taken);
            assertEquals(
                    List.of("m1", "m2", "m3"), having("s.yaml", HandEdit.manifest("kube-scheduler"), operator.fleet));
        }
    }

    @Test
    void aStaticCpuPolicyIsKeptOnlyWithItsReservation() {
        try (var operator = new FirstRemedy()) {
            HandEdit.setting("fields", "cpuManagerPolicy", "static").make(operator.fleet);
            says(operator.findings().getFirst(), "the definition cannot keep it");
            HandEdit.setting("fields", "reservedSystemCPUs", "'0'").make(operator.fleet);
            operator.onlyPlans = true;
            operator.toTheEnd();

            assertEquals(
                    Map.of("cpuManagerPolicy", "static", "reservedSystemCPUs", "0"),
                    operator.cluster.kubeadm().kubelet());
        }
    }

    @Test
    void noManifestIsDeletedWhileAnotherMasterIsDown() {
        try (var operator = new FirstRemedy()) {
            HandEdit.setting("etcd", "unsafe-no-fsync", "true").make(operator.fleet);
            says(operator.findings(), "delete the file");
            operator.fleet.crash(operator.fleet.host("m3"));
            says(operator.findings(), "undo the edit");
            assertFalse(operator.findings().toString().contains("delete the file"));
        }
    }

    @ParameterizedTest
    @CsvSource({"etcd", "kube-apiserver"})
    void anotherMastersManifestIsWrittenAnew(String program) {
        try (var operator = new FirstRemedy()) {
            var path = HandEdit.manifest(program);
            operator.fleet.host("m2").write(path, operator.fleet.host("m1").text(path));
            says(operator.findings().getFirst(), path + " has the address of m1");
            operator.toTheEnd();

            assertEquals(List.of("run", "apply"), operator.taken);
            assertEquals(List.of(), operator.indispensable());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kubelet | hostname-override | mine | would abandon its Node
            kubelet | address | 10.0.0.11 | the address of m1
            kubelet | container-runtime-endpoint | unix:///run/mine.sock | a socket that does not exist
            etcd | listen-peer-urls | https://10.0.0.12:2390 | another port in its peer URLs
            etcd | initial-cluster-state | mine | etcd does not start
            kube-controller-manager | allocate-node-cidrs | false | another --allocate-node-cidrs
            """)
    @TakesTurns
    void aWrongValueThatKubeadmDerivesIsAnError(String program, String flag, String value, String why) {
        try (var operator = new FirstRemedy()) {
            var edit = HandEdit.setting(program, flag, value);
            edit.make(operator.fleet);
            says(operator.findings().stream().filter(Diagnostic::isError).toList(), why);
            operator.toTheEnd();

            assertEquals(List.of("run", "apply"), operator.taken);
            assertFalse(edit.lasts(operator.fleet));
        }
    }

    @Test
    void aKubeletWithFlagsOfItsOwnKeepsItsFile() {
        try (var operator = new FirstRemedy()) {
            var host = operator.fleet.host("m2");
            HandEdit.setting("kubelet", "provider-id", "mine").make(operator.fleet);
            var before = host.text(HandEdit.FLAGS);
            HandEdit.setting("kubelet", "hostname-override", "mine").make(operator.fleet);
            operator.byHand = () -> host.write(HandEdit.FLAGS, before);
            operator.toTheEnd();

            assertEquals(List.of("manual"), operator.taken);
        }
    }

    @Test
    void aRuntimeEndpointInTheKubeletsFieldsHasToExist() {
        try (var operator = new FirstRemedy()) {
            var host = operator.fleet.host("m2");
            host.write(
                    HandEdit.FLAGS, host.text(HandEdit.FLAGS).replaceFirst("--container-runtime-endpoint=\\S+ ", ""));
            HandEdit.setting("fields", "containerRuntimeEndpoint", "unix:///run/mine.sock")
                    .make(operator.fleet);
            says(operator.findings(), "has containerRuntimeEndpoint with a socket that does not exist");

            host.write("/run/mine.sock", "");
            assertEquals(List.of(), operator.findings());
        }
    }

    @Test
    void aUnitThatForcesANewClusterIsAnError_andGetsNoMember() {
        var external = Definition.parse(FirstRemedy.YAML.replace("{stacked: true}", "{}"));
        try (var operator = new FirstRemedy(Built.fleet(external), external)) {
            var host = operator.fleet.host("m2");
            var before = host.text(EtcdUnit.ENVIRONMENT);
            host.write(EtcdUnit.ENVIRONMENT, before + "# ETCD_FORCE_NEW_CLUSTER=true\n");
            assertFalse(operator.findings().toString().contains("drops all other members"));
            host.write(EtcdUnit.ENVIRONMENT, before + "ETCD_FORCE_NEW_CLUSTER = true\n");
            says(operator.findings().stream().filter(Diagnostic::isError).toList(), "drops all other members");

            var grown = external.with(c -> c.etcd(Etcd.external("m1", "m2", "m3", "w1")));
            says(operator.kha.plan(grown).errors(), "drops all other members");
            var restarted = external.with(c -> c.etcd(Etcd.external().extraArgs(Map.of("snapshot-count", "500"))));
            says(operator.kha.plan(restarted).errors(), "drops all other members");
            host.write(EtcdUnit.ENVIRONMENT, before);
            assertEquals(List.of(), operator.kha.plan(grown).errors());
        }
    }

    @Test
    void aDropInThatForcesANewClusterIsAnError_alsoIfThePlanRewritesTheUnit(@TempDir Path directory) {
        var external = Definition.parse(FirstRemedy.YAML.replace("{stacked: true}", "{}"));
        try (var operator = new FirstRemedy(Built.fleet(external), external)) {
            var host = operator.fleet.host("m2");
            var backup = Backup.at(directory.resolve("backup"));
            operator.kha.backup(external, backup);
            host.write(EtcdUnit.PATH + ".d/a.conf", "[Service]\n# Environment=ETCD_FORCE_NEW_CLUSTER=true\n");
            host.write(EtcdUnit.PATH + ".d/b.conf", "[Service]\nEnvironment=ETCD_FORCE_NEW_CLUSTER=true\n");
            var errors =
                    operator.findings().stream().filter(Diagnostic::isError).toList();
            var error = EtcdUnit.PATH + ".d/b.conf has the variable ETCD_FORCE_NEW_CLUSTER";
            says(errors, error);
            assertEquals(1, errors.size(), errors::toString);
            var restarted = external.with(c -> c.etcd(Etcd.external().extraArgs(Map.of("snapshot-count", "500"))));
            says(operator.kha.plan(restarted).errors(), error);
            says(operator.kha.planRestore(external, backup).errors(), error);
        }
    }

    @Test
    void aStackedMemberThatForcesANewClusterIsNotRestarted() {
        try (var operator = new FirstRemedy()) {
            var kha = operator.kha;
            FORCED.make(operator.fleet);
            var error = ETCD + " has --force-new-cluster";
            var flagged = THREE.with(c -> c.etcd(Etcd.stacked().extraArgs(Map.of("snapshot-count", "500"))));
            says(kha.plan(flagged).errors(), error);
            says(kha.plan(THREE.with(c -> c.kubernetes("1.35.2"))).errors(), error);
            var updated = THREE.with(c -> c.maintenance(m -> m.hostUpdate("now")));
            says(kha.plan(updated).errors(), error);
            says(
                    kha.planRotation(THREE, Rotation.TRUST_BOTH, Rotation.Key.ETCD_CA)
                            .errors(),
                    error);

            var harmless = kha.planRotation(THREE, Rotation.TRUST_BOTH, Rotation.Key.CLUSTER_CA);
            says(harmless.diagnostics(), error);
            assertEquals(List.of(), harmless.errors());

            operator.fleet.host("m1").stop("kubelet.service");
            says(kha.plan(THREE).errors(), error);
        }
    }

    @Test
    void aContainerThatForcesANewClusterIsAnError_untilItIsRecreated() {
        var docker = Definition.parse(FirstRemedy.YAML.replace("{stacked: true}", "{}"))
                .with(c -> c.kubernetes("1.23.17")
                        .runtime(ContainerRuntime.docker())
                        .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s"))));
        try (var operator = new FirstRemedy(Built.fleet(docker), docker)) {
            var kha = operator.kha;
            var containers = HostParts.of(operator.fleet.host("m2")).containers;
            var before = containers.state("kha-etcd");
            containers.run(new ContainerSpec(
                    "kha-etcd",
                    containers.image("kha-etcd"),
                    Lists.with(before.command(), "--force-new-cluster"),
                    containers.launches().get("kha-etcd").mounts(),
                    before.labels()));
            var error = "the container kha-etcd has --force-new-cluster";
            says(operator.findings().stream().filter(Diagnostic::isError).toList(), error);
            var grown = docker.with(c -> c.etcd(Etcd.external("m1", "m2", "m3", "w1")));
            says(kha.plan(grown).errors(), error);
            var rotation = kha.planRotation(docker, Rotation.TRUST_BOTH, Rotation.Key.ETCD_CA);
            says(rotation.errors(), "docker stop kha-etcd");

            containers.stop("kha-etcd");
            kha.apply(confirmed(kha.plan(docker))).orThrow();
            assertEquals(before, containers.state("kha-etcd"));
        }
    }

    private static FirstRemedy ofKubeadm() {
        var fleet = SimulatedFleet.of(THREE.masters());
        fleet.buildWithKubeadm("1.35.2", THREE.host("m1"), List.of());
        return new FirstRemedy(fleet, THREE);
    }

    private static Cluster grown(Cluster single) {
        return single.with(c -> c.addMasters(THREE.masters().subList(1, 3)).endpoint(Endpoint.vip("10.0.0.10")));
    }

    @ParameterizedTest
    @CsvSource({"true, false", "false, false", "false, true"})
    @TakesTurns
    void anEtcdThatForcesANewClusterGetsNoMember(boolean inAdoption, boolean asVariable) {
        try (var operator = ofKubeadm()) {
            var kha = operator.kha;
            var manifest = operator.fleet.host("m1").text(ETCD);
            var variable = "env: [{name: ETCD_FORCE_NEW_CLUSTER, value: 'true'}]";
            (asVariable ? HandEdit.field("etcd", "", "", variable).on("m1") : FORCED).make(operator.fleet);
            var single = kha.adopt(THREE.host("m1"));
            if (!inAdoption) {
                kha.apply(confirmed(kha.plan(single))).orThrow();
                var report = kha.verify(single);
                assertFalse(report.healthy());
                says(report.findings().stream().filter(Diagnostic::isError).toList(), "drops all other members");
                assertEquals(single, kha.adoptEdits(single));
            }
            says(kha.plan(grown(single)).errors(), "drops all other members");

            operator.fleet.host("m1").write(ETCD, manifest);
            assertEquals(List.of(), kha.plan(grown(single)).errors());
        }
    }

    @Test
    @TakesTurns
    void anEditOfANodeThatIsNotAdoptedYetIsKeptAfterTheAdoption() {
        try (var operator = ofKubeadm()) {
            var path = HandEdit.manifest("kube-apiserver");
            var aliases = "$0  hostAliases: [{ip: 10.9.9.9, hostnames: [login.example.org]}]\n";
            new HandEdit("m1", path, "", "", "(?m)^spec:\n", aliases).make(operator.fleet);
            operator.cluster = grown(operator.kha.adopt(THREE.host("m1")));
            var lack = operator.kha.plan(operator.cluster).diagnostics().stream()
                    .filter(it -> it.what().contains("will lack"))
                    .findFirst()
                    .orElseThrow();
            operator.follow(lack.remedies().getFirst());
            operator.kha
                    .apply(confirmed(operator.kha.plan(grown(operator.cluster))))
                    .orThrow();

            assertEquals(List.of("m1", "m2", "m3"), having("login.example.org", path, operator.fleet));
        }
    }
}
