package io.kha.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.examples.Lab;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** A worker with a kernel of its own, and a master in a container. The upgrade goes to {@code KHA_LAB_UPGRADES}. */
@Tag("proof")
@Tag("kept")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OwnKernelTest {
    private static final String WORKER = "worker-1";
    private static final String KUBECTL = "kubectl --kubeconfig admin.conf -n kube-system ";

    private final Lab lab = Lab.ofThisProcess();
    private final LabScript script = new LabScript();
    private final String first = lab.get("LAB_VERSION");
    private final String later = lab.get("KHA_LAB_UPGRADES");
    private final String node = "ip-" + lab.get("LAB_WORKERS").replace('.', '-');
    private Newcomer user;
    private String definedMode;

    @BeforeAll
    void hasBareHosts(@TempDir Path home) throws IOException {
        user = new Newcomer(home, first, later);
        assertTrue(script.ssh(WORKER, "cat /proc/swaps").contains("/dev/ubda2"));
        assertEquals("cgroup2fs", script.ssh(WORKER, "stat -fc %T /sys/fs/cgroup"));
        assertEquals("Y", script.ssh(WORKER, "cat /sys/module/apparmor/parameters/enabled"));
    }

    @Test
    @Order(1)
    void joinsAndReachesServicesByIptables() throws IOException, InterruptedException {
        define(first, "iptables");
        user.types("kha apply");
        user.types("kha kubeconfig admin.conf");
        servesBy("iptables");
    }

    @Test
    @Order(2)
    void comesBackAfterAPowerCutAndAReboot() throws IOException, InterruptedException {
        script.crash(WORKER);
        script.boot(WORKER);
        isBack();
        script.reboot(WORKER);
        isBack();
    }

    @Test
    @Order(3)
    void isUpgradedAndReachesServicesByNftables() throws IOException, InterruptedException {
        define(later, "iptables");
        user.types("kha apply");
        define(later, "nftables");
        user.types("kha apply");
        user.hasCluster(later);
        servesBy("nftables");
    }

    /** The master's kernel may lack IPVS, so the worker gets a kube-proxy of its own. */
    @Test
    @Order(4)
    void reachesServicesByIpvs() throws IOException, InterruptedException {
        user.types(KUBECTL + "get configmap kube-proxy -o yaml"
                + " | sed 's/^  name: kube-proxy/&-ipvs/; s/mode: nftables/mode: ipvs/' | " + KUBECTL + "create -f -");
        user.types(KUBECTL + "get daemonset kube-proxy -o yaml | sed -E 's/(name|k8s-app): kube-proxy$/&-ipvs/;"
                + " s|kubernetes.io/os: linux|kubernetes.io/hostname: " + node + "|' > ipvs.yaml");
        user.types(
                KUBECTL + "patch daemonset kube-proxy -p"
                        + " '{\"spec\":{\"template\":{\"spec\":{\"nodeSelector\":{\"node-role.kubernetes.io/control-plane\":\"\"}}}}}'");
        user.types(KUBECTL + "rollout status daemonset kube-proxy --timeout=3m");
        user.types(KUBECTL + "create -f ipvs.yaml");
        user.types(KUBECTL + "rollout status daemonset kube-proxy-ipvs --timeout=3m");
        servesBy("ipvs");
        assertTrue(script.ssh(WORKER, "ipvsadm -Ln").contains("10.96.0.10:53"));
        user.types(KUBECTL + "delete daemonset kube-proxy-ipvs");
        user.types(
                KUBECTL + "patch daemonset kube-proxy -p"
                        + " '{\"spec\":{\"template\":{\"spec\":{\"nodeSelector\":{\"node-role.kubernetes.io/control-plane\":null}}}}}'");
    }

    @Test
    @Order(5)
    void isReset() throws IOException, InterruptedException {
        user.types("kha reset " + node + " --confirm prod");
        assertEquals(
                "",
                script.ssh(
                        WORKER,
                        "find /etc/kubernetes /var/lib/kubelet /etc/cni -type f 2>/dev/null; ps -eo comm | grep -E 'kube|pause|coredns'; true"));
    }

    @Test
    @Order(6)
    void joinsAgainWithNetworkManagerOnceSelinuxIsPermissive() throws IOException, InterruptedException {
        script.selinux(WORKER);
        assertEquals("Enforcing", script.ssh(WORKER, "getenforce"));
        var plan = user.types("kha plan || [ $? = 2 ]");
        assertTrue(plan.contains("selinuxPermissive"), plan);
        user.types("echo 'system: {selinuxPermissive: true}' >> cluster.yaml; kha apply");
        servesBy(definedMode);
        assertEquals("eth0", script.ssh(WORKER, "nmcli -t -f DEVICE,STATE device | sed -n 's/:connected$//p'"));
        script.reboot(WORKER);
        isBack();
        assertEquals("Permissive", script.ssh(WORKER, "getenforce"));
    }

    /** Only the master needs these of the lab's settings, and the worker's swap is kha's to turn off. */
    private void define(String version, String mode) throws IOException {
        definedMode = mode;
        user.write(
                "cluster.yaml",
                user.definition(version)
                        + "mastersRunPods: true\n"
                        + user.site.mirrors()
                        + "kubeadm: {ignorePreflight: [SystemVerification], kubeProxy: {mode: " + mode
                        + ", conntrack: {maxPerCore: 0, min: 0}}}\n");
    }

    private void servesBy(String mode) throws IOException, InterruptedException {
        var ask = "curl -sS --retry 30 --retry-connrefused --retry-delay 2 127.0.0.1:10249/proxyMode";
        assertEquals(mode, script.ssh(WORKER, ask));
        user.types("kha verify --deep");
    }

    /** The API may still show the node as it was before the boot, so the node has to report the new one first. */
    private void isBack() throws IOException, InterruptedException {
        var boot = script.ssh(WORKER, "cat /proc/sys/kernel/random/boot_id");
        user.types(
                KUBECTL + "wait node " + node + " --for=jsonpath={.status.nodeInfo.bootID}=" + boot + " --timeout=5m");
        user.types("for try in $(seq 30); do kha verify && exit; sleep 10; done; exit 1");
        user.types("kha plan");
        assertEquals("", script.ssh(WORKER, "tail -n +2 /proc/swaps"));
    }
}
