package io.kha.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Definition;
import io.kha.Diagnosis;
import io.kha.Endpoint;
import io.kha.Health;
import io.kha.HttpProxy;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Kubeadm.Component;
import io.kha.Outcome;
import io.kha.Programs;
import io.kha.Secret;
import io.kha.fixtures.Archives;
import io.kha.internal.simulation.host.HostParts;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The archive of {@code diagnose}, on simulated hosts. */
class DiagnosisTest {
    private static final String PASSWORD = "canary p@ss/wörd";
    private static final String KEY = base64("canary-of-32-bytes-for-secretbox");

    private static final Cluster SMALL = Cluster.of(
            "prod",
            c -> c.kubernetes("1.36.2")
                    .masters("10.0.0.1")
                    .endpoint(Endpoint.vip("10.0.0.80").on("eth0"))
                    .network(Cni.bridge("10.244.0.0/16"))
                    .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s"))));

    @TempDir
    Path folder;

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    private Diagnosis diagnose(Lab lab) {
        try (var kha = lab.kha()) {
            return kha.diagnose(lab.cluster, folder.resolve("diagnosis.zip"));
        }
    }

    private static void has(Map<String, String> archive, String name, String part) {
        assertTrue(archive.containsKey(name), () -> name + " is not among " + archive.keySet());
        assertTrue(archive.get(name).contains(part), () -> name + " lacks " + part + ":\n" + archive.get(name));
    }

    @Test
    void itChangesNothingAndTakesFourExecutionsAndNoLock() throws IOException {
        var lab = Lab.built();
        var before = lab.fleet.hosts().stream()
                .map(h -> List.of(h.snapshot(), HostParts.of(h).lease.epoch()))
                .toList();
        lab.fleet.forget();

        var diagnosis = diagnose(lab);

        assertEquals(
                before,
                lab.fleet.hosts().stream()
                        .map(h -> List.of(h.snapshot(), HostParts.of(h).lease.epoch()))
                        .toList());
        lab.cluster
                .hosts()
                .forEach(host -> assertEquals(4, lab.fleet.executions().get(host.name())));
        assertEquals(List.of(), diagnosis.missing());
        assertEquals(List.of(), diagnosis.report().findings());
        assertEquals(
                Health.State.UNKNOWN,
                diagnosis.report().health().orElseThrow().state(),
                "there is no client for the API");
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(diagnosis.file())));
        var archive = Archives.read(diagnosis.file());
        assertEquals(lab.cluster, Definition.parse(archive.get("definition.yaml")));
        has(archive, "plan.txt", "no changes");
        has(archive, "status.json", lab.cluster.masters().getFirst().address());
        var master = lab.fleet.hosts().getFirst();
        for (var file : List.of("/etc/kubernetes/manifests/kube-apiserver.yaml", "/etc/containerd/config.toml")) {
            assertEquals(master.text(file), archive.get("hosts/" + master.name() + "/files" + file));
        }
        assertFalse(archive.keySet().stream().anyMatch(name -> name.contains("/commands/")), "none has failed");
    }

    @Test
    void withoutTheApiItHasTheCauseAndNamesTheHostThatIsOff() throws IOException {
        var lab = Lab.built();
        var masters = lab.cluster.masters().stream()
                .map(m -> lab.fleet.host(m.name()))
                .toList();
        masters.forEach(master -> master.stop("kubelet.service"));
        lab.fleet.crash(masters.get(2));
        var first = masters.get(0);
        var noise = IntStream.range(0, 20_000).mapToObj(i -> i + " connection refused\n");
        first.write("/var/log/journal/kubelet", "unknown flag: --wrong\n" + noise.collect(Collectors.joining()));
        first.write("/var/log/pods/kube-system_kube-apiserver-1_2b/kube-apiserver/4.log", "no such file\n");
        first.write("/var/log/pods/shop_web-1_3c/web/0.log", "a customer's address\n");
        first.fillDisk();

        var diagnosis = diagnose(lab);

        var archive = Archives.read(diagnosis.file());
        var host = "hosts/" + first.name() + "/";
        has(archive, host + "journal/kubelet-distinct.log", "unknown flag: --wrong");
        has(archive, host + "journal/kubelet.log", "19999 connection refused");
        assertTrue(archive.get(host + "journal/kubelet.log")
                .matches("(?s)\\[kha left out what came before]\n10\\d{3} c.*"));
        has(archive, host + "pods/kube-system_kube-apiserver-1_2b/kube-apiserver/4.log", "no such file");
        has(archive, host + "disks.txt", " 0 ");
        has(archive, "findings.txt", "NOT healthy");
        assertFalse(archive.toString().contains("customer"));
        var off = masters.get(2).name();
        assertEquals(1, diagnosis.missing().size(), diagnosis::toString);
        has(archive, "README.txt", diagnosis.missing().getFirst());
        assertTrue(diagnosis.toString().contains("missing: " + off + " is left out: "), diagnosis::toString);
        assertFalse(archive.keySet().stream().anyMatch(name -> name.contains(off)));
    }

    @Test
    void aBuildThatFailedLeavesItsCauseAndNoSecret() throws IOException {
        var proxy = HttpProxy.at("http://proxy.example.org:3128").user("me").password(Secret.of(PASSWORD));
        var lab = new Lab(SMALL.with(c -> c.system(s -> s.proxy(proxy))
                .images(i -> i.login("docker.io", "me", Secret.of(PASSWORD)))
                .kubeadm(k -> k.encryptionKeys(Secret.of(KEY)))));
        lab.fleet.program("kubeadm", failingInit(lab));
        var host = lab.fleet.hosts().getFirst();
        Map<String, String> archive;
        var secrets = new ArrayList<>(List.of(
                PASSWORD,
                URLEncoder.encode(PASSWORD, UTF_8),
                base64("me:" + PASSWORD),
                KEY,
                "abcdef.0123456789abcdef",
                "vrrp-canary",
                "former-canary"));
        try (var kha = lab.kha()) {
            assertInstanceOf(Outcome.Failed.class, kha.apply(kha.plan(lab.cluster)));
            host.write("/etc/keepalived/keepalived.conf", "authentication {\n  auth_pass vrrp-canary\n}\n");
            host.write(
                    "/var/lib/kubelet/config.json",
                    "{\"auths\": {\"r\": {\"auth\": \"" + base64("me:former-canary") + "\"}}}");
            host.below("/etc/kubernetes/pki").stream()
                    .filter(path -> path.endsWith(".key"))
                    .flatMap(path -> host.text(path).lines().filter(line -> line.length() == 64))
                    .forEach(secrets::add);
            var said = secrets.stream()
                    .map(secret -> "cannot use " + secret + " here\n")
                    .collect(Collectors.joining());
            host.write("/var/log/journal/containerd", said + host.text("/etc/kha/proxy.env"));
            host.write("/var/log/pods/kube-system_a_1/a/0.log", said);
            archive = Archives.read(
                    kha.diagnose(lab.cluster, folder.resolve("a.zip")).file());
        }

        has(archive, "failure.txt", "pause:3.10 not found");
        has(archive, "hosts/" + host.name() + "/commands/kubeadm-init.log", "pause:3.10 not found");
        has(archive, "hosts/" + host.name() + "/commands/kubeadm-init.log", "failed with exit status 1");
        has(archive, "hosts/" + host.name() + "/journal/containerd.log", "cannot use ****** here");
        has(archive, "definition.yaml", "http://proxy.example.org:3128");
        secrets.add("canary");
        archive.forEach(
                (name, text) -> secrets.forEach(secret -> assertFalse(text.contains(secret), name + " has " + secret)));
    }

    private static Program failingInit(Lab lab) {
        var kubeadm = lab.fleet.parts().programs.byName.get("kubeadm");
        return (host, argv, input) -> argv.contains("init") && !argv.contains("phase")
                ? Program.failed(1, "pause:3.10 not found with " + PASSWORD)
                : kubeadm.run(host, argv, input);
    }

    @Test
    void theDefinitionIsThereWithoutTheSecretsOfItsManifestAndFlags() throws IOException {
        var manifest = "apiVersion: v1\nkind: Secret\nmetadata: {name: a, namespace: b}\nstringData: {psk: canary}\n";
        var lab = new Lab(SMALL.with(c -> c.network(Cni.manifest("10.244.0.0/16", manifest))
                .kubeadm(
                        k -> k.extraArgs(Component.APISERVER, Map.of("oidc-client-secret", "canary-flag", "v", "4")))));

        var archive = Archives.read(diagnose(lab).file());

        has(archive, "definition.yaml", "The manifest has Secrets, so it is left out");
        has(archive, "definition.yaml", "oidc-client-secret: ******");
        has(archive, "definition.yaml", "v: '4'");
        assertFalse(archive.toString().contains("canary"));
    }

    @Test
    void aMissingFolderIsNamed() {
        var lab = new Lab(SMALL);
        var file = folder.resolve("tickets/diagnosis.zip");
        try (var kha = Kha.over(lab.fleet)) {
            assertEquals(
                    file + " cannot be written, because there is no directory " + file.getParent()
                            + ": create it, or give another path",
                    assertThrows(KhaException.class, () -> kha.diagnose(SMALL, file))
                            .getMessage());
        }
    }

    @Test
    void noFileIsOverwrittenOrLeftBehind() throws IOException {
        var file = Files.writeString(folder.resolve("diagnosis.zip"), "earlier");
        var refused = assertThrows(KhaException.class, () -> diagnose(new Lab(SMALL)));
        assertEquals(file + " exists, and kha overwrites no diagnosis: give another name", refused.getMessage());
        assertEquals("earlier", Files.readString(file));
        try (var files = Files.list(folder)) {
            assertEquals(Set.of(file), files.collect(Collectors.toSet()));
        }
    }
}
