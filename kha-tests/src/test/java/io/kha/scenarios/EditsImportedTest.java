package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Backup;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.ConfigFile;
import io.kha.Definition;
import io.kha.Endpoint;
import io.kha.ErrorCode;
import io.kha.Etcd;
import io.kha.Host;
import io.kha.Hosts;
import io.kha.InvalidClusterException;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Kubeadm.Component;
import io.kha.Secret;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.adoption.Documents;
import io.kha.internal.pki.LeafCheck;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.render.KubeadmSettings;
import io.kha.internal.render.Patches;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.Lists;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Edits of the control plane come into the definition, at an adoption and later. */
class EditsImportedTest {
    private static final String CONFIG = "/api/v1/namespaces/kube-system/configmaps/kubeadm-config";
    private static final String KEYS = "/etc/kubernetes/enc/keys.yaml";
    private static final String CA = "/etc/kubernetes/pki/oidc-ca.crt";
    private static final String KEY = "c2VjcmV0IGlzIHNlY3VyZSwgb3IgaXMgaXQ/Cg==";
    private static final String SAN = "public.example.org";
    private static final List<Host> HOSTS = Hosts.range("10.0.0.11", 5);
    private static final List<Host> MASTERS = HOSTS.subList(0, 3);
    private static final Cluster CLUSTER = Cluster.of(
            "prod",
            c -> c.kubernetes("1.34.3")
                    .pki(Yearly::certificates)
                    .masters(MASTERS)
                    .workers(HOSTS.get(4))
                    .etcd(Etcd.stacked())
                    .endpoint(Endpoint.nodeProxy())
                    .network(Cni.flannel("10.244.0.0/16")));

    private final SimulatedFleet fleet = SimulatedFleet.of(HOSTS);
    private final Kha kha = Kha.over(fleet, o -> o.executor(Runnable::run));

    @TempDir
    private Path folder;

    @AfterEach
    void close() {
        kha.close();
    }

    private SimulatedHost host(int index) {
        return fleet.host(HOSTS.get(index).name());
    }

    private static String manifest(String program) {
        return "/etc/kubernetes/manifests/" + program + ".yaml";
    }

    /** Sets flags, and mounts the folder of the keys if one of them names those. */
    private static void edit(SimulatedHost host, String program, String... flags) {
        var pod = (ObjectNode) Documents.first(host.text(manifest(program)));
        var command = pod.withArray("/spec/containers/0/command");
        for (var flag : flags) {
            command.removeIf(word -> word.asString().startsWith(flag.replaceFirst("=.*", "=")));
            command.add(flag);
            if (flag.endsWith(KEYS)) {
                var path = "/etc/kubernetes/enc";
                var volume = pod.withArray("/spec/volumes").addObject().put("name", "enc");
                volume.putObject("hostPath").put("path", path);
                var mount = pod.withArray("/spec/containers/0/volumeMounts").addObject();
                mount.put("name", "enc").put("mountPath", path).put("readOnly", true);
                host.write(KEYS, """
                        apiVersion: apiserver.config.k8s.io/v1
                        kind: EncryptionConfiguration
                        resources: [{resources: [secrets], providers: [{aescbc: {keys: [{name: a, secret: "%s"}]}}, {identity: {}}]}]
                        """.formatted(KEY));
            }
        }
        host.write(manifest(program), KubeadmSettings.text(pod));
    }

    /** Builds the cluster with a SAN that only its certificates tell of. */
    private void build() {
        Built.buildWithoutDefaults(kha, fleet, CLUSTER.with(c -> c.kubeadm(k -> k.certSans(SAN))));
        editStored(EditsImportedTest::withoutSan);
        host(0).write(Names.INIT_DOCUMENT, withoutSan(host(0).text(Names.INIT_DOCUMENT)));
    }

