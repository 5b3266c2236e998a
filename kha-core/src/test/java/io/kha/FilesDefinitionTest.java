package io.kha;

import static io.kha.Kubeadm.Component.APISERVER;
import static io.kha.Kubeadm.Component.KUBELET;
import static io.kha.Kubeadm.Component.SCHEDULER;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.internal.engine.Redactor;
import io.kha.internal.render.ControlPlaneFiles;
import io.kha.internal.userfiles.ReadErrors;
import io.kha.transport.Content;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a definition may say of files, logins, admission, scheduling and patches. */
class FilesDefinitionTest {
    private static final Oidc OIDC = Oidc.issuer("https://login.example.org").clientId("kubernetes");
    private static final String ISSUER =
            "{issuer: {url: 'https://a.example.org', audiences: [a]}, claimMappings: {username: {claim: sub, prefix: ''}}}";
    private static final String AUTHENTICATION =
            "{apiVersion: apiserver.config.k8s.io/v1beta1, kind: AuthenticationConfiguration, jwt: [" + ISSUER + "]}";

    private static Cluster cluster(String version, Consumer<Cluster.Builder> change) {
        return Cluster.of(
                "prod",
                c -> change.accept(c.kubernetes(version)
                        .programs(Programs.present())
                        .masters("10.0.0.1")
                        .network(Cni.flannel("10.244.0.0/16"))));
    }

    private static void refusedAs(String version, Consumer<Cluster.Builder> change, String words) {
        var refusal = assertThrows(InvalidClusterException.class, () -> cluster(version, change));
        assertTrue(refusal.getMessage().contains(words), refusal::getMessage);
    }

