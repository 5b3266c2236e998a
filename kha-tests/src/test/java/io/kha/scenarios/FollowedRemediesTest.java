package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Definition;
import io.kha.Diagnostic;
import io.kha.Fix;
import io.kha.InvalidClusterException;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Rotation;
import io.kha.Wording;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.simulation.scripts.RedHatPrograms;
import io.kha.internal.util.Lists;
import io.kha.testing.Fault;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Op;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** Follows each action that edits the definition or calls kha, in a state that prints it. Only the remedy's data is read. */
class FollowedRemediesTest {

    private static final Map<String, String> EXCEPTIONS = Map.of(
            "diagnose, plan", "they only read, and leave the problem to the user",
            "accept-losses", "only Java has it, and ConsentTest follows it",
            "set kubeadm.timeout", "no simulated host is slow");

    /** Files that a user would have to provide. */
    private static final Path FILES = Path.of("target", "remedy-files");

    private static final String VIP = "endpoint: {vip: 10.0.0.80}, etcd: {}";
    private static final String DOCKER =
            VIP + ", kubernetes: 1.19.16, runtime: docker, programs: {apt: {uri: 'https://packages.example.org/k8s'}}";
    private static final String PACKAGED = "{vip: 10.0.0.80, nginx: {mode: packaged}}";
    private static final String DIRECT = "endpoint: {existing: 10.0.0.11, port: 6443}";
    private static final String APT = "programs: {apt: {uri: 'https://packages.example.org/k8s'}}";
    private static final String OLD_KUBELET = VIP + ", kubernetes: 1.22.17, runtime: containerd, " + APT;
    private static final String UNITS = "binaries: {}, etcd: {}, endpoint: null";
    private static final String CHART =
            "programs: present, addons: {install: [{name: a, chart: 'oci://registry.example.org/a', version: 1.0.0}]}";
    private static final String EXISTING = "{endpoints: ['https://10.0.0.21:2379'], credentials: {authority: {file: "
            + FILES + "/cluster/ca.crt}, " + pair("client") + "}}";
    private static final String WORKER = "workers: [{name: w1, address: 10.0.0.21}]";

    private static final String THREE = "masters: [10.0.0.11, 10.0.0.12, 10.0.0.13]";

    /** The edit for a host's own address takes the path of whichever setting has it. These stand for all. */
    private static final Map<String, String> OWN_ADDRESS =
            Map.of("set", "etcd.extraArgs.listen-metrics-urls", "remove", "etcd.extraArgs.listen-peer-urls");

    private static final String FLAGS = "kubeadm.extraArgs.apiserver.";
    private static final String KEYS = FLAGS + "service-account-key-file";
    private static final String SIGNER = FLAGS + "service-account-signing-key-file";
    private static final String PKI = "/etc/kubernetes/pki/";

    /** The rows for paths that are computed. {@link ProtectiveValuesTest} follows the paths of the eviction thresholds' flag. */
    private static final Map<String, String> COMPUTED = Map.of(
            "it.getKey(",
            "kubeadm.kubelet.evictionHard",
            "ARGS + flag",
            FLAGS + "api-audiences",
            "STOP",
            "kubeadm.stopAccepting",
            "ISSUER",
            FLAGS + "service-account-issuer",
            "ARGS + KEYS",
            KEYS,
            "ARGS + SIGNER",
            SIGNER,
            "ARGS + CLIENTS",
            FLAGS + "client-ca-file");

    private static final Probe PLAN = of(CrossingCommand.APPLY);
    private static final Probe ROTATE = of(CrossingCommand.rotate(Rotation.TRUST_BOTH));
    private static final Probe TAKE_OVER = thrown(Kha::takeOver);
    private static final Probe REQUESTS = thrown(Kha::requests);

    interface Probe extends BiFunction<Kha, CrossingSite, List<Diagnostic>> {}

    /** @param actions those that the remedy must have; after {@code =} comes a value that the user has to choose */
    record Row(String actions, Probe probe, Supplier<CrossingSite> start, List<Consumer<CrossingSite>> events) {

        Row after(Consumer<CrossingSite> event) {
            return new Row(actions, probe, start, Lists.with(events, event));
        }

