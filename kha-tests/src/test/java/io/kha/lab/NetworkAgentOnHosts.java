package io.kha.lab;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Plan;
import io.kha.Progress;
import io.kha.internal.objects.Doc;
import io.kha.internal.util.Lists;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * A test of a network's real agent, in the layout of {@code kha init}. {@code KHA_LAB_NETWORK} names the directory of the network's charts
 * and images, and {@code KHA_LAB_UPGRADES} the later Kubernetes.
 */
abstract class NetworkAgentOnHosts extends OnTheLab {
    static final String PODS = "10.244.0.0/16";
    static final Duration PATIENCE = Duration.ofMinutes(3);

    private static final String IMAGES = """
            cd "$1"; registry=$2 site=$3; shift 3
            for image in images/*/*; do
              skopeo --insecure-policy copy --quiet --dest-tls-verify=false "dir:$image" "docker://${registry#*//}/${image#*/}"
            done
            """;

    /** A DaemonSet's pod stays on its node through a drain. */
    static final String POD = """
            {apiVersion: apps/v1, kind: DaemonSet, metadata: {name: %1$s}, spec: {selector: {matchLabels: {app: %1$s}},
              template: {metadata: {labels: {app: %1$s}}, spec: {nodeSelector: {kubernetes.io/hostname: %2$s}, tolerations: [{operator: Exists}],
                containers: [{name: web, image: 'kha.lab/busybox:1',
                  command: [sh, -c, 'trap exit TERM; echo hello >/tmp/index.html; busybox httpd -f -h /tmp & wait']}]}}}}
            """;

    /** The definition of {@code kha init} on the lab's hosts, with the later Kubernetes. */
    Cluster init;

    /** The master on which kubectl runs. */
    String admin = "master-1";

    /** Puts the images into the lab's registry, and lets a script put the charts into {@code $site}. */
    void publish(String charts, String... arguments) throws IOException {
        var site = new LabSite(lab.get("LAB_VERSION"), lab.get("KHA_LAB_UPGRADES"));
        var registry = site.get("LAB_REGISTRY");
        var command = List.of(
                "bash", "-ec", IMAGES + charts, "-", lab.get("KHA_LAB_NETWORK"), registry, site.get("LAB_SITE_FILES"));
        Command.run(Lists.concat(command, List.of(arguments))).orFail("publishing the charts and images");
        init = ClusterLife.ofInit(site.lines())
                .with(c -> c.kubernetes(lab.get("KHA_LAB_UPGRADES"))
                        .masters(cluster.masters())
                        .workers(cluster.workers())
                        .images(i -> i.mirror("kha.lab", registry).mirror("quay.io", registry)));
    }

    void apply(Plan plan) {
        System.out.print(plan.summary());
        kha.apply(confirmed(plan), Progress.console()).orThrow();
    }

    void build(Cluster wanted) {
        apply(kha.plan(wanted));
        create(POD.formatted("server", "worker-1"));
        create(POD.formatted("friend", "master-1"));
        create(POD.formatted("stranger", "master-1"));
        enforcesPolicies(wanted);
    }

    void isWell(Cluster wanted) {
        clean(wanted, "healthy", PATIENCE);
        assertEquals(List.of(), kha.verifyDeeply(wanted).findings());
        var again = kha.plan(wanted);
        assertTrue(again.isUpToDate(), again::diff);
    }

    /** The policy changes each time, since rules that an agent has left in the kernel would also enforce it. */
    void enforcesPolicies(Cluster wanted) {
        for (var allowed : List.of("stranger", "friend")) {
            create(policyAllowing(allowed));
            eventually("the server answers only the " + allowed, PATIENCE, () -> {
                var server = address("server");
                if (!server.matches("[\\d.]+")) {
                    return server;
                }
                for (var client : List.of("stranger", "friend")) {
                    var answer = fetch(client, server);
                    if (!answer.endsWith(client.equals(allowed) ? "hello" : "silence")) {
                        return client + ": " + answer;
                    }
                }
                return "";
            });
        }
        isWell(wanted);
    }

    /** Ends with hello if the server answers, and with silence if it does not. */
    String fetch(String client, String server) {
        return exec(client, "busybox timeout 2 wget -qO- http://" + server + " || echo silence");
    }

    private static String policyAllowing(String app) {
        return """
                {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: server},
                  spec: {podSelector: {matchLabels: {app: server}}, ingress: [{from: [{podSelector: {matchLabels: {app: %s}}}]}]}}
                """.formatted(app);
    }

    /** From within the pod, since its status is out of date after a reboot or a restore. */
    String address(String pod) {
        return exec(pod, "ip -4 -o address show dev eth0").replaceFirst("(?s).* inet ([\\d.]+)/.*", "$1");
    }

    /** The output, or why the command did not run. */
    String exec(String pod, String command) {
        return asAdmin("exec daemonset/" + pod + " -- sh -c '" + command + "' 2>&1; true");
    }

    List<Doc> items(String what) {
        return Doc.parse(asAdmin("get " + what + " -o json 2>/dev/null"))
                .at("items")
                .items();
    }

    void create(String object) {
        asAdmin("apply -f - <<'END'\n---\n" + object + "END");
    }

    String asAdmin(String arguments) {
        return script.ssh(admin, "kubectl --kubeconfig /etc/kubernetes/admin.conf " + arguments)
                .strip();
    }
}
