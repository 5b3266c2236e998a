package io.kha.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Definition;
import io.kha.Endpoint;
import io.kha.Host;
import io.kha.KeptSnapshot;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The README's definition with nothing but {@linkplain LabSite#lines the lab's lines}. Each test needs bare hosts. */
@Tag("proof")
@Tag("kept")
class SafeDefaultsTest extends OnTheLab {
    private static final String KUBECTL = "kubectl --kubeconfig /etc/kubernetes/admin.conf ";
    private static final String SURVIVOR = "master-3";
    private static final String SECRET = "a-secret-of-this-test";
    private static final String KEY = " --encryption-key passphrase";

    private static final String DENY_ALL = """
            {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny-all},
              spec: {podSelector: {}, policyTypes: [Ingress]}}
            """;

    /** Makes the timer due in two seconds. */
    private static final String HASTEN = """
            set -e; mkdir -p /run/systemd/system/kha-snapshot.timer.d
            printf '[Timer]\\nOnActiveSec=2s\\n' >/run/systemd/system/kha-snapshot.timer.d/soon.conf
            systemctl daemon-reload; systemctl restart kha-snapshot.timer
            """;

    private final Path home = Path.of(lab.get("LAB_STATE"), "home");

    @Test
    void aNewClusterHasThem_andIsRestoredWithItsSecrets() throws Exception {
        var user = new Newcomer(home, lab.get("LAB_VERSION"));
        var defined = define(user, readme(user));
        user.types("kha apply");
        becomesHealthy(user);
        lastsDays(3650, onSurvivor("cat /etc/kubernetes/pki/apiserver.crt"));
        getsAKubeconfigForAYear(user);

        admin("create secret generic web --from-literal=a=" + SECRET);
        admin("create configmap web --from-literal=a=not-secret-at-all");
        eventually("etcd's data has the later ConfigMap", Duration.ofSeconds(20), () -> {
            return onSurvivor("grep -rlaF not-secret-at-all /var/lib/etcd; true")
                            .isEmpty()
                    ? "no file has it"
                    : "";
        });
        assertEquals("", onSurvivor("grep -rlaF " + SECRET + " /var/lib/etcd; true"));
        secretIsEncrypted();

        startPods(defined);
        requests("hello");
        create(DENY_ALL);
        requests("failed");
        user.types("kha verify --deep");
        admin("delete networkpolicy deny-all");
        requests("hello");
        admin("delete pods client server");

        user.write("passphrase", "a passphrase for one test\n");
        user.types("kha backup all.backup" + KEY);
        var snapshot = nextSnapshot(defined);
        admin("delete secret web");
        reinstall("master-1", "master-2");
        user.types("kha restore --snapshot " + snapshot + " --confirm prod");
        isBack(user);

        reinstall(user.hosts().toArray(String[]::new));
        user.types("kha restore all.backup --confirm prod" + KEY);
        isBack(user);
    }

    @Test
    void aClusterOfTheLastReleaseGetsThemOnlyByAnEdit() throws Exception {
        var user = new Newcomer(home, lab.get("LAB_VERSION"));
        var text = readme(user);
        var defined = define(user, text);
        ReleasedClusterTest.released("Apply", home.resolve("cluster.yaml").toString());
        admin("create secret generic web --from-literal=a=" + SECRET);
        create(DENY_ALL);
        startPods(defined);
        requests("hello");

        // Fills the download cache before the requests start, because in the lab it shares a disk with etcd.
        user.types("kha plan || test $? = 2");
        var processes = ReleasedClusterTest.processes(this);
        var containers = containers();
        var failed = failedRequests();
        var api = Endpoint.existing(cluster.host(SURVIVOR).address(), 6443);
        try (var load = Load.onApi(api, onSurvivor("cat /etc/kubernetes/pki/ca.crt"))) {
            user.types("nice -n 19 kha apply"); // on two cores, the command would starve the client of the requests
            pause(Duration.ofSeconds(5));
            assertEquals(0, load.failures(), load::toString);
        }
        assertEquals(processes, ReleasedClusterTest.processes(this));
        assertEquals(containers, containers());
        assertEquals(failed, failedRequests());
        requests("hello");
        nextSnapshot(defined);
        var stored = admin("-n kube-system get configmap kubeadm-config -o jsonpath={.data.ClusterConfiguration}");
        assertTrue(stored.matches("(?s).*\ncertificateValidityPeriod: \"?87600h.*"), stored);
        getsAKubeconfigForAYear(user);
        var report = kha.verify(defined);
        assertTrue(!report.healthy() && report.toString().contains("default/deny-all"), report::toString);
        var status = user.types("kha status || true");
        assertTrue(status.matches("(?s).*\nDefaults:\n.*encryptSecrets.*enforcePolicies.*"), status);

        var edited = text.replace("kubeadm: {", "kubeadm: {encryptSecrets: true, ")
                .replace("network: {", "network: {enforcePolicies: true, ");
        define(user, edited);
        assertTrue(user.types("kha apply").contains("default/deny-all"), "the plan names the policy");
        requests("failed");
        secretIsEncrypted();
        isBack(user);
        assertFalse(user.types("kha status || true").contains("Defaults:"), "the cluster lacks no default any more");

        define(user, edited.replace("enforcePolicies: true", "enforcePolicies: false"));
        user.types("kha apply");
        requests("hello");
    }