    private void editStored(UnaryOperator<String> edit) {
        var stored = Documents.first(fleet.ask("GET", CONFIG, "", "").body())
                .at("/data/ClusterConfiguration")
                .asString();
        var patch = Map.of("data", Map.of("ClusterConfiguration", edit.apply(stored)));
        var body = JsonTrees.JSON.valueToTree(patch).toString();
        assertTrue(
                fleet.ask("PATCH", CONFIG, "application/merge-patch+json", body).found());
    }

    private static String withoutSan(String text) {
        return text.replaceAll(".*" + SAN + ".*\n", "");
    }

    private static void says(Object said, String... words) {
        Stream.of(words).forEach(word -> assertTrue(said.toString().contains(word), said::toString));
    }

    private void applyWithoutRestarts(Cluster cluster) {
        var plan = kha.plan(cluster);
        assertEquals(List.of(), plan.errors());
        assertEquals(List.of(), plan.destroys());
        assertFalse(plan.diff().matches("(?s).*(script |restart kube|" + KEY + ").*"), plan::diff);
        kha.apply(confirmed(plan)).orThrow();
        assertTrue(kha.plan(cluster).isUpToDate());
    }

    private static String metrics(SimulatedHost master) {
        return "--listen-metrics-urls=http://127.0.0.1:2381,http://" + master.address() + ":2381";
    }

    /** The last of etcd's arguments that begins like this, which is the one that counts. */
    private static String running(SimulatedHost master, String flag) {
        var container = Documents.first(master.text(manifest("etcd"))).at("/spec/containers/0");
        return Stream.of("command", "args")
                .flatMap(field -> Lists.stream(container.path(field)))
                .map(JsonNode::asString)
                .filter(word -> word.startsWith(flag))
                .reduce("", (_, last) -> last);
    }

    /** The last address in the command, where kubeadm too looks for it. */
    private static String bound(SimulatedHost master, String program) {
        return Lists.stream(Documents.first(master.text(manifest(program))).at("/spec/containers/0/command"))
                .map(word -> word.asString().split("=", 2))
                .filter(flag -> flag[0].equals("--bind-address"))
                .map(flag -> flag[1])
                .reduce("", (_, last) -> last);
    }

    private void hasTheEdits(SimulatedHost master) {
        says(master.text(manifest("kube-apiserver")), "https://10.0.0.11:9443", KEYS, "/etc/kubernetes/enc");
        says(master.text(manifest("kube-scheduler")), "--bind-address=0.0.0.0");
        assertEquals(master.address(), bound(master, "kube-apiserver"));
        assertEquals(master.address(), bound(master, "kube-controller-manager"));
        says(master.text(manifest("etcd")), "--heartbeat-interval=200");
        assertEquals(metrics(master), running(master, "--listen-metrics-urls="));
        says(master.text(KEYS), KEY);
        says(master.text(CA), "BEGIN CERTIFICATE");
        says(LeafCheck.names(master.text("/etc/kubernetes/pki/apiserver.crt")), SAN);
    }

    /** Without the first master, kha reads the settings from kubeadm's ConfigMap, which has no master's own address. */
    @Test
    void ownAddressesOutlastTheFirstMaster() {
        var bound = CLUSTER.with(c -> c.masters(MASTERS.subList(0, 2))
                .workers(List.of())
                .kubeadm(k -> k.extraArgs(Component.SCHEDULER, Map.of("bind-address", "{address}"))));
        kha.apply(confirmed(kha.plan(bound))).orThrow();
        var plan = kha.plan(bound.with(c -> c.masters(MASTERS.subList(1, 2)).leaving(MASTERS.subList(0, 1))));
        assertEquals(List.of(), plan.errors());
        assertFalse(plan.steps().stream().anyMatch(step -> step.id().startsWith("settings/")), plan::summary);
    }