        Row defining(String path, String yaml) {
            return after(site -> site.definition = DefinitionEdits.apply(site.definition, "set", path, yaml));
        }

        Row writing(String path, String text) {
            return after(site -> site.fleet.host("m1").write(path, text));
        }

        Row losing(String hosts) {
            return after(site -> CrossingSite.named(hosts).forEach(site::lose));
        }

        Row running(CrossingCommand command) {
            return after(site -> site.run(command));
        }

        List<String> names() {
            return List.of(actions.split(" = ", 2)[0].split(", ", -1));
        }

        @Override
        public String toString() {
            return actions;
        }
    }

    // spotless:off
    private static List<Row> rows() {
        return List.of(
            built("apply", FollowedRemediesTest::verified, "").after(site -> site.fleet.host("m1").delete(HandEdit.manifest("kube-scheduler"))),
            built("apply-stages", PLAN, "").defining("kubernetes", "1.36.2"),
            existing("set kubeadm.encryptSecrets, set network.enforcePolicies, apply", (kha, site) -> kha.status(site.definition).diagnostics()),
            existing("set kubeadm.encryptSecrets, set network.enforcePolicies, set kubeadm.kubelet.evictionHard, set etcd.extraArgs.feature-gates, apply", (kha, site) -> kha.status(site.definition).diagnostics())
                    .defining("kubeadm.kubelet.evictionHard", "{memory.available: 500Mi}").defining("etcd.extraArgs.feature-gates", "LeaseCheckpoint=true"),
            existing("set kubeadm.oidc.groupsPrefix", PLAN).defining("kubeadm.oidc", "{issuer: 'https://login.example.org', clientId: k, groupsClaim: groups}"),
            built("renew", FollowedRemediesTest::verified, "pki: {leafValidity: 365d}").after(site -> site.fleet.advance(Duration.ofDays(350))),
            built("rotate", of(CrossingCommand.rotate(Rotation.ISSUE_NEW)), ""),
            built("take-over", FollowedRemediesTest::applied, "").defining("kubeadm.kubelet.maxPods", "50").after(FollowedRemediesTest::lock),
            built("take-over", TAKE_OVER, WORKER).after(site -> site.switchOff(CrossingSite.host("w1"))),
            built("adopt", PLAN, DIRECT).after(FollowedRemediesTest::forgetKha).defining("dnsDomain", "other.example"),
            built("undo-restore", PLAN, "").after(FollowedRemediesTest::interruptRestore),
            built("reset-cluster", PLAN, "").defining("network", "{bridge: 10.244.0.0/16}"),
            built("reset-hosts", PLAN, WORKER).after(FollowedRemediesTest::rollBackWithoutWorker),
            built("reset-hosts, apply", FollowedRemediesTest::verified, WORKER).after(FollowedRemediesTest::rollBackWithoutWorker),
            built("retry", PLAN, WORKER).losing("w1"),
            built("remove-hosts outForRepair", FollowedRemediesTest::verified, WORKER).defining("outForRepair", "[w1]").running(CrossingCommand.APPLY),
            built("move-hosts leaving", FollowedRemediesTest::verified, WORKER).defining("outForRepair", "[w1]").losing("w1"),
            built("rename-host", PLAN, WORKER).defining("workers", "[{name: other, address: 10.0.0.21}]"),
            three("add-hosts outForRepair", PLAN).after(site -> site.fleet.host("m2").fillDisk()),
            three("add masters, set kubernetes", PLAN).after(site -> site.edit(c -> c.kubernetes("1.35.2"))).losing("m1"),
            three("backup-survivor, move-hosts leaving, restore", FollowedRemediesTest::verified).losing("m2 m3"),
            three("backup-survivor, remove-hosts, restore", FollowedRemediesTest::verified).defining("outForRepair", "[m3]").losing("m2 m3"),
            three("move-hosts masters, backup-survivor, restore", PLAN).after(CrossingOperation.REPLACE_MASTER::prepare).losing("m2 m3"),
            three("add maintenance.acceptPdbs", PLAN).after(FollowedRemediesTest::blockDrains),
            built("merge", FollowedRemediesTest::verified, "").after(site -> new HandEdit("m1", HandEdit.CONFIG, "", "", "\\z", "maxPods: 70\n").make(site.fleet)),
            built("set kubernetes", PLAN, "").defining("kubernetes", "1.33.4"),
            built("set mastersRunPods", FollowedRemediesTest::verified, WORKER).after(site -> site.fleet.ask("PATCH", "/api/v1/nodes/m1", "application/merge-patch+json", "{spec: {taints: null}}")),
            built("set system.containerd.root", PLAN, "").defining("system.containerd.root", "/srv/containerd"),
            built("set " + FLAGS + "api-audiences", PLAN, "").defining(FLAGS + "api-audiences", "api"),
            built("set " + KEYS, PLAN, "").defining(KEYS, PKI + "front-proxy-ca.crt"),
            built("set " + SIGNER, PLAN, "").defining(KEYS, "[" + PKI + "sa.pub, " + PKI + "front-proxy-ca.key]").defining(SIGNER, PKI + "front-proxy-ca.key"),
            built("remove " + FLAGS + "client-ca-file", PLAN, "").defining(FLAGS + "client-ca-file", PKI + "front-proxy-ca.crt"),
            built("set " + FLAGS + "service-account-issuer", PLAN, "").defining(FLAGS + "service-account-issuer", "'https://a.org,https://b.org'"),
            built("remove " + FLAGS + "service-account-issuer", PLAN, "").defining(FLAGS + "service-account-issuer", "''"),
            built("set kubeadm.stopAccepting", PLAN, "").defining(FLAGS + "service-account-issuer", "'https://id.example.org'").defining("kubeadm.stopAccepting", "['https://kubernetes.default.svc.cluster.local']"),
            built("set etcd.stacked", PLAN, "").defining("etcd", "{}"),
            built("set etcd = {}", PLAN, VIP).defining("etcd", "{stacked: true}"),
            built("set etcd.peerPort = 2380", PLAN, VIP).defining("etcd.peerPort", "2390"),
            built("set etcd.extraArgs.quota-backend-bytes", FollowedRemediesTest::applied, VIP).after(site -> Internals.fillEtcd(site.fleet, 2200L << 20, 2100L << 20, true)),
            built("set etcd.mode", PLAN, DOCKER + ", etcd: {mode: unit}, endpoint: " + PACKAGED).defining("etcd.mode", "container"),
            built("set endpoint.nginx.mode", PLAN, DOCKER + ", etcd: {mode: unit}, endpoint: " + PACKAGED).defining("endpoint.nginx.mode", "container"),
            built("set endpoint", PLAN, DIRECT).after(FollowedRemediesTest::adoptWithLocalProxy).after(CrossingSite::addWorker),
            built("remove kubeadm.extraArgs.apiserver.bind-address", PLAN, DIRECT).after(FollowedRemediesTest::adoptWithLocalProxy).defining("kubeadm.extraArgs.apiserver.bind-address", "'{address}'"),
            built("set programs", PLAN, "").writing("/etc/systemd/system/kubelet.service.d/99-own.conf", "[Service]\nExecStart=\nExecStart=/usr/bin/kubelet $ARGS\n").after(site -> site.fleet.host("m1").delete("/opt/cni/bin/portmap")),
            built("set pki.kubeletServingCertificates, remove kubeadm.extraArgs.apiserver.kubelet-certificate-authority", FollowedRemediesTest::verified, "").defining("kubeadm.extraArgs.apiserver.kubelet-certificate-authority", "/etc/kubernetes/pki/ca.crt").running(CrossingCommand.APPLY),
            built("set kubeadm.encryptionKeys", PLAN, "").after(CrossingOperation.ENCRYPTION::prepare).running(CrossingCommand.APPLY).after(site -> site.definition = site.former),
            built("set kubeadm.extraArgs = {}", ROTATE, "").defining("kubeadm.extraArgs.apiserver.client-ca-file", "/etc/kubernetes/pki/ca.crt").running(CrossingCommand.APPLY),
            built("remove kubeadm.certificatesDir", ROTATE, "kubeadm: {certificatesDir: /etc/kubernetes/ssl}"),
            bare("set kubeadm.extraVolumes = {scheduler: [{hostPath: /srv, mountPath: /srv}]}", "kubeadm: {extraArgs: {scheduler: {config: /srv/s.yaml}}}").writing("/srv/s.yaml", "kind: KubeSchedulerConfiguration"),
            bare("set kubeadm.apiserverProxy", "system: {proxy: {url: 'http://proxy.example.org:3128'}}, kubeadm: {oidc: {issuer: 'https://id.example.org', clientId: k}}"),
            bare("add kubeadm.ignorePreflight", "").writing("/sys/devices/system/cpu/cpu0/online", "1").after(site -> site.fleet.host("m1").delete("/sys/devices/system/cpu/cpu1")),
            bare("merge kubeadm", "kubernetes: 1.35.2").writing("/sys/fs/cgroup/memory/tasks", "").after(site -> site.fleet.host("m1").delete("/sys/fs/cgroup/cgroup.controllers")),
            bare("set system.selinuxPermissive", "").writing("/sys/fs/selinux/enforce", "1").after(site -> site.fleet.host("m1").write("/usr/sbin/setenforce", "0755", "root:root", new byte[1])).after(site -> RedHatPrograms.register(site.fleet)),
            bare("set mastersRunPods", "mastersRunPods: false"),
            bare("remove serviceProxy", "network: {none: 10.244.0.0/16}").after(site -> site.run(CrossingCommand.APPLY)).defining("serviceProxy", "none"),
            bare("remove downloads.versions.containerd", "downloads: {versions: {containerd: 1.5.18}}"),
            bare("set downloads.versions.containerd = 2.1.4", "downloads: {versions: {containerd: 1.5.18}}"),
            withContainerd2(),
            bare("set kubernetes = 1.23.17", OLD_KUBELET).writing("/etc/os-release", "ID=ubuntu\nID_LIKE=debian\nVERSION_ID=22.04\n"),
            bare("remove programs", "programs: present"),
            built("set network.enforcePolicies, apply", FollowedRemediesTest::verified, "network: {bridge: 10.244.0.0/16}").after(site -> site.fleet.ask("POST", "/apis/networking.k8s.io/v1/namespaces/default/networkpolicies", "application/json", "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, spec: {podSelector: {}}}")),
            bare("set network.mtu", "network: {bridge: 10.244.0.0/16, mtu: 9000}"),
            bare("remove network.mtu", "network: {bridge: 10.244.0.0/16, mtu: 9000}"),
            bare("set dns.upstream = [10.0.0.53]", "").writing("/etc/resolv.conf", "nameserver 127.0.0.1\n"),
            built("remove endpoint.on", PLAN, VIP).defining("endpoint.on", "bond7"),
            built("set endpoint.on = eth0", PLAN, VIP).defining("endpoint.on", "bond7"),
            built("set downloads.versions.runc", PLAN, "").defining("downloads.versions.runc", "1.2.0"),
            bare("set etcd.dataDir = /srv/etcd", VIP).after(site -> site.fleet.host("m1").mkdir("/var/lib/etcd/member")),
            built("set pki = {}", PLAN, "").defining("pki.clusterCa", "{" + pair("cluster/ca") + "}"),
            built("set pki.clusterCa = {" + pair("saved") + "}", PLAN, "").after(FollowedRemediesTest::moveCaKeyAway),
            bare("set programs = {folder: " + FILES + "/units}", UNITS + ", programs: present"),
            bare("set binaries.signedIn = " + FILES, REQUESTS, UNITS),
            bare("set etcd.programs = " + FILES + "/bin", "etcd: {clientPort: 2479, peerPort: 2480, dataDir: /srv/etcd}, " + APT).after(site -> OutsideEtcd.start(site.fleet, CrossingSite.named("m1"))),
            bare("set etcd.existing = " + EXISTING, "etcd: {existing: {endpoints: ['https://10.0.0.21:2379']}}").after(FollowedRemediesTest::startEtcd),
            bare("set etcd = {existing: " + EXISTING + "}", "etcd: {existing: " + EXISTING + "}").after(FollowedRemediesTest::startEtcd).running(CrossingCommand.APPLY).defining("etcd", "{stacked: true}"),
            bare("set network = {cilium: 1.20.0, podSubnet: 10.244.0.0/16}", "network: {podSubnet: 10.244.0.0/16, chart: {name: cilium, chart: 'oci://registry.example.org/cilium', version: 1.20.0}}"),
            built("remove kubeadm.extraArgs.apiserver.secure-port", PLAN, "").defining("kubeadm.extraArgs.apiserver.secure-port", "'6444'"),
            built("remove kubeadm.kubelet.cgroupDriver, remove kubeadm.extraArgs.kubelet.cgroup-driver", PLAN, "kubernetes: 1.30.5").defining("kubeadm.kubelet.cgroupDriver", "cgroupfs"),
            bare("set etcd.image", DOCKER).after(site -> site.fleet.host("m1").machine("aarch64")));
    }