    private static void refused(String version, UnaryOperator<Kubeadm> change, String words) {
        refusedAs(version, c -> c.kubeadm(change), words);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            https://a.example.org | http://a.example.org | not an https URL
            https://a.example.org | https://a.example.org?b | not an https URL
            https://a.example.org | https://kubernetes.default.svc.cluster.local | service accounts
            audiences: [a] | audiences: [] | an audience is missing
            audiences: [a] | audiences: [a, b] | MatchAny
            audiences: [a] | audience: [a] | knows no field "audience"
            audiences: [a] | audiences: [a], certificateAuthority: /etc/ca.crt | not its path
            audiences: [a] | audiences: [a], discoveryURL: 'https://a.example.org/' | the same as the issuer's
            , prefix: '' | `` | the claim has no prefix
            claim: sub | expression: claims.sub | cannot have a prefix
            username | groups | either a claim or an expression
            v1beta1 | v1 | does not read the apiVersion
            jwt: | anonymous: {enabled: false}, jwt: | three paths
            jwt: | anonymous: {enabled: true, conditions: [{path: [/livez, /readyz]}]}, jwt: | cluster-info
            jwt: | anonymous: {enabled: true, conditions: [{path: /livez}, {path: /readyz}]}, jwt: | cluster-info
            jwt: [ | jwt: [[ | not YAML
            """)
    void whatAnApiserverWouldNotTakeIsRefused(String from, String to, String words) {
        refused("1.33.4", k -> k.authenticationConfig(AUTHENTICATION.replace(from, to)), words);
    }

    @Test
    void loginsThatExcludeEachOtherOrNeedALaterReleaseAreRefused() {
        cluster("1.30.0", c -> c.kubeadm(k -> k.authenticationConfig(AUTHENTICATION)));
        cluster("1.15.12", c -> c.runtime(ContainerRuntime.docker()).kubeadm(k -> k.oidc(OIDC)));
        refused("1.14.10", k -> k.oidc(OIDC), "kubeadm.oidc");
        refused("1.29.0", k -> k.authenticationConfig(AUTHENTICATION), "1.30 or later");
        refused(
                "1.31.0",
                k -> k.authenticationConfig(AUTHENTICATION.replace("jwt:", "anonymous: {enabled: true}, jwt:")),
                "1.32 or later");
        refused(
                "1.34.3",
                k -> k.authenticationConfig(AUTHENTICATION.replace(ISSUER, ISSUER + ", " + ISSUER)),
                "is listed twice");
        refused("1.34.3", k -> k.authenticationConfig(AUTHENTICATION).oidc(OIDC), "together with kubeadm.oidc");
        refused("1.34.3", k -> k.oidc(OIDC.clientId("")), "the OIDC client ID is missing");
        refused("1.34.3", k -> k.oidc(OIDC).extraArgs(APISERVER, Map.of("oidc-client-id", "a")), "also has the flag");
        var closed = Kubeadm.defaults().extraArgs(APISERVER, Map.of("anonymous-auth", "false"));
        refused("1.34.3", _ -> closed, "{path: /livez}");
        cluster("1.34.3", c -> c.kubeadm(closed).binaries(Binaries.units()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            apiserver.yaml | {spec: {}} | not a name that kubeadm reads
            kube-apiserver.yml | {spec: {}} | not a name that kubeadm reads
            kubeletconfiguration.yaml | {maxPods: 3} | kubeadm.kubelet
            etcd.yaml | {spec: {}} | etcd is not stacked
            kube-scheduler.yaml | [{op: remove, path: /spec/priority}] | +json
            kube-scheduler.yaml | {spec: {containers: [{name: scheduler}]}} | give it the name kube-scheduler
            kube-scheduler.yaml | {spec: {containers: [{name: kube-scheduler, command: [a]}]}} | all its flags
            kube-scheduler+merge.yaml | {spec: {containers: [{name: kube-scheduler}]}} | all its flags
            kube-scheduler+json.yaml | [{op: remove, path: /spec/containers/0/command}] | all its flags
            kube-scheduler+json.yaml | [{op: delete, path: /spec/priority}] | a known op
            """)
    void patchesThatWouldBeSkippedOrDoHarmAreRefused(String name, String patch, String words) {
        refused("1.34.3", k -> k.patches(Map.of(name, patch)), words);
    }

    @Test
    void filesAndConfigurationsAreRefusedByName() {
        var text = ConfigFile.text("a");
        var patched = Kubeadm.defaults().patches(Map.of("kube-apiserver.yaml", "{spec: {}}"));
        refusedAs("1.34.3", c -> c.kubeadm(patched).binaries(Binaries.units()), "patches need kubeadm");
        refused("1.21.0", _ -> patched, "1.22 or later");
        refused("1.34.3", k -> k.file(APISERVER, "../a", text), "cannot be the name");
        refused("1.34.3", k -> k.file(KUBELET, "a", text), "system.files");
        refused("1.34.3", k -> k.file(APISERVER, "a", text.mode("4755")), "is not a mode");
        refused(
                "1.34.3",
                k -> k.file(APISERVER, "a", ConfigFile.text("-----BEGIN PRIVATE KEY-----")),
                "ConfigFile.secret");
        refused("1.34.3", k -> k.file(APISERVER, "a", ConfigFile.file(Path.of("/none/a"))), "no such file");
        refused(
                "1.34.3",
                k -> k.file(SCHEDULER, "a", text).extraArgs(APISERVER, Map.of("a", Kubeadm.path(SCHEDULER, "a"))),
                "not among the files");
        refused("1.34.3", k -> k.admissionConfig("{kind: PodSecurityConfiguration}"), "not one AdmissionConfiguration");
        refused(
                "1.29.0",
                k -> k.schedulerConfig(
                        "{apiVersion: kubescheduler.config.k8s.io/v1beta3, kind: KubeSchedulerConfiguration}"),
                "kubescheduler.config.k8s.io/v1 ");
        for (var path :
                "a.conf /etc/../a /etc/a/ /etc/kubernetes/manifests/a.yaml /var/lib/kha/a /var/lib/etcd/a /etc/hosts /tmp/a /etc/systemd/system/kubelet.service"
                        .split(" ", -1)) {
            refusedAs("1.34.3", c -> c.system(s -> s.file(path, text)), "system.files." + path);
        }
    }

    @Tag("slow")
    @Test
    void moreFilesForHostsThanABackupHoldsAreRefused() {
        var large = ConfigFile.text("a".repeat(1_000_000));
        refusedAs(
                "1.34.3",
                c -> c.system(s -> {
                    var with = s;
                    for (int i = 0; i < 17; i++) {
                        with = with.file("/etc/own/" + i, large);
                    }
                    return with;
                }),
                "a backup could not hold them");
    }

    @Test
    void yamlInBracesIsNotSentAsWhatAnApiserverWouldTakeForJson() {
        var files =
                ControlPlaneFiles.all(cluster("1.34.3", c -> c.kubeadm(k -> k.authenticationConfig(AUTHENTICATION))));
        var text = ((Content.Text) files.values().iterator().next().content()).text();
        assertTrue(text.startsWith("apiVersion:") && text.contains("prefix: \"\""), text);
    }

    @Test
    void anAuditPolicyInBracesIsSentAsYamlOrAsTheJsonThatItIs() {
        UnaryOperator<String> sent = policy -> {
            var files = ControlPlaneFiles.all(cluster("1.34.3", c -> c.kubeadm(k -> k.auditPolicy(policy))));
            return ((Content.Text) files.values().iterator().next().content()).text();
        };
        var flow = " {apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: None}]}\n";
        var json = flow.replaceAll("[\\w./]+", "\"$0\"").strip();
        assertTrue(sent.apply(flow).startsWith("apiVersion:"), sent.apply(flow));
        assertEquals(sent.apply(flow), sent.apply(json + " # a comment"));
        assertEquals(json, sent.apply(json).strip());
    }

    @Test
    void noFileThatKhaWritesIsTakenForHosts() throws IOException {
        var paths = Files.readAllLines(Path.of("../docs/reference/files.md")).stream()
                .filter(line -> line.startsWith("| `"))
                .flatMap(line -> Pattern.compile("`(/[^`]+)`")
                        .matcher(line.split("\\|", -1)[1])
                        .results())
                .map(path -> path.group(1).replace("*", "docker.io").replaceFirst("/$", "/a"))
                .filter(path -> !path.matches(".*/(dnf|yum)\\.conf")); // kha leaves these to a definition that has them
        var more = Stream.of(
                "/etc/kubernetes/proxy.conf",
                "/var/lib/kha/cluster",
                "/var/lib/kha/settings/files",
                "/home/ops/.kube/config",
                "/etc/apt/sources.list.d/own.list",
                "/var/log/kubernetes/audit/audit.log");
        UnaryOperator<Cluster.Builder> given = c -> c.images(i -> i.mirror("docker.io", "https://mirror.example.org"))
                .system(s -> s.repository("own.list", "deb https://packages.example.org/ stable main"));
        Function<String, Consumer<Cluster.Builder>> with =
                path -> c -> given.apply(c).system(s -> s.file(path, ConfigFile.text("a")));
        assertAll(Stream.concat(paths, more)
                .map(path -> () -> assertTrue(
                        assertThrows(InvalidClusterException.class, () -> cluster("1.34.3", with.apply(path)), path)
                                .getMessage()
                                .contains("writes to " + path),
                        path)));
        Stream.of(
                        "/etc/containerd/certs.d/quay.io/hosts.toml",
                        "/etc/apt/sources.list.d/other.list",
                        "/etc/kubernetes/cloud.conf")
                .forEach(path -> cluster("1.34.3", with.apply(path)));
        var warnings =
                cluster("1.34.3", with.apply("/etc/dnf/dnf.conf")).warnings().toString();
        assertTrue(warnings.contains("cannot exclude Kubernetes' packages"), warnings);
    }

    @Tag("slow")
    @Test
    void theFolderOfASecretIsNamedByASlowDigest() {
        var cluster =
                cluster("1.34.3", c -> c.kubeadm(k -> k.file(APISERVER, "a", ConfigFile.secret(Secret.of("hidden")))));
        var folder = ControlPlaneFiles.folder(cluster, APISERVER).orElseThrow();
        assertEquals(
                "/etc/kubernetes/files/apiserver-a577ddcf3df7", folder); // computed with Python's hashlib.pbkdf2_hmac
    }

    @Test
    void anEmptyFileIsRefused_butNotAnEmptyText(@TempDir Path folder) throws IOException {
        var empty = ConfigFile.file(Files.createFile(folder.resolve("empty")));
        refusedAs("1.34.3", c -> c.system(s -> s.file("/etc/shop/flag", empty)), "the file is empty");
        assertEquals("", ReadErrors.of(ConfigFile.text("")));
    }

    @Test
    void aDocumentHasThemAndIsWrittenBackWithoutSecrets(@TempDir Path folder) throws IOException {
        var secret = Files.writeString(folder.resolve("secret"), "hidden");
        Files.writeString(folder.resolve("hook"), "#!/bin/sh\n");
        var file = Files.writeString(folder.resolve("cluster.yaml"), """
                name: prod
                kubernetes: 1.34.3
                programs: present
                masters: [10.0.0.1]
                network: {flannel: 10.244.0.0/16}
                system:
                  files:
                    /usr/local/bin/hook: {file: hook, mode: 0755}
                kubeadm:
                  oidc: {issuer: "https://login.example.org", clientId: kubernetes, groupsPrefix: "oidc:"}
                  files:
                    apiserver:
                      a.conf: {secret: {file: secret}}
                      b.conf: {text: "b \\n"}
                  patches:
                    kube-apiserver.yaml: |
                      spec: {priority: 1}
                """);
        var expected = cluster(
                "1.34.3",
                c -> c.system(s -> s.file(
                                "/usr/local/bin/hook",
                                ConfigFile.file(folder.resolve("hook")).mode("755")))
                        .kubeadm(k -> k.oidc(OIDC.groupsPrefix("oidc:"))
                                .file(APISERVER, "a.conf", ConfigFile.secret(Secret.of("hidden")))
                                .file(APISERVER, "b.conf", ConfigFile.text("b \n"))
                                .patches(Map.of("kube-apiserver.yaml", "spec: {priority: 1}"))));
        assertEquals(expected, Definition.read(file));
        var written = Definition.toYaml(expected, _ -> Map.of("file", secret.toString()));
        assertFalse(written.contains("hidden"), written);
        assertEquals(expected, Definition.read(Files.writeString(file, written)));
    }

    @Test
    void aConfigurationThatKhaWritesAnewMeansTheSame() {
        var head = "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n";
        Function<String, Object> sent =
                text -> ControlPlaneFiles.all(cluster("1.34.3", c -> c.kubeadm(k -> k.schedulerConfig(head + text))));
        assertEquals(
                sent.apply("enableProfiling: false\nprofiles: [{a: 1, b: [x]}, {a: 2, b: [x]}, {b: [x]}]"),
                sent.apply("enableProfiling: no\nprofiles: [&p {a: 1, b: &b [x]}, {<<: *p, a: 2}, {b: *b}]"));
        // Kubernetes lets a merge replace the keys before it.
        assertEquals(sent.apply("profiles: [{a: 1}, {a: 1}]"), sent.apply("profiles: [&p {a: 1}, {a: 2, <<: *p}]"));
        refused("1.34.3", k -> k.schedulerConfig(head + "profiles: *none"), "near its line 3");
        refused("1.34.3", k -> k.schedulerConfig(head + "profiles: &p [*p]"), "not YAML");
    }

    /** A diagnosis takes files of hosts, and logs that may quote a file. */
    @Test
    void secretFilesAreMaskedAlsoInRunsThatDoNotSendThem() {
        var cluster = cluster(
                "1.34.3",
                c -> c.system(s -> s.file("/etc/own/a", ConfigFile.secret(Secret.of("[a]\nkey = hidden-1\n")))
                                .file("/etc/own/b", ConfigFile.text("shown as it is")))
                        .kubeadm(k -> k.file(APISERVER, "a", ConfigFile.secret(Secret.of("hidden-2,ci,1")))
                                .file(APISERVER, "b", ConfigFile.secret(Secret.of(new byte[] {-1, 0, -2})))));
        assertEquals(
                "******, ******, shown as it is",
                Redactor.of(cluster).masked("key = hidden-1, hidden-2,ci,1, shown as it is"));
    }
}
