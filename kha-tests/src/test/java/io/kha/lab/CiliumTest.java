package io.kha.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.ServiceProxy;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Cilium's real agent and operator. Each test needs fresh hosts. */
@Tag("proof")
@Tag("kept")
class CiliumTest extends NetworkAgentOnHosts {
    private static final String OLDER = "1.19.12";
    private static final String NEWER = "1.20.6";

    /** The lab has no Envoy, which only policies on layer 7 need, so no node gets its pod. */
    private String values = "envoy: {nodeSelector: {kha.lab/envoy: present}}\n";

    private static final String CHARTS = """
            mkdir -p "$site/helm.cilium.io" && cp cilium-*.tgz "$site/helm.cilium.io"
            "$KHA_LAB_HELM_4" repo index "$site/helm.cilium.io"
            """;

    private static final String SERVICE = """
            {apiVersion: v1, kind: Service, metadata: {name: %1$s},
              spec: {type: NodePort, selector: {app: %1$s}, ports: [{port: 80, nodePort: %2$d}]}}
            """;

    /** Lists what Cilium has on a host. */
    private static final String TRACES = """
            { ip -o link; ip rule; ip -6 rule; ip route show table all; iptables-save; ip6tables-save; ipset list -n; findmnt -rno TARGET
              tc filter show dev eth0 ingress; tc filter show dev eth0 egress; ps -eo comm
              find /sys/fs/bpf /etc/cni /etc/sysctl.d /opt/cni/bin; ls /var/lib /run
            } 2>/dev/null | grep -iE 'cilium|cil_|lxc|(lookup|table) 200[45]|^100:|10[.]244[.]|reboot-needed'; true
            """;

    @BeforeAll
    void prepare() throws IOException {
        publish(CHARTS);
    }

    @Test
    void besideKubeProxy() {
        values += "bpf: {enableTCX: false}\n"; // attached by tc's filters, as on kernels before 6.6
        lives(init);
    }

    @Test
    void inPlaceOfKubeProxy() {
        lives(withoutKubeProxy());
    }

    @Test
    void theFirstMasterLosesPower() {
        var wanted = with(NEWER, withoutKubeProxy());
        apply(kha.plan(wanted));
        isWell(wanted);

        script.crash("master-1");
        admin = "master-2";
        eventually("the API takes writes", PATIENCE, () -> {
            var answer =
                    asAdmin("--request-timeout=5s annotate --overwrite namespace default asked=$(date +%s) 2>&1; true");
            return answer.endsWith("annotated") ? "" : answer;
        });
        create(POD.formatted("server", "worker-1"));
        create(POD.formatted("friend", "master-2"));
        create(SERVICE.formatted("server", 30080));
        reaches("friend", "server.default.svc.cluster.local");
        reaches("friend", lab.cluster().host("master-3").address() + ":30080");

        script.boot("master-1");
        admin = "master-1";
        isWell(wanted);
    }

    private void lives(Cluster base) {
        var twoNodes = base.with(c -> c.workers(base.workers().getFirst()));
        var earlier = twoNodes.with(c -> c.kubernetes(lab.get("LAB_VERSION")));
        build(with(OLDER, earlier));
        create(SERVICE.formatted("server", 30080));
        reaches("friend", "server.default.svc.cluster.local");

        for (var next : List.of(earlier, twoNodes, base)) {
            apply(kha.plan(with(NEWER, next)));
            enforcesPolicies(with(NEWER, next));
            reaches("friend", "server.default.svc.cluster.local");
        }
        assertEquals(
                ("quay.io/cilium/cilium:v" + NEWER + " ").repeat(3).strip(),
                asAdmin(
                        "-n kube-system get pods -l k8s-app=cilium -o 'jsonpath={.items[*].spec.containers[0].image}'"));
        create(POD.formatted("newcomer", "worker-2"));
        create(SERVICE.formatted("newcomer", 30081));
        reaches("friend", "newcomer.default.svc.cluster.local");
        reaches("newcomer", lab.cluster().host("worker-1").address() + ":30081");
        isResetWithoutATrace(base);
    }

    private void isResetWithoutATrace(Cluster base) {
        var reset = kha.planReset(with(NEWER, base));
        assertEquals(
                List.of(),
                reset.problems().stream()
                        .filter(it -> it.what().contains("Cilium"))
                        .toList());
        apply(reset);
        for (var host : base.hosts()) {
            isBare(host.name());
            assertEquals("", script.ssh(host.name(), TRACES).strip(), host.name());
        }
        // The hosts share this machine's kernel, which frees programs a little after their last link.
        eventually(
                "the kernel has no program of Cilium",
                Duration.ofSeconds(30),
                () -> Command.run(List.of(
                                "bash",
                                "-ec",
                                "programs=$(bpftool prog show); grep -E ' name (cil_|tail_)' <<<$programs || true"))
                        .orFail("bpftool")
                        .strip());
    }

    private Cluster withoutKubeProxy() {
        return with(NEWER, init)
                .with(c -> c.serviceProxy(ServiceProxy.none())
                        .kubeadm(k -> k.withoutKubeProxyFields(k.kubeProxy().keySet())));
    }

    private Cluster with(String cilium, Cluster base) {
        return base.with(c -> c.network(Cni.cilium(PODS, cilium).chart(chart -> chart.values(values))));
    }

    private void reaches(String client, String server) {
        eventually(client + " reaches " + server, PATIENCE, () -> {
            var answer = fetch(client, server);
            return answer.endsWith("hello") ? "" : answer;
        });
    }
}