    /** Refusals of steps whose edits have computed paths. {@code CorrectedMistakesTest} follows those of a definition's checks. */
    private static List<Row> keyEdits() {
        return List.of(
            bare("remove kubeadm.kubectlUsers[0]", "kubeadm: {kubectlUsers: [nobody.here]}"),
            bare("remove kubeadm.extraArgs.controllerManager.cloud-config", "kubeadm: {extraArgs: {controllerManager: {cloud-config: /etc/kubernetes/pki/cloud.conf}}}"),
            built("remove etcd.extraArgs.enable-v2", PLAN, "kubernetes: 1.33.4, etcd: {stacked: true, extraArgs: {enable-v2: false}}").defining("kubernetes", "1.34.2"),
            built("remove kubeadm.extraArgs.kubelet.pod-infra-container-image, apply-without-change", PLAN, "kubeadm: {extraArgs: {kubelet: {pod-infra-container-image: 'pause:3.10'}}}").defining("kubernetes", "1.35.2"));
    }

    /** Definitions that are refused without a look at hosts, by the edit that makes them valid. */
    private static final Map<String, String> INVALID = Map.of(
            "set runtime", "runtime: docker",
            "set network = {flannel: 10.244.0.0/16}", DOCKER + ", programs: present, binaries: {flanneld: 0.14.0}, network: {bridge: 10.244.0.0/16}",
            "set endpoint.vip = 10.0.0.80", "endpoint: null, masters: [10.0.0.11, 10.0.0.12, 10.0.0.13]",
            "remove etcd.programs", DOCKER + ", etcd: {programs: target}",
            "set programs = {archive: " + FILES + "/server.tar.gz}", UNITS + ", " + APT,
            "set dualStack = {podSubnet: 'fd01::/56', serviceSubnet: 'fd02::/112', addresses: {m1: 'fd00::11'}}", "network: {flannel: '10.244.0.0/16,fd01::/56'}",
            "set addons.helm = " + FILES + "/bin/helm", CHART,
            "set downloads", CHART,
            "set " + OWN_ADDRESS.get("set"), THREE + ", etcd: {stacked: true, extraArgs: {listen-metrics-urls: 'http://10.0.0.11:2381'}}",
            "remove " + OWN_ADDRESS.get("remove"), THREE + ", etcd: {stacked: true, extraArgs: {listen-peer-urls: 'https://10.0.0.11:2380'}}");
    // spotless:on

