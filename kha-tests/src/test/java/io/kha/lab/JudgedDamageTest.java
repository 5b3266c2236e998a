package io.kha.lab;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Health;
import io.kha.Report;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Ten kinds of damage on three masters, chosen without a look at verify's checks. Eight break the cluster now or at a restart, and two are
 * harmless. Each is judged by one verify, and then undone. The API answers all along.
 */
@Tag("proof")
@Tag("kept")
@Order(2)
class JudgedDamageTest extends JudgedCluster {
    private static final String MANIFESTS = "/etc/kubernetes/manifests/";

    /** Time for the kubelet and the controllers to report what has happened. */
    private static final Duration REPORTED = Duration.ofSeconds(5);

    /**
     * Scripts for one master.
     *
     * @param effect a condition that holds once the damage has taken effect
     */
    private record Act(String master, String damage, String effect, String undo) {}

    private final List<String> judgements = new ArrayList<>();

    /** The report with which the last stage has ended, if that was healthy. */
    private Optional<Report> healthy = Optional.empty();

    @Test
    @Order(1)
    void typoInTheKubeletsConfiguration() throws IOException {
        var file = "/var/lib/kubelet/config.yaml";
        var typo = "maxPods 200";
        harmful(
                "a typo in the kubelet's configuration, which it has not read yet",
                "master-2",
                inFile("master-2", file, "echo '" + typo + "' >>" + file, "grep -x '" + typo + "' " + file));
    }

    /** The kubelet reads every file whose name begins with no dot. Of two manifests of one pod, it takes the later. */
    @Test
    @Order(2)
    void backupAmongTheManifests() throws IOException {
        var file = MANIFESTS + "kube-scheduler.yaml";
        harmful(
                "an old copy of the scheduler's manifest, with a flag that is gone",
                "master-3",
                new Act(
                        "master-3",
                        "sed 's/^\\( *- \\)kube-scheduler$/&\\n\\1--port=0/' " + file + " >/root/old.yaml\n"
                                + "grep -q -e --port=0 /root/old.yaml\nmv /root/old.yaml " + file + ".bak",
                        "! curl -fsSkm 3 https://127.0.0.1:10259/healthz",
                        // The touch changes nothing, but makes the kubelet read the manifest at once.
                        "rm -f " + file + ".bak; touch -r " + file + " " + file));
    }

    @Test
    @Order(3)
    void forwardingSwitchedOff() throws IOException {
        var file = "/etc/sysctl.d/99-hardening.conf";
        harmful(
                "a hardening tool switches IP forwarding off",
                "master-2",
                new Act(
                        "master-2",
                        "echo 'net.ipv4.ip_forward = 0' >" + file + "; sysctl -p " + file,
                        "grep -x 0 /proc/sys/net/ipv4/ip_forward",
                        "rm -f " + file + "; sysctl -w net.ipv4.ip_forward=1"));
    }

    @Test
    @Order(4)
    void zeroedKey() throws IOException {
        var file = "/etc/kubernetes/pki/front-proxy-client.key";
        harmful(
                "a disk has zeroed a key, without which the API server does not start",
                "master-3",
                inFile(
                        "master-3",
                        file,
                        "dd if=/dev/zero of=" + file + " bs=$(stat -c %s " + file + ") count=1 conv=notrunc\n"
                                + "touch -r /root/undamaged " + file,
                        "! openssl pkey -noout -in " + file));
    }

    @Test
    @Order(5)
    void removedCniPlugin() throws IOException {
        var file = "/opt/cni/bin/host-local";
        harmful(
                "a cleanup removes the CNI plugin that gives pods their addresses",
                "master-1",
                inFile("master-1", file, "rm " + file, "grep -l host-local /etc/cni/net.d/* && test ! -e " + file));
    }

    /** The watches that kube-proxy has open go on for some minutes. It can open no other. */
    @Test
    @Order(6)
    void prunedBindingOfKubeProxy() throws IOException {
        var binding = "clusterrolebinding kubeadm:node-proxier";
        harmful(
                "an RBAC cleanup deletes kube-proxy's binding",
                "kube-proxy|node-proxier",
                new Act(
                        FIRST,
                        "kubectl get " + binding + " -o json"
                                + " | jq 'del(.metadata.resourceVersion, .metadata.uid, .metadata.creationTimestamp)'"
                                + " >/root/binding.json\nkubectl delete " + binding,
                        "kubectl auth can-i watch services -A --as=system:serviceaccount:kube-system:kube-proxy | grep '^no'",
                        "kubectl get " + binding + " || kubectl create -f /root/binding.json"));
    }

    @Test
    @Order(7)
    void selectorOfTheDnsService() throws IOException {
        var patch =
                "kubectl -n kube-system patch service kube-dns -p '{\"spec\": {\"selector\": {\"k8s-app\": \"%s\"}}}'";
        harmful(
                "the Service kube-dns gets a selector that fits no pod",
                "(?i)dns",
                new Act(
                        FIRST,
                        patch.formatted("coredns"),
                        "kubectl -n kube-system get endpointslices -l kubernetes.io/service-name=kube-dns -o json"
                                + " | jq -e '[.items[].endpoints[]?] == []'",
                        patch.formatted("kube-dns")));
    }

