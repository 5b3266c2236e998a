package io.kha.lab;

import io.kha.Endpoint;
import io.kha.Host;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import javax.net.SocketFactory;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * One master, made and edited by hand, becomes three with a VIP by one apply. Then it loses power and is replaced, and the cluster is
 * upgraded to {@code KHA_LAB_UPGRADES}. The worker's kubelet is of {@code KHA_LAB_OLDER}. On a lab of four masters and a worker.
 */
@Tag("proof")
@Tag("kept")
class OneMasterToThreeTest extends MadeByTheGuides {
    /** Defines {@code has WHAT TEXT COMMAND..}, which prints WHAT unless the command's output has the text. */
    private static final String HAS = """
            has() { "${@:3}" 2>&1 | grep -qF -e "$2" || echo "$1 lacks $2;"; }
            flags() { tr '\\0' ' ' <"/proc/$(pidof -s "$1")/cmdline"; }
            """;

    private static final String OF_A_NODE = """
            has kubelet "--node-ip=$own " flags kubelet
            has docker.io http://192.168.60.1:5000 cat /etc/containerd/certs.d/docker.io/hosts.toml
            """;

    private static final String OF_AN_OLD_NODE = """
            has containerd 'max_concurrent_downloads = 9' cat /etc/containerd/config.toml
            """;

    /** The issuer has the first master's address, but is the same for all. */
    private static final String OF_A_MASTER = """
            for flag in oidc-client-id=kubernetes oidc-issuer-url=https://192.168.60.71:9443 audit-log-path=/var/log/kubernetes/audit/audit.log; do
              has apiserver "--$flag " flags kube-apiserver
            done
            policy=$(flags kube-apiserver | sed -n 's/.*--audit-policy-file=\\([^ ]*\\).*/\\1/p')
            has 'the audit policy' 'verbs: [delete]' cat "/proc/$(pidof -s kube-apiserver)/root$policy"
            has /var/log/kubernetes/audit audit.log find /var/log/kubernetes/audit
            names() { openssl s_client -connect 127.0.0.1:6443 </dev/null 2>/dev/null | openssl x509 -noout -ext subjectAltName; }
            has 'the certificate' DNS:public.example.org names
            has scheduler "$own:10259" ss -Hltn
            has controller-manager --bind-address=0.0.0.0 flags kube-controller-manager
            has "etcd at $own:2381" '"health":"true"' curl -sm 5 "http://$own:2381/health"
            """;

    private static final String WATCH = """
            systemctl -q stop processes 2>/dev/null
            echo 'while sleep 0.5; do echo $EPOCHSECONDS $(pidof kube-apiserver etcd); done >/run/processes' >/run/processes.sh
            systemd-run --quiet --collect --unit processes bash /run/processes.sh
            """;

    private static final String CONTAINERS = "get pods -o jsonpath={.items[*].status.containerStatuses[*].containerID}";

    private final Host worker = cluster.host("worker-1");
    private final String oldServer = first.address() + ":6443";
    private final Endpoint endpoint = Endpoint.vip(vip);

    @Test
    @Order(1)
    void isMadeAndEditedByHand() throws Exception {
        make("one-master");
        eventually("the edits are in force", Duration.ofMinutes(3), () -> {
            pause(Duration.ofSeconds(2));
            return lacking(first);
        });
        awaitPods(oldServer, 14);
        System.out.println(ask(oldServer, "get nodes,pods -A -o wide").out());
        Files.writeString(home.resolve("containers"), ask(oldServer, CONTAINERS).orFail("kubectl get pods"));
    }

    @Test
    @Order(2)
    void isAdopted() throws Exception {
        adopt();
        edit(c ->
                c.addMasters(cluster.host("master-2"), cluster.host("master-3")).endpoint(endpoint));
    }

    @Test
    @Order(3)
    void getsTwoMastersAndAVipByOneApply() throws Exception {
        script.ssh(first.name(), WATCH);
        try (var api = onApi(first.address(), 6443);
                var web = onWeb()) {
            var begun = Instant.now();
            var said = applyWithoutLosses();
            pause(Duration.ofSeconds(3));
            System.out.println("    the API at its old address: " + api);
            var outages = api.outages();
            var restarts = restarts();
            System.out.println("    the first master's apiserver or etcd ended or began after seconds: "
                    + restarts.stream()
                            .map(at -> Duration.between(begun, at).toSeconds())
                            .toList());
            for (var outage : outages) {
                expect(
                        said.contains("the API is unavailable")
                                && restarts.stream().anyMatch(outage::isAround),
                        "the plan has announced the restart for which the API was " + outage.since(begun));
            }
            System.out.printf(
                    "    THE API WAS DOWN FOR %.1f s IN ALL, IN %d OUTAGES%n",
                    outages.stream().mapToDouble(Load.Outage::seconds).sum(), outages.size());
            System.out.println("    the application: " + web);
            expectEqual(List.of(), web.outages(), "the application answered all along");
            var unsaid = "max_concurrent_downloads"; // a definition cannot say it
            expect(warns(said, "master-2", unsaid), "the plan warns that new masters will lack " + unsaid);
        }
    }