    @BeforeAll
    static void provideFiles() {
        Stream.of("bin/etcd", "bin/etcdctl", "bin/helm", "server.tar.gz").forEach(it -> provide(it, "#!/bin/sh\n"));
        Stream.of("kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubelet", "kube-proxy", "kubectl")
                .forEach(it -> provide("units/" + it, "#!/bin/sh\n"));
        Stream.of("etcd", "front-proxy")
                .forEach(it -> provide(it + "/ca.crt", OutsideEtcd.authority().certificate()));
        provide("cluster/ca.crt", OutsideEtcd.CA.certificate());
        provide("cluster/ca.key", OutsideEtcd.CA.key().revealText());
        var etcd = OutsideEtcd.at(CrossingSite.named("w1")).existing().orElseThrow();
        provide("client.crt", etcd.credentials().orElseThrow().certificate());
        provide("client.key", etcd.credentials().orElseThrow().key().revealText());
    }

    private static void provide(String name, String text) {
        assertDoesNotThrow(() -> Files.createDirectories(FILES.resolve(name).getParent()));
        assertDoesNotThrow(() -> Files.writeString(FILES.resolve(name), text));
    }

    private static String pair(String name) {
        return "certificate: {file: %1$s.crt}, key: {file: %1$s.key}".formatted(FILES.resolve(name));
    }

