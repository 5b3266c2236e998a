package io.kha.lab;

import static io.kha.Kubeadm.Component.APISERVER;
import static io.kha.Kubeadm.Component.KUBELET;
import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.ConfigFile;
import io.kha.Host;
import io.kha.Kubeadm;
import io.kha.Oidc;
import io.kha.Progress;
import io.kha.Secret;
import io.kha.Version;
import io.kha.examples.Lab;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Logins, files and patches on one master with a stacked etcd: through a change, an upgrade to the version in {@code KHA_LAB_UPGRADES},
 * and the join of a second master.
 */
@Tag("proof")
@Tag("kept")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LoginsTest extends OnTheLab {
    private static final String GATEWAY = "192.168.60.1";
    private static final String STATIC_TOKEN = "f3b1c0de5eed4a11";
    private static final String RESOLVER = "/etc/own/resolv.conf";
    private static final String ADMISSION = """
            apiVersion: apiserver.config.k8s.io/v1
            kind: AdmissionConfiguration
            plugins:
            - name: PodSecurity
              configuration:
                apiVersion: pod-security.admission.config.k8s.io/v1
                kind: PodSecurityConfiguration
                defaults: {enforce: baseline}
                exemptions: {namespaces: [kube-system]}
            """;
    private static final String SCHEDULER = """
            apiVersion: kubescheduler.config.k8s.io/v1
            kind: KubeSchedulerConfiguration
            profiles: [{schedulerName: default-scheduler}, {schedulerName: second}]
            """;

    private TokenServer issuer;

    private static Cluster defined(Lab lab, int masters, String cpu) {
        var all = lab.stacked(lab.cluster());
        var patch = "spec: {containers: [{name: %s, resources: {requests: {cpu: " + cpu + "}}}]}";
        return all.with(c -> c.masters(all.masters().subList(0, masters))
                .system(s -> s.file(RESOLVER, ConfigFile.text("nameserver " + GATEWAY + "\n# " + cpu + "\n")))
                .kubeadm(k -> k.file(APISERVER, "tokens.csv", ConfigFile.secret(Secret.of(STATIC_TOKEN + ",robot,1\n")))
                        .extraArgs(APISERVER, Map.of("token-auth-file", Kubeadm.path(APISERVER, "tokens.csv")))
                        .extraArgs(KUBELET, Map.of("resolv-conf", RESOLVER))
                        .admissionConfig(ADMISSION)
                        .schedulerConfig(SCHEDULER)
                        .patches(Map.of(
                                "etcd.yaml",
                                patch.formatted("etcd"),
                                "kube-apiserver+strategic.yaml",
                                patch.formatted("kube-apiserver"),
                                "kube-controller-manager+json.yaml",
                                "[{op: replace, path: /spec/containers/0/resources/requests/cpu, value: " + cpu
                                        + "}]"))));
    }

    private Cluster structured(Cluster cluster) {
        return cluster.with(c -> c.kubeadm(k -> k.authenticationConfig(
                authenticationConfig(issuer.url(), issuer.certificate().replace("\n", "\\n")))));
    }

    private static String authenticationConfig(String url, String certificate) {
        return """
                apiVersion: apiserver.config.k8s.io/v1beta1
                kind: AuthenticationConfiguration
                anonymous:
                  enabled: true
                  conditions: [{path: /livez}, {path: /readyz}, {path: /api/v1/namespaces/kube-public/configmaps/cluster-info}]
                jwt:
                - issuer: {url: "%s", audiences: [lab], certificateAuthority: "%s"}
                  claimMappings: {username: {claim: sub, prefix: "second:"}, groups: {claim: groups, prefix: "second:"}}
                """.formatted(url, certificate);
    }

    /** A cluster without workers, or with two members, has warnings of its own. */
    private void reach(Cluster wanted) {
        var plan = kha.plan(wanted);
        System.out.print(plan.summary());
        assertFalse(plan.diff().contains(STATIC_TOKEN));
        kha.apply(confirmed(plan), Progress.console()).orThrow();
        eventually("healthy", Duration.ofMinutes(1), () -> {
            var report = kha.verify(wanted);
            var own = report.findings().stream()
                    .anyMatch(finding -> finding.check().startsWith("settings/"));
            return InStages.isWell(wanted, report) && !own ? "" : report.toString();
        });
        var again = kha.plan(wanted);
        assertTrue(again.isUpToDate(), again::diff);
    }

    private String whoIs(String token, Host master) {
        return Command.run(
                        List.of(
                                lab.get("LAB_PROGRAMS") + "/kubectl",
                                "--kubeconfig=/dev/null",
                                "--insecure-skip-tls-verify",
                                "--cache-dir=" + Path.of(lab.get("LAB_STATE"), "kubectl"),
                                "--server=https://" + master.address() + ":6443",
                                "--token=" + token,
                                "auth",
                                "whoami",
                                "-o=jsonpath={.status.userInfo.username} {.status.userInfo.groups[0]}"),
                        "")
                .out();
    }

    private static void says(String text, String words) {
        assertTrue(text.contains(words), text);
    }

    private void isInForce(Cluster wanted, String prefix, String cpu) throws GeneralSecurityException {
        var token = issuer.token("lab");
        for (var master : wanted.masters()) {
            // An apiserver asks the issuer ten seconds after its start.
            eventually("the token logs in at " + master, Duration.ofSeconds(30), () -> {
                var user = whoIs(token, master);
                return user.contains(prefix + "ada " + prefix + "staff") ? "" : "it is " + user;
            });
            says(whoIs(issuer.token("another"), master), "Unauthorized");
            says(whoIs(STATIC_TOKEN, master), "robot");
            for (var pod : List.of("etcd", "kube-apiserver", "kube-controller-manager")) {
                eventually(pod + " is patched on " + master, Duration.ofSeconds(90), () -> {
                    var has = kubectl(
                                    "-n",
                                    "kube-system",
                                    "get",
                                    "pod",
                                    pod + "-" + master.name(),
                                    "-o=jsonpath={.spec.containers[0].resources.requests.cpu}")
                            .out();
                    return has.strip().equals(cpu) ? "" : "it has " + has;
                });
            }
            var folders = script.ssh(master.name(), "ls /etc/kubernetes/files");
            assertEquals(3, folders.lines().count(), folders);
        }
        says(
                kubectl("run", "root", "--image=none", "--privileged", "--dry-run=server")
                        .out(),
                "violates PodSecurity");
    }

    @BeforeAll
    void startIssuer(@TempDir Path folder) throws IOException, GeneralSecurityException {
        issuer = new TokenServer(GATEWAY, folder);
    }

    @AfterAll
    void stopIssuer() {
        issuer.close();
    }

    @Test
    @Order(1)
    void theFirstMasterHasThemFromItsStart() throws GeneralSecurityException {
        var first = defined(lab, 1, "101m")
                .with(c -> c.kubeadm(k -> k.oidc(Oidc.issuer(issuer.url())
                        .clientId("lab")
                        .ca(issuer.certificate())
                        .usernamePrefix("first:")
                        .groupsClaim("groups")
                        .groupsPrefix("first:"))));
        reach(first);
        isInForce(first, "first:", "101m");
        persistently(
                "-n",
                "kube-system",
                "run",
                "placed",
                "--image=none",
                "--overrides={\"spec\": {\"schedulerName\": \"second\", \"tolerations\": [{\"operator\": \"Exists\"}]}}");
        persistently("-n", "kube-system", "wait", "pod/placed", "--for=condition=PodScheduled");
        persistently("-n", "kube-system", "delete", "pod/placed", "--force");
    }

    @Test
    @Order(2)
    void othersReplaceThemAndHoldThroughAnUpgradeAndOnALaterMaster() throws GeneralSecurityException {
        var changed = structured(defined(lab, 1, "102m"));
        reach(changed);
        isInForce(changed, "second:", "102m");

        var newer = labAt(Version.parse(lab.get("KHA_LAB_UPGRADES")));
        var upgraded = structured(defined(newer, 1, "102m"));
        reach(upgraded);
        isInForce(upgraded, "second:", "102m");
        // The second master's containerd is configured for the first release's pause image.
        var pause = Path.of(lab.get("LAB_IMAGES"), "pause.tar");
        var grown = structured(defined(newer, 2, "102m"))
                .with(c -> c.images(i -> i.archives(
                        Stream.concat(i.archives().stream(), Stream.of(pause)).toArray(Path[]::new))));
        reach(grown);
        isInForce(grown, "second:", "102m");
    }
}
