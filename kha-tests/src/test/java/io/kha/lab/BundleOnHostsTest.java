package io.kha.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.kha.examples.Lab;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Hosts without a container runtime are built from one bundle and upgraded from another, while the site and the registry are off. */
@Tag("proof")
@Tag("kept")
class BundleOnHostsTest {
    private final Lab lab = Lab.ofThisProcess();

    @Test
    void builtFromOneBundle_andUpgradedFromAnother(@TempDir Path home) throws IOException, InterruptedException {
        var versions = List.of(lab.get("LAB_VERSION"), lab.get("KHA_LAB_UPGRADES"));
        var user = new Newcomer(home, versions.toArray(String[]::new));
        var chart = "addons: {install: [{name: web, repository: \"%s/charts\", chart: web, version: 1.0.0}]}\n"
                .formatted(user.site.get("LAB_SITE"));
        for (var version : versions) {
            user.write("cluster.yaml", user.definition(version) + chart + user.site.lines());
            user.types("kha bundle " + version + ".bundle");
        }

        new LabScript().site("off");
        for (var server : List.of(user.site.get("LAB_SITE"), user.site.get("LAB_REGISTRY"))) {
            assertFalse(
                    Command.run(List.of("curl", "-s", "--noproxy", "*", server)).ok(), server + " still answers");
        }
        user.types("rm -r .cache/kha");

        for (var version : versions) {
            var bundle = "downloads: {bundle: %s.bundle, %s}\n".formatted(version, user.site.builds());
            user.write("cluster.yaml", user.definition(version) + chart + bundle + LabSite.LABS_KERNEL);
            user.types("kha apply");
            user.hasCluster(version);
            assertEquals(
                    "1",
                    user.types(
                                    "kubectl --kubeconfig checked.conf get deployment web -o jsonpath={.status.readyReplicas}")
                            .strip());
        }
    }
}