    @Test
    void theDefinitionIsValidAfterwards() {
        assertAll(INVALID.entrySet().stream().map(row -> () -> {
            var text = text(row.getValue());
            var words = row.getKey().split(" = ", 2);
            var refusal = assertThrows(InvalidClusterException.class, () -> Definition.parse(text));
            var edit = refusal.diagnostics().stream()
                    .flatMap(it -> CrossingAdvice.in(it).stream())
                    .map(way -> way.stream()
                            .filter(it -> !it.name().equals("manual"))
                            .toList())
                    .filter(way -> way.size() == 1 && way.getFirst().name().equals(words[0]))
                    .map(way -> way.getFirst().action())
                    .findFirst()
                    .orElseThrow(() -> refusal);
            var path = edit.arguments().getOrDefault("path", "");
            var value = edit.arguments().getOrDefault("value", words[words.length - 1]);
            var byHand = text.replace(",fd01::/56", ""); // the only manual action: "give one network here"
            assertDoesNotThrow(() -> Definition.parse(DefinitionEdits.apply(byHand, edit.id(), path, value)));
        }));
    }

    @Test
    void anOlderContainerdIsAnAlternativeToANewerKubernetes() {
        var row = withContainerd2();
        var site = row.start().get();
        row.events().forEach(event -> event.accept(site));
        try (var kha = Built.kha(site.fleet)) {
            var ways = PLAN.apply(kha, site).stream()
                    .filter(it -> it.what().startsWith("containerd is 2.0 or later"))
                    .flatMap(it -> CrossingAdvice.in(it).stream())
                    .map(way -> way.stream().map(CrossingAdvice::name).toList());
            assertEquals(List.of(List.of("manual", "retry"), List.of("set kubernetes")), ways.toList());
            installContainerd(site, "1.7.28");
            assertEquals(List.of(), kha.plan(site.definition).errors());
        }
    }