    @Test
    @Order(8)
    void webhookWithoutItsService() throws IOException {
        var webhook = """
                apiVersion: admissionregistration.k8s.io/v1
                kind: ValidatingWebhookConfiguration
                metadata: {name: policy-engine}
                webhooks:
                - name: pods.policy-engine.example.org
                  admissionReviewVersions: [v1]
                  sideEffects: None
                  failurePolicy: Fail
                  clientConfig: {service: {namespace: policy-engine, name: policy-engine}}
                  rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
                """;
        harmful(
                "an uninstalled policy engine leaves its webhook, which refuses every pod",
                "policy-engine",
                new Act(
                        FIRST,
                        "kubectl apply -f -" + input(webhook),
                        "kubectl run any --image=kha.lab/busybox:1 --dry-run=server 2>&1 | grep 'failed calling webhook'",
                        "kubectl delete --ignore-not-found validatingwebhookconfiguration policy-engine"));
    }

    @Test
    @Order(9)
    void editorsSwapFile() throws IOException {
        var file = MANIFESTS + "kube-apiserver.yaml";
        var swap = MANIFESTS + ".kube-apiserver.yaml.swp";
        var copy = "/root/kube-apiserver.yaml.monday";
        harmless(
                "an editor's swap file among the manifests, and a copy of one in /root",
                new Act(
                        "master-2",
                        "umask 077; cp " + file + " " + copy + "\n{ printf 'b0VIM 9.0'; head -c 4087 /dev/zero; cat "
                                + file + "; } >" + swap,
                        "test -s " + swap,
                        "rm -f " + swap + " " + copy));
    }

    @Test
    @Order(10)
    void crashingApplication() throws IOException {
        var application = """
                apiVersion: v1
                kind: Namespace
                metadata: {name: shop}
                ---
                apiVersion: v1
                kind: Service
                metadata: {name: cart, namespace: shop}
                spec: {selector: {app: cart}, ports: [{port: 80}]}
                ---
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: cart, namespace: shop}
                spec:
                  selector: {matchLabels: {app: cart}}
                  template:
                    metadata: {labels: {app: cart}}
                    spec:
                      nodeName: master-3
                      containers:
                      - name: cart
                        image: kha.lab/busybox:1
                        command: [sh, -c, exit 1]
                        readinessProbe: {tcpSocket: {port: 80}}
                """;
        harmless(
                "a user's own application crashes in a loop",
                new Act(
                        FIRST,
                        "kubectl apply -f -" + input(application),
                        "kubectl -n shop get pods -o 'jsonpath={..restartCount}' | grep '^[1-9]'",
                        "kubectl delete --ignore-not-found namespace shop --timeout=2m"));
    }

    /** Damage to one file, which gets its content, mode and time back. */
    private static Act inFile(String master, String file, String damage, String effect) {
        return new Act(
                master,
                "rm -f /root/undamaged; cp -p " + file + " /root/undamaged\n" + damage,
                effect,
                "cp -p /root/undamaged " + file + "; rm /root/undamaged");
    }

    /** Verify has to say that the cluster is neither healthy nor down, and name what matches the pattern. */
    private void harmful(String what, String named, Act act) throws IOException {
        judge(what, Optional.of(Pattern.compile(named)), act);
    }

    private void harmless(String what, Act act) throws IOException {
        judge(what, Optional.empty(), act);
    }

    private void judge(String what, Optional<Pattern> named, Act act) throws IOException {
        var defined = now();
        var before = healthy.isPresent() ? healthy.get() : settled(Duration.ofSeconds(30));
        assertTrue(saysHealthy(before), "not healthy before the damage");
        healthy = Optional.empty();
        try {
            on(act.master(), act.damage());
            await("it has taken effect", act.master(), act.effect());
            pause(REPORTED);
            var report = kha.verify(defined);
            boolean right = named.map(it -> blames(report, before, it)).orElseGet(() -> saysHealthy(report));
            var line = what + ": is to be "
                    + named.map(it -> "not healthy, naming " + it).orElse("healthy") + "; verify says "
                    + report.toString().lines().findFirst().orElseThrow();
            judgements.add((right ? "right: " : "WRONG: ") + line);
            expect(right, line);
            System.out.println(right ? report.rootCause().map(it -> "    " + it).orElse("") : report);
        } finally {
            on(act.master(), act.undo());
        }
        healthy = Optional.of(settled(PATIENCE)).filter(JudgedCluster::saysHealthy);
        expect(healthy.isPresent(), "the cluster is healthy again");
    }

    /** Remedies do not count, nor do the findings that the healthy cluster had, because both may name any host. */
    private static boolean blames(Report report, Report before, Pattern named) {
        var found = report.findings().stream()
                .filter(it -> !before.findings().contains(it))
                .map(it -> it.where() + " " + it.hosts() + " " + it.what())
                .collect(Collectors.joining("\n"));
        return !report.healthy()
                && !List.of(Health.State.HEALTHY, Health.State.DOWN).contains(state(report))
                && named.matcher(found + "\n" + report.health().orElseThrow().reason())
                        .find();
    }

    @AfterAll
    void printJudgements() {
        judgements.forEach(System.out::println);
        System.out.printf(
                "verify has judged %d of %d rightly in this run%n",
                judgements.stream().filter(it -> it.startsWith("right")).count(), judgements.size());
    }
}