    @Test
    @Order(4)
    void isHighlyAvailable_andAsItWas() throws Exception {
        expectEqual(OptionalInt.of(1), healthy(defined()).failuresTolerated(), "it can take a failure");
        expectNothingLeft(defined());
        hasTheOldSettings();
        var now = List.of(ask(oldServer, CONTAINERS).orFail("the old address").split(" ", -1));
        var gone = new ArrayList<>(
                List.of(Files.readString(home.resolve("containers")).split(" ", -1)));
        expectEqual(4, gone.size(), "the workload has four containers");
        gone.removeAll(now);
        expectEqual(List.of(), gone, "none of them has restarted");
    }

    @Test
    @Order(5)
    void theFirstMasterLosesPower() {
        cutPower(first.name(), endpoint.hostPort());
    }

    @Test
    @Order(6)
    void itIsReplaced() throws Exception {
        replace(first.name(), endpoint.hostPort());
    }

    @Test
    @Order(7)
    void isUpgraded() throws Exception {
        expectEqual("", lacking(spare), "the new master has the old settings");
        edit(c -> c.kubernetes(lab.get("KHA_LAB_UPGRADES")));
        try (var api = onApi(vip, endpoint.port())) {
            applyWithoutLosses();
            System.out.println("    the API at the VIP: " + api);
            expectEqual(List.of(), api.outages(), "the API was never down");
        }
    }

    @Test
    @Order(8)
    void isStillAsItWas() {
        var health = healthy(defined());
        expectEqual(OptionalInt.of(1), health.failuresTolerated(), "it can take a failure");
        expect(!health.differs(), "it is as defined");
        expectNothingLeft(defined());
        hasTheOldSettings();
        expectEqual(
                ("v" + lab.get("KHA_LAB_UPGRADES") + " ").repeat(4).strip(),
                answer("get nodes -o jsonpath={.items[*].status.nodeInfo.kubeletVersion}"),
                "all kubelets are upgraded");
    }

    private void hasTheOldSettings() {
        System.out.println(answer("get nodes,pods -A -o wide"));
        for (var host : defined().hosts()) {
            expectEqual("", lacking(host), host.name() + " has the old settings");
        }
        expectEqual(
                "200 200 200 200",
                answer("get nodes -o jsonpath={.items[*].status.capacity.pods}"),
                "each node takes 200 pods");
        expectEqual("", answer("get nodes -o jsonpath={.items[*].spec.taints}"), "masters run pods");
        expectEqual(
                "node/worker-1",
                answer("get nodes -l node-role.kubernetes.io/worker=worker -o name"),
                "the worker has its label");
        expectEqual("dmFsdWU=", answer("get secret kept -o jsonpath={.data.key}"), "the Secret is there");
        expect(
                answer("-n kube-system get configmap kube-proxy -o yaml").contains("metricsBindAddress: 0.0.0.0:10249"),
                "kube-proxy serves its metrics to all");
        expectEqual(
                "4",
                answer("get daemonset agent -o jsonpath={.status.numberReady}"),
                "each node has pulled from the mirror of docker.io");
    }

    private String answer(String arguments) {
        return ask(endpoint.hostPort(), arguments).orFail("kubectl " + arguments);
    }

    /** Which of the settings that were made by hand are not in force on a host. */
    private String lacking(Host host) {
        boolean isWorker = host.name().equals(worker.name());
        boolean isFirst = host.name().equals(first.name());
        return script.ssh(
                host.name(),
                "own=" + host.address() + "\n" + HAS + OF_A_NODE
                        + (isWorker || isFirst ? OF_AN_OLD_NODE : "")
                        + (isWorker ? "" : OF_A_MASTER));
    }

    /** When a process of the first master's apiserver or etcd ended or began. */
    private List<Instant> restarts() {
        return script.ssh(first.name(), "systemctl stop processes; uniq -f 1 /run/processes")
                .lines()
                .skip(1)
                .map(line -> Instant.ofEpochSecond(Long.parseLong(line.split(" ", 2)[0])))
                .toList();
    }

    private Load onApi(String address, int port) throws Exception {
        return Load.onApi(Endpoint.existing(address, port), Files.readString(home.resolve("ca.crt")));
    }

    private Load onWeb() {
        return new Load(SocketFactory.getDefault(), new InetSocketAddress(worker.address(), 30080), "/");
    }
}
