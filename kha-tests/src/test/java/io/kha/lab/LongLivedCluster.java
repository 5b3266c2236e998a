package io.kha.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Addons;
import io.kha.Chart;
import io.kha.Cluster;
import io.kha.Definition;
import io.kha.Endpoint;
import io.kha.Manifests;
import io.kha.Plan;
import io.kha.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The cluster of {@link LongLivedTest}. Its definition is in the lab's state, so each stage can run in a process of its own. */
abstract class LongLivedCluster extends OnTheLab {
    static final String MASTER = "master-1";

    /** Without namespaces, so the first plan cannot know the scope of these kinds. */
    private static final String CERTIFICATE = """
            {apiVersion: cert-manager.io/v1, kind: Issuer, metadata: {name: own}, spec: {selfSigned: {}}}
            ---
            apiVersion: cert-manager.io/v1
            kind: Certificate
            metadata: {name: web}
            spec: {secretName: web-tls, commonName: web.example.org, duration: 2160h, isCA: false, issuerRef: {name: own}}
            """;

    final Path home = Path.of(lab.get("LAB_STATE"), "long-lived");
    final List<String> upgrades = List.of(lab.get("KHA_LAB_UPGRADES").split(" ", -1));

    /**
     * Fills the site, and returns the file of {@code kha init} with one worker and containerd 2.1. The proxies on the nodes come later,
     * because no host joins them by a command.
     */
    Cluster prepared() throws IOException {
        var site = new LabSite(Stream.concat(Stream.of(lab.get("LAB_VERSION")), upgrades.stream())
                .toArray(String[]::new));
        var registry = site.get("LAB_REGISTRY");
        var files = Path.of(lab.get("KHA_LAB_CERT_MANAGER"));
        for (var image : List.of("controller", "webhook", "cainjector", "startupapicheck")) {
            Command.run(List.of(
                            "skopeo",
                            "--insecure-policy",
                            "copy",
                            "--dest-tls-verify=false",
                            "docker-archive:" + files.resolve(image + ".tar"),
                            registry.replace("http:", "docker:") + "/jetstack/cert-manager-" + image + ":v1.21.1"))
                    .orFail("skopeo");
        }
        var addons = Addons.of(
                Chart.of("cert-manager", files.resolve("cert-manager-v1.21.1.tgz"))
                        .namespace("cert-manager")
                        .values(Map.of("crds", Map.of("enabled", true))),
                Manifests.of(
                        "certificate",
                        Files.writeString(Files.createDirectories(home).resolve("certificate.yaml"), CERTIFICATE)));
        var first = ClusterLife.ofInit(site.lines()).with(c -> c.kubernetes(lab.get("LAB_VERSION"))
                .masters(cluster.masters())
                .workers(cluster.workers().subList(0, 1))
                .endpoint(Endpoint.existing(cluster.masters().get(0).address(), 6443))
                .images(i -> i.mirror("kha.lab", registry).mirror("quay.io", registry))
                .addons(addons));
        try (var releases =
                Files.list(Path.of(site.get("LAB_SITE_FILES"), "github.com/containerd/containerd/releases/download"))) {
            return withContainerd(
                    first,
                    releases.map(it -> it.getFileName().toString().substring(1))
                            .filter(it -> it.startsWith("2.1."))
                            .findFirst()
                            .orElseThrow(() -> new AssertionError("the lab's site has no containerd 2.1")));
        }
    }

    static Cluster withContainerd(Cluster defined, String version) {
        return defined.with(c -> c.downloads(d -> d.version("containerd", version)));
    }

    Cluster now() {
        return Definition.read(home.resolve("cluster.yaml"));
    }

    /** Runs kubectl on the master, whose kubeconfig follows the endpoint and the CA. */
    String admin(String arguments) {
        return script.ssh(MASTER, "kubectl --kubeconfig /etc/kubernetes/admin.conf " + arguments);
    }

    void applied(Plan plan) {
        System.out.print(plan.summary());
        kha.apply(plan, Progress.console()).orThrow();
    }

    /** Applies a definition once, and keeps it for the later stages. */
    Plan change(Cluster wanted) throws IOException {
        var plan = kha.plan(wanted);
        applied(plan);
        Files.writeString(home.resolve("cluster.yaml"), Definition.toYaml(wanted));
        isWell();
        return plan;
    }

    /** The scheduler may put both new DNS pods on one node, which the next apply mends. */
    void isWellAfterRestarts() {
        admin("-n kube-system rollout status deployment,daemonset --timeout=2m");
        admin("-n kube-flannel rollout status daemonset --timeout=2m");
        admin("-n cert-manager rollout status deployment --timeout=2m");
        var plan = kha.plan(now());
        assertTrue(plan.steps().stream().allMatch(step -> step.id().startsWith("dns/")), plan::diff);
        applied(plan);
        isWell();
    }

    /** cert-manager issues the certificate anew, verify finds nothing, and the plan is empty. */
    void isWell() {
        var defined = now();
        admin("delete secret web-tls --ignore-not-found");
        admin("wait secret web-tls --for=create --timeout=3m");
        admin("wait certificate web --for=condition=Ready --timeout=1m");
        clean(defined, "healthy", Duration.ofSeconds(90));
        isUpToDate(defined);
        assertEquals(
                ("v" + defined.kubernetes()).repeat(defined.hosts().size()),
                admin("get nodes -o jsonpath={..kubeletVersion}{..unschedulable}")
                        .replace(" ", ""));
    }

    void isUpToDate(Cluster defined) {
        var plan = kha.plan(defined);
        assertTrue(plan.isUpToDate(), plan::diff);
    }
}
