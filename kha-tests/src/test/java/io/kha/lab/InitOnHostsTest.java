package io.kha.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.examples.Lab;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * The file of {@code kha init} on three masters. Only addresses and the version are replaced, and it gets {@linkplain LabSite#lines the
 * lab's three lines}. The upgrade goes to {@code KHA_LAB_UPGRADES}, and takes etcd from 3.6 to 3.7. The stages keep their files in the
 * lab, so that {@code bin/lab-tests --here} can repeat one.
 */
@Tag("proof")
@Tag("kept")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class InitOnHostsTest {
    private static final String KUBECTL = "kubectl --kubeconfig admin.conf ";
    private static final String KEY = " --encryption-key passphrase";

    private final Lab lab = Lab.ofThisProcess();
    private final LabScript script = new LabScript();
    private final Path home = Path.of(lab.get("LAB_STATE"), "home");
    private final String earlier = lab.get("LAB_VERSION");
    private final String later = lab.get("KHA_LAB_UPGRADES");
    private final Newcomer user;

    InitOnHostsTest() throws IOException {
        user = new Newcomer(home, earlier, later);
    }

    @Test
    @Order(1)
    void isBuilt() throws Exception {
        user.inits(earlier, user.site.lines());
        user.write("passphrase", "a passphrase for one test\n");
        user.types("kha apply");
        user.types("kha kubeconfig admin.conf");
        user.types("kha verify --deep");
        user.site.usedRegistry();
    }

    @Test
    @Order(2)
    void isUpgradedWithItsEtcd() throws Exception {
        user.types(KUBECTL + "create configmap earlier");
        user.types("kha backup earlier.backup" + KEY);
        user.types(KUBECTL + "create configmap later");
        etcdIs("3.6");
        user.defines("kubernetes", later);
        try (var requests = new ProxiedRequests("worker-1")) {
            user.types("kha apply");
            assertEquals(List.of(), requests.failed());
        }
        user.types("kha verify --deep");
        etcdIs("3.7");
        assertEquals(
                "", script.ssh("master-1", "find /proc/$(pidof etcd)/root/usr -name sh"), "etcd's image has a shell");
    }

    /** After the upgrade, so that etcd 3.7 starts on what 3.6 has written. */
    @Test
    @Order(3)
    void comesBackAfterAPowerCut() throws Exception {
        var all = user.hosts().toArray(String[]::new);
        script.crash(all);
        script.boot(all);
        becomesHealthy();
        user.hasCluster(later);
    }

    @Test
    @Order(4)
    void isBackedUpAndRehearsed() throws Exception {
        user.types("kha backup later.backup" + KEY);
        user.types("kha rehearse later.backup" + KEY);
    }

    @Test
    @Order(5)
    void theLastMemberHasEveryConfirmedWrite() throws Exception {
        var survivor = lab.cluster().host("master-3").address();
        var confirmed = writeUntilTwoAreLost(survivor);
        script.strip("master-1", "master-2");
        user.types(
                "rm -f survivor.backup; kha backup survivor.backup --survivor ip-" + survivor.replace('.', '-') + KEY);
        user.types("kha restore survivor.backup --confirm prod" + KEY);
        becomesHealthy();
        var kept = configMaps();
        assertEquals(
                List.of(),
                confirmed.stream().filter(name -> !kept.contains(name)).toList());
        System.out.println("    all " + confirmed.size() + " confirmed writes are back");
        etcdIs("3.7");
    }

    @Test
    @Order(6)
    void isRolledBack() throws Exception {
        user.defines("kubernetes", earlier);
        user.types("kha restore earlier.backup --confirm prod" + KEY);
        becomesHealthy();
        var kept = configMaps();
        assertTrue(kept.contains("earlier"), kept::toString);
        assertFalse(kept.contains("later"), kept::toString);
        user.hasCluster(earlier);
        etcdIs("3.6");
    }

    @Test
    @Order(7)
    void isReset() throws Exception {
        user.types("kha reset --cluster --confirm prod");
        for (var host : user.hosts()) {
            var left = script.ssh(
                    host,
                    "ps -eo comm | grep -E 'kube|etcd|flanneld|coredns'; ip -o link | grep -E 'flannel|cni0';"
                            + " find /etc/kubernetes /var/lib/etcd -type f 2>/dev/null; true");
            assertEquals("", left, host);
        }
    }

    private List<String> writeUntilTwoAreLost(String survivor) {
        return WipedMasters.underWrites(
                script,
                name -> Command.run(List.of(
                                home + "/bin/kubectl",
                                "--kubeconfig=" + home + "/admin.conf",
                                "--server=https://" + survivor + ":6443",
                                "--request-timeout=5s",
                                "create",
                                "configmap",
                                name))
                        .ok());
    }

    private void becomesHealthy() throws Exception {
        user.types("for try in 1 2 3 4 5; do sleep 20; kha verify --deep && exit; done; exit 1");
    }

    private List<String> configMaps() throws Exception {
        return List.of(user.types(KUBECTL + "get configmaps -o jsonpath={..metadata.name}")
                .strip()
                .split(" "));
    }

    private void etcdIs(String minor) {
        for (var master : lab.cluster().masters()) {
            // Not from the metrics: they lack the cluster's version on a member that has got it by a raft snapshot.
            var versions = script.ssh(
                    master.name(),
                    "cd /etc/kubernetes/pki/etcd && curl -sS --cacert ca.crt --cert server.crt --key server.key"
                            + " https://127.0.0.1:2379/version");
            assertTrue(versions.contains("\"etcdserver\":\"" + minor + "."), versions);
            assertTrue(versions.contains("\"etcdcluster\":\"" + minor + "."), versions);
        }
    }
}