    private void editMasters() {
        for (int i = 0; i < 3; i++) {
            host(i).write(CA, host(0).text("/etc/kubernetes/pki/ca.crt"));
            edit(
                    host(i),
                    "kube-apiserver",
                    "--oidc-issuer-url=https://10.0.0.11:9443",
                    "--oidc-client-id=kubernetes",
                    "--oidc-ca-file=" + CA,
                    "--encryption-provider-config=" + KEYS);
            edit(host(i), "kube-scheduler", "--bind-address=0.0.0.0");
            for (var program : List.of("kube-apiserver", "kube-controller-manager")) {
                edit(host(i), program, "--bind-address=" + host(i).address());
            }
            edit(host(i), "etcd", "--heartbeat-interval=200", metrics(host(i)));
        }
        fleet.advance(Duration.ofMinutes(2));
    }

    @Test
    @TakesTurns
    void anAdoptionImportsWhatAllMastersHave() throws IOException {
        build();
        fleet.hosts()
                .forEach(host -> List.of("/var/lib/kha", Names.INIT_DOCUMENT, Names.JOIN_DOCUMENT)
                        .forEach(host::delete));
        editMasters();
        editStored(text -> {
            var stored = (ObjectNode) Documents.first(text);
            var flag = stored.withArray("/controllerManager/extraArgs").addObject();
            flag.put("name", "bind-address").put("value", host(0).address());
            return KubeadmSettings.text(stored);
        });
        edit(host(1), "kube-scheduler", "--v=4");
        var serving = "/etc/kubernetes/pki/apiserver.crt";
        var certificate = host(2).text(serving);
        host(2).write(serving, certificate.replaceFirst("\n.*\n", "\n"));
        says(kha.adopt(HOSTS.getFirst()).warnings(), "the names in " + serving + " are unknown");
        host(2).write(serving, certificate);
        var found = kha.adopt(HOSTS.getFirst());
        says(found.warnings(), "kube-scheduler", "--v");
        assertFalse(
                found.warnings().toString().matches(".*(oidc|/enc|metrics|bind|" + SAN + ").*"),
                found.warnings()::toString);

        var file = folder.resolve("cluster.yaml");
        assertFalse((Definition.write(file, found) + Files.readString(file)).contains(KEY));
        var secret = folder.resolve("system.files._etc_kubernetes_enc_keys.yaml.secret");
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(secret)));
        var cluster = Definition.read(file);
        assertEquals(found, cluster);
        applyWithoutRestarts(cluster);
        assertFalse(host(4).file(KEYS).exists());
        var stored = fleet.ask("GET", CONFIG, "", "").body();
        assertFalse(stored.matches("(?s).*bind-address\\W+(n\\W+)?value\\W+10\\..*"), stored);

        var replaced = cluster.with(c -> c.masters(HOSTS.subList(1, 4)).leaving(HOSTS.subList(0, 1)));
        kha.apply(confirmed(kha.plan(replaced))).orThrow();
        hasTheEdits(host(3));
        var newer = replaced.with(c -> c.kubernetes("1.35.6").leaving(List.of()));
        kha.apply(confirmed(kha.plan(newer))).orThrow();
        fleet.advance(Duration.ofDays(340));
        kha.apply(kha.planRenewal(newer)).orThrow();
        hasTheEdits(host(1));
        var backup = Backup.at(folder.resolve("backup"));
        kha.backup(newer, backup);
        kha.apply(kha.planReset(newer)).orThrow();
        kha.apply(kha.planRestore(newer, backup)).orThrow();
        hasTheEdits(host(3));
    }

    @Test
    @TakesTurns
    void laterEditsComeIntoTheFile() throws IOException {
        build();
        says(
                kha.plan(CLUSTER.with(c -> c.kubeadm(k -> k.certSans("vpn.example.org"))))
                        .destroys(),
                "the SAN " + SAN);
        editMasters();
        for (int i : List.of(0, 1, 2, 4)) {
            host(i).write(HandEdit.CONFIG, host(i).text(HandEdit.CONFIG) + "maxPods: 77\n");
            host(i).write(HandEdit.FLAGS, host(i).text(HandEdit.FLAGS).replace("ARGS=\"", "ARGS=\"--v=3 "));
        }
        edit(host(1), "etcd", "--listen-client-http-urls=https://10.0.0.12:2382");
        var report = kha.verify(CLUSTER);
        says(report, "the SAN " + SAN, "http://{address}:2381", "{bind-address: \"{address}\"}", "//0.0.0.0:2382");
        var advice =
                report + kha.plan(CLUSTER.with(c -> c.kubernetes("1.35.6"))).summary();
        assertFalse(advice.matches("(?s).*listen-metrics-urls: \\S*//10\\..*"), advice);

        var file = Files.writeString(folder.resolve("cluster.yaml"), "# ours\n" + Definition.toYaml(CLUSTER));
        var edited = kha.adoptEdits(Definition.read(file));
        assertEquals(1, edited.warnings().size(), edited.warnings()::toString);
        says(edited.warnings(), "not imported: --listen-client-http-urls");
        var read = Files.readString(file);
        Files.writeString(file, read + "mastersRunPods: true\n"); // a colleague's, while the hosts were read
        says(assertThrows(KhaException.class, () -> Definition.write(file, edited)), "has changed since it was read");
        Files.writeString(file, read);
        says(Definition.write(file, edited), "+", "oidc-client-id", "keys.yaml.secret");
        says(Files.readString(file), "# ours\n");
        assertFalse(Files.readString(file).contains(KEY));

        host(1).write(manifest("etcd"), host(1).text(manifest("etcd")).replaceAll(".*:2382.*\n", ""));
        var cluster = Definition.read(file);
        assertFalse(kha.verify(cluster).toString().contains("by hand"));
        applyWithoutRestarts(cluster);
        assertEquals("", Definition.write(file, kha.adoptEdits(cluster)));
        Converged.to(kha, cluster.with(c -> c.masters(HOSTS.subList(0, 4))));
        hasTheEdits(host(3));
        says(host(3).text(HandEdit.CONFIG), "maxPods: 77");

        edit(host(3), "kube-controller-manager", "--bind-address=0.0.0.0");
        says(kha.verify(cluster.with(c -> c.masters(HOSTS.subList(0, 4)))), "--bind-address was set by hand");

        // kubeadm's configuration is the same for both values.
        var four = cluster.with(c -> c.masters(HOSTS.subList(0, 4))
                .etcd(Etcd.stacked())
                .kubeadm(k -> k.extraArgs(Component.CONTROLLER_MANAGER, Map.of("bind-address", "0.0.0.0"))
                        .extraArgs(Component.SCHEDULER, Map.of("bind-address", "{address}"))));
        Converged.to(kha, four);
        for (int i : List.of(0, 3)) {
            assertEquals("0.0.0.0", bound(host(i), "kube-controller-manager"));
            assertEquals(host(i).address(), bound(host(i), "kube-scheduler"));
            says(
                    host(i).text(Patches.folder(four).orElseThrow() + "/kube-scheduler%address~kha+json.yaml"),
                    "/livenessProbe/httpGet/host, value: \"" + host(i).address(),
                    "/startupProbe/httpGet/host, value: \"" + host(i).address(),
                    "/readinessProbe/httpGet");
            assertEquals("", running(host(i), "--heartbeat-interval="));
            assertFalse(host(i).text(manifest("etcd")).contains(host(i).address() + ":2381"));
        }

        edit(host(1), "kube-scheduler", "--v=4");
        says(kha.adoptEdits(four).warnings(), "gives all masters --v", "with a restart");
        fleet.crash(host(1));
        says(
                assertThrows(KhaException.class, () -> kha.adoptEdits(four)).getMessage(),
                HOSTS.get(1).name());
    }

    @Test
    void whatIsNotImportedIsNamed() {
        var file = "/etc/oidc/ca.crt";
        var cluster = CLUSTER.with(c -> c.masters(HOSTS.getFirst())
                .kubeadm(k -> k.extraArgs(Component.KUBELET, Map.of("max-pods", "200")))
                .system(s -> s.file(file, ConfigFile.secret(Secret.of("old\n")))));
        kha.apply(confirmed(kha.plan(cluster))).orThrow();
        host(0).write(file, "new\n");
        host(4).write("/etc/default/kubelet", "KUBELET_EXTRA_ARGS=--max-pods=250\n");
        edit(host(0), "kube-scheduler", "--v=4");
        edit(host(0), "etcd", "--heartbeat-interval=200");
        fleet.advance(Duration.ofMinutes(2));
        var edited = kha.adoptEdits(cluster);
        assertEquals(Map.of("v", "4"), edited.kubeadm().extraArgs(Component.SCHEDULER));
        var named = edited.warnings().stream()
                .filter(it -> it.code().equals(ErrorCode.DRIFT))
                .toList();
        says(named, "not imported: " + file, "--max-pods");
        assertEquals(2, named.size(), named::toString);
        host(4).write(HandEdit.CONFIG, "maxPods: [\n");
        says(kha.adoptEdits(cluster).warnings(), "not imported: " + HandEdit.CONFIG + " is not valid YAML");
    }

    @Test
    void oneHostsAddressIsNotForAll() {
        var own =
                Etcd.stacked().extraArgs(Map.of("listen-metrics-urls", "http://127.0.0.1:2381,http://10.0.0.11:2381"));
        var alone = CLUSTER.with(c -> c.masters(HOSTS.getFirst()).etcd(own));
        says(
                assertThrows(InvalidClusterException.class, () -> alone.with(c -> c.masters(MASTERS))),
                "etcd.extraArgs.listen-metrics-urls",
                "use http://0.0.0.0:2381");
        var first = Etcd.stacked().extraArgs(Map.of("listen-metrics-urls", "http://{address}:2381"));
        says(assertThrows(InvalidClusterException.class, () -> alone.with(c -> c.etcd(first))), "not of the first");
        says(
                assertThrows(
                        InvalidClusterException.class,
                        () -> alone.with(
                                c -> c.kubeadm(k -> k.extraArgs(Component.KUBELET, Map.of("address", "{address}"))))),
                "only be the whole bind-address");
    }

    @Test
    void flagsForOneMasterAreWarnedOfWithSeveral() {
        var several = CLUSTER.with(c -> c.kubeadm(k -> k.extraArgs(Component.SCHEDULER, Map.of("leader-elect", "false"))
                .extraArgs(Component.APISERVER, Map.of("etcd-servers", "https://10.0.0.11:2379"))));
        says(several.warnings(), "without leader election", "only the etcd member on");
        var alone = several.with(c -> c.masters(HOSTS.getFirst())).warnings().toString();
        assertFalse(alone.contains("leader") || alone.contains("etcd-servers"), alone);
    }

    @Test
    void anotherSecretIsNotOverwritten() throws IOException {
        var other = Files.writeString(folder.resolve("system.files._etc_token.secret"), "old");
        var cluster = CLUSTER.with(c -> c.system(s -> s.file("/etc/token", ConfigFile.secret(Secret.of("new")))));
        var file = folder.resolve("cluster.yaml");
        says(assertThrows(KhaException.class, () -> Definition.write(file, cluster)), "has another secret");
        var alike = CLUSTER.with(c -> c.system(s -> s.file("/etc/a/b", ConfigFile.secret(Secret.of("one")))
                .file("/etc/a_b", ConfigFile.secret(Secret.of("two")))));
        says(assertThrows(KhaException.class, () -> Definition.write(file, alike)), "two secrets");
        assertEquals("old", Files.readString(other));
        assertFalse(Files.exists(file));
    }
}
