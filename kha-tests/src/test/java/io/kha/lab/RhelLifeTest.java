package io.kha.lab;

import io.kha.Version;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A {@link ClusterLife} on hosts of the RHEL family, with firewalld on, and Kubernetes and containerd from RPMs. */
@Tag("proof")
@Tag("redhat")
class RhelLifeTest extends OnTheLab {

    @Test
    void theApplicationOutlastsEveryStage() {
        var next = labAt(Version.parse(lab.get("KHA_LAB_UPGRADES")));
        ClusterLife.live(new RealHosts(this), ClusterLife.external(lab), ClusterLife.external(next), file("backup"));
    }
}