    private String readme(Newcomer user) throws IOException {
        return user.definition(lab.get("LAB_VERSION"))
                        .replaceFirst("(?m)^endpoint: .*", "endpoint: nodeProxy")
                        .replace("{bridge:", "{flannel:")
                + "etcd: {stacked: true}\n"
                + user.site.lines();
    }

    private Cluster define(Newcomer user, String text) throws IOException {
        user.write("cluster.yaml", text);
        return Definition.read(home.resolve("cluster.yaml"));
    }

    private static void getsAKubeconfigForAYear(Newcomer user) throws Exception {
        var kubectl = "kubectl --kubeconfig admin.conf ";
        user.types("kha kubeconfig admin.conf");
        user.types(kubectl + "get nodes");
        var groups = user.types(kubectl + "auth whoami -o jsonpath={.status.userInfo.groups}");
        assertTrue(groups.contains("kubeadm:cluster-admins") && !groups.contains("system:masters"), groups);
        lastsDays(365, user.types("sed -n 's/.*client-certificate-data: //p' admin.conf | tr -d '\"' | base64 -d"));
    }

    private static void lastsDays(int days, String pem) throws CertificateException {
        var certificate = (X509Certificate) CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(pem.getBytes(StandardCharsets.UTF_8)));
        var left = Duration.between(Instant.now(), certificate.getNotAfter().toInstant());
        assertTrue(Math.abs(left.toDays() - days) <= 3, certificate::toString);
    }

    private String onSurvivor(String command) {
        return script.ssh(SURVIVOR, command).strip();
    }

    private String admin(String arguments) {
        return onSurvivor(KUBECTL + arguments);
    }

    private void create(String object) {
        onSurvivor("echo '# YAML\n" + object + "' | " + KUBECTL + "create --validate=false -f -");
    }

    /** A server on the worker, and a client on a master that logs the result of each request. */
    private void startPods(Cluster defined) {
        start("server", defined.workers().getFirst(), "echo hello >/tmp/index.html; busybox httpd -f -h /tmp");
        var address = admin("get pod server -o jsonpath={.status.podIP}");
        start(
                "client",
                defined.masters().getLast(),
                "while true; do busybox timeout 5 wget -qO- http://" + address
                        + " 2>/dev/null || echo failed; sleep 0.2; done");
    }

    private void start(String name, Host node, String command) {
        create("""
                {apiVersion: v1, kind: Pod, metadata: {name: %1$s, labels: {app: %1$s}}, spec: {nodeName: %2$s,
                  terminationGracePeriodSeconds: 1, containers: [{name: c, image: "registry.k8s.io/busybox:1", command: [sh, -c, "%3$s"]}]}}
                """.formatted(name, node.name(), command));
        admin("wait --for=condition=Ready pod/" + name + " --timeout=90s");
    }

    private void requests(String result) {
        eventually("the last requests say " + result, Duration.ofSeconds(90), () -> {
            var last = admin("logs client --tail=3").lines().toList();
            return last.equals(List.of(result, result, result)) ? "" : last.toString();
        });
    }

    private long failedRequests() {
        return admin("logs client").lines().filter("failed"::equals).count();
    }

    private String containers() {
        return admin("get pods -A -o 'jsonpath={.items[*].status.containerStatuses[*].containerID}'");
    }

    private void secretIsEncrypted() {
        var stored =
                onSurvivor(TimedSnapshotsTest.ETCDCTL + "e get /registry/secrets/default/web | tr -cd '[:print:]'");
        assertTrue(stored.contains("k8s:enc:") && !stored.contains(SECRET), stored);
    }

    private List<KeptSnapshot> timed(Cluster defined) {
        return kha.snapshots(defined).stream()
                .filter(it -> it.byTimer()
                        && it.master().address().equals(cluster.host(SURVIVOR).address()))
                .toList();
    }

    /** Has the timer take a snapshot before its next time, and returns that as {@code HOST:NAME}. */
    private String nextSnapshot(Cluster defined) {
        var due = onSurvivor("systemctl show --value -p NextElapseUSecRealtime kha-snapshot.timer");
        assertTrue(due.matches("(?s).*\\d{4}-\\d\\d-\\d\\d.*"), "the timer has no next time: " + due);
        var before = timed(defined);
        onSurvivor(HASTEN);
        eventually("the timer has made a snapshot", Duration.ofSeconds(120), () -> {
            pause(Duration.ofSeconds(2));
            return before.containsAll(timed(defined))
                    ? onSurvivor("systemctl list-timers --all; journalctl -u kha-snapshot.service -n 5")
                    : "";
        });
        onSurvivor("rm -r /run/systemd/system/kha-snapshot.timer.d && systemctl daemon-reload");
        var made = timed(defined).stream()
                .filter(it -> !before.contains(it))
                .findFirst()
                .orElseThrow();
        return made.master().name() + ":" + made.name();
    }

    private void reinstall(String... hosts) {
        List.of(hosts).forEach(script::wipe);
        script.strip(hosts);
    }

    private static void becomesHealthy(Newcomer user) throws Exception {
        user.types("for try in 1 2 3 4 5 6 7 8 9; do kha verify && exit; sleep 15; done; exit 1");
    }

    private void isBack(Newcomer user) throws Exception {
        becomesHealthy(user);
        assertEquals(SECRET, admin("get secret web -o jsonpath={.data.a} | base64 -d"));
    }
}
