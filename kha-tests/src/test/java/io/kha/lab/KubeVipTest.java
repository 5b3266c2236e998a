package io.kha.lab;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** The real kube-vip as a static pod, which on the first master mounts {@code super-admin.conf}. The endpoint's name is in {@code /etc/hosts}. */
@Tag("proof")
@Tag("kept")
class KubeVipTest extends ProvidedEndpoint {
    KubeVipTest() {
        super("kube-vip", 6443);
    }

    @BeforeAll
    void theCacheHasKubeVip() {
        var program = Path.of(lab.get("LAB_PROGRAMS"), "../../extras/kube-vip").normalize();
        assumeTrue(Files.isExecutable(program), "left out, because the lab cannot fetch " + program);
    }
}