    private static Row withContainerd2() {
        return bare("set kubernetes = 1.23.17", OLD_KUBELET).after(site -> installContainerd(site, "2.1.4"));
    }

    private static void installContainerd(CrossingSite site, String version) {
        for (var name : List.of("containerd", "containerd-shim-runc-v2", "runc")) {
            var program = (name + " " + version).getBytes(StandardCharsets.UTF_8);
            site.fleet.host("m1").write("/usr/local/bin/" + name, "0755", "root:root", program);
        }
    }

    static Stream<Row> chosen() {
        return Stream.concat(rows().stream(), keyEdits().stream())
                .filter(row -> row.actions().matches(System.getProperty("kha.remedies", ".*")));
    }

    private static List<Diagnostic> verified(Kha kha, CrossingSite site) {
        return kha.verify(site.definition).diagnostics();
    }

    private static List<Diagnostic> applied(Kha kha, CrossingSite site) {
        return kha.apply(confirmed(kha.plan(site.definition))).diagnostics();
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("chosen")
    @TakesTurns
    void theProblemIsGone(Row row) {
        var site = row.start().get();
        row.events().forEach(event -> event.accept(site));
        try (var kha = Built.kha(site.fleet)) {
            var before = row.probe().apply(kha, site);
            var problem = before.stream()
                    .filter(it -> way(it, row, site).isPresent())
                    .findFirst()
                    .orElseThrow(() -> new AssertionError("no such remedy in " + before));
            way(problem, row, site).orElseThrow().forEach(advice -> follow(advice, row, site, kha));
            var after = row.probe().apply(kha, site);
            assertTrue(
                    after.stream()
                            .noneMatch(it -> it.severity() == problem.severity()
                                    && it.what().equals(problem.what())),
                    () -> "the problem stays: " + after);
            site.blocksDrains = false; // the operator behind an accepted PDB moves its pods
            site.syncPdb();
            if (row.probe().equals(REQUESTS)) {
                assertEquals(List.of(), after); // an apply has to wait for the signatures
            } else {
                site.run(CrossingCommand.APPLY);
            }
        }
    }

    @Test
    void everyActionHasARow() throws IOException {
        var actions = new TreeSet<String>();
        Stream.of(Remedy.values())
                .flatMap(it -> it.of("runc", "quota-backend-bytes", "").as("words").fixes(Wording.JAVA).stream())
                .flatMap(fix -> fix.actions().stream())
                .filter(it -> List.of(Fix.Action.CALL, Fix.Action.EDIT).contains(it.kind()))
                .forEach(it -> actions.add(new CrossingAdvice(it).name()));
        var edit = Pattern.compile("Remedies\\s*\\.(set|remove)\\(\\s*\"?([^\",)]*)");
        for (var module : List.of("kha-core", "kha-k8s")) {
            try (var files = Files.walk(Path.of("..", module, "src/main/java"))) {
                for (var file : files.filter(Files::isRegularFile).toList()) {
                    edit.matcher(Files.readString(file))
                            .results()
                            .forEach(it -> actions.add(it.group(1) + " "
                                    + (file.endsWith("OwnAddresses.java")
                                            ? OWN_ADDRESS.get(it.group(1))
                                            : COMPUTED.getOrDefault(it.group(2), it.group(2)))));
                }
            }
        }
        var covered = new TreeSet<>(AdvisedReadsTest.ACTIONS);
        rows().forEach(row -> covered.addAll(row.names()));
        INVALID.keySet().forEach(name -> covered.add(name.split(" = ", 2)[0]));
        EXCEPTIONS.keySet().forEach(names -> covered.addAll(List.of(names.split(", ", -1))));
        assertEquals(
                List.of(), actions.stream().filter(it -> !covered.contains(it)).toList(), "without a row");
        assertEquals(
                List.of(), covered.stream().filter(it -> !actions.contains(it)).toList(), "no longer exist");
    }

    private static Optional<List<CrossingAdvice>> way(Diagnostic problem, Row row, CrossingSite site) {
        return CrossingAdvice.in(problem).stream()
                .filter(way -> way.stream().map(CrossingAdvice::name).toList().containsAll(row.names()))
                .filter(way -> way.stream().allMatch(it -> !it.name().equals("make-reachable") || it.isPossible(site)))
                .findFirst();
    }

    private static void follow(CrossingAdvice advice, Row row, CrossingSite site, Kha kha) {
        var action = advice.action();
        var arguments = action.arguments();
        switch (action.id()) {
            case "plan", "manual" -> {} // the edits and calls have to be enough
            case "take-over" -> kha.takeOver(site.definition);
            case "adopt" -> site.definition = kha.adopt(CrossingSite.host("m1"));
            case "apply-stages" ->
                kha.stages(site.definition)
                        .forEach(it -> kha.apply(confirmed(kha.planStage(it))).orThrow());
            case "rename-host" ->
                site.definition = Definition.parse(Definition.toJson(site.definition)
                        .replace('"' + action.hosts().getFirst() + '"', '"' + arguments.get("name") + '"'));

            default -> {
                if (advice.name().matches("remove .*[*\\[].*")) {
                    site.definition = Definition.parse(
                            Definition.edit(Definition.toJson(site.definition), Fix.of("", List.of(action))));
                } else if (action.id().equals("apply-without-change")
                        && row.names().contains(action.id())) {
                    kha.apply(confirmed(kha.plan(site.definition.with(c -> c.kubernetes("1.34.2")))))
                            .orThrow();
                } else if (advice.isPossible(site)) {
                    advice.follow(site, kha);
                    advice.command().ifPresent(site::run);
                } else {
                    var value = arguments.getOrDefault("value", row.actions().replaceFirst(".* = ", ""));
                    var path = arguments.getOrDefault("path", "");
                    site.definition = DefinitionEdits.apply(site.definition, action.id(), path, value);
                }
            }
        }
    }

    private static Probe of(CrossingCommand command) {
        return (kha, site) -> command.plan().apply(kha, site).diagnostics();
    }

    private static Probe thrown(BiConsumer<Kha, Cluster> call) {
        return (kha, site) -> {
            try {
                call.accept(kha, site.definition);
                return List.of();
            } catch (KhaException e) {
                return e.diagnostics();
            }
        };
    }

    /** One master in the layout of {@code kha init}. Each key at the top replaces an earlier one. */
    private static String text(String settings) {
        var yaml = "{name: prod, kubernetes: 1.34.2, masters: [{name: m1, address: 10.0.0.11}],"
                + " endpoint: nodeProxy, etcd: {stacked: true}, network: {flannel: 10.244.0.0/16}, " + settings + "}";
        return assertDoesNotThrow(() -> new YAMLMapper().readTree(yaml))
                .toString()
                .replace("\"endpoint\":null,", "");
    }

    private static Cluster single(String settings) {
        return Definition.parse(text(settings));
    }

    private static Row bare(String actions, String settings) {
        return bare(actions, PLAN, settings);
    }

    private static Row bare(String actions, Probe probe, String settings) {
        return new Row(
                actions,
                probe,
                () -> new CrossingSite(Layout.INIT, SimulatedFleet.of(CrossingSite.named("m1 w1")), single(settings)),
                List.of());
    }

    private static Row built(String actions, Probe probe, String settings) {
        var hosts = CrossingSite.named("m1 w1");
        return new Row(
                actions,
                probe,
                () -> new CrossingSite(Layout.INIT, Built.fleet(single(settings), hosts), single(settings)),
                List.of());
    }

    private static Row existing(String actions, Probe probe) {
        return new Row(
                actions,
                probe,
                () -> new CrossingSite(Layout.INIT, Built.withoutDefaults(single("")), single("")),
                List.of());
    }

    private static Row three(String actions, Probe probe) {
        return new Row(actions, probe, () -> CrossingSite.running(Layout.INIT), List.of());
    }

    private static void lock(CrossingSite site) {
        assertDoesNotThrow(() -> site.fleet.connect(CrossingSite.host("m1")).lease("another run", false));
    }

    private static void blockDrains(CrossingSite site) {
        site.blocksDrains = true;
        site.syncPdb();
        site.leave(CrossingSite.named("w1"));
    }

    private static void backUp(CrossingSite site) {
        try (var kha = Built.kha(site.fleet)) {
            site.backUp(to -> kha.backup(site.definition, to));
        }
    }

    private static void interruptRestore(CrossingSite site) {
        backUp(site);
        site.fleet.failAt(
                point -> point.op() instanceof Op.Exec it && it.argv().contains("restore-swap"),
                Fault.exit(1, "stopped"));
        assertThrows(KhaException.class, () -> site.run(CrossingCommand.RESTORE));
    }

    private static void rollBackWithoutWorker(CrossingSite site) {
        backUp(site);
        site.edit(c -> c.kubernetes("1.35.2"));
        site.run(CrossingCommand.APPLY);
        site.definition = site.former;
        site.switchOff(CrossingSite.host("w1"));
        site.absent.add(CrossingSite.host("w1"));
        site.run(CrossingCommand.RESTORE);
        site.switchOn(CrossingSite.named("w1"));
    }

    private static void startEtcd(CrossingSite site) {
        OutsideEtcd.start(site.fleet, CrossingSite.named("w1"));
    }

    private static void moveCaKeyAway(CrossingSite site) {
        var master = site.fleet.host("m1");
        Stream.of(".crt", ".key").forEach(it -> provide("saved" + it, master.text("/etc/kubernetes/pki/ca" + it)));
        master.delete("/etc/kubernetes/pki/ca.key");
    }

    private static void forgetKha(CrossingSite site) {
        List.of("/var/lib/kha", Names.INIT_DOCUMENT).forEach(site.fleet.host("m1")::delete);
    }

    private static void adoptWithLocalProxy(CrossingSite site) {
        var master = site.fleet.host("m1");
        forgetKha(site);
        for (var path : List.of("/etc/kubernetes/admin.conf", "/etc/kubernetes/kubelet.conf")) {
            master.write(path, master.text(path).replace("10.0.0.11:", "127.0.0.1:"));
        }
        site.fleet.ask(
                "PATCH",
                "/api/v1/namespaces/kube-system/configmaps/kube-proxy",
                "application/merge-patch+json",
                "{data: {kubeconfig.conf: 'clusters: [{cluster: {server: \"https://127.0.0.1:6443\"}}]'}}");
        try (var kha = Built.kha(site.fleet)) {
            site.definition = kha.adopt(CrossingSite.host("m1"));
        }
        site.run(CrossingCommand.APPLY);
        site.edit(c -> c.programs(site.former.programs()));
        site.fleet.host("w1").install("curl", "1.0-1");
    }
}
