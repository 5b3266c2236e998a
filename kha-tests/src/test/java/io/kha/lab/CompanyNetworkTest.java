package io.kha.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.examples.Lab;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command on an employee's machine. The definition names neither the bastion, nor the proxy, nor its CA. */
@Tag("proof")
class CompanyNetworkTest {
    private final Lab lab = Lab.ofThisProcess();

    @Test
    void oneCallBuilds_andOneUpgradesThoughTheLinkDrops(@TempDir Path home, @TempDir Path folder) throws Exception {
        var earlier = lab.get("LAB_VERSION");
        var later = lab.get("KHA_LAB_UPGRADES");
        var user = new Newcomer(home, earlier, later);
        var site = user.site.lines().replace(user.site.get("LAB_SITE"), "https://" + CompanyNetwork.SITE);
        try (var company = new CompanyNetwork(
                folder, user.site.get("LAB_SITE_FILES"), lab.get("LAB_KEY"), lab.get("LAB_KNOWN_HOSTS"))) {
            // ssh finds ~/.ssh/config by the passwd entry, not by HOME.
            user.types("cp bin/kha bin/plain-kha");
            user.write(
                    "bin/kha",
                    "#!/bin/sh\nexec env %s plain-kha \"$@\" --ssh-config %s\n"
                            .formatted(company.variables(), company.sshConfig()));

            user.write("cluster.yaml", user.definition(earlier) + site);
            user.types("kha apply");
            assertEquals(1, company.questions());
            user.hasCluster(earlier);

            int before = company.questions();
            user.write("cluster.yaml", user.definition(later) + site);
            var upgrade = new FutureTask<>(() -> user.types("kha apply"));
            new Thread(upgrade).start();
            while (!upgrade.isDone() && !apiServerHas(later)) {
                Thread.sleep(1000);
            }
            boolean endedEarly = upgrade.isDone();
            if (!endedEarly) {
                System.out.println("    the link drops for 90 s");
                company.drop(Duration.ofSeconds(90));
            }
            upgrade.get();
            assertFalse(endedEarly, "the upgrade ended before the link dropped");
            assertEquals(before + 2, company.questions(), "one at the start, and one when the link is back");
            user.hasCluster(later);

            for (var version : List.of(earlier, later)) {
                assertTrue(
                        company.proxyLog().contains("/v" + version + "/bin/linux/amd64/kubelet "), company.proxyLog());
            }
        }
    }

    /** True from the middle of kubeadm's upgrade on. */
    private boolean apiServerHas(String version) {
        return new LabScript()
                .ssh(
                        lab.cluster().masters().getFirst().name(),
                        "cat /etc/kubernetes/manifests/kube-apiserver.yaml || true")
                .contains("kube-apiserver:v" + version);
    }
}
