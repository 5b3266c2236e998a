package io.kha.examples;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The file of {@code kha init} on three masters and two workers. Only addresses and the version are replaced, and it gets {@linkplain
 * LabSite#lines the lab's three lines}. The upgrade goes to {@code KHA_LAB_UPGRADES}.
 */
@Tag("proof")
@Tag("kept")
class InitOnHostsTest {
    private static final String KUBECTL = "kubectl --kubeconfig admin.conf ";

    private final Lab lab = Lab.ofThisProcess();

    @Test
    void isBuiltUpgradedAndRestored(@TempDir Path home) throws IOException, InterruptedException {
        var later = lab.get("KHA_LAB_UPGRADES");
        var user = new Newcomer(home, lab.get("LAB_VERSION"), later);
        user.types("kha init");
        var definition = Files.readString(home.resolve("cluster.yaml"))
                        .replaceFirst(
                                "(?m)^masters: .*",
                                "masters: [" + lab.get("LAB_MASTERS").replace(" ", ", ") + "]")
                        .replaceFirst(
                                "(?m)^workers: .*",
                                "workers: [" + lab.get("LAB_WORKERS").replace(" ", ", ") + "]")
                + user.site.lines();
        for (var version : new String[] {lab.get("LAB_VERSION"), later}) {
            user.write("cluster.yaml", definition.replaceFirst("(?m)^kubernetes: .*", "kubernetes: " + version));
            user.types("kha apply");
            user.types("kha verify --deep");
        }
        user.types("kha kubeconfig admin.conf");
        user.types(KUBECTL + "create configmap earlier");
        user.write("passphrase", "a passphrase for one test\n");
        user.types("kha backup prod.backup --encryption-key passphrase");
        user.types(KUBECTL + "create configmap later");
        user.types("kha restore prod.backup --encryption-key passphrase --confirm prod");
        var kept = user.types(KUBECTL + "get configmaps -o name");
        assertTrue(kept.contains("configmap/earlier"), kept);
        assertFalse(kept.contains("configmap/later"), kept);
        user.hasCluster(later);
        user.types("kha verify --deep");
        user.site.usedRegistry();
    }
}
